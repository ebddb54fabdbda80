{{- /* These are templates, unlike zae's own CRDs, so that Helm creates them only for an installation that uses Dex. */}}
{{- if and (.Values.dex).enabled .Values.dex.createCRDs }}
{{- range $plural, $kind := dict "authcodes" "AuthCode" "authrequests" "AuthRequest" "connectors" "Connector"
  "devicerequests" "DeviceRequest" "devicetokens" "DeviceToken" "oauth2clients" "OAuth2Client" "offlinesessionses" "OfflineSessions"
  "passwords" "Password" "refreshtokens" "RefreshToken" "signingkeies" "SigningKey" }}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: {{ $plural }}.dex.coreos.com
  annotations:
    {{- include "zae.keep" . | nindent 4 }}
spec:
  group: dex.coreos.com
  scope: Namespaced
  names: {plural: {{ $plural }}, singular: {{ lower $kind }}, kind: {{ $kind }}}
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}
{{- end }}
{{- end }}
