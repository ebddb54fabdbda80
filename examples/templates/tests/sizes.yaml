# A namespace is small unless it is annotated.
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
