# An invalid size fails one tenant and does not affect the other.
---
apiVersion: v1
kind: Namespace
metadata:
  name: acme-dev
  labels:
    example.zaentrum.io/tenant: acme
  annotations:
    example.zaentrum.io/size: huge
---
apiVersion: v1
kind: Namespace
metadata:
  name: globex-dev
  labels:
    example.zaentrum.io/tenant: globex
