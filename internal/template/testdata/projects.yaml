# A parent with an inline child, built around the excerpts that must work unchanged.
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
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: Template
metadata: {name: parent}
spec:
  parameters: [{name: tenants}, {name: namespaces}, {name: integrationConfig}]
  gotemplate: |
    {{- $nsLabel := "stakater.com/tenant" }}{{ $argoNs := "argocd" }}{{ $allowCP := false }}
    {{- $taken := dict }}{{ $byTenant := dict }}{{ $defaultWl := `["default"]` }}{{ $aWl := "allow" }}
    {{- $privNs := .parameters.integrationConfig.accessControl.privileged.namespaces }}
    {{- range .parameters.tenants }}{{ $_ := set $taken .metadata.name (dig "annotations" dict .metadata) }}{{ end }}
    {{- range $ns := .parameters.namespaces }}
    {{- $owner := dig $nsLabel "" (default dict (index $ns.metadata "labels")) }}
    {{- if and $owner (hasKey $taken $owner) (or $allowCP (ne $ns.metadata.name $argoNs)) }}
    {{- $isPriv := false }}
    {{- range $p := $privNs }}{{- if mustRegexMatch $p $ns.metadata.name }}{{- $isPriv = true }}{{- end }}{{- end }}
    {{- if not $isPriv }}{{- $_ := set $byTenant $owner (append (get $byTenant $owner | default list) $ns.metadata.name) }}{{- end }}
    {{- end }}
    {{- end }}
    {{- range $name, $annos := $taken }}
    {{- $wlJson := $defaultWl }}{{- if hasKey $annos $aWl }}{{- $wlJson = index $annos $aWl }}{{- end }}
    ---
    apiVersion: templates.zaentrum.io/v1alpha1
    kind: TemplateInstance
    metadata: {name: {{ $name }}}
    spec:
      templateRef: {name: child}
      parameters:
        - {name: namespaces, value: {{ get $byTenant $name | default list | toJson }}}
        - {name: allow, value: {{ quote $wlJson }}}
        - {name: onDeletePurge, value: {{ dig "purge" "false" $annos | quote }}}
    {{- end }}
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: Template
metadata: {name: child}
spec:
  sync: strict
  ignoreFields: [metadata.finalizers, "spec.roles[*].jwtTokens"]
  parameters: [{name: namespaces}, {name: allow}, {name: onDeletePurge}]
  gotemplate: |
    {{- $t := .instance.name }}{{ $argoNs := "argocd" }}{{ $purge := eq .parameters.onDeletePurge "true" }}
    {{- if not (has .parameters.onDeletePurge (list "true" "false")) }}
    {{- fail (printf "on-delete-purge must be exactly \"true\" or \"false\", got %q" .parameters.onDeletePurge) }}
    {{- end }}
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
      allow: {{ mustFromJson .parameters.allow | toJson }}
      namespaces: {{- toYaml .parameters.namespaces | nindent 4 }}
