{{/* The core slice. Arguments: values, parsed ServiceAccounts. */}}
{{- define "vault.core" }}
{{- $values := index . 0 }}
{{- $tenant := $values.tenant }}
{{- $sharedNamespace := $values.bootstrap.sharedNamespace }}
{{- $usesSharing := false }}
{{- include "vault.authMount" (list $values $tenant $tenant) }}

{{- range $account := index . 1 }}
{{-   if .errors }}
{{-     include "vault.error" (list "vault-config" . .errors) }}
{{-     continue }}
{{-   else if .warnings }}
{{-     include "vault.error" (list "vault-config" . .warnings) }}
{{-   end }}
{{-   include "vault.grant" (list $values $tenant .role (dict (print .path "/*") .access) $account) }}

{{- /* A shared path is SENDER/RECIPIENT, and each side can only name the other half. */}}
{{-   $shared := dict }}
{{-   range .shareWith }}{{ $_ := set $shared (printf "%s/%s/*" $tenant .) "write" }}{{ end }}
{{-   range .readFrom }}{{ $_ := set $shared (printf "%s/%s/*" . $tenant) "read" }}{{ end }}
{{-   if $shared }}
{{-     $usesSharing = true }}
{{-     include "vault.grant" (list $values $sharedNamespace (print .role ".shared") $shared $account) }}
{{-   end }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: vault-config-{{ .name }}
  namespace: {{ quote .namespace }}
data:
  VAULT_ADDR: {{ quote $values.bootstrap.address }}
  {{- with $values.bootstrap.caCert }}
  VAULT_CACERT_BYTES: {{ quote . }}
  {{- end }}
  VAULT_NAMESPACE: {{ quote $tenant }}
  VAULT_AUTH_PATH: kubernetes/{{ $tenant }}
  VAULT_ROLE: {{ quote .role }}
  VAULT_KV_MOUNT: kv
  VAULT_KV_PATH: {{ quote .path }}
  {{- if $shared }}
  VAULT_SHARED_NAMESPACE: {{ quote $sharedNamespace }}
  VAULT_SHARED_ROLE: {{ .role }}.shared
  {{- end }}
{{- end }}

{{- if $usesSharing }}
{{-   include "vault.authMount" (list $values $sharedNamespace (print $tenant ".shared")) }}
{{- end }}
{{- if $values.sso.issuer }}
{{-   include "vault.sso" $values }}
{{- end }}
{{- end }}
