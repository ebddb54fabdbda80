{{- /* With one replica, a budget would either block every drain or protect nothing. */}}
{{- if and .Values.api.enabled (gt (int .Values.api.replicas) 1) }}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: zae-api
  namespace: {{ toYaml .Release.Namespace }}
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      app.kubernetes.io/name: zae-api
{{- end }}
