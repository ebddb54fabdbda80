{{/* The External Secrets slice. Arguments: values, parsed ServiceAccounts. */}}
{{- define "vault.eso" }}
{{- $values := index . 0 }}{{ $accounts := index . 1 }}
{{- $stores := dict }}
{{- range $deployment := $values.deployments }}
{{-   if not (or .annotations .podAnnotations) }}{{ continue }}{{ end }}
{{-   $account := get $accounts (print .namespace "/" .serviceAccount) | default dict }}
{{-   $parsed := include "vault.parseDeployment" (list $values . $account) | fromJson }}
{{-   if $parsed.errors }}
{{-     include "vault.error" (list "vault-secrets" . $parsed.errors) }}
{{-     continue }}
{{-   else if $parsed.warnings }}
{{-     include "vault.error" (list "vault-secrets" . $parsed.warnings) }}
{{-   end }}
{{-   range $name, $secret := $parsed.secrets }}
{{-     $_ := set $stores (print $account.role .suffix) (dict "account" $account "suffix" .suffix) }}
---
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: {{ quote $name }}
  namespace: {{ quote $deployment.namespace }}
spec:
  refreshInterval: {{ quote $values.eso.refreshInterval }}
  secretStoreRef:
    kind: SecretStore
    name: vault-{{ $account.name }}{{ .suffix }}
  target:
    name: {{ quote $name }}
  dataFrom:
    - extract:
        key: {{ quote .key }}
{{-   end }}
{{- end }}

{{- range $role, $store := $stores }}
---
apiVersion: external-secrets.io/v1
kind: SecretStore
metadata:
  name: vault-{{ .account.name }}{{ .suffix }}
  namespace: {{ quote .account.namespace }}
spec:
  provider:
    vault:
      server: {{ quote $values.bootstrap.address }}
      namespace: {{ empty .suffix | ternary $values.tenant $values.bootstrap.sharedNamespace | quote }}
      path: kv
      version: v2
      {{- with $values.eso.caCert | default $values.bootstrap.caCert }}
      caBundle: {{ b64enc . | quote }}
      {{- end }}
      auth:
        kubernetes:
          mountPath: kubernetes/{{ $values.tenant }}
          role: {{ quote $role }}
          serviceAccountRef:
            name: {{ quote .account.name }}
            {{- with $values.kubernetes.audience }}
            audiences: [{{ quote . }}]
            {{- end }}
{{- end }}
{{- end }}
