{{- with .Values.failure }}{{ fail . }}{{ end }}
{{- range .Values.serviceAccounts }}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: {{ $.Release.Name }}-config-{{ .metadata.name }}, namespace: {{ .metadata.namespace }}}
data: {region: {{ $.Values.zaentrum.region }}, tenant: {{ $.Values.tenant }}}
{{- end }}
