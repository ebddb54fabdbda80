apiVersion: v1
kind: Secret
metadata:
  name: secret-leak
type: Opaque
stringData:
  token: {{ .Values.token | quote }}
