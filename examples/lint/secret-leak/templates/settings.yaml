apiVersion: v1
kind: ConfigMap
metadata:
  name: secret-leak
data:
  ENCODED: {{ printf "user:%s" .Values.token | b64enc | quote }}
  UPPER: {{ .Values.token | upper | quote }}
  DIGEST: {{ .Values.token | sha256sum | quote }}
