# The template controller. Its namespace defaults to the release's.
controller:
  serviceAccount: zae-templates
  namespace: ""

tenants:
  # custom: the kind below, whose spec.accessControl lists the members.
  # capsule: Capsule's Tenants and their owners. The other values here do not apply.
  # namespaces: one tenant for each value of namespaceLabel.
  source: custom
  # The members of the source namespaces, by tenant, or "*" for all others. {tenant} stands for the tenant's name:
  #   "*": {owners: {groups: ["{tenant}-admins"]}, viewers: {users: [auditor@example.org]}}
  members: {}
  apiVersion: tenantoperator.stakater.com/v1beta3
  kind: Tenant
  resource: tenants
  namespaceLabel: stakater.com/tenant

# With the sources capsule and namespaces: regular expressions for the namespaces that are never a destination, and the
# groups that get every role.
privileged:
  namespaces: [^kube-, ^openshift, ^default$, ^capsule-system$]
  groups: []

# With the source custom: the object whose spec.accessControl.privileged has these lists.
integrationConfig:
  apiVersion: tenantoperator.stakater.com/v1beta1
  kind: IntegrationConfig
  resource: integrationconfigs
  name: tenant-operator-config
  namespace: multi-tenant-operator

# The prefix of the annotations on a Tenant.
annotationPrefix: argocd.zaentrum.io
# The names under that prefix that belong to other software. Any other unknown name fails its tenant.
# With a prefix of your own, it only causes a warning until you set this list, even to [].
# foreignAnnotations: [owner]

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
  # With tenants.source=namespaces, it is always true. A tenant's annotation still overrides it.
  onDeletePurge: false

sync:
  # strict or revert.
  mode: strict
  ignoreFields:
    - metadata.finalizers
    - spec.roles[*].jwtTokens
