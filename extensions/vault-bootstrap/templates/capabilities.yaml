{{- if .Values.capabilities.request }}
apiVersion: services.zaentrum.io/v1alpha1
kind: CapabilityRequest
metadata:
  name: zae-vault
spec:
  capabilities: [vault-config-operator{{ if .Values.eso.enabled }}, external-secrets{{ end }}]
{{- end }}
