# Unlabeled, mislabeled and terminating namespaces are skipped.
---
apiVersion: v1
kind: Namespace
metadata:
  name: kube-system
---
apiVersion: v1
kind: Namespace
metadata:
  name: mislabeled
  labels:
    example.zaentrum.io/tenant: Acme_Inc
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
  name: acme-old
  labels:
    example.zaentrum.io/tenant: acme
  deletionTimestamp: "2026-01-01T00:00:00Z"
