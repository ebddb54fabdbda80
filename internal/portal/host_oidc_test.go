package portal_test

import (
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/url"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/go-jose/go-jose/v4"
	"github.com/go-jose/go-jose/v4/jwt"
	corev1 "k8s.io/api/core/v1"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/route"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/portal"
	"zaentrum.io/zae/internal/test/postgrestest"
)

const (
	notesOrigin    = "https://notes." + appsDomain
	nativeCallback = "org.example.notes:///callback"
	// The example of RFC 7636, appendix B.
	pkceVerifier  = "code_verifier=dBjftJeZ4CVP-mB92K27uhbUJU1p1r_wW1gFWFOEjXk"
	pkceChallenge = "code_challenge_method=S256&code_challenge=E9Melhoa2OwvFrEMTJguCHaoeK1t8URWbuGJSstw-cM"
)

func oidcRoute() v1alpha1.Route {
	return v1alpha1.Route{
		Mode: v1alpha1.RouteIsolated, Access: v1alpha1.AccessRoles, Roles: []string{"staff"}, PassThrough: true,
		OIDCCallbacks: []string{"/callback", "/?app=login", nativeCallback},
	}
}

// newOIDCFixture turns on the issuers of notes and wiki. Their secrets are notes-secret and wiki-secret.
func newOIDCFixture(t *testing.T, adjust ...func(*portal.Options)) *hostFixture {
	t.Helper()
	h := newHostFixture(t, adjust...)
	h.must(h.visit("notes", "GET", "/.zae/oidc/keys").wantStatus(http.StatusNotFound))
	for _, name := range []string{"notes", "wiki"} {
		h.setRoute(name, oidcRoute(), false)
		h.setStatus(name, func(a *v1alpha1.ZaentrumAddon) {
			a.Status.Route = &v1alpha1.RouteStatus{Route: oidcRoute(), ClientSecretHash: route.SecretHash(name + "-secret")}
		})
		h.onBoth("the pass-through", func(b *fixture) error { return b.visit(name, "GET", "/").wantStatus(http.StatusOK) })
	}
	return h
}

// overridden returns a query with the parameters of changes in place of its own.
func overridden(query, changes string) string {
	base, _ := url.ParseQuery(query)
	changed, _ := url.ParseQuery(changes)
	maps.Copy(base, changed)
	return base.Encode()
}

func authorizeTarget(changes string) string {
	return "/.zae/oidc/authorize?" + overridden("client_id=notes&response_type=code&scope=openid&state=a%26b&redirect_uri="+notesOrigin+"/callback", changes)
}

func (b *fixture) staffSession(subject string, claims map[string]any) string {
	b.t.Helper()
	all := map[string]any{"realm_access": map[string]any{"roles": []string{"staff"}}}
	maps.Copy(all, claims)
	callback, cookie := b.beginSignIn("notes", b.personToken(subject, "user-"+subject, all), authorizeTarget(""))
	return b.visit("notes", "GET", callback, cookie).cookie()
}

// authorize returns the code, if any, and the outcome: code, sign-in, an OAuth error, or the status of a page.
func (b *fixture) authorize(changes string, headers ...string) (code, outcome string) {
	b.t.Helper()
	r := b.visit("notes", "GET", authorizeTarget(changes), headers...)
	to, err := url.Parse(r.header.Get("Location"))
	b.must(err)
	switch query := to.Query(); {
	case r.status != http.StatusFound:
		return "", fmt.Sprint(r.status)
	case query.Has("challenge"):
		return "", "sign-in"
	case query.Get("state") != "a&b", query.Get("iss") != notesOrigin+"/.zae/oidc":
		return "", to.String()
	case query.Has("code"):
		return query.Get("code"), "code"
	default:
		return "", query.Get("error")
	}
}

type tokenResponse struct {
	Error  string
	Access string `json:"access_token"`
	ID     string `json:"id_token"`
}

func (b *fixture) postForm(host, path, form string, headers ...string) reply {
	b.t.Helper()
	headers = append(headers, "Content-Type: application/x-www-form-urlencoded", fmt.Sprint("Content-Length: ", len(form)))
	_, reader := b.raw(fmt.Sprintf("POST %s HTTP/1.1\nHost: %s\n%s\n\n%s", path, host, strings.Join(headers, "\n"), form))
	response, err := http.ReadResponse(reader, nil)
	b.must(err)
	defer func() { _ = response.Body.Close() }()
	body, err := io.ReadAll(response.Body)
	b.must(err)
	return reply{response.StatusCode, response.Header, body}
}

func (b *fixture) redeem(addon, code, changes string, headers ...string) (out tokenResponse) {
	b.t.Helper()
	form := fmt.Sprintf("grant_type=authorization_code&client_id=%s&client_secret=%[1]s-secret&code=%s&redirect_uri=%s/callback", addon, code, notesOrigin)
	r := b.postForm(addon+"."+appsDomain, "/.zae/oidc/token", overridden(form, changes), headers...)
	b.must(json.Unmarshal(r.body, &out))
	if (r.status == http.StatusOK) != (out.Error == "") || r.header.Get("Cache-Control") != "no-store" {
		b.t.Errorf("token response: %s", r)
	}
	return out
}

func (b *fixture) idToken(session string) string {
	b.t.Helper()
	code, _ := b.authorize("", session)
	return b.redeem("notes", code, "").ID
}

func (b *fixture) oidcUserInfo(addon, token string) reply {
	return b.visit(addon, "GET", "/.zae/oidc/userinfo", "Authorization: Bearer "+token)
}

func (b *fixture) verifyIDToken(token string) (claims map[string]any, _ error) {
	b.t.Helper()
	var keys jose.JSONWebKeySet
	b.must(json.Unmarshal(b.visit("notes", "GET", "/.zae/oidc/keys").body, &keys))
	if len(keys.Keys) != 1 || !keys.Keys[0].IsPublic() {
		b.t.Fatalf("got %d keys, want one public key", len(keys.Keys))
	}
	parsed, err := jwt.ParseSigned(token, []jose.SignatureAlgorithm{jose.RS256})
	b.must(err)
	err = parsed.Claims(keys, &claims)
	return claims, err
}

func TestOIDC_AuthorizationRequests(t *testing.T) {
	t.Parallel()
	h := newOIDCFixture(t)
	session := h.staffSession("1", nil)
	for want, all := range map[string][]string{
		"code": {
			"", "prompt=none", "prompt=consent", pkceChallenge, "redirect_uri=" + nativeCallback, "redirect_uri=" + notesOrigin + "/?app=login",
			"display=popup&ui_locales=fr-CA+x_y&claims_locales=de&acr_values=1&other=1&scope=openid+offline_access",
			"id_token_hint=" + h.idToken(session),
		},
		"400": {
			"client_id=wiki", "state=1&state=2", "redirect_uri=", "redirect_uri=/callback", "redirect_uri=" + notesOrigin + "/callback/",
			"redirect_uri=" + notesOrigin + "/callback?a", "redirect_uri=" + notesOrigin + nativeCallback,
			"redirect_uri=" + notesOrigin + ".invalid/callback", "redirect_uri=https://wiki." + appsDomain + "/callback",
		},
		"invalid_request": {
			"code_challenge=plain", "code_challenge_method=S256", "prompt=none+login", "response_mode=fragment", "nonce=" + strings.Repeat("n", 5000),
		},
		"sign-in":                   {"prompt=login", "max_age=60"},
		"login_required":            {"prompt=none&max_age=60", "id_token_hint=" + h.idToken(h.staffSession("2", nil))},
		"unsupported_response_type": {"response_type=id_token", "response_type=code+token"},
		"request_not_supported":     {"request=a.b.c"},
		"request_uri_not_supported": {"request_uri=urn:example"},
	} {
		for _, changes := range all {
			if _, got := h.authorize(changes, session); got != want {
				t.Errorf("%.80s: got %s, want %s", changes, got, want)
			}
		}
	}
	for _, tc := range []struct{ changes, headers, want string }{
		{"", "Accept: */*", "sign-in"},
		{"prompt=none", "Accept: */*", "login_required"},
		{"", "Authorization: Bearer " + h.userToken("sam", "staff"), "sign-in"},
		{"", session + "\nSec-Fetch-Site: same-site\nSec-Fetch-Mode: cors\nOrigin: https://wiki." + appsDomain, "403"},
	} {
		if _, got := h.authorize(tc.changes, tc.headers); got != tc.want {
			t.Errorf("%+v: got %s", tc, got)
		}
	}
	_, form, _ := strings.Cut(authorizeTarget(""), "?")
	posted := h.postForm("media.example.org", "/api/portal/authorize/notes", form, "Sec-Fetch-Site: same-site")
	if posted.header.Get("Location") != notesOrigin+authorizeTarget("") {
		t.Errorf("a posted request: %s", posted)
	}
}

func TestOIDC_TokenRequests(t *testing.T) {
	t.Parallel()
	h := newOIDCFixture(t, withDatabase(t, postgrestest.URL(t)))
	session := h.staffSession("1", nil)
	for name, tc := range map[string]struct{ authorize, addon, token, want string }{
		"plain":                  {"nonce=%00%ff", "notes", "", ""},
		"PKCE":                   {pkceChallenge, "notes", pkceVerifier, ""},
		"wrong verifier":         {pkceChallenge, "notes", pkceVerifier + "x", "invalid_grant"},
		"dropped verifier":       {pkceChallenge, "notes", "", "invalid_grant"},
		"dropped challenge":      {"", "notes", pkceVerifier, "invalid_grant"},
		"native redirect URI":    {"redirect_uri=" + nativeCallback, "notes", "redirect_uri=" + nativeCallback, ""},
		"changed redirect URI":   {"", "notes", "redirect_uri=" + nativeCallback, "invalid_grant"},
		"another addon's code":   {"", "wiki", "", "invalid_grant"},
		"another addon's secret": {"", "notes", "client_secret=wiki-secret", "invalid_client"},
		"another addon's client": {"", "notes", "client_id=wiki&client_secret=wiki-secret", "invalid_client"},
		"the published hash":     {"", "notes", "client_secret=" + route.SecretHash("notes-secret"), "invalid_client"},
		"no secret":              {pkceChallenge, "notes", pkceVerifier + "&client_secret=", "invalid_client"},
		"another grant":          {"", "notes", "grant_type=refresh_token", "unsupported_grant_type"},
	} {
		code, _ := h.authorize(tc.authorize, session)
		if got := h.second.redeem(tc.addon, code, tc.token); got.Error != tc.want || code == "" {
			t.Errorf("%s: got %q, want %q", name, got.Error, tc.want)
		}
	}

	code, _ := h.authorize("", session)
	h.redeem("wiki", code, "") // it cannot use up the code either
	tokens := h.redeem("notes", code, "client_id=&client_secret=", "Authorization: Basic "+base64.StdEncoding.EncodeToString([]byte("notes:notes-secret")))
	h.must(h.second.oidcUserInfo("notes", tokens.Access).wantStatus(http.StatusOK))
	h.must(h.postForm("notes."+appsDomain, "/.zae/oidc/userinfo", "access_token="+tokens.Access).wantStatus(http.StatusOK))
	h.must(h.oidcUserInfo("wiki", tokens.Access).wantStatus(http.StatusUnauthorized))
	for _, token := range []string{tokens.Access, tokens.ID} {
		h.must(h.do("GET", apitype.PathUsers, nil, bearer(token)).wantStatus(http.StatusUnauthorized))
	}
	if got := h.redeem("notes", code, ""); got.Error != "invalid_grant" {
		t.Errorf("a reused code: got %q", got.Error)
	}
	h.must(h.oidcUserInfo("notes", tokens.Access).wantStatus(http.StatusUnauthorized))

	code, _ = h.authorize("", session)
	var redeemed atomic.Int32
	var group sync.WaitGroup
	for _, replica := range []*fixture{h.fixture, h.second, h.fixture, h.second} {
		group.Go(func() {
			if replica.redeem("notes", code, "").Error == "" {
				redeemed.Add(1)
			}
		})
	}
	if group.Wait(); redeemed.Load() != 1 {
		t.Errorf("concurrent requests redeemed a code %d times", redeemed.Load())
	}
	for age, want := range map[time.Duration]string{30 * time.Second: "", 61 * time.Second: "invalid_grant"} {
		code, _ = h.authorize("", session)
		h.skew.Add(int64(age))
		if got := h.redeem("notes", code, ""); got.Error != want {
			t.Errorf("a code after %s: got %q, want %q", age, got.Error, want)
		}
	}
}

func TestOIDC_AccessEnds(t *testing.T) {
	t.Parallel()
	h := newOIDCFixture(t)
	for subject, end := range map[string]func(subject, session string){
		"blocked": func(subject, _ string) { h.patchUser(subject, `{"blocked": true}`) },
		"unadmitted": func(subject, _ string) {
			h.visit("notes", "GET", "/", "Authorization: Bearer "+h.personToken(subject, "x", nil))
		},
		"signed-out": func(_, session string) { h.visit("notes", "GET", "/.zae/sign-out", session) },
	} {
		session := h.staffSession(subject, nil)
		first, _ := h.authorize("", session)
		unused, _ := h.authorize("", session)
		token := h.redeem("notes", first, "").Access
		h.must(h.oidcUserInfo("notes", token).wantStatus(http.StatusOK))
		end(subject, session)
		_, outcome := h.authorize("prompt=none", session)
		got := fmt.Sprintln(outcome, h.redeem("notes", unused, "").Error, h.oidcUserInfo("notes", token).status)
		if want := "login_required invalid_grant 401\n"; got != want {
			t.Errorf("%s: got %q, want %q", subject, got, want)
		}
		h.must(h.visit("notes", "GET", "/", session, "Remote-User: forged").wantStatus(http.StatusOK))
		if name := h.app.last().Header.Get("Remote-User"); name != "" {
			t.Errorf("%s: a request passed through as %s", subject, name)
		}
	}

	// A narrower spec applies without the operator.
	session, narrower := h.staffSession("1", nil), oidcRoute()
	narrower.PassThrough, narrower.OIDCCallbacks = false, []string{nativeCallback}
	h.setRoute("notes", narrower, false)
	h.eventually("the narrower route", func() error { return h.visit("notes", "GET", "/").wantStatus(http.StatusUnauthorized) })
	if _, got := h.authorize("", session); got != "400" {
		t.Errorf("a removed callback: got %s", got)
	}
}

func TestOIDC_ClaimsAndKey(t *testing.T) {
	t.Parallel()
	h := newOIDCFixture(t, func(o *portal.Options) { o.GenerateKey = nil }) // the real generator
	var tokens tokenResponse
	for i, tc := range []struct {
		provider    map[string]any
		scope, want string
	}{
		{nil, "openid", "<nil> <nil> [staff] [user]"},
		{map[string]any{"email": "b@example.org", "email_verified": true}, "openid+zae_email_alias", "@users.invalid false [staff] [user]"},
		{nil, "openid+zae_email_fallback", "@users.invalid false [staff] [user]"},
		{map[string]any{"email": "a@example.org"}, "openid+zae_email_fallback", "a@example.org <nil> [staff] [user]"},
		{map[string]any{"email": "c@example.org", "email_verified": true}, "openid", "c@example.org true [staff] [user]"},
		{map[string]any{"groups": []string{"zaentrum-admin"}}, "openid", "[staff zaentrum-admin] [user]"},
		{map[string]any{"realm_access": map[string]any{"roles": []string{"staff", "zaentrum-admin"}}}, "openid", "[admin user]"},
	} {
		code, _ := h.authorize("nonce=n&scope="+tc.scope, h.staffSession(fmt.Sprint(i), tc.provider))
		tokens = h.redeem("notes", code, "")
		id, err := h.second.verifyIDToken(tokens.ID)
		h.must(err)
		if got := fmt.Sprintln(id["iss"], id["aud"], id["nonce"]); got != notesOrigin+"/.zae/oidc [notes] n\n" {
			t.Errorf("the ID token has %s", got)
		}
		var info map[string]any
		h.must(json.Unmarshal(h.oidcUserInfo("notes", tokens.Access).body, &info))
		for _, c := range []map[string]any{id, info} {
			got := fmt.Sprintln(c["email"], c["email_verified"], c["groups"], c["zae_roles"], c["preferred_username"])
			if want := fmt.Sprintf("%s user-%d\n", tc.want, i); !strings.HasSuffix(got, want) || c["sub"] != id["sub"] {
				t.Errorf("%v: got %q, want %q", tc.provider, got, want)
			}
		}
	}
	_, err := h.restarted(func(*portal.Options) {}).verifyIDToken(tokens.ID)
	h.must(err)

	h.must(h.cluster.Delete(t.Context(), &corev1.ConfigMap{Namespace: h.namespace, Name: "zae-oidc"}))
	h.onBoth("a new key", func(b *fixture) error {
		b.expireCaches()
		if _, err := b.verifyIDToken(tokens.ID); err == nil {
			return errors.New("the key outlived its ConfigMap")
		}
		return nil
	})
	code, _ := h.authorize("", h.staffSession("next", nil))
	_, err = h.second.verifyIDToken(h.redeem("notes", code, "").ID)
	h.must(err)

	h.createAddon("new", v1alpha1.ZaentrumAddonSpec{Chart: exampleChart(), Route: new(oidcRoute())})
	h.eventually("discovery before the first apply", func() error {
		return h.visit("new", "GET", "/.zae/oidc/.well-known/openid-configuration").wantStatus(http.StatusOK)
	})
	if got := h.redeem("new", code, "client_secret="); got.Error != "invalid_client" {
		t.Errorf("a client without a secret: got %q", got.Error)
	}
}

// The operator fetches the keys at every resync.
func TestOIDC_IdleServerSendsNoRequests(t *testing.T) {
	t.Parallel()
	h := newOIDCFixture(t)
	h.staffSession("1", nil)
	h.savedPeople("user-1")
	var last atomic.Pointer[http.Request]
	h.transport.intercept(func(r *http.Request) *http.Response {
		last.Store(r)
		return nil
	})
	h.eventually("a resync without a request", func() error {
		h.skew.Add(int64(6 * time.Minute))
		h.must(h.visit("notes", "GET", "/.zae/oidc/keys").wantStatus(http.StatusOK))
		time.Sleep(3 * shortInterval) // for a check of the users' mirror
		if r := last.Swap(nil); r != nil {
			return fmt.Errorf("%s %s", r.Method, r.URL)
		}
		return nil
	})
}

func TestOIDC_AccountsFollowTheName(t *testing.T) {
	t.Parallel()
	h := newOIDCFixture(t)
	expect := func(subject, name string, wantSams bool) {
		t.Helper()
		claims, err := h.verifyIDToken(h.idToken(h.staffSession(subject, map[string]any{"preferred_username": name})))
		h.must(err)
		const sams = "e96e02d8e47f2a7c03be5117b3ed175c" // applications store it, so it must never change
		if (claims["sub"] == sams) != wantSams {
			t.Errorf("subject %s as %s has sub %s; want sam's account: %t", subject, name, claims["sub"], wantSams)
		}
	}
	expect("1", "sam", true)
	expect("1", "samuel", true)
	expect("2", "lee", false)
	expect("2", "sam", false)
	h.patchUser("2", `{"name": "Sam", "take": true}`)
	expect("2", "lee", true)
}

func TestOIDC_KeepsOnlyCookiesOfNoOtherUser(t *testing.T) {
	t.Parallel()
	h := newOIDCFixture(t)
	for cookies, wantExpired := range map[string]bool{"; state=1": false, "; state=1; __Host-zae-user=another": true} {
		callback, nonce := h.beginSignIn("notes", h.userToken("sam", "staff"), authorizeTarget(""))
		done := h.visit("notes", "GET", callback, nonce+cookies)
		if expired := strings.Contains(fmt.Sprint(done.header["Set-Cookie"]), "state=;"); expired != wantExpired || done.status != http.StatusFound {
			t.Errorf("with the cookies %s: got %d and %q", cookies, done.status, done.header["Set-Cookie"])
		}
	}
}
