{{- define "argocd.controllerNamespace" }}{{ .Values.controller.namespace | default .Release.Namespace }}{{ end }}

{{- define "argocd.sync" }}
{{- range list "metadata.finalizers" "spec.roles[*].jwtTokens" }}
{{-   if and (eq $.Values.sync.mode "strict") (not (has . $.Values.sync.ignoreFields)) }}
{{-     fail (printf "sync.mode strict requires %s in sync.ignoreFields" .) }}
{{-   end }}
{{- end -}}
sync: {{ .Values.sync.mode }}
ignoreFields: {{ toJson .Values.sync.ignoreFields }}
{{- end }}

{{- /* Teardown continues after an uninstall or an Argo CD prune, so the RBAC objects must survive both. */}}
{{- define "argocd.rbacMetadata" -}}
metadata:
  name: {{ .root.Release.Name }}-{{ .name }}
  {{- with .namespace }}
  namespace: {{ quote . }}
  {{- end }}
  annotations:
    helm.sh/resource-policy: keep
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
{{- end }}

{{- /* A binding for the controller, and its role up to the rules. Both are cluster-wide unless .namespace is set. */}}
{{- define "argocd.grant" }}
{{- $kind := empty .namespace | ternary "ClusterRole" "Role" -}}
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ $kind }}Binding
{{ include "argocd.rbacMetadata" . }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: {{ $kind }}
  name: {{ .root.Release.Name }}-{{ .name }}
subjects:
  - kind: ServiceAccount
    name: {{ quote .root.Values.controller.serviceAccount }}
    namespace: {{ include "argocd.controllerNamespace" .root | quote }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ $kind }}
{{ include "argocd.rbacMetadata" . }}
{{- end }}

{{/* The values under tenants, with those that the source implies, as JSON. */}}
{{- define "argocd.tenants" }}
{{- $tenants := merge (deepCopy .Values.tenants) (dict "source" "custom" "members" dict) }}
{{- if eq $tenants.source "capsule" }}
{{-   $tenants = merge (dict "apiVersion" "capsule.clastix.io/v1beta2" "kind" "Tenant" "resource" "tenants" "namespaceLabel" "capsule.clastix.io/tenant") $tenants }}
{{- end }}
{{- if and $tenants.members (ne $tenants.source "namespaces") }}{{ fail "tenants.members requires tenants.source=namespaces" }}{{ end }}
{{- toJson $tenants }}
{{- end }}

{{/* The parameter of files/tenants.gotmpl, or nothing if the Tenants need no conversion. */}}
{{- define "argocd.source" }}
{{- $tenants := include "argocd.tenants" . | fromJson }}
{{- if and (eq $tenants.source "custom") (hasPrefix "capsule.clastix.io/" $tenants.apiVersion) }}{{ $_ := set $tenants "source" "capsule" }}{{ end }}
{{- if ne $tenants.source "custom" }}{{ pick $tenants "source" "namespaceLabel" "members" | toJson }}{{ end }}
{{- end }}
