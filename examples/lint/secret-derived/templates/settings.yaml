apiVersion: v1
kind: ConfigMap
metadata:
  name: secret-derived
data:
  START: {{ .Values.token | trunc 6 | quote }}
