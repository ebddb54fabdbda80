{{/* The settings that the parent and the tenant chart share. */}}
{{- define "vault.settings" -}}
version: {{ .Chart.Version | quote }}
{{- $address := .Values.vault.address | required "vault.address is required" | trimSuffix "/" }}
address: {{ quote $address }}
connection:
  address: {{ quote $address }}
  {{- if .Values.vault.caCert }}
  tLSConfig: {tlsSecret: {name: zae-vault-ca}}
  {{- end }}
annotationPrefix: {{ .Values.annotationPrefix | quote }}
configNamespace: {{ .Values.configNamespace.name | quote }}
sharedNamespace: {{ .Values.vault.sharedNamespace | quote }}
authentication:
  path: {{ .Values.vault.authPath | quote }}
  role: {{ .Values.vault.role | quote }}
  serviceAccount: {name: zae-vault}
{{- end }}

{{/* The name of the token reviewer that this chart creates, if any. */}}
{{- define "vault.tokenReviewer" }}
{{- if (.Values.tokenReviewer | default dict).create }}
{{-   dig "kubernetes" "tokenReviewer" "" .Values.tenantValues | default "zae-vault-token-reviewer" }}
{{- end }}
{{- end }}

{{/* Teardown continues after helm uninstall or an Argo CD prune, and needs the objects with these annotations. */}}
{{- define "vault.keep" -}}
annotations:
  helm.sh/resource-policy: keep
  argocd.argoproj.io/sync-options: Prune=false,Delete=false
{{- end }}

{{/* The two health outputs for each vault-config-operator kind in a list. */}}
{{- define "vault.outputs" }}
{{- range . }}
- name: {{ untitle . | replace "jWTOIDC" "oidc" }}EverReconciled
  apiVersion: redhatcop.redhat.io/v1alpha1
  kind: {{ . }}
  jsonPath: '.status.conditions[?(@.type=="ReconcileSuccessful")].status'
- name: {{ untitle . | replace "jWTOIDC" "oidc" }}LastError
  apiVersion: redhatcop.redhat.io/v1alpha1
  kind: {{ . }}
  jsonPath: '.status.conditions[?(@.type=="ReconcileFailed")].message'
{{- end }}
{{- end }}

{{/* The values under tenants, with those that the source implies, as JSON. */}}
{{- define "vault.tenants" }}
{{- $tenants := merge (deepCopy .Values.tenants) (dict "source" "custom" "members" dict) }}
{{- if eq $tenants.source "capsule" }}
{{-   $tenants = merge (dict "apiVersion" "capsule.clastix.io/v1beta2" "kind" "Tenant" "resource" "tenants" "namespaceLabel" "capsule.clastix.io/tenant") $tenants }}
{{- end }}
{{- if and $tenants.members (ne $tenants.source "namespaces") }}{{ fail "tenants.members requires tenants.source=namespaces" }}{{ end }}
{{- toJson $tenants }}
{{- end }}

{{/* The parameter of files/tenants.gotmpl, or nothing if the Tenants need no conversion. */}}
{{- define "vault.source" }}
{{- $tenants := include "vault.tenants" . | fromJson }}
{{- if and (eq $tenants.source "custom") (hasPrefix "capsule.clastix.io/" $tenants.apiVersion) }}{{ $_ := set $tenants "source" "capsule" }}{{ end }}
{{- if ne $tenants.source "custom" }}{{ pick $tenants "source" "namespaceLabel" "members" | toJson }}{{ end }}
{{- end }}
