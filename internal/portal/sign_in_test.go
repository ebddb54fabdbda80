package portal_test

import (
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	"golang.org/x/crypto/bcrypt"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/dex"
	"zaentrum.io/zae/internal/login"
	"zaentrum.io/zae/internal/portal"
)

// refreshed returns a later token of the same sign-in.
func (b *fixture) refreshed(token string) string {
	claims, _ := login.ParseClaims(token)
	maps.Copy(claims.All, map[string]any{"c_hash": nil, "iat": time.Now().Add(time.Duration(b.skew.Add(int64(2 * time.Second)))).Unix()})
	return b.issuer.token(claims.All)
}

func (b *fixture) expectMe(as func(*http.Request), status int) {
	b.t.Helper()
	b.must(b.do("GET", apitype.PathMe, nil, as).wantStatus(status))
}

func TestSignIn_ExternalProvider(t *testing.T) {
	t.Parallel()
	h := newHostFixture(t)
	laptop, phone, unseen := h.deviceToken("1", "ada"), h.deviceToken("1", "ada"), h.deviceToken("1", "ada")
	sessions := map[string]string{laptop: h.signIn("notes", laptop), phone: h.signIn("notes", h.refreshed(phone))}
	expect := func(token string, status int) {
		t.Helper()
		h.second.expectMe(bearer(h.refreshed(token)), status)
		h.must(h.second.visit("notes", "GET", "/", sessions[token]).wantStatus(status))
	}
	list := decoded[apitype.SignIns](h.fixture, h.do("GET", apitype.PathSignIns, nil, bearer(phone))).SignIns
	if len(list) != 2 || !list[0].Current || list[1].Current {
		t.Fatalf("got %+v, want the phone and the laptop", list)
	}
	h.must(h.do("POST", apitype.PathSignIns, cliExchange, bearer(phone)).wantStatus(http.StatusBadRequest))
	h.must(h.do("DELETE", apitype.PathSignIns+"/"+list[1].ID, nil).wantStatus(http.StatusNotFound)) // another person's
	expect(laptop, http.StatusOK)
	h.must(h.do("DELETE", apitype.PathSignIns+"/"+list[1].ID, nil, bearer(phone)).wantStatus(http.StatusOK))
	expect(laptop, http.StatusUnauthorized)
	expect(phone, http.StatusOK)

	ended := decoded[apitype.SessionsEnded](h.fixture, h.do("DELETE", h.userPath("1")+"/sessions", nil))
	if ended.Ended != 1 || ended.SignIns != 1 || !strings.Contains(fmt.Sprint(ended.Remaining), "the session at the identity provider") {
		t.Errorf("got %+v", ended)
	}
	expect(phone, http.StatusUnauthorized)
	h.expectMe(bearer(h.refreshed(unseen)), http.StatusUnauthorized)
	h.expectName(h.deviceToken("1", "ada"), "ada")
}

func (h *hostFixture) devAccount() dex.Account {
	list := dex.NewList("Password")
	h.must(h.cluster.List(h.t.Context(), list, client.InNamespace(h.namespace)))
	return dex.Decode(&list.Items[0])
}

// The example of an access token and its at_hash in OpenID Connect Core, appendix A.3.
const dexAccessToken, dexAccessTokenHash = "jHkWEdUXMU1BwAsC4vtUsZwnNvTIxEl0z9K3vx5KF0Y", "77QmUPtjPfzWtF2AnpK9RQ"

var (
	cliExchange     = apitype.SignInRequest{AccessToken: dexAccessToken}
	browserExchange = apitype.SignInRequest{AccessToken: dexAccessToken, Cookie: true}
)

// enterPassword returns the ID token that Dex would issue for a code.
func (h *hostFixture) enterPassword() string {
	h.t.Helper()
	account, now := h.devAccount(), time.Now().Add(time.Duration(h.skew.Add(int64(2*time.Second))))
	token := h.personToken(account.Subject(), account.Name, map[string]any{
		"iss": dexIssuer, "email": account.Email, "groups": account.Groups, "iat": now.Unix(), "c_hash": now.String(), "at_hash": dexAccessTokenHash,
	})
	h.onBoth("the account", func(b *fixture) error {
		return b.do("GET", apitype.PathMe, nil, bearer(token)).wantStatus(http.StatusOK)
	})
	return token
}

// browserSignIn returns the headers with which the portal's page uses a new sign-in.
func (h *hostFixture) browserSignIn(idToken string) func(*http.Request) {
	h.t.Helper()
	r := h.do("POST", apitype.PathSignIns, browserExchange, bearer(idToken))
	token := decoded[apitype.NewSignIn](h.fixture, r).Token
	if set := r.lastCookie(); !strings.HasPrefix(set, "__Host-") || !strings.HasSuffix(set, "Max-Age=2592000; HttpOnly; Secure; SameSite=Lax") {
		h.t.Errorf("the cookie is %q", set)
	}
	return func(request *http.Request) {
		bearer(token)(request)
		request.Header.Set("Cookie", strings.TrimPrefix(r.cookie(), "Cookie: "))
	}
}

func TestSignIn_BundledProvider(t *testing.T) {
	t.Parallel()
	h := newDexFixture(t)
	h.changeDev(apitype.AccountChange{Action: "add"})
	idToken := h.enterPassword()
	for _, guess := range []string{"", idToken} { // a shared addon has only the ID token
		h.must(h.do("POST", apitype.PathSignIns, apitype.SignInRequest{AccessToken: guess}, bearer(idToken)).wantStatus(http.StatusForbidden))
	}
	laptop, phone, refreshed := h.browserSignIn(idToken), h.browserSignIn(h.enterPassword()), h.refreshed(idToken)
	for _, token := range []string{idToken, refreshed} { // a shared addon's console can read both tokens
		h.must(h.do("POST", apitype.PathSignIns, cliExchange, bearer(token)).wantStatus(http.StatusForbidden))
	}
	h.second.expectMe(laptop, http.StatusOK)
	for header, value := range map[string]string{"Cookie": "", "Authorization": "", "Sec-Fetch-Site": "same-site"} {
		h.expectMe(func(r *http.Request) { laptop(r); r.Header.Set(header, value) }, http.StatusUnauthorized)
	}
	h.must(h.do("GET", apitype.PathApps+"/notes/x", nil, laptop).wantStatus(http.StatusOK))
	if got := fmt.Sprint(h.app.last().Header); strings.Contains(got, "zaesi_") || strings.Contains(got, "zaeck_") {
		t.Errorf("the addon received %s", got)
	}

	h.must(h.do("DELETE", apitype.PathSessions+"?browser=a", nil, laptop).wantStatus(http.StatusOK))
	h.skew.Add(int64(4 * time.Second))
	for _, as := range []func(*http.Request){laptop, bearer(idToken), bearer(refreshed)} {
		h.second.expectMe(as, http.StatusUnauthorized)
	}
	h.skew.Add(int64(29 * 24 * time.Hour))
	h.expectMe(phone, http.StatusOK)
	h.skew.Add(int64(24 * time.Hour))
	h.expectMe(phone, http.StatusUnauthorized)
}

func TestSignIn_OnlyThePageLearnsTheToken(t *testing.T) {
	t.Parallel()
	h := newDexFixture(t)
	h.changeDev(apitype.AccountChange{Action: "add"})
	page := h.restarted(func(o *portal.Options) { h.withDex(o); withPage(o) })
	first := h.do("POST", apitype.PathSignIns, browserExchange, bearer(h.enterPassword()))
	token := decoded[apitype.NewSignIn](h.fixture, first).Token
	withCookie := func(r *http.Request) { r.Header.Set("Cookie", strings.TrimPrefix(first.cookie(), "Cookie: ")) }
	for _, c := range []struct{ mode, destination string }{{"navigate", "document"}, {"navigate", "iframe"}, {"navigate", "empty"}, {"cors", "empty"}, {}} {
		got := page.do("GET", apitype.PathHomePage, nil, func(r *http.Request) {
			r.Header = http.Header{"Sec-Fetch-Mode": {c.mode}, "Sec-Fetch-Dest": {c.destination}}
		}, withCookie)
		if strings.Contains(string(got.body), token) != (c.destination == "document") || strings.Contains(string(got.body), "zaesi_") {
			t.Errorf("%+v: got %s", c, got)
		}
		if got.header.Get("Cache-Control") != "no-store" || got.header.Get("Cross-Origin-Opener-Policy") != "same-origin" {
			t.Errorf("%+v: a console could read a page with the headers %v", c, got.header)
		}
	}
	again := h.do("POST", apitype.PathSignIns, browserExchange, bearer(h.enterPassword()), withCookie)
	if decoded[apitype.NewSignIn](h.fixture, again).Token != token {
		t.Error("a new sign-in of the same user changed the token of their open tabs")
	}
	h.must(h.do("GET", apitype.PathMe, nil, bearer(token), withCookie).wantStatus(http.StatusUnauthorized))
}

func TestSignIn_ChosenPassword(t *testing.T) {
	t.Parallel()
	h := newDexFixture(t)
	const first, second = "first " + canary + " words", "second " + canary + " words"
	redeem := func(secret, password string) reply {
		return h.do("POST", apitype.PathLinkPassword, apitype.LinkPasswordRequest{Secret: secret, Password: password}, bearer(""))
	}
	check := func(secret string) reply {
		return h.do("POST", apitype.PathLinkPassword, apitype.LinkPasswordRequest{Secret: secret, Password: second, DryRun: true}, bearer(""))
	}
	invite := func(action, secret string) {
		change := apitype.AccountChange{Action: action, User: "dev@example.org", LinkHash: dex.LinkHash(secret)}
		h.expect("POST", apitype.PathAccountChanges, change, http.StatusOK, &apitype.Account{})
		h.eventually("the link", func() error { return check(secret).wantStatus(http.StatusOK) })
	}
	invite("add", "link")
	h.must(redeem("", first).wantStatus(http.StatusForbidden))
	for _, weak := range []string{"short", "dev@example.org", "abababababababab", strings.Repeat("abcdef", 13)} {
		h.must(redeem("link", weak).wantStatus(http.StatusBadRequest))
	}
	h.must(redeem("link", first).wantStatus(http.StatusOK))
	if r := redeem("link", second); r.status == http.StatusOK {
		t.Error("the link worked twice")
	}
	h.eventually("the used link", func() error { return check("link").wantStatus(http.StatusForbidden) })
	h.must(bcrypt.CompareHashAndPassword(h.devAccount().Hash, []byte(first)))

	old := h.browserSignIn(h.enterPassword())
	h.skew.Add(int64(6 * time.Minute))
	fresh, change := h.browserSignIn(h.enterPassword()), apitype.OwnPasswordRequest{Password: second}
	h.must(h.do("PUT", apitype.PathOwnPassword, change, old).wantStatus(http.StatusForbidden))
	h.must(h.do("PUT", apitype.PathOwnPassword, change, bearer(h.enterPassword())).wantStatus(http.StatusForbidden))
	h.must(h.do("PUT", apitype.PathOwnPassword, change, fresh).wantStatus(http.StatusOK))
	h.must(bcrypt.CompareHashAndPassword(h.devAccount().Hash, []byte(second)))
	h.onBoth("the other sign-in", func(b *fixture) error {
		return b.do("GET", apitype.PathMe, nil, old).wantStatus(http.StatusUnauthorized)
	})
	h.expectMe(fresh, http.StatusOK)
	h.expectAudited("dev choose password")

	invite("reset-password", "next")
	h.onBoth("the reset", func(b *fixture) error {
		return b.do("GET", apitype.PathMe, nil, fresh).wantStatus(http.StatusUnauthorized)
	})
	for _, blocked := range []bool{true, false} {
		h.must(h.do("PATCH", apitype.PathUsers+"/dev", apitype.PatchUserRequest{Blocked: &blocked}).wantStatus(http.StatusOK))
		if !blocked {
			h.skew.Add(int64(dex.LinkLifetime))
		}
		h.must(redeem("next", first).wantStatus(http.StatusForbidden))
	}
}

func TestSignIn_WrongPasswordsSpareTheOwner(t *testing.T) {
	t.Parallel()
	h := newDexFixture(t)
	h.changeDev(apitype.AccountChange{Action: "add"})
	now := time.Now().Add(time.Duration(h.skew.Load()))
	fakeForm := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch {
		case r.Method == http.MethodGet:
			h.issuer.ServeHTTP(w, r)
		case r.FormValue("password") == "right":
			w.WriteHeader(http.StatusSeeOther)
		default:
			w.WriteHeader(http.StatusUnauthorized)
		}
	}))
	defer fakeForm.Close()
	frozen := h.restarted(func(o *portal.Options) { h.withDex(o); o.Dex, o.Now = fakeForm.URL, func() time.Time { return now } })
	h.eventually("the accounts", func() error { return frozen.do("GET", apitype.PathUsers+"/dev", nil).wantStatus(http.StatusOK) })
	try := func(address int, password string, headers ...string) reply {
		headers = append(headers, fmt.Sprint("X-Forwarded-For: 192.0.2.", address))
		return frozen.postForm("wiki."+appsDomain, "/auth/local/login", "login=Dev@example.org&password="+password, headers...)
	}
	known := try(0, "right").cookie()
	for address := range 4 {
		h.must(try(address, "right").wantStatus(http.StatusSeeOther))
		for range 5 {
			h.must(try(address, "wrong").wantStatus(http.StatusUnauthorized))
		}
		h.must(try(address, "right").wantStatus(http.StatusTooManyRequests))
	}
	h.must(try(9, "wrong", known+"0").wantStatus(http.StatusTooManyRequests))
	h.must(try(0, "right", known).wantStatus(http.StatusSeeOther))
	h.expectAudited("dev sign in  forbidden wrong password", "at least 20 wrong passwords, the last from 192.0.2.3")
	h.followGuessingStep()
}

// isPersonal reports whether a path manages the caller's own credentials, which every user may do.
func isPersonal(path string) bool {
	prefixes := []string{apitype.PathSessions, apitype.PathPasswords, apitype.PathSignIns, apitype.PathOwnPassword, apitype.PathLinkPassword}
	return slices.ContainsFunc(prefixes, func(prefix string) bool { return strings.HasPrefix(path, prefix) })
}
