apiVersion: v1
kind: ConfigMap
metadata:
  name: default-mismatch
data:
  SIZE: {{ .Values.size | quote }}
  LEVEL: {{ .Values.level | quote }}
