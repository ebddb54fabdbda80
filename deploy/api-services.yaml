# Generated from deploy/chart by make generate.
# Lets portal admins manage services and capabilities. Each platform needs its own ClusterRoleBinding.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: zae-api-capabilities
rules:
  - apiGroups: [services.zaentrum.io]
    resources: [capabilities]
    verbs: [list, watch, patch] # only zae capability claim needs patch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: zae-api-capabilities-zaentrum
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: zae-api-capabilities
subjects:
  - kind: ServiceAccount
    name: zae-api
    namespace: zaentrum
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: zae-api-services
rules:
  - apiGroups: [services.zaentrum.io]
    resources: [postgresarchives]
    verbs: [list]
  # The records of pruned services.
  - {apiGroups: [""], resources: [configmaps], verbs: [list]}
  # A plan reports a retained datastore that holds a new service's name.
  - {apiGroups: [postgresql.cnpg.io], resources: [clusters], verbs: [get]}
  - {apiGroups: [clickhouse.com], resources: [clickhouseclusters], verbs: [get]}
  - {apiGroups: [redis.redis.opstreelabs.in], resources: [redis, redisreplications], verbs: [get]}
  - apiGroups: [services.zaentrum.io]
    resources: [postgresclusters, clickhouseinstances, redisinstances, meilisearchinstances, gateways, chatuis]
    verbs: [get, list, watch, create, patch, delete]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: zae-api-services
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: zae-api-services
subjects:
  - kind: ServiceAccount
    name: zae-api
