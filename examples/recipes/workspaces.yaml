# The child renders one tenant's Namespace, with a NetworkPolicy, access for its group, a volume and a random password.
apiVersion: templates.zaentrum.io/v1alpha1
kind: Template
metadata: {name: workspace, namespace: zaentrum}
spec:
  parameters:
    - {name: tenant, required: true}
    - {name: keepData, description: Whether the volume outlives the tenant., value: false}
  gotemplate: |
    {{- $namespace := print "team-" .parameters.tenant | quote }}
    apiVersion: v1
    kind: Namespace
    metadata: {name: {{ $namespace }}}
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: default-deny, namespace: {{ $namespace }}}
    spec: {podSelector: {}, policyTypes: [Ingress]}
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: RoleBinding
    metadata: {name: editors, namespace: {{ $namespace }}}
    roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit}
    subjects:
      - {apiGroup: rbac.authorization.k8s.io, kind: Group, name: {{ print "tenant:" .parameters.tenant | quote }}}
    ---
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: files
      namespace: {{ $namespace }}
      {{- if .parameters.keepData }}
      annotations: {templates.zaentrum.io/deletion-policy: Orphan}
      {{- end }}
    spec:
      accessModes: [ReadWriteOnce]
      resources: {requests: {storage: 1Gi}}
    ---
    apiVersion: v1
    kind: Secret
    metadata: {name: database, namespace: {{ $namespace }}}
    stringData:
      password: {{ randAlphaNum 32 | quote }}
---
# The parent renders one child instance for each tenant in its list.
apiVersion: templates.zaentrum.io/v1alpha1
kind: Template
metadata: {name: workspaces, namespace: zaentrum}
spec:
  parameters: [{name: tenants, required: true}]
  gotemplate: |
    {{- range .parameters.tenants }}
    ---
    apiVersion: templates.zaentrum.io/v1alpha1
    kind: TemplateInstance
    metadata: {name: workspace-{{ .name }}}
    spec:
      templateRef: {name: workspace}
      parameters:
        - {name: tenant, value: {{ .name | quote }}}
        - {name: keepData, value: {{ dig "keepData" false . }}}
    {{- end }}
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: TemplateInstance
metadata: {name: workspaces, namespace: zaentrum}
spec:
  templateRef: {name: workspaces}
  parameters:
    - name: tenants
      value:
        - {name: billing, keepData: true}
        - {name: mail}
        - {name: search}
        - {name: shop}
        - {name: wiki}
