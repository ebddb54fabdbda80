apiVersion: v1
kind: ConfigMap
metadata:
  name: schema-dialect
data:
  LEVEL: {{ .Values.level | quote }}
