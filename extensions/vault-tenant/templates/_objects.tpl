{{/* Starts a vault-config-operator object; the caller continues its spec. Arguments: values, Vault namespace, name, kind, and for a login role its policy. */}}
{{- define "vault.object" }}
{{- $bootstrap := (index . 0).bootstrap }}
---
apiVersion: redhatcop.redhat.io/v1alpha1
kind: {{ index . 3 }}
metadata:
  name: {{ index . 2 | quote }}
  namespace: {{ quote $bootstrap.configNamespace }}
  annotations:
    templates.zaentrum.io/grant: "true"
    {{- if gt (len .) 4 }}
    templates.zaentrum.io/requires: {{ printf "Policy/%s/%s" $bootstrap.configNamespace (index . 4) | quote }}
    {{- end }}
spec:
  connection: {{ merge (dict "address" $bootstrap.address) $bootstrap.connection | toJson }}
  authentication: {{ merge (dict "targetNamespace" (index . 1)) $bootstrap.authentication | toJson }}
{{- end }}

{{/* Arguments: values, Vault namespace, name, a dict from KV path pattern to read, write or admin. */}}
{{- define "vault.policy" }}
{{- include "vault.object" (append (slice . 0 3) "Policy") }}
  policy: |
    {{- range $path, $access := index . 3 }}
    path "kv/data/{{ $path }}" { capabilities = ["read"{{ if ne $access "read" }}, "create", "update", "patch", "delete"{{ end }}] }
    path "kv/metadata/{{ $path }}" { capabilities = ["read", "list"{{ if eq $access "admin" }}, "create", "update", "patch", "delete"{{ end }}] }
    {{- if ne $access "read" }}
    path "kv/delete/{{ $path }}" { capabilities = ["update"] }
    path "kv/undelete/{{ $path }}" { capabilities = ["update"] }
    {{- end }}
    {{- if eq $access "admin" }}
    path "kv/destroy/{{ $path }}" { capabilities = ["update"] }
    {{- end }}
    {{- end }}
{{- end }}

{{/* The tenant's Kubernetes auth mount. Arguments: values, Vault namespace, name. */}}
{{- define "vault.authMount" }}
{{- $values := index . 0 }}
{{- include "vault.object" (append . "AuthEngineMount") }}
  type: kubernetes
  path: kubernetes
  name: {{ quote $values.tenant }}
  config: {listingVisibility: hidden}
{{- include "vault.object" (append . "KubernetesAuthEngineConfig") }}
  path: kubernetes
  name: {{ quote $values.tenant }}
  kubernetesHost: {{ quote $values.kubernetes.host }}
  {{- with $values.kubernetes.caCert }}
  kubernetesCACert: {{ quote . }}
  {{- end }}
  {{- with $values.kubernetes.tokenReviewer }}
  disableLocalCAJWT: true
  tokenReviewerServiceAccount:
    name: {{ quote . }}
  {{- end }}
{{- end }}

{{/* A policy and a login role. Arguments: those of vault.policy, parsed ServiceAccount. */}}
{{- define "vault.grant" }}
{{- $values := index . 0 }}{{ $account := index . 4 }}
{{- include "vault.policy" . }}
{{- include "vault.object" (concat (slice . 0 3) (list "KubernetesAuthEngineRole" (index . 2))) }}
  path: kubernetes/{{ $values.tenant }}
  policies: [{{ index . 2 | quote }}]
  targetServiceAccounts: [{{ quote $account.name }}]
  targetNamespaces:
    targetNamespaces: [{{ quote $account.namespace }}]
  tokenTTL: {{ int $values.tokenTTL }}
  {{- with $values.kubernetes.audience }}
  audience: {{ quote . }}
  {{- end }}
{{- end }}

{{/* Arguments: name prefix, the object with the mistake, messages. */}}
{{- define "vault.error" }}
{{- $object := index . 1 }}
{{- $name := $object.name }}
{{- if gt (len $name) 200 }}
{{-   $name = print (trunc 200 $name) (sha256sum $name | trunc 32) }}
{{- end }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ index . 0 }}-{{ $name }}.error
  namespace: {{ quote $object.namespace }}
  labels:
    vault.zaentrum.io/error: "true"
data:
  error: {{ index . 2 | join "\n" | quote }}
{{- end }}
