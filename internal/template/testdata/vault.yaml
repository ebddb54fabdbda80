# A parent with a Helm child, built around the excerpts that must work unchanged.
apiVersion: templates.zaentrum.io/v1alpha1
kind: TemplateInstance
metadata: {name: parent}
spec:
  templateRef: {name: parent}
  parameters:
    - name: tenants
      valueFrom:
        objectFieldRef: {apiVersion: tenantoperator.stakater.com/v1beta3, kind: Tenant, jsonPath: .items}
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: Template
metadata: {name: parent}
spec:
  parameters: [{name: tenants}]
  gotemplate: |
    {{- $skipped := dict }}{{ $tenants := list }}{{ $cfgNs := "vault" }}{{ $auth := "role: admin" }}
    {{- range $t := (default list .parameters.tenants) }}
    {{- $n := toString $t.metadata.name }}
    {{- if not (regexMatch "^[a-z0-9]([-a-z0-9]*[a-z0-9])?$" $n) }}
    {{- $_ := set $skipped $n "the name is not a DNS label (lowercase letters, digits and hyphens, no dots): nothing is rendered for this tenant" }}
    {{- else if gt (len $n) 63 }}
    {{- else }}{{ $tenants = append $tenants $n }}{{ end }}{{ end }}
    {{- range $name := $tenants }}
    ---
    apiVersion: redhatcop.redhat.io/v1alpha1
    kind: Namespace
    metadata: { name: {{ $name | quote }}, namespace: {{ $cfgNs }} }
    spec:
      authentication:
        {{ $auth }}
      name: {{ $name | quote }}
    ---
    apiVersion: templates.zaentrum.io/v1alpha1
    kind: TemplateInstance
    metadata: {name: {{ $name }}.eso}
    spec:
      templateRef: {name: child}
      parameters:
        - {name: tenant, value: {{ $name }}}
        - name: serviceAccounts
          valueFrom:
            objectFieldRef:
              apiVersion: v1
              kind: ServiceAccount
              jsonPath: .items
              namespaceSelector:
                matchLabels:
                  stakater.com/tenant: {{ $name | quote }}
    {{- end }}
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: Template
metadata: {name: child}
spec:
  parameters:
    - name: tenant
      required: true
    - name: knownTenants
      value: ""
    - name: serviceAccounts
    - name: deployments
  helm:
    chart:
      repository: {url: "oci://registry.invalid/charts", name: tenant, version: 1.0.0}
    releaseName: vault
    version: v4
    valuesTemplate: |
      component: eso
      tenant: {{ .parameters.tenant | quote }}
      knownTenants: {{ .parameters.knownTenants | quote }}
      serviceAccounts: {{ .parameters.serviceAccounts | toJson }}
      deployments: {{ .parameters.deployments | toJson }}
