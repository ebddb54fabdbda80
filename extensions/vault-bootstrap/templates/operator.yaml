{{- if and .Values.configNamespace.create (ne .Values.configNamespace.name .Release.Namespace) }}
apiVersion: v1
kind: Namespace
metadata:
  name: {{ .Values.configNamespace.name | quote }}
  {{- include "vault.keep" . | nindent 2 }}
    kustomize.toolkit.fluxcd.io/prune: disabled
{{- end }}
---
# vault-config-operator logs in to Vault as this ServiceAccount, also to remove grants after an uninstall.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: zae-vault
  namespace: {{ .Values.configNamespace.name | quote }}
  {{- include "vault.keep" . | nindent 2 }}
automountServiceAccountToken: false
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: zae-vault-operator-policy
  namespace: {{ .Values.configNamespace.name | quote }}
data:
  policy.hcl: |
    {{- .Files.Get "files/operator-policy.hcl" | trim | nindent 4 }}
{{- with .Values.vault.caCert }}
---
apiVersion: v1
kind: Secret
metadata:
  name: zae-vault-ca
  namespace: {{ $.Values.configNamespace.name | quote }}
  {{- include "vault.keep" $ | nindent 2 }}
data:
  ca.crt: {{ b64enc . | quote }}
{{- end }}
