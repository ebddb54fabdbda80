{apiVersion: v1, kind: Namespace, metadata: {name: argocd}}
---
{apiVersion: v1, kind: Namespace, metadata: {name: argo-a-dev, labels: {tenancy.zaentrum.io/tenant: argo-a}}}
---
{apiVersion: v1, kind: Namespace, metadata: {name: argo-a-admin, labels: {tenancy.zaentrum.io/tenant: argo-a}}}
---
apiVersion: tenancy.zaentrum.io/v1alpha1
kind: IntegrationConfig
metadata: {name: default}
spec:
  accessControl:
    privileged: {namespaces: [-admin$], groups: [admins]}
---
apiVersion: tenancy.zaentrum.io/v1alpha1
kind: Tenant
metadata:
  name: argo-a
  annotations:
    argocd.zaentrum.io/enabled: "true"
    argocd.zaentrum.io/cluster-resource-blacklist: '[{"group": "", "kind": "Node"}]'
    argocd.zaentrum.io/sync-windows: >-
      [{"kind": "deny", "schedule": "0 22 * * *", "duration": "8h", "applications": ["*"], "clusters": [], "manualSync": false}]
spec:
  accessControl:
    owners: {groups: [owners, admins]}
    editors: {groups: ["cn=dev,dc=example"]}
    viewers: {users: [ann], groups: [viewers, "viewers, role:admin"]}
---
apiVersion: tenancy.zaentrum.io/v1alpha1
kind: Tenant
metadata:
  name: argo-b
  annotations: {argocd.zaentrum.io/enabled: "true", argocd.zaentrum.io/on-delete-purge: "true"}
