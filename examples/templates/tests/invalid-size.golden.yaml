# Error: zaentrum/tenant-acme: template error at gotemplate:3:6: namespace acme-dev: size must be large or small, got "huge"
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
        acme-dev: huge
  templateRef:
    name: tenant
---
# Instance: zaentrum/tenants
apiVersion: templates.zaentrum.io/v1alpha1
kind: TemplateInstance
metadata:
  name: tenant-globex
  namespace: zaentrum
spec:
  isolateFailures: true
  parameters:
    - name: tenant
      value: globex
    - name: sizes
      value:
        globex-dev: small
  templateRef:
    name: tenant
---
# Instance: zaentrum/tenant-globex
apiVersion: v1
kind: ResourceQuota
metadata:
  name: tenant
  namespace: globex-dev
spec:
  hard:
    pods: "10"
---
# Instance: zaentrum/tenant-globex
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: tenant-viewers
  namespace: globex-dev
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: view
subjects:
  - apiGroup: rbac.authorization.k8s.io
    kind: Group
    name: tenant:globex
