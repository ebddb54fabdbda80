{{- if and .Values.api.enabled .Values.templates.enabled }}
{{- $ns := toYaml .Release.Namespace }}
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: zae-api-templates
  namespace: {{ $ns }}
rules:
  - apiGroups: [templates.zaentrum.io]
    resources: [templateinstances]
    verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: zae-api-templates
  namespace: {{ $ns }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: zae-api-templates
subjects:
  - kind: ServiceAccount
    name: zae-api
{{- end }}
