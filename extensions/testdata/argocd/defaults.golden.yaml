---
# Instance: zaentrum/zae-argocd
apiVersion: templates.zaentrum.io/v1alpha1
kind: TemplateInstance
metadata:
  annotations:
    templates.zaentrum.io/grant: "true"
  name: zae-argocd-acme
  namespace: zaentrum
spec:
  parameters:
    - name: tenant
      value: acme
    - name: namespaces
      value:
        - acme-dev
    - name: accessControl
      value: "{\"editors\":{\"groups\":[\"cn=dev,dc=example\",\"EXAMPLE\\\\dev\"]},\"owners\":{\"groups\":[\"admins\"],\"users\":[\"ann@example.org\"]}}"
    - name: privilegedGroups
      value:
        - admins
    - name: settings
      value:
        cluster-resource-blacklist: "[]"
        cluster-resource-whitelist: "[]"
        enabled: "true"
        namespace-resource-blacklist: "[]"
        namespace-resource-whitelist: "[{\"group\":\"*\",\"kind\":\"*\"}]"
        on-delete-purge: "false"
        source-repos: "[\"https://git.example.org/shared\"]"
        sync-windows: "[]"
  templateRef:
    name: zae-argocd-project
---
# Instance: zaentrum/zae-argocd-acme
apiVersion: argoproj.io/v1alpha1
kind: AppProject
metadata:
  annotations:
    templates.zaentrum.io/deletion-policy: Orphan
  name: acme
  namespace: argocd
spec:
  clusterResourceBlacklist: []
  clusterResourceWhitelist: []
  destinations:
    - namespace: acme-dev
      server: https://kubernetes.default.svc
  namespaceResourceBlacklist: []
  namespaceResourceWhitelist:
    - group: "*"
      kind: "*"
  roles:
    - groups:
        - ann@example.org
        - admins
      name: acme-owner
      policies:
        - "p, proj:acme:acme-owner, applications, *, acme/*, allow"
        - "p, proj:acme:acme-owner, repositories, get, acme/*, allow"
        - "p, proj:acme:acme-owner, logs, get, acme/*, allow"
        - "p, proj:acme:acme-owner, exec, create, acme/*, allow"
    - groups:
        - "\"cn=dev,dc=example\""
        - "EXAMPLE\\dev"
        - admins
      name: acme-edit
      policies:
        - "p, proj:acme:acme-edit, applications, get, acme/*, allow"
        - "p, proj:acme:acme-edit, applications, create, acme/*, allow"
        - "p, proj:acme:acme-edit, applications, update, acme/*, allow"
        - "p, proj:acme:acme-edit, applications, sync, acme/*, allow"
        - "p, proj:acme:acme-edit, applications, action/*, acme/*, allow"
        - "p, proj:acme:acme-edit, repositories, get, acme/*, allow"
        - "p, proj:acme:acme-edit, logs, get, acme/*, allow"
    - groups:
        - admins
      name: acme-view
      policies:
        - "p, proj:acme:acme-view, applications, get, acme/*, allow"
        - "p, proj:acme:acme-view, repositories, get, acme/*, allow"
        - "p, proj:acme:acme-view, logs, get, acme/*, allow"
  sourceNamespaces: []
  sourceRepos:
    - https://git.example.org/shared
  syncWindows: []
