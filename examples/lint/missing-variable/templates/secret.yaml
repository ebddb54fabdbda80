apiVersion: v1
kind: Secret
metadata:
  name: missing-variable-env
type: Opaque
stringData:
  password: {{ .Values.password | quote }}
