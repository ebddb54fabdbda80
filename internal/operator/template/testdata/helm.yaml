# A Helm child per entry of the parent's "names". Each reads the ServiceAccounts of the labeled namespaces.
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
  helm:
    chart:
      repository: {url: "oci://$REGISTRY/charts", name: tenant, version: 1.0.0}
    releaseName: tenant
    version: v4
    valuesTemplate: |
      tenant: {{ .parameters.tenant | quote }}
      knownTenants: {{ .parameters.knownTenants | quote }}
      serviceAccounts: {{ .parameters.serviceAccounts | toJson }}
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: Template
metadata: {name: parent}
spec:
  parameters: [{name: names}]
  gotemplate: |
    {{- range $name := .parameters.names }}
    ---
    apiVersion: templates.zaentrum.io/v1alpha1
    kind: TemplateInstance
    metadata: {name: {{ $name }}}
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
                  stakater.com/tenant: $NS
    {{- end }}
