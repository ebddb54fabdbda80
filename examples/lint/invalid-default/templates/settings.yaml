apiVersion: v1
kind: ConfigMap
metadata:
  name: invalid-default
data:
  SIZE: {{ .Values.size | quote }}
