{{- $tenantValues := deepCopy .Values.tenantValues }}
{{- with include "vault.tokenReviewer" . }}
{{-   $tenantValues = mergeOverwrite $tenantValues (dict "kubernetes" (dict "tokenReviewer" .)) }}
{{- end }}
{{- /* Each slice has its own Template, so that missing External Secrets CRDs cannot fail the core slice. */}}
{{- range $slice := list "core" "eso" }}
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: Template
metadata:
  name: zae-vault-{{ $slice }}
  namespace: {{ $.Release.Namespace | quote }}
spec:
  parameters:
    - {name: tenant, required: true}
    - {name: knownTenants, value: ""}
    - {name: accessControl, value: "{}"}
    - {name: serviceAccounts, value: []}
    - {name: deployments, value: []}
    - name: settings
      value:
        component: {{ $slice }}
        bootstrap:
          {{- include "vault.settings" $ | nindent 10 }}
          caCert: {{ $.Values.vault.caCert | default "" | quote }}
        {{- with $tenantValues }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
  outputs:
    {{- if eq $slice "core" }}
    {{- $kinds := list "AuthEngineMount" "KubernetesAuthEngineConfig" "KubernetesAuthEngineRole" "JWTOIDCAuthEngineConfig" "JWTOIDCAuthEngineRole" "Policy" }}
    {{- include "vault.outputs" $kinds | trim | nindent 4 }}
    {{- else }}
    {{- range $kind := list "SecretStore" "ExternalSecret" }}
    {{- range $suffix, $field := dict "Ready" "status" "Message" "message" }}
    - name: {{ untitle $kind }}{{ $suffix }}
      apiVersion: external-secrets.io/v1
      kind: {{ $kind }}
      jsonPath: '.status.conditions[?(@.type=="Ready")].{{ $field }}'
    {{- end }}
    {{- end }}
    {{- end }}
  helm:
    chart:
      repository:
        url: {{ $.Values.tenantChart.registry | required "tenantChart.registry is required; publish the tenant chart with zae extension push" | quote }}
        name: {{ $.Values.tenantChart.name | quote }}
        version: {{ $.Chart.Version | quote }}
    releaseName: {{ $.Values.tenantChart.releaseName | quote }}
    version: v4
    valuesTemplate: |
      {{- $.Files.Get "files/values.gotmpl" | trim | nindent 6 }}
{{- end }}
