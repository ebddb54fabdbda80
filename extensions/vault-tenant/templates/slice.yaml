{{- if not (has .Values.bootstrap.version (list "0.1.0" .Chart.Version)) }}
{{-   fail (printf "the tenant chart has version %s, but the bootstrap chart has %s" .Chart.Version .Values.bootstrap.version) }}
{{- end }}
{{- $accounts := dict }}
{{- range .Values.serviceAccounts }}
{{-   if .annotations }}
{{-     $_ := set $accounts (print .namespace "/" .name) (include "vault.parseAccount" (list $.Values .) | fromJson) }}
{{-   end }}
{{- end }}
{{- include (print "vault." .Values.component) (list .Values $accounts) }}
