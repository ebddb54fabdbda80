# The tenant shop shares secrets with bank. The cluster tests use this fixture too.
apiVersion: tenancy.zaentrum.io/v1alpha1
kind: Tenant
metadata: {name: shop}
spec:
  accessControl:
    owners: {groups: [shop-admins]}
    editors: {groups: []}
    viewers: {users: [ada@example.org], groups: ["*", "a<no value>b"]}
---
apiVersion: tenancy.zaentrum.io/v1alpha1
kind: Tenant
metadata: {name: bank}
---
apiVersion: v1
kind: Namespace
metadata: {name: shop-prod, labels: {stakater.com/tenant: shop}}
---
apiVersion: v1
kind: Namespace
metadata: {name: bank-prod, labels: {stakater.com/tenant: bank}}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: web
  namespace: shop-prod
  annotations:
    vault.stakater.com/access: "write"
    vault.stakater.com/share-with: "bank"
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: plain
  namespace: shop-prod
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: typo
  namespace: shop-prod
  annotations:
    vault.stakater.com/access: "read"
    vault.stakater.com/acess: "write"
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: web
  namespace: bank-prod
  annotations:
    vault.stakater.com/access: "read"
    vault.stakater.com/read-from: "shop"
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: batch
  namespace: bank-prod
  annotations:
    vault.stakater.com/access: "write"
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: site
  namespace: bank-prod
  annotations:
    vault.stakater.com/secrets: "db=database, orders=shop:api/orders"
spec:
  selector: {matchLabels: {app: site}}
  template:
    metadata: {labels: {app: site}}
    spec: {serviceAccountName: web, containers: [{name: app, image: example}]}
