{{- if and .Values.api.enabled .Values.httpRoute.enabled }}
{{- if not .Values.httpRoute.parentRefs }}
{{- fail "httpRoute.enabled requires httpRoute.parentRefs, such as [{name: GATEWAY, namespace: NAMESPACE}]" }}
{{- end }}
{{- range include "zae.routes" . | fromYamlArray }}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: {{ .name }}
  namespace: {{ toYaml $.Release.Namespace }}
  annotations: {{ toJson $.Values.httpRoute.annotations }}
spec:
  parentRefs: {{ toJson $.Values.httpRoute.parentRefs }}
  hostnames: [{{ quote .host }}]
  rules:
    - matches:
        {{- range .prefixes }}
        - path: {type: PathPrefix, value: {{ . }}}
        {{- end }}
        {{- range .exact }}
        - path: {type: Exact, value: {{ . }}}
        {{- end }}
      timeouts: {request: 0s} # for streams and large uploads
      backendRefs:
        - {name: zae-api, port: 80}
{{- end }}
{{- end }}
