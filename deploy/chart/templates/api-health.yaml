{{- if .Values.api.enabled }}
{{- $ns := toYaml .Release.Namespace }}
{{- /* Lets the API server report problems of the optional parts. Each entry has a namespace and a rule. */}}
{{- $roles := dict }}
{{- $lease := dict "apiGroups" (list "coordination.k8s.io") "resources" (list "leases") "verbs" (list "get" "list" "watch") }}
{{- if .Values.services.enabled }}
{{- $_ := set $roles "services" (list .Values.services.namespace (merge (dict "resourceNames" (list "zae-services")) $lease)) }}
{{- end }}
{{- if .Values.templates.enabled }}
{{- $_ := set $roles "templates" (list .Release.Namespace (merge (dict "resourceNames" (list "zae-templates")) $lease)) }}
{{- end }}
{{- if include "zae.certificateHosts" . }}
{{- $rule := dict "apiGroups" (list "cert-manager.io") "resources" (list "certificates") "verbs" (list "list" "watch") }}
{{- $_ := set $roles "certificates" (list .Release.Namespace $rule) }}
{{- end }}
{{- range $part, $role := $roles }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: zae-api-monitor-{{ $part }}
  namespace: {{ first $role | toYaml }}
rules:
  - {{ last $role | toJson }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: zae-api-monitor-{{ $part }}
  namespace: {{ first $role | toYaml }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: zae-api-monitor-{{ $part }}
subjects:
  - kind: ServiceAccount
    name: zae-api
    namespace: {{ $ns }}
{{- end }}
{{- end }}
