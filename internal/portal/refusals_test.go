package portal_test

import (
	"net/http"
	"strings"
	"testing"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/portal"
)

func TestAuth_RefusalsRevealSettingsOnlyForSignedTokens(t *testing.T) {
	t.Parallel()
	b := newClusterlessFixture(t, func(o *portal.Options) {
		o.Auth.Audience, o.Auth.AdminRole, o.Auth.ClientID, o.WebClient = "s3cret-audience", "s3cret-role", "cli", "page"
	})
	signed := func(claims map[string]any) string {
		claims["aud"] = "s3cret-audience"
		return b.issuer.token(claims)
	}
	for want, token := range map[string]string{
		`audience is \"other\"; expected \"s3cret-audience\"`:     b.issuer.token(map[string]any{"aud": "other"}),
		`\"zae\"; admin access requires one of \"cli\", \"page\"`: signed(map[string]any{"azp": "zae"}),
		`lacks the role \"s3cret-role\"`:                          signed(map[string]any{"azp": "page", "name": "s3cret-role"}),
		"set signIn.roleClaim=app.groups":                         signed(map[string]any{"azp": "cli", "app": map[string]any{"groups": []string{"s3cret-role"}}}),
	} {
		if r := b.do(http.MethodGet, apitype.PathAddons, nil, bearer(token)); !strings.Contains(string(r.body), want) {
			t.Errorf("got %s, want %s", r, want)
		}
	}
	for want, token := range map[string]string{
		"not a signed JWT":         "opaque",
		"zae token create":         "truncated",
		`signed with \"HS256\"`:    craft(t, map[string]any{"alg": "HS256"}, b.issuer.adminClaims(), "x"),
		"one of the issuer's keys": craft(t, map[string]any{"alg": "ES256"}, b.issuer.adminClaims(), "x"),
		`issuer is \"elsewhere\"`:  craft(t, map[string]any{"alg": "ES256"}, map[string]any{"iss": "elsewhere"}, "x"),
	} {
		r := b.do(http.MethodGet, apitype.PathAddons, nil, bearer(token))
		if text := string(r.body) + r.header.Get("WWW-Authenticate"); !strings.Contains(text, want) || strings.Contains(text, "s3cret") {
			t.Errorf("got %s, want %s", r, want)
		}
	}
}

func TestAuth_IDTokens(t *testing.T) {
	t.Parallel()
	b := newClusterlessFixture(t, func(o *portal.Options) { o.Auth.ClaimsFrom, o.Auth.Audience = apitype.ClaimsFromIDToken, "api" })
	for name, tc := range map[string]struct {
		claims map[string]any
		status int
	}{
		"the CLI's ID token":        {map[string]any{"typ": "ID", "azp": nil, "aud": "zae"}, 200},
		"an access token":           {map[string]any{"aud": "api"}, 200},
		"another client's ID token": {map[string]any{"typ": "ID", "azp": nil, "aud": "media-player"}, 401},
		"issued to another client":  {map[string]any{"azp": "media-player", "aud": "zae"}, 403},
		"a refresh token":           {map[string]any{"typ": "Refresh", "aud": "zae"}, 401},
	} {
		if r := b.do(http.MethodGet, apitype.PathAddons, nil, bearer(b.issuer.token(tc.claims))); r.status != tc.status {
			t.Errorf("%s: got %s, want %d", name, r, tc.status)
		}
	}
}
