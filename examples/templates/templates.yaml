# The parent groups the namespaces by their tenant label and renders one child instance per tenant.
apiVersion: templates.zaentrum.io/v1alpha1
kind: Template
metadata:
  name: tenants
  namespace: zaentrum
spec:
  parameters:
    - name: namespaces
      required: true
  gotemplate: |
    {{- $byTenant := dict }}
    {{- range .parameters.namespaces }}
    {{-   $tenant := dig "labels" "example.zaentrum.io/tenant" "" .metadata }}
    {{- /* Skip labels that are not valid in an object name: an error here would stop every tenant. */}}
    {{-   if and (regexMatch "^[a-z0-9-]+$" $tenant) (not (hasKey .metadata "deletionTimestamp")) }}
    {{-     $sizes := get $byTenant $tenant | default dict }}
    {{-     $_ := set $sizes .metadata.name (dig "annotations" "example.zaentrum.io/size" "small" .metadata) }}
    {{-     $_ := set $byTenant $tenant $sizes }}
    {{-   end }}
    {{- end }}
    {{- range $tenant, $sizes := $byTenant }}
    ---
    apiVersion: templates.zaentrum.io/v1alpha1
    kind: TemplateInstance
    metadata:
      name: tenant-{{ $tenant }}
    spec:
      templateRef:
        name: tenant
      isolateFailures: true
      parameters:
        - name: tenant
          value: {{ $tenant | quote }}
        - name: sizes
          value:
            {{- range $namespace, $size := $sizes }}
            {{ $namespace | quote }}: {{ $size | quote }}
            {{- end }}
    {{- end }}
---
# The child renders a quota and a role binding in each namespace of one tenant.
apiVersion: templates.zaentrum.io/v1alpha1
kind: Template
metadata:
  name: tenant
  namespace: zaentrum
spec:
  parameters:
    - name: tenant
      required: true
    - name: sizes
      description: The size of each namespace.
      required: true
    - name: pods
      description: The pod quota of each size.
      value: {small: 10, large: 50}
  outputs:
    - {name: podsUsed, apiVersion: v1, kind: ResourceQuota, jsonPath: .status.used.pods}
  gotemplate: |
    {{- range $namespace, $size := .parameters.sizes }}
    {{- if not (hasKey $.parameters.pods $size) }}
    {{-   fail (printf "namespace %s: size must be %s, got %q" $namespace (keys $.parameters.pods | join " or ") $size) }}
    {{- end }}
    ---
    apiVersion: v1
    kind: ResourceQuota
    metadata:
      name: tenant
      namespace: {{ $namespace | quote }}
    spec:
      hard:
        pods: {{ get $.parameters.pods $size | quote }}
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: RoleBinding
    metadata:
      name: tenant-viewers
      namespace: {{ $namespace | quote }}
    roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
    subjects:
      - {apiGroup: rbac.authorization.k8s.io, kind: Group, name: {{ print "tenant:" $.parameters.tenant | quote }}}
    {{- end }}
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: TemplateInstance
metadata:
  name: tenants
  namespace: zaentrum
spec:
  templateRef:
    name: tenants
  isolateFailures: true
  parameters:
    - name: namespaces
      valueFrom:
        objectFieldRef: {apiVersion: v1, kind: Namespace, jsonPath: .items}
