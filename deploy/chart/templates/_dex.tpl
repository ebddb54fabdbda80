{{/* The values under signIn, with the defaults that the bundled provider needs. */}}
{{- define "zae.signIn" -}}
{{- $signIn := deepCopy .Values.signIn }}
{{- if (.Values.dex).enabled }}
{{- $_ := set $signIn "scopes" (concat (list "profile" "email" "groups" "offline_access") ($signIn.scopes | default list) | uniq) }}
{{- $_ := set $signIn "roleClaim" ($signIn.roleClaim | default "groups") }}
{{- $_ := set $signIn "claimsFrom" ($signIn.claimsFrom | default "id-token") }}
{{- end }}
{{- toYaml $signIn }}
{{- end }}

{{/* Dex's configuration. Its users are Password objects, so that a change needs no restart. */}}
{{- define "zae.dexConfig" -}}
issuer: {{ include "zae.issuer" . | quote }}
storage:
  type: kubernetes
  config: {inCluster: true, crdHandling: check}
web:
  http: ":5556"
  allowedOrigins: [{{ include "zae.url" . | quote }}]
  headers:
    Content-Security-Policy: frame-ancestors 'none'
    X-Content-Type-Options: nosniff
telemetry:
  http: ":5558"
frontend:
  dir: /etc/zae/dex
  issuer: {{ (urlParse (include "zae.url" .)).host | quote }}
  extra:
    home: {{ print (include "zae.url" .) "/portal/settings/addons/home" | quote }}
oauth2:
  skipApprovalScreen: true
  grantTypes: [authorization_code, refresh_token, "urn:ietf:params:oauth:grant-type:device_code"]
expiry:
  idTokens: 1h
  authRequests: 30m
  refreshTokens: {validIfNotUsedFor: 720h}
enablePasswordDB: true
staticClients:
  # Without redirectURIs, Dex allows any loopback port and the device flow.
  - id: {{ .Values.signIn.clientId | default "zae" | quote }}
    name: zae CLI
    public: true
  - id: {{ .Values.signIn.webClient | default "zaentrum-web" | quote }}
    name: zae
    public: true
    redirectURIs: [{{ print (include "zae.url" .) "/portal/settings/addons/signed-in" | quote }}]
connectors: {{ toJson .Values.dex.connectors }}
{{- end }}

{{/* Dex has one pod, so it leaves a lost node after 30 seconds instead of 300, unless the values tolerate that taint. */}}
{{- define "zae.dexTolerations" -}}
{{- $all := .Values.tolerations | default list }}
{{- range $key := list "node.kubernetes.io/not-ready" "node.kubernetes.io/unreachable" }}
{{- $tolerated := false }}
{{- range $.Values.tolerations }}
{{- if and (eq (.key | default $key) $key) (eq (.effect | default "NoExecute") "NoExecute") }}
{{- $tolerated = true }}
{{- end }}
{{- end }}
{{- if not $tolerated }}
{{- $all = append $all (dict "key" $key "operator" "Exists" "effect" "NoExecute" "tolerationSeconds" 30) }}
{{- end }}
{{- end }}
{{- toYaml $all }}
{{- end }}
