# Values for clusters that use the CRDs in deploy/crds/tenancy.
tenants:
  apiVersion: tenancy.zaentrum.io/v1alpha1
  namespaceLabel: tenancy.zaentrum.io/tenant
integrationConfig:
  apiVersion: tenancy.zaentrum.io/v1alpha1
  name: default
  namespace: zaentrum
