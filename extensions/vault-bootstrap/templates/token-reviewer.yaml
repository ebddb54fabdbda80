{{- with include "vault.tokenReviewer" . }}
{{- $namespace := $.Values.configNamespace.name }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ quote . }}
  namespace: {{ quote $namespace }}
automountServiceAccountToken: false
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: zae-vault-token-reviewer
  {{- include "vault.keep" $ | nindent 2 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "system:auth-delegator"}
subjects:
  - {kind: ServiceAccount, name: {{ quote . }}, namespace: {{ quote $namespace }}}
  # The operator's token can review itself, so the auth mount in Vault's root namespace needs no stored token.
  - {kind: ServiceAccount, name: zae-vault, namespace: {{ quote $namespace }}}
{{- end }}
