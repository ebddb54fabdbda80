package portal_test

import (
	"encoding/base64"
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/portal"
	"zaentrum.io/zae/internal/portal/store"
	"zaentrum.io/zae/internal/test/postgrestest"
)

// allowPasswords admits the role staff to an addon, with passwords.
func (h *hostFixture) allowPasswords(addon string) {
	h.t.Helper()
	h.setRoute(addon, v1alpha1.Route{
		Mode: v1alpha1.RouteIsolated, Access: v1alpha1.AccessRoles, Roles: []string{"staff"}, PublicPaths: []string{"/v1"}, Passwords: true,
	}, true)
	h.onBoth("the Basic challenge", func(b *fixture) error {
		if r := b.visit(addon, "PROPFIND", "/"); !asksForPassword(r) {
			return fmt.Errorf("got %s", r)
		}
		return nil
	})
}

func asksForPassword(r reply) bool {
	return r.status == http.StatusUnauthorized && strings.HasPrefix(r.header.Get("Www-Authenticate"), "Basic ")
}

func (b *fixture) staffToken(name string) string {
	return b.personToken(name, name, withRoles("staff"))
}

func (b *fixture) newPassword(user string) (out apitype.NewPassword) {
	b.t.Helper()
	r := b.do("POST", apitype.PathPasswords, apitype.PasswordRequest{Addon: "notes", Name: "phone"}, bearer(b.staffToken(user)))
	b.must(r.wantStatus(http.StatusOK))
	b.must(json.Unmarshal(r.body, &out))
	return out
}

func basicHeader(user, password string) string {
	return "Authorization: Basic " + base64.StdEncoding.EncodeToString([]byte(user+":"+password))
}

func TestPassword_IsReplacedByIdentity(t *testing.T) {
	t.Parallel()
	h := newHostFixture(t)
	h.allowPasswords("notes")
	password := h.newPassword("ada").Password
	header := basicHeader("root", password)
	for _, sent := range []string{header, basicHeader(password, ""), "Authorization: token " + password, basicHeader("a", "b") + "\n" + header} {
		for _, path := range []string{"/", "/v1"} {
			h.must(h.second.visit("notes", "PUT", path, sent).wantStatus(http.StatusOK))
			if got := h.app.last().Header; got.Get("Remote-User") != "ada" || got.Get("Remote-Groups") != "staff" || got["Authorization"] != nil {
				t.Errorf("for %s, the addon received %v", sent, got)
			}
		}
	}
	h.must(h.visit("notes", "GET", "/v1", basicHeader("ada", password+"x")).wantStatus(http.StatusUnauthorized))
	h.must(h.visit("notes", "POST", "/", header, "Sec-Fetch-Site: same-site").wantStatus(http.StatusForbidden))
	h.must(h.visit("wiki", "GET", "/v1", header).wantStatus(http.StatusForbidden))
	h.allowPasswords("wiki")
	h.must(h.visit("wiki", "GET", "/v1", header).wantStatus(http.StatusUnauthorized))
	h.must(h.do("GET", apitype.PathPasswords, nil, bearer(password)).wantStatus(http.StatusUnauthorized))
	if got := h.app.last(); got != nil {
		t.Errorf("a refused request reached the addon: %v", got.Header)
	}
	h.must(h.visit("notes", "GET", "/v1", basicHeader("own", "key")).wantStatus(http.StatusOK))
	if got := h.app.last().Header.Get("Authorization"); "Authorization: "+got != basicHeader("own", "key") {
		t.Errorf("the application's own credential arrived as %q", got)
	}
	for sent, want := range map[string]bool{
		basicHeader("ada", "zaepw_wrong"): true, basicHeader("ada", "wrong"): true, "Sec-Fetch-Site: same-origin": false,
		"Sec-Fetch-Site: same-origin\nUser-Agent: Mozilla/5.0 Thunderbird/140.0": true,
	} {
		if r := h.visit("notes", "PROPFIND", "/", sent); asksForPassword(r) != want {
			t.Errorf("%s: got %s %v, want a Basic challenge: %t", sent, r, r.header, want)
		}
	}
}

func TestPassword_EndsOnBothReplicas(t *testing.T) {
	t.Parallel()
	h := newHostFixture(t, withDatabase(t, postgrestest.URL(t)))
	h.allowPasswords("notes")
	h.app.with(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/stream" {
			holdOpen(w, r)
		}
	})
	ok := func(r reply) { t.Helper(); h.must(r.wantStatus(http.StatusOK)) }
	kept := basicHeader("", h.newPassword("revoked").Password)
	for _, c := range []struct {
		user   string
		status int
		end    func(user, id string)
	}{
		{"revoked", 401, func(user, id string) {
			ok(h.do("DELETE", apitype.PathPasswords+"?id="+id, nil, bearer(h.staffToken(user))))
		}},
		{"by-admin", 401, func(user, _ string) { ok(h.do("DELETE", h.userPath(user)+"/passwords", nil)) }},
		{"blocked", 401, func(user, _ string) {
			h.patchUser(user, `{"blocked": true}`)
			h.patchUser(user, `{"blocked": false}`)
		}},
		{"unadmitted", 403, func(user, _ string) { ok(h.do("GET", apitype.PathMe, nil, bearer(h.personToken(user, user, nil)))) }},
	} {
		password := h.newPassword(c.user)
		header := basicHeader(c.user, password.Password)
		ok(h.visit("notes", "GET", "/", header))
		stream := h.second.hold("notes", "/stream", header)
		c.end(c.user, password.ID)
		h.skew.Add(int64(4 * time.Second))
		h.must(stream.ends())
		for _, b := range []*fixture{h.fixture, h.second} {
			if err := b.visit("notes", "GET", "/", header).wantStatus(c.status); err != nil {
				t.Errorf("%s: %v", c.user, err)
			}
			ok(b.visit("notes", "GET", "/", kept))
		}
	}
	h.expectAudited("revoked create password notes done", "revoked revoke password notes done", "admin revoke user passwords")

	moved := h.restarted(func(o *portal.Options) { o.Auth.Issuer += "/other" })
	h.must(moved.visit("notes", "GET", "/", kept).wantStatus(http.StatusUnauthorized))
	h.setRoute("notes", v1alpha1.Route{Mode: v1alpha1.RouteIsolated}, false)
	h.onBoth("passwords are off", func(b *fixture) error { return b.visit("notes", "GET", "/", kept).wantStatus(http.StatusForbidden) })
}

func TestPassword_NeedsRecentSignIn(t *testing.T) {
	t.Parallel()
	h := newHostFixture(t)
	h.allowPasswords("notes")
	header := basicHeader("ada", h.newPassword("ada").Password) // with a token that is two days old
	const day = 24 * time.Hour
	h.skew.Add(int64(87 * day))
	h.must(h.visit("notes", "GET", "/", header).wantStatus(http.StatusOK))
	shorter := h.restarted(func(o *portal.Options) { o.PasswordLifetime = 30 * day })
	h.must(shorter.visit("notes", "GET", "/", header).wantStatus(http.StatusForbidden))
	h.skew.Add(int64(2 * day))
	h.must(h.visit("notes", "GET", "/", header).wantStatus(http.StatusForbidden))

	claims := withRoles("staff")
	claims["iat"], claims["exp"] = time.Now().Add(89*day).Unix(), time.Now().Add(90*day).Unix()
	h.must(h.do("GET", apitype.PathMe, nil, bearer(h.personToken("ada", "ada", claims))).wantStatus(http.StatusOK))
	h.must(h.visit("notes", "GET", "/", header).wantStatus(http.StatusOK))
}

func TestPassword_RateLimitSparesOwner(t *testing.T) {
	t.Parallel()
	h := newHostFixture(t)
	h.allowPasswords("notes")
	password, now := h.newPassword("ada").Password, time.Now()
	frozen := h.restarted(func(o *portal.Options) { o.Now = func() time.Time { return now } })
	for range 60 {
		h.must(frozen.visit("notes", "GET", "/", basicHeader("ada", "zaepw_wrong")).wantStatus(http.StatusUnauthorized))
	}
	h.must(frozen.visit("notes", "GET", "/", basicHeader("ada", "zaepw_wrong")).wantStatus(http.StatusTooManyRequests))
	h.must(frozen.visit("notes", "GET", "/", basicHeader("ada", password)).wantStatus(http.StatusOK))
}

func TestPassword_API(t *testing.T) {
	t.Parallel()
	h := newHostFixture(t)
	h.allowPasswords("notes")
	h.setStatus("notes", func(a *v1alpha1.ZaentrumAddon) {
		a.Status.Plan.Chart.Annotations[v1alpha1.ChartAnnotationClientHelp] = "Use Git."
	})
	created := h.newPassword("ada")
	ada, guest := bearer(h.staffToken("ada")), bearer(h.personToken("guest", "guest", nil))
	const path, valid = apitype.PathPasswords, `{"addon": "notes", "name": "a"}`
	h.must(h.do("POST", path, valid, guest).wantStatus(http.StatusForbidden))
	h.must(h.do("POST", path, `{"addon": "wiki", "name": "a"}`, ada).wantStatus(http.StatusForbidden))
	h.must(h.do("POST", path, `{"addon": "notes", "name": " "}`, ada).wantStatus(http.StatusBadRequest))
	h.must(h.do("DELETE", path+"?id="+created.ID, nil, guest).wantStatus(http.StatusNotFound))
	h.must(h.do("DELETE", path+"?id=", nil, ada).wantStatus(http.StatusNotFound))
	h.must(h.do("DELETE", h.userPath("ada")+"/passwords", nil, guest).wantStatus(http.StatusForbidden))
	h.must(h.visit("notes", "GET", "/", basicHeader("ada", created.Password)).wantStatus(http.StatusOK))

	for _, r := range []reply{h.do("GET", path, nil, ada), h.do("GET", h.userPath("ada"), nil), h.do("GET", apitype.PathAudit, nil)} {
		if body := string(r.body); !strings.Contains(body, created.ID) || strings.Contains(body, created.Password) {
			t.Errorf("got %s, want the ID and not the password", body)
		}
	}
	h.eventually("the instructions and the last use", func() error {
		var got apitype.Passwords
		h.must(json.Unmarshal(h.do("GET", path, nil, ada).body, &got))
		if len(got.Addons) != 1 || got.Addons[0].Help != "Use Git." || got.Passwords[0].UsedAt == nil {
			return fmt.Errorf("got %+v", got)
		}
		return nil
	})
	if r := h.do("GET", path, nil, guest); r.status != http.StatusOK || strings.Contains(string(r.body), "notes") {
		t.Errorf("a user who is not admitted got %s", r)
	}
	for range store.MaxPasswords - 1 {
		h.must(h.do("POST", path, valid, ada).wantStatus(http.StatusOK))
	}
	h.must(h.do("POST", path, valid, ada).wantStatus(http.StatusBadRequest))
}

// A browser must sign in through the issuer, which also tells the application who is an admin.
func TestHost_EmailAliasIsForOtherClients(t *testing.T) {
	t.Parallel()
	h := newOIDCFixture(t)
	token := h.staffToken("ada")
	session := newFakeBrowser("a").open(h.fixture, "notes", token).cookie()
	for credential, want := range map[string]bool{"Authorization: Bearer " + token: true, session: false, "Cookie: a=b": false} {
		h.must(h.visit("notes", "GET", "/", credential, "Remote-Email-Alias: forged").wantStatus(http.StatusOK))
		if got := h.app.last().Header.Get("Remote-Email-Alias"); got == "forged" || strings.HasSuffix(got, "@users.invalid") != want {
			t.Errorf("with %.20s, the alias is %q", credential, got)
		}
	}
}
