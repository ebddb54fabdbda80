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
