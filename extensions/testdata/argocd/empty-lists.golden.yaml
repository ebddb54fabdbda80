---
# Instance: zaentrum/zae-argocd
apiVersion: templates.zaentrum.io/v1alpha1
kind: TemplateInstance
metadata:
  annotations:
    templates.zaentrum.io/grant: "true"
    tenancy.zaentrum.io/warning: "the tenant has no members"
  name: zae-argocd-123
  namespace: zaentrum
spec:
  parameters:
    - name: tenant
      value: "123"
    - name: namespaces
      value: []
    - name: accessControl
      value: "{}"
    - name: privilegedGroups
      value:
        - admins
    - name: settings
      value:
        cluster-resource-blacklist: "[]"
        cluster-resource-whitelist: "[]"
        enabled: "true"
        namespace-resource-blacklist: "[]"
        namespace-resource-whitelist: "[ ]"
        on-delete-purge: "false"
        source-repos: "[]"
        sync-windows: "[]"
  templateRef:
    name: zae-argocd-project
---
# Instance: zaentrum/zae-argocd-123
apiVersion: argoproj.io/v1alpha1
kind: AppProject
metadata:
  annotations:
    templates.zaentrum.io/deletion-policy: Orphan
  name: "123"
  namespace: argocd
spec:
  clusterResourceBlacklist: []
  clusterResourceWhitelist: []
  destinations: []
  namespaceResourceBlacklist:
    - group: "*"
      kind: "*"
  namespaceResourceWhitelist: []
  roles:
    - groups:
        - admins
      name: "123-owner"
      policies:
        - "p, proj:123:123-owner, applications, *, 123/*, allow"
        - "p, proj:123:123-owner, repositories, get, 123/*, allow"
        - "p, proj:123:123-owner, logs, get, 123/*, allow"
        - "p, proj:123:123-owner, exec, create, 123/*, allow"
    - groups:
        - admins
      name: "123-edit"
      policies:
        - "p, proj:123:123-edit, applications, get, 123/*, allow"
        - "p, proj:123:123-edit, applications, create, 123/*, allow"
        - "p, proj:123:123-edit, applications, update, 123/*, allow"
        - "p, proj:123:123-edit, applications, sync, 123/*, allow"
        - "p, proj:123:123-edit, applications, action/*, 123/*, allow"
        - "p, proj:123:123-edit, repositories, get, 123/*, allow"
        - "p, proj:123:123-edit, logs, get, 123/*, allow"
    - groups:
        - admins
      name: "123-view"
      policies:
        - "p, proj:123:123-view, applications, get, 123/*, allow"
        - "p, proj:123:123-view, repositories, get, 123/*, allow"
        - "p, proj:123:123-view, logs, get, 123/*, allow"
  sourceNamespaces: []
  sourceRepos: []
  syncWindows: []
