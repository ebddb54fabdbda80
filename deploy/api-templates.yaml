# Generated from deploy/chart by make generate.
# Lets portal admins view the template instances in this namespace.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: zae-api-templates
rules:
  - apiGroups: [templates.zaentrum.io]
    resources: [templateinstances]
    verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: zae-api-templates
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: zae-api-templates
subjects:
  - kind: ServiceAccount
    name: zae-api
