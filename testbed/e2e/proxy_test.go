package e2e

import (
	"encoding/json"
	"net/http"
	"net/url"
	"strings"
	"testing"
	"time"

	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/oidc"
)

// clientCredentialsToken returns a token for the ci client.
func (h *oidcHarness) clientCredentialsToken() string {
	h.Helper()
	_, doc := h.requestToken(h.provider.Issuer(), "ci", oidc.CISecret, url.Values{"grant_type": {"client_credentials"}})
	token, _ := doc["access_token"].(string)
	if token == "" {
		h.Fatalf("no token for ci: %v", doc)
	}
	return token
}

// requestToken calls an issuer's token endpoint as a confidential client.
func (h *harness) requestToken(issuer, client, secret string, form url.Values) (int, map[string]any) {
	h.Helper()
	var provider struct {
		Token string `json:"token_endpoint"`
	}
	h.must(json.Unmarshal(httpGet(h, issuer+"/.well-known/openid-configuration", ""), &provider))
	req, err := http.NewRequestWithContext(h.ctx, http.MethodPost, provider.Token, strings.NewReader(form.Encode()))
	h.must(err)
	req.SetBasicAuth(client, secret)
	req.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	resp, err := http.DefaultClient.Do(req)
	h.must(err)
	defer resp.Body.Close()
	doc := map[string]any{}
	h.must(json.NewDecoder(resp.Body).Decode(&doc))
	return resp.StatusCode, doc
}

func TestProxy_ReachesAddon(t *testing.T) {
	h := newHarness(t)
	h.login()
	if status, _, _ := h.call(h.token("admin", "zae"), http.MethodGet, "/api/portal/apps/example/api/setup"); status != http.StatusNotFound {
		t.Errorf("missing addon: %d", status)
	}
	h.zae(0, h.addArgs("--yes", "--wait")...)
	if r := h.zae(0, "example", "setup"); !strings.Contains(r.Stdout, `"sections"`) {
		t.Errorf("the declared command:\n%s", r)
	}
	// Any authenticated user is proxied, regardless of the client.
	for _, who := range [][2]string{{"admin", "zae"}, {"viewer", "zaentrum-web"}, {"viewer", "media-player"}, {"", "ci"}} {
		status, header, body := h.call(h.token(who[0], who[1]), http.MethodGet, "/api/portal/apps/example/api/setup")
		if status != http.StatusOK || !strings.Contains(body, `"sections"`) || !strings.Contains(header.Get("Content-Security-Policy"), "sandbox") {
			t.Errorf("%v: %d %v %s", who, status, header, body)
		}
	}
	if status, header, _ := h.call("", http.MethodGet, "/api/portal/apps/example/api/setup"); status != http.StatusUnauthorized || header.Get("WWW-Authenticate") == "" {
		t.Errorf("without a token: %d %v", status, header)
	}
	status, header, body := h.call("", http.MethodGet, "/portal/app/example/")
	if status != http.StatusOK || !strings.Contains(body, "<!doctype html>") || !strings.Contains(strings.Join(header.Values("Content-Security-Policy"), "; "), "frame-ancestors 'self'") {
		t.Errorf("the console: %d %v %.200s", status, header, body)
	}
	wait.For(h, "the setup checklist loads", func() error { // the API's request to the addon can time out
		doc := h.api(http.StatusOK, "admin", http.MethodGet, "/api/portal/addons/example/setup", nil)
		sections, _ := doc["sections"].([]any)
		loaded := doc["state"] == "needs-setup" && len(sections) == 3 && doc["note"] == nil
		return wait.That(loaded, "got %v", doc)
	})
	if _, _, body := h.call("", http.MethodGet, "/readyz?verbose"); !strings.Contains(body, "development only: resolve: Service addresses are overridden: *, example\n") ||
		!strings.Contains(body, "cluster: ok\ndatabase: ok\nissuer: ok\n") {
		t.Errorf("readyz:\n%s", body)
	}
	h.zae(0, "addon", "remove", "example", "--yes")
	wait.For(h, "the addon is no longer proxied", func() error {
		status, _, _ := h.call(h.token("admin", "zae"), http.MethodGet, "/api/portal/apps/example/api/setup")
		return wait.Equal(status, http.StatusNotFound)
	})
}

func TestAPI_ValidatesTokens(t *testing.T) {
	// Rotating the shared provider's key would disturb other tests.
	h := newOIDCHarness(t, oidc.Options{}, "--service-accounts", "ci")
	const path = "/api/portal/addons"
	// Tokens are created just before use, because some cases depend on the time.
	must := func(token string, err error) string {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
		return token
	}
	tokenFor := func(user, client string) func() string {
		return func() string { return must(h.provider.Token(user, client)) }
	}
	claims := func(change func(map[string]any)) func() string {
		return func() string {
			c, err := h.provider.Claims("admin", "zae")
			if err != nil {
				t.Fatal(err)
			}
			change(c)
			return must(h.provider.Sign(c))
		}
	}
	ago := func(d time.Duration) int64 { return time.Now().Add(-d).Unix() }
	tokens := map[string]struct {
		token  func() string
		status int
	}{
		"an admin through zae":          {tokenFor("admin", "zae"), 200},
		"an admin through the portal":   {tokenFor("admin", "zaentrum-web"), 200},
		"an admin through the player":   {tokenFor("admin", "media-player"), 403},
		"a viewer":                      {tokenFor("viewer", "zae"), 403},
		"client credentials":            {h.clientCredentialsToken, 200},
		"client_id in place of azp":     {claims(func(c map[string]any) { delete(c, "azp"); c["client_id"] = "zae" }), 200},
		"neither":                       {claims(func(c map[string]any) { delete(c, "azp"); delete(c, "client_id") }), 403},
		"expired within the clock skew": {claims(func(c map[string]any) { c["exp"] = ago(5 * time.Second) }), 200},
		"expired":                       {claims(func(c map[string]any) { c["exp"] = ago(time.Minute) }), 401},
		"not yet valid":                 {claims(func(c map[string]any) { c["nbf"] = ago(-time.Minute) }), 401},
		"another issuer":                {claims(func(c map[string]any) { c["iss"] = "https://elsewhere.example.org" }), 401},
		"an ID token":                   {claims(func(c map[string]any) { c["typ"] = "ID" }), 401},
		"a refresh token":               {claims(func(c map[string]any) { c["typ"] = "Refresh" }), 401},
	}
	for name, tc := range tokens {
		status, header, body := h.call(tc.token(), http.MethodGet, path)
		challenge := header.Get("WWW-Authenticate")
		want := map[int]string{200: "", 401: `error="invalid_token"`, 403: `error="insufficient_scope"`}[tc.status]
		if status != tc.status || !strings.Contains(challenge, want) || (want == "") != (challenge == "") {
			t.Errorf("%s: %d %q %s", name, status, challenge, body)
		}
	}
	before := tokenFor("admin", "zae")()
	// A new key is accepted once the API may refetch the key set.
	if err := h.provider.RotateKey(); err != nil {
		t.Fatal(err)
	}
	fresh := tokenFor("admin", "zae")()
	wait.For(h, "the new key is accepted", func() error {
		status, _, _ := h.call(fresh, http.MethodGet, path)
		return wait.Equal(status, http.StatusOK)
	})
	if status, _, body := h.call(before, http.MethodGet, path); status != http.StatusOK {
		t.Errorf("token signed with the previous key: %d %s", status, body)
	}
}
