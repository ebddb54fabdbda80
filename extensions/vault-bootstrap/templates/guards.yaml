{{- range $key, $_ := .Values.tenantValues }}
{{-   if has $key (list "component" "tenant" "knownTenants" "accessControl" "serviceAccounts" "deployments" "bootstrap") }}
{{-     fail (printf "tenantValues.%s collides with a value that the bootstrap chart sets" $key) }}
{{-   else if not (has $key (list "kubernetes" "sso" "eso" "tokenTTL")) }}
{{-     fail (printf "tenantValues.%s is unknown; use kubernetes, sso, eso or tokenTTL" $key) }}
{{-   end }}
{{- end }}
{{- /* 0.1.0 is the default, and means this chart's version. */}}
{{- if not (has .Values.tenantChart.version (list "" "0.1.0" .Chart.Version)) }}
{{-   fail (printf "tenantChart.version must be empty or %s, the version of this chart, got %s" .Chart.Version .Values.tenantChart.version) }}
{{- end }}
