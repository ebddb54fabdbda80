{{- $tenants := include "vault.tenants" . | fromJson }}
{{- $vaultResources := list "namespaces" "secretenginemounts" "authenginemounts" "policies" "kubernetesauthengineconfigs"
  "kubernetesauthengineroles" "jwtoidcauthengineconfigs" "jwtoidcauthengineroles" | toJson }}
{{- $controller := dict "kind" "ServiceAccount" "name" .Values.controller.serviceAccount
  "namespace" (.Values.controller.namespace | default .Release.Namespace) | toJson -}}
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: zae-vault
  {{- include "vault.keep" . | nindent 2 }}
rules:
  {{- if ne $tenants.source "namespaces" }}
  - apiGroups: [{{ dir $tenants.apiVersion | quote }}]
    resources: [{{ $tenants.resource | quote }}]
    verbs: [list, watch]
  {{- end }}
  - apiGroups: [""]
    resources: [namespaces, serviceaccounts]
    verbs: [list, watch]
  - apiGroups: [apps]
    resources: [deployments]
    verbs: [list, watch]
  - apiGroups: [redhatcop.redhat.io]
    resources: {{ $vaultResources }}
    verbs: [list, watch]
  - apiGroups: [""]
    resources: [configmaps]
    verbs: [get, list, watch, patch, delete, create]
  # Only create follows eso.enabled, so that the controller can clean up after the slice is disabled.
  - apiGroups: [external-secrets.io]
    resources: [secretstores, externalsecrets]
    verbs: [get, list, watch, patch, delete{{ if .Values.eso.enabled }}, create{{ end }}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: zae-vault
  {{- include "vault.keep" . | nindent 2 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: zae-vault}
subjects: [{{ $controller }}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: zae-vault
  namespace: {{ .Values.configNamespace.name | quote }}
  {{- include "vault.keep" . | nindent 2 }}
rules:
  - apiGroups: [redhatcop.redhat.io]
    resources: {{ $vaultResources }}
    verbs: [get, create, patch, delete]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: zae-vault
  namespace: {{ .Values.configNamespace.name | quote }}
  {{- include "vault.keep" . | nindent 2 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: zae-vault}
subjects: [{{ $controller }}]
