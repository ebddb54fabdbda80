apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Values.tenant }}
data:
  accounts: "{{ range .Values.serviceAccounts }}{{ .metadata.name }};{{ end }}"
