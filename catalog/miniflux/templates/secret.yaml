apiVersion: v1
kind: Secret
metadata:
  name: miniflux
data:
  DATABASE_URL: {{ .Values.database.url | b64enc | quote }}
  ADMIN_PASSWORD: {{ .Values.admin.password | b64enc | quote }}
{{- with and (not .Values.admin.username) (.Values.zaentrum).oidc }}
---
apiVersion: v1
kind: Secret
metadata:
  name: miniflux-oidc
stringData:
  clientSecret: {{ quote .clientSecret }}
  ca.crt: {{ quote .ca }}
{{- end }}
