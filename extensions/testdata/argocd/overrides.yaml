apiVersion: tenantoperator.stakater.com/v1beta3
kind: Tenant
metadata:
  name: acme
  annotations:
    argocd.zaentrum.io/enabled: "true"
    argocd.zaentrum.io/on-delete-purge: "true"
    argocd.zaentrum.io/source-repos: '["https://git.example.org/acme/*"]'
    argocd.zaentrum.io/cluster-resource-whitelist: '[{"group": "storage.k8s.io", "kind": "*"}]'
    argocd.zaentrum.io/cluster-resource-blacklist: '[{"group": "storage.k8s.io", "kind": "CSIDriver"}]'
    argocd.zaentrum.io/namespace-resource-whitelist: '[{"group": "", "kind": "*"}]'
    argocd.zaentrum.io/namespace-resource-blacklist: '[{"group": "", "kind": "ResourceQuota"}]'
    argocd.zaentrum.io/sync-windows: >-
      [{"kind": "deny", "schedule": "0 22 * * *", "duration": "8h", "applications": ["*"], "clusters": [], "manualSync": false}]
