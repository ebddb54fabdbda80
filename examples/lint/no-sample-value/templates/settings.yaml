apiVersion: v1
kind: ConfigMap
metadata:
  name: no-sample-value
data:
  RULES: {{ .Values.number | toJson | quote }}
