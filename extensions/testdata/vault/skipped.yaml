# Invalid names are skipped. A tenant without a namespace keeps its data and has no children.
apiVersion: tenancy.zaentrum.io/v1alpha1
kind: Tenant
metadata: {name: a.b}
---
apiVersion: tenancy.zaentrum.io/v1alpha1
kind: Tenant
metadata: {name: aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa}
---
apiVersion: tenancy.zaentrum.io/v1alpha1
kind: Tenant
metadata: {name: shared}
---
apiVersion: tenancy.zaentrum.io/v1alpha1
kind: Tenant
metadata: {name: sys}
---
apiVersion: tenancy.zaentrum.io/v1alpha1
kind: Tenant
metadata: {name: idle}
---
apiVersion: v1
kind: Namespace
metadata: {name: dotted, labels: {stakater.com/tenant: a.b}}
---
apiVersion: v1
kind: Namespace
metadata: {name: stray, labels: {stakater.com/tenant: unknown}}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: web
  namespace: stray
  annotations:
    vault.stakater.com/access: "write"
