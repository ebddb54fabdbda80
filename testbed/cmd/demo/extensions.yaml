# A stand-in for Argo CD: its namespace, and its CRD without a schema. No controller reads the projects.
apiVersion: v1
kind: Namespace
metadata: {name: argocd}
---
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
# The tenant of docs/tenants/argocd.md.
apiVersion: tenancy.zaentrum.io/v1alpha1
kind: IntegrationConfig
metadata: {name: default}
spec:
  accessControl:
    privileged: {namespaces: [^kube-, ^default$], groups: [platform-admins]}
---
apiVersion: tenancy.zaentrum.io/v1alpha1
kind: Tenant
metadata: {name: acme}
spec:
  accessControl:
    owners: {groups: [acme-leads]}
---
apiVersion: v1
kind: Namespace
metadata:
  name: acme-apps
  labels: {tenancy.zaentrum.io/tenant: acme}
