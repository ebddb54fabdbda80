# Only acme opts in, and gets only acme-dev.
apiVersion: tenantoperator.stakater.com/v1beta3
kind: Tenant
metadata:
  name: acme
  annotations: {argocd.zaentrum.io/enabled: "true"}
spec:
  accessControl:
    owners: {users: [ann@example.org], groups: [admins]}
    editors: {groups: ["cn=dev,dc=example", 'EXAMPLE\dev']}
---
apiVersion: tenantoperator.stakater.com/v1beta3
kind: Tenant
metadata: {name: globex}
---
{apiVersion: v1, kind: Namespace, metadata: {name: acme-dev, labels: {stakater.com/tenant: acme}}}
---
{apiVersion: v1, kind: Namespace, metadata: {name: kube-system, labels: {stakater.com/tenant: acme}}}
---
{apiVersion: v1, kind: Namespace, metadata: {name: argocd, labels: {stakater.com/tenant: acme}}}
---
{apiVersion: v1, kind: Namespace, metadata: {name: zaentrum, labels: {stakater.com/tenant: acme}}}
---
{apiVersion: v1, kind: Namespace, metadata: {name: globex-dev, labels: {stakater.com/tenant: globex}}}
