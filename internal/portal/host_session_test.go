package portal_test

import (
	"errors"
	"net/http"
	"strings"
	"testing"
	"time"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/portal"
	"zaentrum.io/zae/internal/test/postgrestest"
)

func TestHost_SignIn(t *testing.T) {
	t.Parallel()
	h := newHostFixture(t)
	token := h.userToken("ada")
	for _, target := range []string{"/", "/a%2Fb/c?x=1&y=%zz", "//evil.example.org/x", `/\evil.example.org`} {
		callback, cookie := h.beginSignIn("notes", token, target)
		done := h.second.visit("notes", "GET", callback, cookie)
		if got, want := done.header.Get("Location"), "https://notes."+appsDomain+target; got != want {
			t.Errorf("returned to %q, want %q", got, want)
		}
		if set := done.lastCookie(); !strings.HasPrefix(set, sessionCookie+"=") || !strings.HasSuffix(set, "; Path=/; Max-Age=28800; HttpOnly; Secure; SameSite=Lax") {
			t.Errorf("the cookie is %q", set)
		}
		h.must(h.visit("notes", "GET", "/", done.cookie()).wantStatus(http.StatusOK))
		h.must(h.visit("notes", "GET", callback, cookie).wantStatus(http.StatusForbidden)) // only once
	}

	callback, cookie := h.beginSignIn("notes", token, "/")
	_, otherBrowser := h.beginSignIn("notes", token, "/")
	_, code, _ := strings.Cut(callback, "=")
	h.must(h.visit("notes", "GET", callback).wantStatus(http.StatusForbidden))
	h.must(h.visit("notes", "GET", callback, otherBrowser).wantStatus(http.StatusForbidden))
	h.must(h.visit("wiki", "GET", callback, cookie).wantStatus(http.StatusForbidden))
	h.must(h.visit("notes", "GET", "/", "Cookie: "+sessionCookie+"="+code).wantStatus(http.StatusUnauthorized))
	done := h.visit("notes", "GET", callback, cookie)
	h.must(done.wantStatus(http.StatusFound))
	session := done.cookie()
	h.must(h.visit("wiki", "GET", "/", session).wantStatus(http.StatusUnauthorized))

	restarted := h.replica(h.adjust...)
	h.must(restarted.visit("notes", "GET", "/v1").wantStatus(http.StatusServiceUnavailable)) // it knows no access rules yet
	restarted.run()
	h.eventually("the session after a restart", func() error { return restarted.visit("notes", "GET", "/", session).wantStatus(http.StatusOK) })

	callback, cookie = h.beginSignIn("notes", token, "/")
	h.skew.Add(int64(61 * time.Second))
	h.must(h.visit("notes", "GET", callback, cookie).wantStatus(http.StatusForbidden))

	_, secret, _ := strings.Cut(session, "=")
	if log := h.log.String(); strings.Contains(log, secret) || strings.Contains(log, code) {
		t.Error("the log contains a session's secret or a code")
	}
}

func TestHost_NextUserGetsNoCookies(t *testing.T) {
	t.Parallel()
	h := newHostFixture(t)
	mark := ""
	for i, c := range []struct {
		user    string
		expired bool
	}{{"ada", true}, {"ada", false}, {"bo", true}, {"ada", true}} {
		callback, nonce := h.beginSignIn("notes", h.userToken(c.user), "/")
		set := h.visit("notes", "GET", callback, nonce+"; login=1; "+mark).header["Set-Cookie"]
		if expired := strings.HasPrefix(set[0], "login=; Path=/; Max-Age=0"); expired != c.expired {
			t.Errorf("sign-in %d, by %s: got the cookies %q", i, c.user, set)
		}
		mark, _, _ = strings.Cut(set[len(set)-2], ";")
	}
}

func TestSessions_RejectsInvalidRequests(t *testing.T) {
	t.Parallel()
	h := newHostFixture(t)
	challenge := strings.Repeat("A", 43)
	otherClient := h.issuer.token(map[string]any{"azp": "wiki-own-client"})
	for name, c := range map[string]struct {
		in     apitype.SessionRequest
		token  string
		status int
	}{
		"valid":           {apitype.SessionRequest{Addon: "notes", Challenge: challenge}, h.token, 200},
		"no challenge":    {apitype.SessionRequest{Addon: "notes"}, h.token, 400},
		"another host":    {apitype.SessionRequest{Addon: "notes", Challenge: challenge, To: "https://example.org/"}, h.token, 400},
		"a longer host":   {apitype.SessionRequest{Addon: "notes", Challenge: challenge, To: ".example.org/"}, h.token, 400},
		"a second line":   {apitype.SessionRequest{Addon: "notes", Challenge: challenge, To: "/\r\nSet-Cookie: a=b"}, h.token, 400},
		"unknown addon":   {apitype.SessionRequest{Addon: "example.org/", Challenge: challenge}, h.token, 404},
		"another client":  {apitype.SessionRequest{Addon: "notes", Challenge: challenge}, otherClient, 403},
		"without a token": {apitype.SessionRequest{Addon: "notes", Challenge: challenge}, "x", 401},
	} {
		if err := h.do("POST", apitype.PathSessions, c.in, bearer(c.token)).wantStatus(c.status); err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestHost_SessionEnds(t *testing.T) {
	t.Parallel()
	editors := v1alpha1.Route{Mode: v1alpha1.RouteIsolated, Access: v1alpha1.AccessRoles, Roles: []string{"editor"}}
	for name, c := range map[string]struct {
		end    func(h *hostFixture)
		status int
		// others is true if another user's session continues.
		others bool
	}{
		"sign-out": {func(h *hostFixture) {
			h.must(h.do("DELETE", apitype.PathSessions, nil, bearer(h.userToken("ada"))).wantStatus(http.StatusOK))
		}, http.StatusUnauthorized, true},
		"narrower rule while the operator is down": {func(h *hostFixture) { h.setRoute("notes", editors, false) }, http.StatusForbidden, true},
		"expiry": {func(h *hostFixture) { h.skew.Add(int64(8 * time.Hour)) }, http.StatusUnauthorized, false},
		"addon recreated": {func(h *hostFixture) {
			h.must(h.cluster.Delete(h.t.Context(), h.addon("notes")))
			h.app.with(nil)
			h.install("notes", map[string]string{v1alpha1.ChartAnnotationManifest: "{}"})
		}, http.StatusUnauthorized, false},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			h := newHostFixture(t)
			ada, editor := h.signIn("notes", h.userToken("ada")), h.signIn("notes", h.userToken("bo", "editor"))
			h.onBoth("the session", func(b *fixture) error { return b.visit("notes", "GET", "/", ada).wantStatus(http.StatusOK) })
			h.app.with(holdOpen)
			socket, download, other := h.second.hold("notes", "/", handshake(ada)...), h.hold("notes", "/", ada), h.second.hold("notes", "/", handshake(editor)...)
			h.must(socket.echoes())
			h.app.with(nil)

			c.end(h)
			h.must(errors.Join(socket.ends(), download.ends()))
			h.onBoth("the refusal", func(b *fixture) error { return b.visit("notes", "GET", "/", ada).wantStatus(c.status) })
			h.must(h.visit("notes", "GET", "/", append(navigation, ada)...).wantStatus(http.StatusFound))
			if c.others {
				h.must(other.echoes())
				h.must(h.second.visit("notes", "GET", "/", editor).wantStatus(http.StatusOK))
			}
		})
	}
}

func TestHost_DatabaseOutageSignsNoOneOut(t *testing.T) {
	t.Parallel()
	database := postgrestest.Start(t)
	h := newHostFixture(t, withDatabase(t, database.URL(t)))
	ada := h.signIn("notes", h.userToken("ada"))
	h.app.with(holdOpen)
	socket := h.hold("notes", "/", handshake(ada)...)
	h.app.with(nil)
	blocked := h.personToken("kim", "kim", withRoles("zaentrum-admin"))
	h.expectName(blocked, "kim")
	h.patchUser("kim", `{"blocked": true}`)
	h.expireCaches()
	h.expectName(blocked, "")
	database.Stop(t)
	h.skew.Add(int64(2 * time.Minute))
	h.must(h.visit("notes", "GET", "/", ada).wantStatus(http.StatusOK))
	h.skew.Add(int64(4 * time.Minute))
	r := h.visit("notes", "GET", "/", append(navigation, ada)...)
	if r.status != http.StatusServiceUnavailable || !strings.Contains(string(r.body), "notes is not available right now") {
		t.Errorf("after the grace period: got %s", r)
	}
	h.must(h.visit("notes", "GET", "/v1", ada).wantStatus(http.StatusOK))
	if user := h.app.last().Header.Get("Remote-User"); user != "" {
		t.Errorf("an unverified session arrived as %s", user)
	}
	h.expectMe(bearer(h.token), http.StatusOK)
	h.expectMe(bearer(blocked), http.StatusForbidden)
	h.must(h.bodyContains(chartPath("notes")+"?usage=true", `"registrationError":"not verified, because`))
	h.must(h.bodyContains(apitype.PathAddons+"?partial=true", `"name":"notes"`))
	h.must(h.bodyContains(apitype.PathAddons+"?partial=true", `"warning":"the list lacks`))
	h.expectProblem(h.do("GET", apitype.PathAddons, nil), http.StatusServiceUnavailable, "database-failed")
	r = h.do("GET", apitype.PathAddons+"?partial=true", nil, bearer("zaesi_uncached"))
	if r.status != http.StatusServiceUnavailable || !strings.Contains(string(r.body), "cannot verify your sign-in or token: zae's database") {
		t.Errorf("a sign-in that is not cached: got %s", r)
	}
	h.must(socket.echoes())
	database.Resume(t)
	h.eventually("the recovery", func() error { return h.visit("notes", "GET", "/", ada).wantStatus(http.StatusOK) })
}

func TestHost_IdleWebSockets(t *testing.T) {
	t.Parallel()
	h := newHostFixture(t, func(o *portal.Options) { o.Proxy.Idle, o.Proxy.Recheck = time.Millisecond, 0 })
	ada := h.signIn("notes", h.userToken("ada"))
	h.app.with(holdOpen)
	sockets := make([]openStream, 1000)
	for i := range sockets {
		sockets[i] = h.hold("notes", "/", handshake(ada)...)
	}
	h.app.with(nil)
	h.must(h.visit("notes", "GET", "/", ada).wantStatus(http.StatusOK))
	for _, socket := range sockets {
		h.must(socket.echoes())
	}
}

func TestHost_Limits(t *testing.T) {
	t.Parallel()
	h := newHostFixture(t, func(o *portal.Options) { o.Proxy.Hosts = 10 })
	ada := h.signIn("notes", h.userToken("ada"))
	h.app.with(holdOpen)
	for range 5 {
		h.hold("notes", "/v1")
	}
	h.app.with(nil)
	h.must(h.visit("wiki", "GET", "/v1").wantStatus(http.StatusTooManyRequests))
	h.must(h.visit("notes", "GET", "/", ada).wantStatus(http.StatusOK)) // anonymous callers cannot lock out users
}
