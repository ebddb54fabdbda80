# The permissions that the controller needs for templates.yaml. Delete this role last, because teardown needs it too.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: zae-templates-example
  labels:
    templates.zaentrum.io/aggregate-to-controller: "true"
  annotations:
    argocd.argoproj.io/sync-wave: "-1" # Argo CD creates it first and deletes it last
rules:
  - apiGroups: [""]
    resources: [namespaces]
    verbs: [get, list, watch]
  - apiGroups: [""]
    resources: [resourcequotas]
    verbs: [get, list, watch, create, update, patch, delete]
  - apiGroups: [rbac.authorization.k8s.io]
    resources: [rolebindings]
    verbs: [get, list, watch, create, update, patch, delete]
  # Allows granting the view role without holding its permissions.
  - apiGroups: [rbac.authorization.k8s.io]
    resources: [clusterroles]
    resourceNames: [view]
    verbs: [bind]
