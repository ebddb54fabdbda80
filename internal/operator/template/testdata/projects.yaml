# An AppProject per tenant, from a parent with three sources.
apiVersion: templates.zaentrum.io/v1alpha1
kind: Template
metadata: {name: child}
spec:
  parameters: [{name: tenant}, {name: namespaces}, {name: onDeletePurge}]
  gotemplate: |
    {{- if not (has .parameters.onDeletePurge (list "true" "false")) }}
    {{- fail (printf "on-delete-purge must be exactly \"true\" or \"false\", got %q" .parameters.onDeletePurge) }}
    {{- end }}
    {{- $t := .parameters.tenant }}{{ $argoNs := .instance.namespace }}{{ $purge := eq .parameters.onDeletePurge "true" }}
    apiVersion: argoproj.io/v1alpha1
    kind: AppProject
    metadata:
      name: {{ $t | quote }}
      namespace: {{ $argoNs | quote }}
      {{- if not $purge }}
      annotations:
        templates.v2.stakater.com/deletion-policy: Orphan
      {{- end }}
    spec:
      destinations:
        {{- range .parameters.namespaces }}
        - {name: in-cluster, namespace: {{ quote . }}}
        {{- end }}
      roles:
        {{- range list "owner" "edit" "view" }}
        - name: {{ . }}
          groups: [{{ $t }}-{{ . }}]
          policies: ["p, proj:{{ $t }}:{{ . }}, applications, get, {{ $t }}/*, allow"]
        {{- end }}
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: Template
metadata: {name: parent}
spec:
  parameters: [{name: tenants}, {name: namespaces}, {name: integrationConfig}]
  gotemplate: |
    {{- $nsLabel := "stakater.com/tenant" }}{{ $allowCP := false }}{{ $argoNs := .instance.namespace }}
    {{- $privNs := .parameters.integrationConfig.accessControl.privileged.namespaces }}
    {{- $taken := dict }}{{ $byTenant := dict }}
    {{- range .parameters.tenants }}{{ $_ := set $taken .metadata.name . }}{{ end }}
    {{- range $ns := .parameters.namespaces }}
    {{- $owner := dig $nsLabel "" (default dict (index $ns.metadata "labels")) }}
    {{- if and $owner (hasKey $taken $owner) (or $allowCP (ne $ns.metadata.name $argoNs)) }}
    {{- $isPriv := false }}
    {{- range $p := $privNs }}{{- if mustRegexMatch $p $ns.metadata.name }}{{- $isPriv = true }}{{- end }}{{- end }}
    {{- if not $isPriv }}{{- $_ := set $byTenant $owner (append (get $byTenant $owner | default list) $ns.metadata.name) }}{{- end }}
    {{- end }}
    {{- end }}
    {{- range $name, $tenant := $taken }}
    ---
    apiVersion: templates.zaentrum.io/v1alpha1
    kind: TemplateInstance
    metadata: {name: {{ quote $name }}}
    spec:
      templateRef: {name: child}
      parameters:
        - {name: tenant, value: {{ quote $name }}}
        - {name: namespaces, value: {{ get $byTenant $name | default list | toJson }}}
        - {name: onDeletePurge, value: {{ dig "annotations" "purge" "true" $tenant.metadata | quote }}}
    {{- end }}
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: TemplateInstance
metadata: {name: parent}
spec:
  templateRef: {name: parent}
  parameters:
    - name: tenants
      valueFrom:
        objectFieldRef:
          apiVersion: tenantoperator.stakater.com/v1beta3
          kind: Tenant
          jsonPath: .items
    - name: namespaces
      valueFrom:
        objectFieldRef:
          apiVersion: v1
          kind: Namespace
          jsonPath: .items
    - name: integrationConfig
      valueFrom:
        objectFieldRef:
          apiVersion: tenantoperator.stakater.com/v1beta1
          kind: IntegrationConfig
          name: tenant-operator-config
          namespace: multi-tenant-operator
          jsonPath: .spec
