apiVersion: v1
kind: Secret
metadata:
  name: ignored-suggestions-env
stringData:
  DATABASE_URL: {{ .Values.database | quote }}
