package portal_test

import (
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"sync/atomic"
	"time"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/portal/store"
)

var (
	tokenEpoch  = time.Now().Add(-48 * time.Hour).Unix()
	tokenSerial atomic.Int64
)

// personToken returns a token of the page that is newer than all earlier ones. changes are as for testIssuer.token.
func (b *fixture) personToken(subject, name string, changes map[string]any) string {
	claims := withRoles()
	maps.Copy(claims, map[string]any{
		"sub": subject, "preferred_username": name, "azp": "zaentrum-web",
		"iat": tokenEpoch + tokenSerial.Add(1), "exp": time.Now().Add(48 * time.Hour).Unix(),
	})
	maps.Copy(claims, changes)
	return b.issuer.token(claims)
}

func withRoles(roles ...string) map[string]any {
	return map[string]any{"realm_access": map[string]any{"roles": append([]string{}, roles...)}}
}

func (b *fixture) userPath(subject string) string {
	return apitype.PathUsers + "/" + store.Identity{Issuer: b.issuer.url, Subject: subject}.ID()
}

func (b *fixture) patchUser(subject, body string) {
	b.t.Helper()
	b.must(b.do("PATCH", b.userPath(subject), body).wantStatus(http.StatusOK))
}

// expectName requires that notes sees a token's user under a name or, if want is "", that the user is refused.
func (h *hostFixture) expectName(token, want string) {
	h.t.Helper()
	h.app.last()
	r, got := h.visit("notes", "GET", "/", "Authorization: Bearer "+token), ""
	if request := h.app.last(); request != nil {
		got = request.Header.Get("Remote-User")
	}
	if got != want || (r.status == http.StatusForbidden) != (want == "") {
		h.t.Errorf("got %s and the name %q, want %q", r, got, want)
	}
}

// fakeBrowser keeps cookies, and signs in as the portal's page does.
type fakeBrowser struct {
	id  string
	jar *cookiejar.Jar
}

func newFakeBrowser(id string) *fakeBrowser {
	jar, _ := cookiejar.New(nil) // never fails
	return &fakeBrowser{id, jar}
}

func (f *fakeBrowser) visit(b *fixture, addon, method, target string, headers ...string) reply {
	b.t.Helper()
	address, err := url.Parse("https://" + addon + "." + appsDomain + target)
	b.must(err)
	cookies := &http.Request{Header: http.Header{}}
	for _, cookie := range f.jar.Cookies(address) {
		cookies.AddCookie(cookie)
	}
	r := b.visit(addon, method, target, append([]string{"Cookie: " + cookies.Header.Get("Cookie")}, headers...)...)
	f.jar.SetCookies(address, (&http.Response{Header: r.header}).Cookies())
	return r
}

// follow completes the sign-in that a redirect started. It returns the callback's response, or the portal's refusal.
func (f *fakeBrowser) follow(b *fixture, addon, token string, redirect reply) reply {
	b.t.Helper()
	b.must(redirect.wantStatus(http.StatusFound))
	page, err := url.Parse(redirect.header.Get("Location"))
	b.must(err)
	in := apitype.SessionRequest{Addon: addon, Challenge: page.Query().Get("challenge"), To: page.Query().Get("to"), Browser: f.id}
	r := b.do("POST", apitype.PathSessions, in, bearer(token))
	if r.status != http.StatusOK {
		return r
	}
	var link apitype.SessionLink
	b.must(json.Unmarshal(r.body, &link))
	callback, err := url.Parse(link.URL)
	b.must(err)
	return f.visit(b, addon, "GET", callback.RequestURI())
}

func (f *fakeBrowser) open(b *fixture, addon, token string) reply {
	b.t.Helper()
	return f.follow(b, addon, token, f.visit(b, addon, "GET", "/.zae/sign-in"))
}

// keepsOwnSession is a fake application that prefers its own cookie to Remote-User, as Gitea does. It responds with the
// account. The cookie has the request's directory as its path.
func keepsOwnSession(w http.ResponseWriter, r *http.Request) {
	account := r.Header.Get("Remote-User")
	if cookie, err := r.Cookie("account"); err == nil {
		account = cookie.Value
	} else if account != "" {
		http.SetCookie(w, &http.Cookie{Name: "account", Value: account})
	}
	_, _ = w.Write([]byte(account))
}

// deviceToken returns the token of a new sign-in at a provider that states its session and time, as Keycloak does.
func (b *fixture) deviceToken(subject, name string, roles ...string) string {
	now := time.Now().Add(time.Duration(b.skew.Add(int64(2 * time.Second)))).Unix()
	claims := withRoles(roles...)
	claims["iat"], claims["auth_time"], claims["sid"] = now, now, fmt.Sprint(tokenSerial.Add(1))
	return b.personToken(subject, name, claims)
}
