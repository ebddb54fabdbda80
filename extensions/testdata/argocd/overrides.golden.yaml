---
# Instance: zaentrum/zae-argocd
apiVersion: templates.zaentrum.io/v1alpha1
kind: TemplateInstance
metadata:
  annotations:
    templates.zaentrum.io/grant: "true"
    tenancy.zaentrum.io/warning: "the tenant has no members"
  name: zae-argocd-acme
  namespace: zaentrum
spec:
  parameters:
    - name: tenant
      value: acme
    - name: namespaces
      value: []
    - name: accessControl
      value: "{}"
    - name: privilegedGroups
      value:
        - admins
    - name: settings
      value:
        cluster-resource-blacklist: "[{\"group\": \"storage.k8s.io\", \"kind\": \"CSIDriver\"}]"
        cluster-resource-whitelist: "[{\"group\": \"storage.k8s.io\", \"kind\": \"*\"}]"
        enabled: "true"
        namespace-resource-blacklist: "[{\"group\": \"\", \"kind\": \"ResourceQuota\"}]"
        namespace-resource-whitelist: "[{\"group\": \"\", \"kind\": \"*\"}]"
        on-delete-purge: "true"
        source-repos: "[\"https://git.example.org/acme/*\"]"
        sync-windows: "[{\"kind\": \"deny\", \"schedule\": \"0 22 * * *\", \"duration\": \"8h\", \"applications\": [\"*\"], \"clusters\": [], \"manualSync\": false}]"
  templateRef:
    name: zae-argocd-project
---
# Instance: zaentrum/zae-argocd-acme
apiVersion: argoproj.io/v1alpha1
kind: AppProject
metadata:
  name: acme
  namespace: argocd
spec:
  clusterResourceBlacklist:
    - group: storage.k8s.io
      kind: CSIDriver
  clusterResourceWhitelist:
    - group: storage.k8s.io
      kind: "*"
  destinations: []
  namespaceResourceBlacklist:
    - group: ""
      kind: ResourceQuota
  namespaceResourceWhitelist:
    - group: ""
      kind: "*"
  roles:
    - groups:
        - admins
      name: acme-owner
      policies:
        - "p, proj:acme:acme-owner, applications, *, acme/*, allow"
        - "p, proj:acme:acme-owner, repositories, get, acme/*, allow"
        - "p, proj:acme:acme-owner, logs, get, acme/*, allow"
        - "p, proj:acme:acme-owner, exec, create, acme/*, allow"
    - groups:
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
    - "https://git.example.org/acme/*"
  syncWindows:
    - applications:
        - "*"
      duration: "8h"
      kind: deny
      schedule: "0 22 * * *"
      timeZone: UTC
