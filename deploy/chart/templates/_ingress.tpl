{{/* An Ingress. Arguments: root, routes (entries of zae.routes), annotations. */}}
{{- define "zae.ingress" -}}
{{- $hostsBySecret := dict }}
{{- range .routes }}
{{- if .tlsSecret }}
{{- $_ := append (get $hostsBySecret .tlsSecret | default list) .host | set $hostsBySecret .tlsSecret }}
{{- end }}
{{- end -}}
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: {{ (first .routes).name }}
  namespace: {{ toYaml .root.Release.Namespace }}
  annotations: {{ toJson .annotations }}
spec:
  {{- with .root.Values.ingress.className }}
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
    {{- range $route := .routes }}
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

{{/* The hosts for which zae requests certificates, each followed by a space. */}}
{{- define "zae.certificateHosts" -}}
{{- with .Values.certificates }}{{ if or .email .clusterIssuer }}
{{- range include "zae.routes" $ | fromYamlArray }}{{ if not .tlsSecret }}{{ .host }} {{ end }}{{ end }}
{{- end }}{{ end }}
{{- end }}

{{/* The name depends on the ACME service, so that changing the service replaces the certificates. */}}
{{- define "zae.certificateIssuer" }}zae-{{ sha256sum .Values.certificates.server | trunc 8 }}{{ end }}

{{/* An Ingress that requests its certificate. Without its annotation, Traefik would serve it on port 80 too. Arguments: root, route. */}}
{{- define "zae.ingressWithCertificate" -}}
{{- $annotations := omit .root.Values.ingress.annotations "cert-manager.io/cluster-issuer" "cert-manager.io/issuer" "cert-manager.io/issuer-kind" "cert-manager.io/issuer-group" }}
{{- $annotations = merge $annotations (dict "traefik.ingress.kubernetes.io/router.tls" "true") }}
{{- with .root.Values.certificates.clusterIssuer }}
{{- $_ := set $annotations "cert-manager.io/cluster-issuer" . }}
{{- else }}
{{- $_ := include "zae.certificateIssuer" .root | set $annotations "cert-manager.io/issuer" }}
{{- end }}
{{- $route := print "zaentrum-addon-tls." .route.host | set .route "tlsSecret" }}
{{- include "zae.ingress" (dict "root" .root "routes" (list $route) "annotations" $annotations) }}
{{- end }}
