package portal_test

import (
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"net/netip"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/coreos/go-oidc/v3/oidc"
	"github.com/google/go-cmp/cmp"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/portal"
)

func TestHost_Access(t *testing.T) {
	t.Parallel()
	h := newHostFixture(t)
	ada, bo := h.userToken("ada"), h.userToken("bo", "editor")
	h.setRoute("notes", v1alpha1.Route{Mode: v1alpha1.RouteIsolated, Access: v1alpha1.AccessRoles, Roles: []string{"editor"}, PublicPaths: []string{"/v1"}}, true)
	h.setRoute("wiki", v1alpha1.Route{Mode: v1alpha1.RouteIsolated, Access: v1alpha1.AccessPublic}, false) // not applied yet
	h.eventually("both changes", func() error { return h.visit("wiki", "GET", "/v1").wantStatus(http.StatusOK) })
	h.eventually("the rule", func() error {
		return h.visit("notes", "GET", "/", "Authorization: Bearer "+ada).wantStatus(http.StatusForbidden)
	})
	expired := h.issuer.token(map[string]any{"exp": time.Now().Add(-time.Hour).Unix()})
	otherClient := h.issuer.token(map[string]any{"azp": "wiki-own-client", "realm_access": map[string]any{"roles": []string{"editor"}}})
	for _, c := range []struct {
		addon, path, token string
		status             int
	}{
		{"notes", "/", bo, 200}, {"notes", "/", ada, 403}, {"notes", "/", otherClient, 403}, {"notes", "/", "own-key", 401},
		{"notes", "/v1", "own-key", 200}, {"notes", "/v1/feeds?x=../", "own-key", 200}, {"notes", "/v1", ada, 200}, {"notes", "/v1", expired, 401},
		{"notes", "/v1x", "own-key", 401}, {"notes", "/V1", "own-key", 401}, {"notes", "/v1/../admin", "own-key", 401},
		{"notes", "/v1/%2e%2e/admin", "own-key", 401}, {"notes", "/v1/..;/admin", "own-key", 401}, {"notes", "/%761", "own-key", 401},
		{"notes", "http://notes." + appsDomain + "/admin?/v1", "own-key", 401},
		{"NOTES", "/", bo, 200}, {"x.notes", "/", bo, 404}, {"other", "/", bo, 404}, {"notes", "/.zae/x", bo, 404},
		{"wiki", "/", "own-key", 401},
	} {
		h.app.last()
		err := h.visit(c.addon, "GET", c.path, "Authorization: Bearer "+c.token).wantStatus(c.status)
		if reached := h.app.last() != nil; err != nil || reached != (c.status == 200) {
			t.Errorf("%s %s: %v; reached the addon: %t", c.addon, c.path, err, reached)
		}
	}
	h.must(h.do("POST", apitype.PathSessions, apitype.SessionRequest{Addon: "notes", Challenge: strings.Repeat("A", 43)}, bearer(ada)).wantStatus(http.StatusForbidden))
	for token, want := range map[string][]string{ada: {"https://wiki." + appsDomain}, bo: {"https://notes." + appsDomain, "https://wiki." + appsDomain}} {
		var tiles apitype.Tiles
		h.must(json.Unmarshal(h.do("GET", apitype.PathTiles, nil, bearer(token)).body, &tiles))
		if !slices.EqualFunc(tiles.Tiles, want, func(tile apitype.Tile, target string) bool { return tile.Target == target }) {
			t.Errorf("got tiles %+v, want %v", tiles.Tiles, want)
		}
	}
	h.setRoute("wiki", v1alpha1.Route{Mode: v1alpha1.RouteIsolated, Access: v1alpha1.AccessPublic}, true)
	h.eventually("the applied rule", func() error { return h.visit("wiki", "GET", "/").wantStatus(http.StatusOK) })
	// The API is not served on an addon's host.
	if r := h.visit("wiki", "GET", apitype.PathMe, "Authorization: Bearer "+h.token); string(r.body) != "hello" {
		t.Errorf("got %s, want the addon's response", r)
	}
}

// verifyAs verifies a token as an addon would that uses a common library and does not check the audience.
func (h *hostFixture) verifyAs(addon, token string) (*oidc.IDToken, error) {
	client := &http.Client{Transport: roundTripperTo(h.second.url)}
	provider, err := oidc.NewProvider(oidc.ClientContext(h.t.Context(), client), appsIssuer+"/"+addon)
	h.must(err)
	return provider.Verifier(&oidc.Config{SkipClientIDCheck: true}).Verify(h.t.Context(), token)
}

// roundTripperTo sends every request to one server.
type roundTripperTo string

func (to roundTripperTo) RoundTrip(r *http.Request) (*http.Response, error) {
	r = r.Clone(r.Context())
	r.URL.Host, r.Close = strings.TrimPrefix(string(to), "http://"), true
	return http.DefaultTransport.RoundTrip(r)
}

func TestHost_Identity(t *testing.T) {
	t.Parallel()
	h := newHostFixture(t)
	provider := h.userToken("ada", "editor", "a,b")
	session := h.signIn("notes", provider)
	forged := []string{
		"Remote-User: root", "remote_user: root", "REMOTE.GROUPS: root", "Remote-Email: root", "X-Zaentrum-Token: root", "X_Zaentrum_Token: root",
		"X-Forwarded-User: root", "X-Remote-User: root", "X-Forwarded-For: root", "Forwarded: root", "X-Original-URL: root",
		"Connection: Remote-User, X-Zaentrum-Token",
	}
	for _, c := range []struct {
		path    string
		headers []string
		user    string
		// authorization is what the addon receives. "token" stands for its own token.
		authorization string
	}{
		{"/", []string{session + "; own=1"}, "ada", ""},
		{"/", []string{session, "Authorization: Basic b3du"}, "ada", "Basic b3du"},
		{"/", []string{"Authorization: bearer " + provider}, "ada", "token"},
		{"/", []string{"Authorization: Basic b3du", "Authorization: Token " + provider}, "ada", "token"},
		{"/", handshake("Sec-WebSocket-Protocol: chat, zaentrum.bearer." + provider), "ada", "token"},
		{"/v1", []string{session}, "ada", ""},
		{"/v1", []string{"Authorization: Bearer own-key"}, "", "Bearer own-key"},
		{"/v1", []string{"Cookie: " + sessionCookie + "=root"}, "", ""},
	} {
		h.must(h.visit("notes", "GET", c.path, slices.Concat(c.headers, forged)...).wantStatus(http.StatusOK))
		got := h.app.last().Header
		token := got.Get("X-Zaentrum-Token")
		if all := fmt.Sprint(got); strings.Contains(all, "root") || strings.Contains(all, provider) || strings.Contains(all, "zae-s") {
			t.Errorf("%v: the addon received %s", c.headers, all)
		}
		if c.authorization == "token" {
			c.authorization = "Bearer " + token
		}
		if got.Get("Remote-User") != c.user || (token != "") != (c.user != "") || got.Get("Authorization") != c.authorization {
			t.Errorf("%v: the addon received %v", c.headers, got)
		}
	}

	h.visit("notes", "GET", "/", session)
	got := h.app.last().Header
	token := got.Get("X-Zaentrum-Token")
	got.Del("X-Zaentrum-Token")
	want := http.Header{
		"Remote-User": {"ada"}, "Remote-Subject": {"id-ada"}, "Remote-Email": {"ada@example.org"}, "Remote-Name": {"User ada"}, "Remote-Groups": {"editor"},
		"X-Forwarded-For": {"127.0.0.1"}, "X-Forwarded-Host": {"notes." + appsDomain}, "X-Forwarded-Proto": {"https"},
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("headers (-want +got):\n%s", diff)
	}
	verified, err := h.verifyAs("notes", token)
	h.must(err)
	var claims struct {
		Username string                   `json:"preferred_username"`
		Realm    struct{ Roles []string } `json:"realm_access"`
	}
	h.must(verified.Claims(&claims))
	if claims.Username != "ada" || len(claims.Realm.Roles) != 2 || verified.Subject != "id-ada" || !slices.Equal(verified.Audience, []string{"notes"}) ||
		verified.Expiry.Sub(verified.IssuedAt) > 5*time.Minute {
		t.Errorf("the token has %+v and %+v", claims, verified)
	}
	if _, err := h.verifyAs("wiki", token); err == nil {
		t.Error("another addon accepts the token")
	}
	h.must(h.do("GET", apitype.PathMe, nil, bearer(token)).wantStatus(http.StatusUnauthorized))
	h.must(h.do("GET", apitype.PathApps+"/wiki/", nil, bearer(token)).wantStatus(http.StatusUnauthorized))
	h.must(h.visit("wiki", "GET", "/", "Authorization: Bearer "+token).wantStatus(http.StatusUnauthorized))
}

func TestHost_UserName(t *testing.T) {
	t.Parallel()
	h := newHostFixture(t)
	for want, claims := range map[string]map[string]any{
		"a@example.org": {"preferred_username": nil, "email": "a@example.org"},
		"unverified":    {"preferred_username": nil, "email": "a@example.org", "email_verified": false, "sub": "unverified"},
		"space":         {"preferred_username": "admin ", "sub": "space"},
		"line":          {"preferred_username": "a\r\nRemote-User: admin", "sub": "line"},
		"Zoë":           {"preferred_username": "Zoë", "sub": "accent"},
	} {
		h.must(h.visit("notes", "GET", "/", "Authorization: Bearer "+h.issuer.token(claims)).wantStatus(http.StatusOK))
		if got := h.app.last().Header["Remote-User"]; !slices.Equal(got, []string{want}) {
			t.Errorf("%v: got the user %q, want %q", claims, got, want)
		}
	}
}

func TestHost_OtherOrigins(t *testing.T) {
	t.Parallel()
	h := newHostFixture(t)
	cookies := h.signIn("notes", h.userToken("ada")) + "; own=1"
	own, sibling := "Origin: https://notes."+appsDomain, "Origin: https://wiki."+appsDomain
	fetch := func(site, mode, destination string) []string {
		return []string{"Sec-Fetch-Site: " + site, "Sec-Fetch-Mode: " + mode, "Sec-Fetch-Dest: " + destination}
	}
	for name, c := range map[string]struct {
		method  string
		headers []string
		allowed bool
	}{
		"own write":          {"POST", fetch("same-origin", "cors", "empty"), true},
		"own socket":         {"GET", handshake(own), true},
		"link":               {"GET", fetch("same-site", "navigate", "document"), true},
		"bookmark":           {"GET", fetch("none", "navigate", "document"), true},
		"form":               {"POST", fetch("same-site", "navigate", "document"), false},
		"write":              {"DELETE", fetch("same-site", "cors", "empty"), false},
		"read":               {"GET", fetch("same-site", "cors", "empty"), false},
		"script":             {"GET", fetch("same-site", "no-cors", "script"), false},
		"frame":              {"GET", fetch("same-site", "navigate", "iframe"), false},
		"socket":             {"GET", handshake(sibling), false},
		"older browser":      {"POST", []string{sibling}, false},
		"sandboxed document": {"POST", []string{"Origin: null"}, false},
	} {
		r := h.visit("notes", c.method, "/", append(c.headers, cookies)...)
		if reached := h.app.last() != nil; reached != c.allowed || (r.status == http.StatusForbidden) == c.allowed {
			t.Errorf("%s: got %s; reached the addon: %t", name, r, reached)
		}
		h.must(h.visit("notes", c.method, "/v1", append(c.headers, cookies)...).wantStatus(http.StatusOK))
		if got := h.app.last().Header; (got.Get("Remote-User") != "") != c.allowed || (got.Get("Cookie") == "own=1") != c.allowed {
			t.Errorf("%s on a public path: the addon received %v", name, got)
		}
	}
}

func TestHost_ResponseStaysOnItsHost(t *testing.T) {
	t.Parallel()
	h := newHostFixture(t)
	sent := http.Header{
		"Set-Cookie": {
			"csrftoken=abc; Path=/; SameSite=Strict", "wide=1; Domain=example.org; Path=/", "spaced=1;  dOmAiN = .example.org",
			sessionCookie + "=mine; Secure; Path=/", "__host-ZAE-sign-in=mine", "=" + sessionCookie + "=mine", "domain=1",
		},
		"Clear-Site-Data":   {`"cache", "cookies"`, `"*"`},
		"X-Accel-Redirect":  {"/internal"},
		"X-Accel-Buffering": {"no"},
	}
	want := http.Header{
		"Set-Cookie":        {"csrftoken=abc; Path=/; SameSite=Strict", "wide=1; Path=/", "spaced=1", "domain=1"},
		"Clear-Site-Data":   {`"cache"`},
		"X-Accel-Buffering": {"no"},
	}
	h.app.with(func(w http.ResponseWriter, r *http.Request) {
		maps.Copy(w.Header(), sent)
		w.WriteHeader(http.StatusEarlyHints)
		if r.Header.Get("Upgrade") != "" {
			w.Header().Set("Connection", "Upgrade")
			w.Header().Set("Upgrade", "websocket")
			w.WriteHeader(http.StatusSwitchingProtocols)
		}
	})
	for _, headers := range [][]string{nil, handshake()} {
		got := h.visit("notes", "GET", "/v1", headers...).header
		for _, name := range []string{"Date", "Content-Length", "Connection", "Upgrade"} {
			got.Del(name)
		}
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("%v: headers (-want +got):\n%s", headers, diff)
		}
	}
}

func TestHost_ErrorsArePagesInABrowser(t *testing.T) {
	t.Parallel()
	h := newHostFixture(t)
	r := h.visit("notes", "POST", "/form", "Accept: text/html")
	if r.status != http.StatusUnauthorized || !strings.Contains(string(r.body), "<h1>Your session has ended</h1>") || r.header.Get("X-Frame-Options") != "DENY" {
		t.Errorf("got %s with %v", r, r.header)
	}
	if r = h.visit("notes", "POST", "/form", navigation...); r.status != http.StatusForbidden || strings.Contains(string(r.body), "<button") {
		t.Errorf("another site's form can be repeated: %s", r)
	}
	if r = h.visit("a&b", "GET", "/", "Accept: text/html"); !strings.Contains(string(r.body), "installed as a&amp;b") {
		t.Errorf("got %s", r)
	}
}

func TestProxy_TrustedProxies(t *testing.T) {
	t.Parallel()
	for network, want := range map[string]string{"127.0.0.0/8": "192.0.2.7, 127.0.0.1", "10.0.0.0/8": "127.0.0.1"} {
		h := newHostFixture(t, func(o *portal.Options) { o.TrustedProxies = []netip.Prefix{netip.MustParsePrefix(network)} })
		h.registerApp("example", "http://example")
		h.visit("notes", "GET", "/v1", "X-Forwarded-For: 192.0.2.7")
		isolated := h.app.last().Header.Get("X-Forwarded-For")
		h.do("GET", apiBase+"/", nil, header("X-Forwarded-For", "192.0.2.7"))
		if shared := h.app.last().Header.Get("X-Forwarded-For"); isolated != want || shared != want {
			t.Errorf("trusting %s: got %q and %q, want %q", network, isolated, shared, want)
		}
	}
}

func TestIsolated_OnThePortalsOrigin(t *testing.T) {
	t.Parallel()
	h := newHostFixture(t, func(o *portal.Options) { o.PlatformCompat = true })
	h.app.with(func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Set-Cookie", "a=b")
		w.Header().Set("Content-Type", "text/html")
		_, _ = fmt.Fprint(w, `{"service":"tasks","setup":{"path":"/setup"},"state":"ready"}`)
	})
	h.install("tasks", nil)
	native := header(apitype.HeaderShapes, apitype.ShapesNative)
	for _, path := range []string{apitype.PathApps + "/tasks/x", apitype.PathAddons + "/tasks/setup"} {
		r := h.do("GET", path, nil, native)
		got := h.app.last().Header
		if _, err := h.verifyAs("tasks", strings.TrimPrefix(got.Get("Authorization"), "Bearer ")); err != nil || strings.Contains(fmt.Sprint(got), h.token) {
			t.Errorf("%s: the addon received %v: %v", path, got, err)
		}
		if r.status != http.StatusOK || r.header.Get("Set-Cookie") != "" || !strings.HasPrefix(r.header.Get("Content-Security-Policy"), "default-src 'none'") {
			t.Errorf("%s: got %s with %v", path, r, r.header)
		}
	}
	h.visit("tasks", "GET", "/", h.signIn("tasks", h.token))
	if got := h.app.last().Header; got.Get("Authorization") != "Bearer "+got.Get("X-Zaentrum-Token") {
		t.Errorf("an addon that serves a manifest received %v, want its token as a bearer token", got)
	}

	anonymous := func(path string) *http.Response {
		_, reader := h.raw("GET " + path + " HTTP/1.1\nHost: media.example.org\n\n")
		response, err := http.ReadResponse(reader, nil)
		h.must(err)
		h.must(response.Body.Close())
		return response
	}
	for path, want := range map[string]string{"/portal/app/tasks": "/", "/portal/app/tasks/a%20b?c": "/a%20b?c"} {
		if got := anonymous(path).Header.Get("Location"); got != "https://tasks."+appsDomain+want { //nolint:bodyclose // already closed
			t.Errorf("%s redirects to %q", path, got)
		}
	}
	if status := anonymous(apitype.PathApps + "/tasks/x.js").StatusCode; status != http.StatusUnauthorized || h.app.last() != nil { //nolint:bodyclose // already closed
		t.Errorf("a script of the addon loads from the portal's origin with status %d", status)
	}

	h.setRoute("tasks", v1alpha1.Route{Mode: v1alpha1.RouteIsolated, Access: v1alpha1.AccessRoles, Roles: []string{"editor"}}, true)
	h.eventually("the rule", func() error { return h.do("GET", apitype.PathApps+"/tasks/x", nil).wantStatus(http.StatusForbidden) })
	// A replica that has not read the addons must not take an isolated one for shared.
	h.app.last()
	if r := h.replica(h.adjust...).do("GET", apitype.PathApps+"/tasks/x", nil); r.status != http.StatusServiceUnavailable || h.app.last() != nil {
		t.Errorf("a new replica answered %s", r)
	}
	h.setRoute("tasks", v1alpha1.Route{Mode: v1alpha1.RouteShared}, true)
	h.eventually("the shared mode", func() error { return h.do("GET", "/portal/app/tasks/", nil).wantStatus(http.StatusOK) })
	h.must(h.visit("tasks", "GET", "/v1").wantStatus(http.StatusNotFound))
}

func TestRegistration_OrdinaryApplication(t *testing.T) {
	t.Parallel()
	closed := refusingAddr(t)
	h := newHostFixture(t, func(o *portal.Options) { o.Resolve["closed"] = closed })
	page := func(w http.ResponseWriter, _ *http.Request) {
		_, _ = fmt.Fprint(w, "<!DOCTYPE html><title>Sign in</title>")
	}
	for name, answer := range map[string]http.HandlerFunc{
		"html": page, "missing": http.NotFound, "json": serveText(`{"error":"unknown path"}`),
		"login": http.RedirectHandler("https://id.example.org/", http.StatusFound).ServeHTTP,
	} {
		h.app.with(func(w http.ResponseWriter, r *http.Request) {
			if r.URL.Path != "/v1" {
				answer(w, r)
			}
		})
		h.install(name, map[string]string{v1alpha1.ChartAnnotationIcon: "rss"})
	}
	h.app.with(page)
	h.install("declared", map[string]string{v1alpha1.ChartAnnotationManifest: `{"ui":{"tiles":[{"key":"a","target":"/a"}]}}`})
	var tiles apitype.Tiles
	h.expect("GET", apitype.PathTiles, nil, http.StatusOK, &tiles)
	for _, want := range []apitype.Tile{
		{Key: "addon.html", App: "html", Title: "Example", Icon: "rss", Target: "https://html." + appsDomain},
		{Key: "addon.declared.a", App: "declared", Title: "Example", Target: "https://declared." + appsDomain + "/a"},
	} {
		if !slices.Contains(tiles.Tiles, want) {
			t.Errorf("got tiles %+v, want %+v", tiles.Tiles, want)
		}
	}

	h.createAddon("shared", v1alpha1.ZaentrumAddonSpec{Chart: exampleChart()})
	h.setStatus("shared", running)
	h.waitForRegistration("shared", false, "http://shared returned HTML instead of a manifest; to open the addon behind zae's sign-in, use the isolated mode; "+
		"to publish its pages without a sign-in, serve one at /.well-known/zaentrum-capability.json, or declare it")

	h.createAddon("closed", v1alpha1.ZaentrumAddonSpec{Chart: exampleChart()})
	h.setStatus("closed", func(a *v1alpha1.ZaentrumAddon) {
		running(a)
		a.Status.Plan.Chart.Annotations[v1alpha1.ChartAnnotationManifest] = "{}"
	})
	h.waitForRegistration("closed", false, "http://closed refused the connection")

	h.app.with(serveText(`{"service":"broken",}`)) // a manifest with a mistake is not replaced
	route := v1alpha1.Route{Mode: v1alpha1.RouteIsolated}
	h.createAddon("broken", v1alpha1.ZaentrumAddonSpec{Chart: exampleChart(), Route: &route})
	h.setStatus("broken", func(a *v1alpha1.ZaentrumAddon) { running(a); a.Status.Route = &v1alpha1.RouteStatus{Route: route} })
	h.waitForRegistration("broken", false, "not valid JSON")
}
