# A stand-in for Argo CD's CRD.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: appprojects.argoproj.io}
spec:
  group: argoproj.io
  names: {kind: AppProject, plural: appprojects}
  scope: Namespaced
  versions:
    - {name: v1alpha1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}
---
{apiVersion: v1, kind: Namespace, metadata: {name: argocd}}
---
{apiVersion: v1, kind: Namespace, metadata: {name: acme-dev, labels: {tenancy.zaentrum.io/tenant: acme}}}
---
apiVersion: tenancy.zaentrum.io/v1alpha1
kind: IntegrationConfig
metadata: {name: default}
spec:
  accessControl:
    privileged: {namespaces: [^kube-], groups: [platform-admins]}
---
apiVersion: tenancy.zaentrum.io/v1alpha1
kind: Tenant
metadata: {name: acme}
spec:
  accessControl:
    owners: {groups: [acme-leads]}
    viewers: {users: [ann]}
---
apiVersion: services.zaentrum.io/v1alpha1
kind: PostgresCluster
metadata: {name: main}
spec:
  managed: {storage: 2Gi, overrides: {description: Bücher}}
---
apiVersion: services.zaentrum.io/v1alpha1
kind: RedisInstance
metadata: {name: cache}
spec: {type: replication, deletionPolicy: Retain}
---
apiVersion: services.zaentrum.io/v1alpha1
kind: ClickHouseInstance
metadata: {name: events}
spec: {mode: external, external: {secretName: missing}}
---
apiVersion: services.zaentrum.io/v1alpha1
kind: MeilisearchInstance
metadata: {name: find}
spec: {}
---
apiVersion: services.zaentrum.io/v1alpha1
kind: Gateway
metadata: {name: llm}
spec: {postgresRef: {name: main}}
---
apiVersion: services.zaentrum.io/v1alpha1
kind: ChatUI
metadata: {name: chat}
spec: {gatewayRef: {name: llm}, meilisearchRef: {name: find}}
