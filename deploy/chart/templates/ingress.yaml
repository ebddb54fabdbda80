{{- if and .Values.api.enabled .Values.ingress.enabled }}
{{- $all := include "zae.routes" . | fromYamlArray }}
{{- $requested := include "zae.certificateHosts" . | splitList " " }}
{{- range $routes := chunk (ternary (len $all) 1 (not (empty .Values.ingress.combined))) $all }}
{{- $route := first $routes }}
{{- if not (has $route.host $requested) }}
---
{{ include "zae.ingress" (dict "root" $ "routes" $routes "annotations" $.Values.ingress.annotations) }}
{{- else if not (hasPrefix "*" $route.host) }}
---
{{ include "zae.ingressWithCertificate" (dict "root" $ "route" $route) }}
{{- end }}
{{- end }}
{{- end }}
