# The template controller. Its namespace defaults to the release's.
controller:
  serviceAccount: zae-templates
  namespace: ""

tenants:
  apiVersion: tenantoperator.stakater.com/v1beta3
  kind: Tenant
  resource: tenants
  namespaceLabel: stakater.com/tenant

# The object whose spec.accessControl.privileged lists the privileged namespaces and groups.
integrationConfig:
  apiVersion: tenantoperator.stakater.com/v1beta1
  kind: IntegrationConfig
  resource: integrationconfigs
  name: tenant-operator-config
  namespace: multi-tenant-operator

# The prefix of the annotations on a Tenant.
annotationPrefix: argocd.zaentrum.io

argocd:
  namespace: argocd
  server: https://kubernetes.default.svc
  # A tenant that can deploy to Argo CD's own namespace controls Argo CD.
  allowControlPlaneNamespace: false
  # Let owners manage project-scoped repositories. Argo CD allows each of them as a source, whatever sourceRepos lists.
  allowProjectRepositories: false

scaffolding:
  # Which tenants get a project: Always, OnAnnotation or Never.
  mode: OnAnnotation

# Defaults for each project. A Tenant's annotations override them.
project:
  sourceRepos: []
  clusterResourceWhitelist: []
  clusterResourceBlacklist: []
  namespaceResourceWhitelist: [{group: "*", kind: "*"}]
  namespaceResourceBlacklist: []
  syncWindows: []
  onDeletePurge: false

sync:
  # strict or revert.
  mode: strict
  ignoreFields:
    - metadata.finalizers
    - spec.roles[*].jwtTokens
