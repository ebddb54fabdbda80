{{- define "ledger.password" -}}
{{- $deployed := (lookup "v1" "Secret" .context.Release.Namespace .secret).data -}}
{{- if .provided -}}
{{ .provided | b64enc }}
{{- else if $deployed -}}
{{ index $deployed .key }}
{{- else -}}
{{ randAlphaNum 24 | b64enc }}
{{- end -}}
{{- end -}}
