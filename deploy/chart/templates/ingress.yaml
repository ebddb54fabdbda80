{{- if and .Values.api.enabled .Values.ingress.enabled }}
{{- range $routes := include "zae.routes" . | fromYamlArray | chunk (ternary 2 1 (not (empty .Values.ingress.combined))) }}
{{- $hostsBySecret := dict }}
{{- range $routes }}
{{- if .tlsSecret }}
{{- $_ := append (get $hostsBySecret .tlsSecret | default list) .host | set $hostsBySecret .tlsSecret }}
{{- end }}
{{- end }}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: {{ (first $routes).name }}
  namespace: {{ toYaml $.Release.Namespace }}
  annotations: {{ toJson $.Values.ingress.annotations }}
spec:
  {{- with $.Values.ingress.className }}
  ingressClassName: {{ quote . }}
  {{- end }}
  {{- with $hostsBySecret }}
  tls:
    {{- range $secret, $hosts := . }}
    - hosts: {{ toJson $hosts }}
      secretName: {{ quote $secret }}
    {{- end }}
  {{- end }}
  rules:
    {{- range $route := $routes }}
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
{{- end }}
