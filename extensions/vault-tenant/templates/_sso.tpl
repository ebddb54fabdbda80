{{/* OpenID Connect login for the Tenant's members. Argument: values. */}}
{{- define "vault.sso" }}
{{- $name := print .tenant ".sso" }}
{{- $callbacks := list (print .bootstrap.address "/ui/vault/auth/sso/oidc/oidc/callback") "http://localhost:8250/oidc/callback" }}
{{- include "vault.object" (list . .tenant $name "AuthEngineMount") }}
  type: oidc
  path: sso
  name: oidc
  config: {listingVisibility: hidden}
{{- include "vault.object" (list . .tenant $name "JWTOIDCAuthEngineConfig") }}
  path: sso/oidc
  OIDCDiscoveryURL: {{ quote .sso.issuer }}
  {{- with .sso.caCert }}
  OIDCDiscoveryCAPEM: {{ quote . }}
  {{- end }}
  OIDCCredentials:
    secret:
      name: {{ quote .sso.credentialsSecret }}
    usernameKey: client_id
    passwordKey: client_secret

{{- range $role, $access := dict "owners" "admin" "editors" "write" "viewers" "read" }}
{{- $members := get (mustFromJson $.accessControl) $role | default dict }}
{{- $policy := print $name "-" $role }}
{{- include "vault.policy" (list $ $.tenant $policy (dict "*" $access)) }}
{{- /* Vault requires all bound claims to match, so users and groups need separate roles. */}}
{{- range $field, $claim := dict "groups" $.sso.groupsClaim "users" $.sso.userClaim }}
{{- with get $members $field | default list | compact }}
{{- include "vault.object" (list $ $.tenant (print $policy "-" $field) "JWTOIDCAuthEngineRole" $policy) }}
  path: sso/oidc
  name: {{ $role }}-{{ $field }}
  roleType: oidc
  userClaim: {{ quote $.sso.userClaim }}
  OIDCScopes: {{ toJson $.sso.scopes }}
  allowedRedirectURIs: {{ $.sso.redirectURIs | default $callbacks | toJson }}
  boundClaimsType: string
  boundClaims:
    {{ quote $claim }}:
      {{- /* Helm deletes the text "<no value>" from its output, which would turn one name into another. */}}
      {{- range . }}
      - {{ quote . | replace "<" `\x3c` }}
      {{- end }}
  tokenPolicies: [{{ quote $policy }}]
  tokenTTL: {{ int $.tokenTTL }}s
  {{- /* Renewal does not check membership again. */}}
  tokenMaxTTL: {{ int $.tokenTTL }}s
{{- end }}
{{- end }}
{{- end }}
{{- end }}
