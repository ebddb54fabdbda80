# Optional. Lets the operator read the API server's endpoints, so that it can block chart fetches from them.
# Without it, only the Service IP and the configured API server address are blocked.
# Platforms share the Role. Create one RoleBinding per platform, and set its name and subject namespace.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: zae-operator-apiserver
  namespace: default
rules:
  - apiGroups: [discovery.k8s.io]
    resources: [endpointslices]
    resourceNames: [kubernetes]
    verbs: [get, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: zae-operator-apiserver-zaentrum
  namespace: default
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: zae-operator-apiserver
subjects:
  - kind: ServiceAccount
    name: zae-operator
    namespace: zaentrum
