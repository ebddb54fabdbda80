apiVersion: v1
kind: Secret
metadata:
  name: misplaced-keywords
type: Opaque
stringData:
  token: {{ .Values.token | default "" | quote }}
  keys: {{ .Values.keys | toJson | quote }}
