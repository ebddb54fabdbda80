{{- range splitList " " .Values.accounts }}
---
apiVersion: v1
kind: Secret
metadata:
  name: {{ $.Release.Name }}-account-{{ . }}
stringData:
  password: {{ randAlphaNum 16 | quote }}
{{- end }}
