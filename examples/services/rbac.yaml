# Lets the services controller run PostgreSQL with a CloudNativePG that you installed; see docs/services/operators.md.
#
# services.clusterRole binds the first role in all namespaces. It writes only events and zae's own kinds.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: zae-postgres
rules:
  - apiGroups: [services.zaentrum.io]
    resources: ["*"]
    verbs: [get, list, watch, create, update, patch, delete]
  - apiGroups: [events.k8s.io]
    resources: [events]
    verbs: [create, patch]
  # Credentials and Helm releases. The controller watches only metadata, but RBAC cannot grant just that.
  - apiGroups: [""]
    resources: [secrets]
    verbs: [get, list, watch]
  # Detect the installed operators.
  - apiGroups: [apps]
    resources: [daemonsets, deployments, statefulsets]
    verbs: [get, list, watch]
  - apiGroups: [apiextensions.k8s.io]
    resources: [customresourcedefinitions]
    verbs: [get, list, watch]
  - apiGroups: [admissionregistration.k8s.io]
    resources: [validatingwebhookconfigurations]
    verbs: [list]
  # Also block chart pulls from the addresses of the Kubernetes API.
  - apiGroups: [discovery.k8s.io]
    resources: [endpointslices]
    verbs: [get, list, watch]
  # Watch the databases and their consumers.
  - apiGroups: [postgresql.cnpg.io]
    resources: [backups, clusters, databases, scheduledbackups]
    verbs: [get, list, watch]
  - apiGroups: [barmancloud.cnpg.io]
    resources: [objectstores]
    verbs: [get, list, watch]
  - apiGroups: [networking.k8s.io]
    resources: [networkpolicies]
    verbs: [get, list, watch]
  - apiGroups: [storage.k8s.io]
    resources: [storageclasses]
    verbs: [get, list, watch]
  - apiGroups: [zaentrum.io]
    resources: [zaentrumaddons]
    verbs: [get, list, watch]
  # Name a cordoned node that a database waits for.
  - apiGroups: [""]
    resources: [nodes]
    verbs: [get]
---
# Bind this role only with RoleBindings: a Job can use any ServiceAccount of its namespace.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: zae-postgres-namespace
rules:
  - apiGroups: [postgresql.cnpg.io]
    resources: [backups, clusters, databases, scheduledbackups]
    verbs: [create, update, patch, delete]
  - apiGroups: [barmancloud.cnpg.io]
    resources: [objectstores]
    verbs: [create, update, patch, delete]
  - apiGroups: [networking.k8s.io]
    resources: [networkpolicies]
    verbs: [create, update, patch, delete]
  - apiGroups: [""]
    resources: [secrets]
    verbs: [create, update, patch, delete]
  # Record a pruned service, and keep an addon's record with a retained database.
  - apiGroups: [""]
    resources: [configmaps]
    verbs: [list, create, patch, delete]
  # Copy data in a migration.
  - apiGroups: [batch]
    resources: [jobs]
    verbs: [get, create, delete]
  # Diagnose instances, and replace one that waits for a mistyped image.
  - apiGroups: [""]
    resources: [pods]
    verbs: [get, list, delete]
  - apiGroups: [""]
    resources: [pods/log]
    verbs: [get]
  - apiGroups: [""]
    resources: [events, persistentvolumeclaims, services]
    verbs: [list]
---
# Repeat this for each namespace that has services.
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: zae-postgres
  namespace: zaentrum
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: zae-postgres-namespace
subjects:
  - kind: ServiceAccount
    name: zae-services
    namespace: zae-services
