# Use secret inputs only in Secrets. Other objects appear in plans and are more widely readable.
apiVersion: v1
kind: Secret
metadata:
  name: "{{ .Release.Name }}-env"
type: Opaque
stringData:
  CONFIG_KEY: {{ (.Values.config).key | default "" | quote }}
  {{- with .Values.upstream.token }}
  UPSTREAM_TOKEN: {{ . | quote }}
  {{- end }}
