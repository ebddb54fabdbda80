---
# Instance: zaentrum/tenants
apiVersion: templates.zaentrum.io/v1alpha1
kind: TemplateInstance
metadata:
  name: tenant-acme
  namespace: zaentrum
spec:
  isolateFailures: true
  parameters:
    - name: tenant
      value: acme
    - name: sizes
      value:
        acme-dev: small
  templateRef:
    name: tenant
---
# Instance: zaentrum/tenant-acme
apiVersion: v1
kind: ResourceQuota
metadata:
  name: tenant
  namespace: acme-dev
spec:
  hard:
    pods: "10"
---
# Instance: zaentrum/tenant-acme
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: tenant-viewers
  namespace: acme-dev
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: view
subjects:
  - apiGroup: rbac.authorization.k8s.io
    kind: Group
    name: tenant:acme
