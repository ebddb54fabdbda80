{{- if and .Values.api.enabled .Values.ingress.enabled }}
{{- range $route := include "zae.routes" . | fromYamlArray }}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: {{ .name }}
  namespace: {{ toYaml $.Release.Namespace }}
  annotations: {{ toJson $.Values.ingress.annotations }}
spec:
  {{- with $.Values.ingress.className }}
  ingressClassName: {{ quote . }}
  {{- end }}
  {{- with .tlsSecret }}
  tls:
    - hosts: [{{ quote $route.host }}]
      secretName: {{ quote . }}
  {{- end }}
  rules:
    - host: {{ quote .host }}
      http:
        paths:
          {{- range concat .prefixes .exact }}
          - path: {{ . }}
            pathType: {{ has . $route.exact | ternary "Exact" "Prefix" }}
            backend:
              service: {name: zae-api, port: {name: http}}
          {{- end }}
{{- end }}
{{- end }}
