{{- range $key, $_ := .Values.tenantValues }}
{{-   if has $key (list "component" "tenant" "knownTenants" "accessControl" "serviceAccounts" "deployments" "bootstrap") }}
{{-     fail (printf "tenantValues.%s collides with a value that the bootstrap chart sets" $key) }}
{{-   else if not (has $key (list "kubernetes" "sso" "eso" "tokenTTL")) }}
{{-     fail (printf "tenantValues.%s is unknown; use kubernetes, sso, eso or tokenTTL" $key) }}
{{-   end }}
{{- end }}
{{- if ne .Values.tenantChart.version .Chart.Version }}
{{-   fail (printf "tenantChart.version must be %s, the version of this chart, got %s" .Chart.Version .Values.tenantChart.version) }}
{{- end }}
