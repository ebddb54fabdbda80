{{- $tenants := include "argocd.tenants" . | fromJson -}}
{{ include "argocd.grant" (dict "root" . "name" "read") }}
rules:
  {{- if ne $tenants.source "namespaces" }}
  - apiGroups: [{{ dir $tenants.apiVersion | quote }}]
    resources: [{{ quote $tenants.resource }}]
    verbs: [list, watch]
  {{- end }}
  - apiGroups: [""]
    resources: [namespaces]
    verbs: [list, watch]
  - apiGroups: [argoproj.io]
    resources: [appprojects]
    verbs: [list, watch]
{{- if eq $tenants.source "custom" }}
---
{{ include "argocd.grant" (dict "root" . "name" "config" "namespace" .Values.integrationConfig.namespace) }}
rules:
  - apiGroups: [{{ dir .Values.integrationConfig.apiVersion | quote }}]
    resources: [{{ quote .Values.integrationConfig.resource }}]
    verbs: [list, watch]
{{- end }}
---
{{ include "argocd.grant" (dict "root" . "name" "write" "namespace" .Values.argocd.namespace) }}
rules:
  # Cleanup needs these verbs in every scaffolding mode.
  - apiGroups: [argoproj.io]
    resources: [appprojects]
    verbs: [get, update, patch, delete]
  {{- if ne .Values.scaffolding.mode "Never" }}
  - apiGroups: [argoproj.io]
    resources: [appprojects]
    verbs: [create]
  {{- end }}
