{{- if .Values.services.enabled }}
{{- $ns := toYaml .Values.services.namespace }}
{{- if eq .Values.services.namespace .Release.Namespace }}
{{- if .Values.operator.enabled }}
{{- fail "services.namespace must not be the addon operator's namespace, because the services controller is cluster-admin, or at least reads all Secrets" }}
{{- end }}
{{- else if .Values.services.createNamespace }}
apiVersion: v1
kind: Namespace
metadata:
  name: {{ $ns }}
  annotations:
    {{- include "zae.keep" . | nindent 4 }}
---
{{- end }}
{{- $role := .Values.services.clusterRole | default "cluster-admin" }}
{{- $binding := "zae-services" }}
{{- if ne $role "cluster-admin" }}
{{- /* A binding's role is immutable, so another role needs another name. */}}
{{- $binding = printf "zae-services:%s" $role }}
# Leader election. The fixed, cluster-wide name also conflicts with a second installation's.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: zae-services-election
rules:
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [create]
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    resourceNames: [zae-services]
    verbs: [get, update]
  - apiGroups: [""]
    resources: [events]
    verbs: [create]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: zae-services-election
  namespace: {{ $ns }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: zae-services-election
subjects:
  - kind: ServiceAccount
    name: zae-services
    namespace: {{ $ns }}
---
{{- end }}
# Installing an operator creates CRDs, ClusterRoles and admission webhooks. Any role that allows this is equivalent to
# cluster-admin.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ toYaml $binding }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: {{ toYaml $role }}
subjects:
  - kind: ServiceAccount
    name: zae-services
    namespace: {{ $ns }}
---
{{- $args := list "serve-operator" "--controllers=services" "--leader-elect-namespace=$(POD_NAMESPACE)" }}
{{- with .Values.services.catalog }}
{{- $args = append $args "--capability-catalog=/etc/zae/catalog/catalog.yaml" }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: zae-services-catalog
  namespace: {{ $ns }}
data:
  catalog.yaml: {{ quote . }}
---
{{- end }}
{{- $ports := dict "metrics" 8080 "probes" 8081 }}
{{ include "zae.component" (dict "root" . "component" "services" "namespace" $ns "container" "operator" "args" $args "ports" $ports) }}
{{- end }}
