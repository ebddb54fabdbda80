vault:
  # Required. The URL at which the operators and workloads reach OpenBao or Vault.
  address: ""
  # Its CA in PEM format, if it is private.
  caCert: ""
  # The Kubernetes auth mount and role in Vault's root namespace that vault-config-operator logs in with.
  authPath: kubernetes
  role: zae-vault
  # The Vault namespace for secrets that tenants share.
  sharedNamespace: shared
  # Existing Vault namespaces that a tenant of the same name must not take over.
  reservedNamespaces: []

tenantChart:
  # Required. The repository that holds the tenant chart, such as oci://registry.example.org/charts.
  registry: ""
  name: vault-tenant
  # Deprecated: the tenant chart always has this chart's version.
  version: 0.1.0
  releaseName: vault

# Settings for every tenant: kubernetes, sso, eso and tokenTTL. See zae extension values vault --tenant.
tenantValues: {}

tokenReviewer:
  # Create a ServiceAccount with which Vault verifies tokens. Needed if Vault runs outside the cluster.
  create: false

# Holds the vault-config-operator objects and their ServiceAccount. Write access to it is admin access to Vault.
configNamespace:
  name: zae-vault
  create: true

# What happens to the Namespace and SecretEngineMount objects when a Tenant or this release is deleted.
# Delete: they stay in Terminating until an administrator decides. Orphan: they are released unchanged.
# With tenants.source=namespaces, it is always Orphan.
dataDeletionPolicy: Delete

eso:
  # Render SecretStores and ExternalSecrets for the External Secrets Operator.
  enabled: true

capabilities:
  # Ask zae's services controller to install or adopt the operators.
  request: false

annotationPrefix: vault.stakater.com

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

# The template controller. The namespace defaults to the release's.
controller:
  serviceAccount: zae-templates
  namespace: ""
