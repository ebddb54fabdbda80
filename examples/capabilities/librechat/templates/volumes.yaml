{{- $sizes := dict "images" "10G" }}
{{- if .Values.mongodb.enabled }}
{{- $_ := set $sizes "mongodb" "8Gi" }}
{{- end }}
{{- range $suffix, $size := $sizes }}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: {{ $.Values.fullnameOverride | default $.Release.Name }}-{{ $suffix }}
spec:
  accessModes: [ReadWriteOnce]
  resources: {requests: {storage: {{ $size }}}}
{{- end }}
