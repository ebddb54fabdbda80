package extensions_test

import (
	"cmp"
	"crypto"
	"crypto/rand"
	"crypto/rsa"
	"crypto/sha256"
	"encoding/base64"
	"encoding/pem"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/url"
	"path"
	"slices"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// vaultFakeOperator replaces vault-config-operator. It writes the cluster's objects to Vault under the shipped policy.
// The free edition of Vault has no namespaces, so it starts one dev server for each.
type vaultFakeOperator struct {
	vaultCluster
	servers map[string]vaultClient
	written []vaultLocation
}

type vaultLocation struct{ namespace, path string }

// vaultParameters maps spec fields to the parameters of Vault's API.
var vaultParameters = map[string]string{
	"type": "type", "options": "options", "policy": "policy",
	"kubernetesHost": "kubernetes_host", "kubernetesCACert": "kubernetes_ca_cert", "disableLocalCAJWT": "disable_local_ca_jwt",
	"targetServiceAccounts": "bound_service_account_names", "targetNamespaces.targetNamespaces": "bound_service_account_namespaces",
	"policies": "token_policies", "tokenPolicies": "token_policies", "tokenTTL": "token_ttl", "tokenMaxTTL": "token_max_ttl",
	"OIDCDiscoveryURL": "oidc_discovery_url", "OIDCDiscoveryCAPEM": "oidc_discovery_ca_pem",
	"OIDCScopes": "oidc_scopes", "allowedRedirectURIs": "allowed_redirect_uris",
	"roleType": "role_type", "userClaim": "user_claim", "boundClaims": "bound_claims", "boundClaimsType": "bound_claims_type",
}

func (o *vaultFakeOperator) in(namespace string) vaultClient { return o.servers[namespace] }

// sync writes new objects and deletes removed ones. It updates only login roles.
func (o *vaultFakeOperator) sync() {
	o.Helper()
	for _, u := range o.objects("Namespace") {
		if _, ok := o.servers[u.GetName()]; !ok && u.GetName() != takenTenant {
			root := startVault(o.cluster, "vault")
			policy := strings.ReplaceAll(readFile(o, "vault-bootstrap/files/operator-policy.hcl"), `"+/`, `"`)
			root.must(http.MethodPut, "sys/policy/operator", map[string]any{"policy": policy})
			token := root.must(http.MethodPut, "auth/token/create", map[string]any{"policies": []string{"operator"}})
			o.servers[u.GetName()] = root.as(vaultField(token, "auth.client_token"))
		}
	}
	var desired []vaultLocation
	for _, kind := range vaultKinds {
		for _, u := range o.objects(kind) {
			at, body := o.request(u)
			desired = append(desired, at)
			if !slices.Contains(o.written, at) || strings.HasSuffix(kind, "Role") {
				o.servers[at.namespace].must(http.MethodPut, at.path, body)
			}
		}
	}
	for _, at := range slices.Backward(o.written) {
		if !slices.Contains(desired, at) && path.Base(at.path) != "config" { // a config is deleted with its mount
			o.servers[at.namespace].must(http.MethodDelete, at.path, nil)
		}
	}
	o.written = desired
	for _, server := range o.servers {
		server.awaitMount(o.cluster, "kv")
	}
}

func (o *vaultFakeOperator) request(u unstructured.Unstructured) (vaultLocation, map[string]any) {
	spec := func(field string) string {
		value, _ := vaultField(u.Object, "spec."+field).(string)
		return value
	}
	body := map[string]any{}
	for field, parameter := range vaultParameters {
		if value := vaultField(u.Object, "spec."+field); value != nil {
			body[parameter] = value
		}
	}
	at, mount, name := vaultLocation{namespace: spec("authentication.targetNamespace")}, spec("path"), cmp.Or(spec("name"), u.GetName())
	switch u.GetKind() {
	case "SecretEngineMount":
		at.path = path.Join("sys/mounts", mount, name)
	case "AuthEngineMount":
		at.path = path.Join("sys/auth", mount, name)
	case "Policy":
		at.path = path.Join("sys/policy", name)
	case "KubernetesAuthEngineConfig":
		at.path = path.Join("auth", mount, name, "config")
		body["token_reviewer_jwt"] = o.token(u.GetNamespace(), spec("tokenReviewerServiceAccount.name"))
	case "JWTOIDCAuthEngineConfig":
		at.path = path.Join("auth", mount, "config")
		body["oidc_client_id"], body["oidc_client_secret"] = "vault", vaultSecret
	default:
		at.path = path.Join("auth", mount, "role", name)
	}
	return at, body
}

// vaultFakeProvider is an OpenID provider whose authorization code is the ID token itself.
type vaultFakeProvider struct {
	url, caCert string
	key         *rsa.PrivateKey
}

func newVaultFakeProvider(t *testing.T) vaultFakeProvider {
	t.Helper()
	key, err := rsa.GenerateKey(rand.Reader, 2048)
	check(t, err)
	// One document serves as the discovery, key set and token response.
	server := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		_, _ = fmt.Fprintf(w, `{"issuer": %[1]q, "authorization_endpoint": %[1]q, "token_endpoint": %[1]q, "jwks_uri": %[1]q,
			"keys": [{"kty": "RSA", "e": "AQAB", "n": %[2]q}], "access_token": "unused", "id_token": %[3]q}`,
			"https://"+r.Host, base64.RawURLEncoding.EncodeToString(key.N.Bytes()), r.FormValue("code"))
	}))
	t.Cleanup(server.Close)
	caCert := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw})
	return vaultFakeProvider{server.URL, string(caCert), key}
}

func (p vaultFakeProvider) login(v vaultClient, role, email, group string) (vaultClient, error) {
	v = v.as("")
	start := v.must(http.MethodPut, "auth/sso/oidc/oidc/auth_url", map[string]any{"role": role, "redirect_uri": "http://localhost:8250/oidc/callback"})
	redirect, err := url.Parse(fmt.Sprint(vaultField(start, "data.auth_url")))
	check(v.tb, err)
	encode, now := base64.RawURLEncoding.EncodeToString, time.Now().Unix()
	token := encode([]byte(`{"alg":"RS256"}`)) + "." + encode([]byte(toJSON(v.tb, map[string]any{
		"iss": p.url, "aud": "vault", "iat": now, "exp": now + 600, "nonce": redirect.Query().Get("nonce"),
		"sub": email, "email": email, "groups": []string{group},
	})))
	digest := sha256.Sum256([]byte(token))
	signature, err := rsa.SignPKCS1v15(nil, p.key, crypto.SHA256, digest[:])
	check(v.tb, err)
	query := url.Values{"state": {redirect.Query().Get("state")}, "code": {token + "." + encode(signature)}}
	out, err := v.do(http.MethodGet, "auth/sso/oidc/oidc/callback?"+query.Encode(), nil)
	return v.as(vaultField(out, "auth.client_token")), err
}
