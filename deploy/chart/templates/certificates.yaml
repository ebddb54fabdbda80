{{- with $hosts := include "zae.certificateHosts" . }}
{{- $values := $.Values.certificates }}
{{- if or (not $.Values.ingress.enabled) $.Values.ingress.combined }}
{{- fail "certificates require ingress.enabled, without ingress.combined" }}
{{- else if or (not $.Values.api.enabled) (not $.Values.operator.enabled) $.Values.operator.allNamespaces }}
{{- fail "certificates require zae's API server and zae's operator in this namespace" }}
{{- else if not (hasPrefix "https://" $.Values.url) }}
{{- fail "certificates require an https url" }}
{{- end }}
# The operator creates the Issuer once cert-manager is running, and the Ingress for each isolated addon.
apiVersion: v1
kind: ConfigMap
metadata:
  name: zaentrum-addon-certificates # no chart can render a name with this prefix
  namespace: {{ toYaml $.Release.Namespace }}
data:
  hosts: {{ trim $hosts | quote }}
  ingress: |
    {{- $route := dict "name" "zae-apps.ADDON_HOST" "host" "ADDON_HOST" "prefixes" (list "/") "exact" list }}
    {{- include "zae.ingressWithCertificate" (dict "root" $ "route" $route) | nindent 4 }}
  {{- if not $values.clusterIssuer }}
  server: {{ quote $values.server }}
  issuer: |
    apiVersion: cert-manager.io/v1
    kind: Issuer
    metadata:
      name: {{ include "zae.certificateIssuer" $ }}
    spec:
      acme:
        server: {{ quote $values.server }}
        email: {{ quote $values.email }}
        privateKeySecretRef: {name: zaentrum-addon-acme.account}
        {{- with $values.serverCA }}
        caBundle: {{ b64enc . }}
        {{- end }}
        solvers:
          - http01:
              ingress:
                serviceType: ClusterIP
                {{- with $.Values.ingress.className }}
                ingressClassName: {{ quote . }}
                {{- end }}
                {{- if or $.Values.nodeSelector $.Values.tolerations }}
                podTemplate:
                  spec: {{ pick $.Values "nodeSelector" "tolerations" | toJson }}
                {{- end }}
            {{- if not $values.selfCheck }}
            waitInsteadOfSelfCheck: 45s
            {{- end }}
  {{- end }}
{{- if $.Values.services.enabled }}
---
apiVersion: services.zaentrum.io/v1alpha1
kind: CapabilityRequest
metadata:
  name: zae-certificates
  annotations:
    helm.sh/resource-policy: keep # an uninstall keeps all operators
spec:
  capabilities: [cert-manager]
{{- end }}
{{- end }}
