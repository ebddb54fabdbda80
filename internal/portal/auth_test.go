package portal_test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/go-jose/go-jose/v4"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/portal"
	"zaentrum.io/zae/internal/portal/auth"
	"zaentrum.io/zae/internal/test/wait"
)

// bearer sets the Authorization header, or removes it if token is empty.
func bearer(token string) func(*http.Request) {
	return func(r *http.Request) {
		r.Header.Del("Authorization")
		if token != "" {
			r.Header.Set("Authorization", "Bearer "+token)
		}
	}
}

func adminPaths() [][2]string {
	return [][2]string{
		{http.MethodGet, apitype.PathAddonCharts}, {http.MethodPost, apitype.PathAddonCharts}, {http.MethodGet, chartPath("example")},
		{http.MethodPatch, chartPath("example")}, {http.MethodDelete, chartPath("example")}, {http.MethodPost, chartPath("example") + "/install"},
		{http.MethodGet, chartPath("example") + "/versions"}, {http.MethodGet, apitype.PathAddons}, {http.MethodGet, "/api/portal/addons/example/setup"},
	}
}

func TestAuth_ChecksAdminFirst(t *testing.T) {
	t.Parallel()
	b := newClusterlessFixture(t)
	viewer := b.issuer.token(map[string]any{"realm_access": map[string]any{"roles": []string{"user"}}})
	for _, p := range adminPaths() {
		// Authorization comes first, even while a large, invalid body is still being sent.
		r := b.do(p[0], p[1], `{"`+strings.Repeat("x", 1<<20-10), bearer(""))
		b.expectProblem(r, http.StatusUnauthorized, "no-bearer")
		if got := r.header.Get("WWW-Authenticate"); got != `Bearer realm="zaentrum"` {
			t.Errorf("WWW-Authenticate: %s", got)
		}
		r = b.do(p[0], p[1], `{`, bearer(viewer))
		b.expectProblem(r, http.StatusForbidden, "forbidden")
		if got := r.header.Get("WWW-Authenticate"); !strings.Contains(got, `error="insufficient_scope"`) {
			t.Errorf("WWW-Authenticate: %s", got)
		}
	}
}

func TestAuth_AdminClaims(t *testing.T) {
	t.Parallel()
	b := newClusterlessFixture(t, func(o *portal.Options) {
		o.Auth.ServiceAccounts = []string{"pipeline", "9f9f-subject"}
	})
	admin := map[string]any{"roles": []string{"zaentrum-admin"}}
	otherKey, err := preparedKey()
	b.must(err)
	for name, tc := range map[string]struct {
		claims map[string]any
		token  string
		status int
	}{
		"an admin through zae":                     {status: 200},
		"an admin through the portal":              {claims: map[string]any{"azp": "zaentrum-web"}, status: 200},
		"an admin, client_id instead of azp":       {claims: map[string]any{"azp": nil, "client_id": "zae"}, status: 200},
		"azp comes before client_id":               {claims: map[string]any{"azp": "media-player", "client_id": "zae"}, status: 403},
		"an admin through another client":          {claims: map[string]any{"azp": "media-player"}, status: 403},
		"an admin through no client":               {claims: map[string]any{"azp": nil}, status: 403},
		"azp that is no text":                      {claims: map[string]any{"azp": []string{"zae"}}, status: 403},
		"no roles":                                 {claims: map[string]any{"realm_access": nil}, status: 403},
		"the role in another claim":                {claims: map[string]any{"realm_access": nil, "roles": []string{"zaentrum-admin"}}, status: 403},
		"a role that only starts alike":            {claims: map[string]any{"realm_access": map[string]any{"roles": []string{"zaentrum-administrator"}}}, status: 403},
		"roles of a wrong shape":                   {claims: map[string]any{"realm_access": map[string]any{"roles": map[string]any{"zaentrum-admin": true}}}, status: 403},
		"a listed service account":                 {claims: map[string]any{"azp": "pipeline", "preferred_username": "service-account-pipeline", "realm_access": admin}, status: 200},
		"a listed service account by its sub":      {claims: map[string]any{"azp": "whatever", "sub": "9f9f-subject"}, status: 200},
		"a listed service account without a role":  {claims: map[string]any{"azp": "pipeline", "preferred_username": "service-account-pipeline", "realm_access": nil}, status: 403},
		"a person through a service's client":      {claims: map[string]any{"azp": "pipeline", "preferred_username": "admin"}, status: 403},
		"an expired token":                         {claims: map[string]any{"exp": time.Now().Add(-time.Minute).Unix()}, status: 401},
		"a token without expiry":                   {claims: map[string]any{"exp": nil}, status: 401},
		"a token for later":                        {claims: map[string]any{"nbf": time.Now().Add(time.Hour).Unix()}, status: 401},
		"another issuer's token":                   {claims: map[string]any{"iss": "https://evil.example.org"}, status: 401},
		"an ID token":                              {claims: map[string]any{"typ": "ID"}, status: 401},
		"a refresh token":                          {claims: map[string]any{"typ": "Refresh"}, status: 401},
		"a key that is not the issuer's":           {token: sign(t, jose.SigningKey{Algorithm: jose.RS256, Key: otherKey}, b.issuer.adminClaims()), status: 401},
		"a symmetric signature":                    {token: sign(t, jose.SigningKey{Algorithm: jose.HS256, Key: make([]byte, 32)}, b.issuer.adminClaims()), status: 401},
		"no signature":                             {token: "eyJhbGciOiJub25lIn0.e30.", status: 401},
		"no token":                                 {token: "x", status: 401},
		"a token too long to be one":               {token: strings.Repeat("x", 40<<10), status: 401},
		"a token that was changed after signature": {token: tampered(b.issuer.token(nil)), status: 401},
	} {
		t.Run(name, func(t *testing.T) {
			b := *b
			b.t = t
			token := tc.token
			if token == "" {
				token = b.issuer.token(tc.claims)
			}
			r := b.do(http.MethodGet, apitype.PathAddons, nil, bearer(token))
			if r.status != tc.status {
				t.Errorf("got %s", r)
			}
			if challenge := r.header.Get("WWW-Authenticate"); (tc.status == 200) != (challenge == "") {
				t.Errorf("WWW-Authenticate: %q", challenge)
			}
		})
	}
}

// tampered flips one bit of the token's payload.
func tampered(token string) string {
	parts := strings.Split(token, ".")
	payload := []byte(parts[1])
	payload[10] ^= 1
	return parts[0] + "." + string(payload) + "." + parts[2]
}

func TestAuth_HeaderFormat(t *testing.T) {
	t.Parallel()
	b := newClusterlessFixture(t)
	for header, status := range map[string]int{"bearer " + b.token: 200, "BEARER  " + b.token: 200, "Basic " + b.token: 401, b.token: 401, "Bearer": 401} {
		r := b.do(http.MethodGet, apitype.PathAddons, nil, func(r *http.Request) { r.Header.Set("Authorization", header) })
		if r.status != status {
			t.Errorf("%.12s…: got %s", header, r)
		}
	}
	r := b.do(http.MethodGet, apitype.PathAddons, nil, func(r *http.Request) { r.Header.Add("Authorization", "Bearer "+b.token) })
	b.expectProblem(r, http.StatusUnauthorized, "no-bearer")
}

func TestAuth_CustomConfig(t *testing.T) {
	t.Parallel()
	b := newClusterlessFixture(t, func(o *portal.Options) {
		o.Auth.RoleClaim, o.Auth.AdminRole, o.Auth.Audience, o.Auth.Clients = "resource_access.portal.roles", "boss", "portal", []string{"cli"}
	})
	good := map[string]any{"azp": "cli", "aud": []string{"account", "portal"}, "resource_access": map[string]any{"portal": map[string]any{"roles": []string{"boss"}}}}
	with := func(name string, value any) string {
		claims := map[string]any{name: value}
		for k, v := range good {
			if k != name {
				claims[k] = v
			}
		}
		return b.issuer.token(claims)
	}
	for token, status := range map[string]int{
		b.issuer.token(good): 200, with("aud", "account"): 401, with("aud", nil): 401, with("azp", "zae"): 403, with("resource_access", nil): 403,
		with("resource_access.portal.roles", []string{"user"}): 403, // a claim named like the whole path takes precedence
	} {
		if r := b.do(http.MethodGet, apitype.PathAddons, nil, bearer(token)); r.status != status {
			t.Errorf("want %d, got %s", status, r)
		}
	}
}

func TestAuth_IssuerOutage(t *testing.T) {
	t.Parallel()
	b := newClusterlessFixture(t)
	b.issuer.setDown(true)
	r := b.do(http.MethodGet, apitype.PathAddons, nil)
	b.expectProblem(r, http.StatusServiceUnavailable, "sign-in-unavailable")
	if r.header.Get("Retry-After") == "" || r.header.Get("WWW-Authenticate") != "" {
		t.Errorf("header %v", r.header)
	}
	// Rejecting a missing token does not need the issuer, and public endpoints keep working.
	b.expectProblem(b.do(http.MethodGet, apitype.PathAddons, nil, bearer("")), http.StatusUnauthorized, "no-bearer")
	b.expectProblem(b.do(http.MethodGet, apitype.PathAddons, nil, bearer("no-token")), http.StatusUnauthorized, "no-bearer")
	var discovery apitype.Discovery
	b.expect(http.MethodGet, apitype.PathDiscovery, nil, http.StatusOK, &discovery)
	b.issuer.setDown(false)
	b.eventually("the issuer is found", func() error {
		if r := b.do(http.MethodGet, apitype.PathAddons, nil); r.status != http.StatusOK {
			return fmt.Errorf("got %s", r)
		}
		return nil
	})
	// Cached keys survive another outage.
	b.issuer.setDown(true)
	if r := b.do(http.MethodGet, apitype.PathAddons, nil); r.status != http.StatusOK {
		t.Errorf("got %s", r)
	}
}

func TestAuth_FetchesKeysBeforeTheFirstToken(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	b.issuer.setDown(true)
	b.run()
	awaitRequests := func(path string, want int) {
		b.eventually(path, func() error { return wait.Equal("requested", b.issuer.requestCount(path) >= want, true) })
	}
	awaitRequests("/.well-known/openid-configuration", 1)
	b.issuer.setDown(false)
	awaitRequests("/keys", 1)
	b.issuer.rotate()
	b.skew.Add(int64(10 * time.Minute))
	awaitRequests("/keys", 2)
	b.issuer.setDown(true)
	b.eventually("the new key is used", func() error {
		return b.do(http.MethodGet, apitype.PathAddons, nil, bearer(b.issuer.token(nil))).wantStatus(http.StatusOK)
	})
}

func TestAuth_KeyRotation(t *testing.T) {
	t.Parallel()
	var ahead atomic.Int64 // clock offset in seconds
	b := newClusterlessFixture(t, func(o *portal.Options) {
		o.Now = func() time.Time { return time.Now().Add(time.Duration(ahead.Load()) * time.Second) }
	})
	if r := b.do(http.MethodGet, apitype.PathAddons, nil); r.status != http.StatusOK {
		t.Fatalf("got %s", r)
	}
	before, start := b.issuer.requestCount("/keys"), time.Now()
	stranger := newTestIssuer(t)
	for range 20 {
		b.expectProblem(b.do(http.MethodGet, apitype.PathAddons, nil, bearer(stranger.token(map[string]any{"iss": b.issuer.url}))), http.StatusUnauthorized, "no-bearer")
	}
	took := time.Since(start)
	if n := b.issuer.requestCount("/keys") - before; n > 1+int(took/(5*time.Second)) { // at most one fetch per five seconds
		t.Errorf("20 made-up keys made %d fetches in %s", n, took)
	}
	b.issuer.rotate()
	ahead.Store(10)
	if r := b.do(http.MethodGet, apitype.PathAddons, nil, bearer(b.issuer.token(nil))); r.status != http.StatusOK {
		t.Errorf("a token of the new key: %s", r)
	}
	b.issuer.rotate()
	b.issuer.setDown(true)
	ahead.Store(20)
	b.expectProblem(b.do(http.MethodGet, apitype.PathAddons, nil, bearer(b.issuer.token(nil))), http.StatusServiceUnavailable, "sign-in-unavailable")
}

func TestAuth_NoIssuer(t *testing.T) {
	t.Parallel()
	b := newClusterlessFixture(t, func(o *portal.Options) { o.Auth.Issuer = "" })
	b.expectProblem(b.do(http.MethodGet, apitype.PathAddons, nil), http.StatusServiceUnavailable, "sign-in-unavailable")
	var discovery apitype.Discovery
	b.expect(http.MethodGet, apitype.PathDiscovery, nil, http.StatusOK, &discovery)
	if discovery.Auth != nil {
		t.Errorf("auth %+v", discovery.Auth)
	}
}

func TestAuth_IssuerMismatch(t *testing.T) {
	t.Parallel()
	real := newTestIssuer(t)
	// The discovery document's issuer does not match its URL.
	liar := httptest.NewServer(real)
	t.Cleanup(liar.Close)
	b := newClusterlessFixture(t, func(o *portal.Options) { o.Auth.Issuer = liar.URL })
	b.expectProblem(b.do(http.MethodGet, apitype.PathAddons, nil, bearer(real.token(nil))), http.StatusServiceUnavailable, "sign-in-unavailable")
}

func TestNew_RejectsInvalidOptions(t *testing.T) {
	t.Parallel()
	db := newClusterlessFixture(t).db
	for name, o := range map[string]portal.Options{
		"no registry": {},
		"an issuer that is invalid": {
			Store: db, Auth: auth.Config{Issuer: "example.org"},
		},
		"an origin with a path":  {Store: db, PublicOrigin: "https://example.org/portal"},
		"a name without a place": {Store: db, Resolve: map[string]string{"example": "127.0.0.1"}},
	} {
		if _, err := portal.New(o); err == nil {
			t.Errorf("%s was accepted", name)
		}
	}
}
