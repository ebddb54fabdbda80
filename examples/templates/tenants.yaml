# Two tenants with three namespaces.
---
apiVersion: v1
kind: Namespace
metadata:
  name: acme-dev
  labels:
    example.zaentrum.io/tenant: acme
---
apiVersion: v1
kind: Namespace
metadata:
  name: acme-prod
  labels:
    example.zaentrum.io/tenant: acme
  annotations:
    example.zaentrum.io/size: large
---
apiVersion: v1
kind: Namespace
metadata:
  name: globex-dev
  labels:
    example.zaentrum.io/tenant: globex
