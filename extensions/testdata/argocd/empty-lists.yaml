# An empty list replaces the chart's default, and an empty allow list allows nothing.
apiVersion: tenantoperator.stakater.com/v1beta3
kind: Tenant
metadata:
  name: "123"
  annotations:
    argocd.zaentrum.io/enabled: "true"
    argocd.zaentrum.io/source-repos: "[]"
    argocd.zaentrum.io/namespace-resource-whitelist: "[ ]"
