package portal_test

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
)

// deployPublic makes notes public with the other settings of route, and waits until the first replica applies them.
func (h *hostFixture) deployPublic(route v1alpha1.Route) {
	h.t.Helper()
	route.Mode, route.Access = v1alpha1.RouteIsolated, v1alpha1.AccessPublic
	h.setRoute("notes", route, true)
	h.eventually("the route", func() error { return h.visit("notes", "GET", "/").wantStatus(http.StatusOK) })
}

func TestHost_Renewal(t *testing.T) {
	t.Parallel()
	h, b := newHostFixture(t), newFakeBrowser("a")
	token := h.personToken("1", "ada", nil)
	session := b.open(h.fixture, "notes", token).cookie()
	h.must(b.visit(h.fixture, "notes", "GET", "/page", navigation...).wantStatus(http.StatusOK))
	h.skew.Add(int64(5 * time.Hour))
	h.must(b.visit(h.fixture, "notes", "GET", "/api").wantStatus(http.StatusOK))
	h.must(b.visit(h.fixture, "notes", "GET", "/file.zip", navigation...).wantStatus(http.StatusOK))
	start := b.visit(h.fixture, "notes", "GET", "/page?a", navigation...)
	h.must(b.visit(h.fixture, "notes", "GET", "/page?a", navigation...).wantStatus(http.StatusOK)) // as after a failure
	if got := b.follow(h.second, "notes", token, start).header.Get("Location"); !strings.HasSuffix(got, "/page?a") {
		t.Errorf("the renewal returned to %q", got)
	}
	for _, status := range []int{http.StatusOK, http.StatusUnauthorized} {
		h.skew.Add(int64(4*time.Hour + time.Second))
		h.must(h.visit("notes", "GET", "/", session).wantStatus(status))
	}
}

func TestHost_TabsKeepTheirNonces(t *testing.T) {
	t.Parallel()
	h := newHostFixture(t)
	first, cookie := h.beginSignIn("notes", h.token, "/1")
	second, other := h.beginSignIn("notes", h.token, "/2")
	if name, _, _ := strings.Cut(cookie, "="); strings.HasPrefix(other, name+"=") {
		t.Errorf("%s overwrites %s", other, cookie)
	}
	for callback, want := range map[string]string{first: "/1", second: "/2"} {
		if r := h.visit("notes", "GET", callback, cookie, other); !strings.HasSuffix(r.header.Get("Location"), want) {
			t.Errorf("got %s, want a redirect to %s", r, want)
		}
	}
}

func TestHost_OnlyZaeReadsASignInStep(t *testing.T) {
	t.Parallel()
	h := newHostFixture(t)
	for origin, want := range map[string]bool{"https://media.example.org": true, "https://zae-api." + appsDomain: true, "https://wiki." + appsDomain: false} {
		r := h.visit("notes", "GET", "/.zae/sign-in", "Origin: "+origin, "Sec-Fetch-Mode: cors", "Sec-Fetch-Site: same-site")
		if got := r.header.Get("Access-Control-Allow-Origin") != ""; got != want {
			t.Errorf("%s got %v", origin, r.header)
		}
	}
	for _, path := range []string{"/example.org/.zae/sign-in", "/notes/.zae/sign-out", "/notes/x"} {
		h.must(h.visit("zae-api", "GET", path).wantStatus(http.StatusNotFound))
	}
}

func TestHost_SignInAndOutOfAPublicAddon(t *testing.T) {
	t.Parallel()
	h, b := newHostFixture(t), newFakeBrowser("a")
	h.deployPublic(v1alpha1.Route{SignInPaths: []string{"/user/login"}})
	for path, status := range map[string]int{
		"/user": 200, "/user/logins": 200, "/user/login/x": 401, "/User/%6cogin": 401, "/user;a/login": 401, "/user//login": 401, "/x/../user/login": 401,
	} {
		if err := h.visit("notes", "GET", path).wantStatus(status); err != nil {
			t.Errorf("%s: %v", path, err)
		}
	}
	h.app.with(keepsOwnSession)
	expectAccount := func(want string) {
		t.Helper()
		if r := b.visit(h.fixture, "notes", "GET", "/a/b", navigation...); r.status != http.StatusOK || string(r.body) != want {
			t.Errorf("got %s, want the account %q", r, want)
		}
	}
	session := b.follow(h.fixture, "notes", h.token, b.visit(h.fixture, "notes", "GET", "/user/login", navigation...)).cookie()
	b.visit(h.fixture, "notes", "GET", "/.zae/sign-out", navigation...) // another site can only ask
	expectAccount("admin")
	b.visit(h.fixture, "notes", "GET", "/.zae/sign-out", "Sec-Fetch-Site: same-origin")
	expectAccount("")
	h.must(h.visit("notes", "GET", "/user/login", session).wantStatus(http.StatusUnauthorized))

	b.open(h.fixture, "notes", h.token)
	expectAccount("admin")
	h.must(h.do("PUT", apitype.PathSessions+"/browser", apitype.BrowserRequest{Browser: b.id}, bearer(h.userToken("bo"))).wantStatus(http.StatusOK))
	form := []string{"Sec-Fetch-Site: same-origin", "Sec-Fetch-Mode: navigate"}
	h.must(b.visit(h.fixture, "notes", "POST", "/", form...).wantStatus(http.StatusUnauthorized))
	expectAccount("") // the cookie is withheld
	expectAccount("") // and deleted
	h.must(b.visit(h.fixture, "notes", "POST", "/", form...).wantStatus(http.StatusOK))
}

func TestHost_ManyRoles(t *testing.T) {
	t.Parallel()
	h := newHostFixture(t)
	roles := []string{"zaentrum-admin"}
	for i := range 600 {
		roles = append(roles, fmt.Sprintf("department-project-%04d", i))
	}
	h.requireRole("wiki", roles[600])
	token := h.personToken("1", "ada", withRoles(roles...))
	for _, credential := range []string{h.signIn("wiki", token), "Authorization: Bearer " + token} {
		h.must(h.visit("wiki", "GET", "/", credential).wantStatus(http.StatusOK))
		got := h.app.last().Header
		var wire strings.Builder
		h.must(got.Write(&wire))
		if wire.Len() > 12<<10 || slices.ContainsFunc(strings.Split(wire.String(), "\n"), func(line string) bool { return len(line) > 8<<10 }) {
			t.Errorf("the headers are too long:\n%s", &wire)
		}
		groups := strings.Split(got.Get("Remote-Groups"), ",")
		reported := got.Get("X-Zaentrum-Groups-Omitted") == fmt.Sprint(len(roles)-len(groups))
		if !reported || len(groups) < 50 || !slices.Contains(groups, roles[600]) || !slices.Contains(groups, roles[0]) {
			t.Errorf("the addon received %v", got)
		}
	}
	h.expectAudited("ada omit groups wiki")

	h.deployPublic(v1alpha1.Route{Groups: []string{"zaentrum-*", roles[8]}})
	h.visit("notes", "GET", "/", "Authorization: Bearer "+token)
	if got := h.app.last().Header; got.Get("Remote-Groups") != roles[8]+",zaentrum-admin" || len(got.Get("X-Zaentrum-Token")) > 1000 {
		t.Errorf("with selected groups, the addon received %v", got)
	}
}

func TestHost_UserHeader(t *testing.T) {
	t.Parallel()
	h := newHostFixture(t)
	session := h.signIn("notes", h.token)
	h.deployPublic(v1alpha1.Route{UserHeader: "X-AUTH-Login"})
	for credential, want := range map[string]string{"Cookie: a=b": "", session: "admin"} {
		h.visit("notes", "GET", "/", credential, "X-Auth-Login: root", "x_auth.login: root")
		if got := h.app.last().Header; got.Get("X-Auth-Login") != want || strings.Contains(fmt.Sprint(got), "root") {
			t.Errorf("got %v, want the user %q", got, want)
		}
	}
}

func TestHost_OwnClient(t *testing.T) {
	t.Parallel()
	h := newHostFixture(t)
	h.deployPublic(v1alpha1.Route{Clients: []string{"blog-web", "zae"}, SignInPaths: []string{"/private"}})
	own := h.issuer.token(map[string]any{"azp": "blog-web"})
	for token, passes := range map[string]bool{own: true, h.token: false} {
		h.must(h.visit("notes", "GET", "/", "Authorization: Bearer "+token).wantStatus(http.StatusOK))
		if got := h.app.last().Header; (got.Get("Authorization") == "Bearer "+token) != passes || (got.Get("Remote-User") == "") != passes {
			t.Errorf("the addon received %v", got)
		}
	}
	h.must(h.visit("notes", "GET", "/private", "Authorization: Bearer "+own).wantStatus(http.StatusUnauthorized))
	h.must(h.do("GET", apitype.PathMe, nil, bearer(own)).wantStatus(http.StatusForbidden))
	if r := h.visit("wiki", "GET", "/v1", "Authorization: Bearer "+own); r.status != http.StatusForbidden || strings.Contains(r.String(), "adminClients") {
		t.Errorf("another addon's host answered %s", r)
	}
	for _, field := range []string{`"clients": ["zaentrum-web"]`, `"userHeader": "Cookie"`, `"signInPaths": ["*"]`, `"groups": [""]`} {
		h.must(h.do("PATCH", chartPath("wiki"), `{"route": {"mode": "Isolated", `+field+`}}`).wantStatus(http.StatusBadRequest))
	}
}
