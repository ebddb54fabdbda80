apiVersion: v1
kind: Secret
metadata:
  name: secret-derived
type: Opaque
stringData:
  token: {{ .Values.token | quote }}
