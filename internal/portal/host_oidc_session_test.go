package portal_test

import (
	"errors"
	"net/http"
	"net/url"
	"regexp"
	"strings"
	"testing"
	"time"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/login"
)

func TestOIDC_MaxAgeAndPromptLogin(t *testing.T) {
	t.Parallel()
	h := newOIDCFixture(t)
	token := h.deviceToken("1", "ada", "staff")
	h.skew.Add(int64(10 * time.Minute))
	provider, _ := login.ParseClaims(token)
	code, _ := h.authorize("max_age=86400", newFakeBrowser("a").open(h.fixture, "notes", h.refreshed(token)).cookie())
	for idToken, want := range map[string]any{h.redeem("notes", code, "").ID: provider.All["auth_time"], h.idToken(h.staffSession("2", nil)): nil} {
		if claims, err := h.verifyIDToken(idToken); err != nil || claims["auth_time"] != want {
			t.Errorf("got %v, %v; want auth_time %v", claims, err, want)
		}
	}
	for _, parameter := range []string{"max_age=60", "max_age=0", "prompt=login"} {
		for want, answer := range map[string]func() string{
			"code=":                func() string { return h.deviceToken("1", "ada", "staff") },
			"error=login_required": func() string { return h.refreshed(token) },
		} {
			b := newFakeBrowser("a")
			b.open(h.fixture, "notes", token)
			asked := b.visit(h.fixture, "notes", "GET", authorizeTarget(parameter))
			if got := asked.header.Get("Location"); !strings.Contains(got, "&login=1&") {
				t.Fatalf("%s leads to %s", parameter, got)
			}
			back, err := url.Parse(b.follow(h.second, "notes", answer(), asked).header.Get("Location"))
			h.must(err)
			if got := b.visit(h.fixture, "notes", "GET", back.RequestURI()).header.Get("Location"); !strings.Contains(got, "/callback?"+want) {
				t.Errorf("%s: got %s, want %s", parameter, got, want)
			}
		}
	}
}

func TestOIDC_FormPost(t *testing.T) {
	t.Parallel()
	h := newOIDCFixture(t)
	session := h.staffSession("1", nil)
	page := h.visit("notes", "GET", authorizeTarget(`response_mode=form_post&state="><b>`), session).String()
	code := regexp.MustCompile(`name="code" value="(\w+)"`).FindStringSubmatch(page)
	if code == nil || !strings.Contains(page, `action="`+notesOrigin+`/callback"`) || strings.Contains(page, "<b>") {
		t.Fatalf("got %s", page)
	}
	if got := h.redeem("notes", code[1], ""); got.Error != "" {
		t.Errorf("the posted code: %s", got.Error)
	}
	if r := h.visit("notes", "GET", authorizeTarget("response_mode=form_post&prompt=none")); !strings.Contains(r.String(), `name="error" value="login_required"`) {
		t.Errorf("without a session: got %s", r)
	}
	h.must(h.visit("notes", "GET", authorizeTarget("response_mode=form_post&redirect_uri="+nativeCallback), session).wantStatus(http.StatusBadRequest))
}

func TestOIDC_Logout(t *testing.T) {
	t.Parallel()
	h := newOIDCFixture(t)
	discovery := decoded[map[string]any](h.fixture, h.visit("notes", "GET", "/.zae/oidc/.well-known/openid-configuration"))
	endpoint := strings.TrimPrefix(discovery["end_session_endpoint"].(string), notesOrigin) + "?post_logout_redirect_uri=https://other.invalid&id_token_hint="
	session := h.staffSession("1", nil)
	own := h.idToken(session)
	for _, hint := range []string{"", own[:len(own)-8], h.idToken(h.staffSession("2", nil)), own} {
		r := h.visit("notes", "GET", endpoint+hint, append(navigation, session)...)
		_, outcome := h.authorize("", session)
		if ends := hint == own; r.status != http.StatusOK || strings.Contains(r.String(), "Signed out of notes") != ends || (outcome != "code") != ends {
			t.Errorf("with the hint %.10q: got %d, and then %s", hint, r.status, outcome)
		}
	}
}

func TestHost_ApplicationsSignOutPath(t *testing.T) {
	t.Parallel()
	h, b := newHostFixture(t), newFakeBrowser("a")
	h.setStatus("notes", func(a *v1alpha1.ZaentrumAddon) {
		a.Status.Plan.Chart.Annotations["zaentrum.io/sign-out-path"] = "/user/logout"
	})
	session := b.open(h.fixture, "notes", h.token).cookie()
	h.app.with(func(http.ResponseWriter, *http.Request) { time.Sleep(100 * time.Millisecond) }) // open requests are checked meanwhile
	h.eventually("the sign-out", func() error {
		b.visit(h.fixture, "notes", "GET", "/user/logout", navigation...) // another site's link ends nothing
		h.must(b.visit(h.fixture, "notes", "POST", "/user/logout", "Sec-Fetch-Site: same-origin").wantStatus(http.StatusOK))
		if r := b.visit(h.fixture, "notes", "GET", "/", navigation...); !strings.Contains(r.String(), "Signed out of notes") {
			return errors.New(r.String())
		}
		return nil
	})
	h.must(h.visit("notes", "GET", "/", session).wantStatus(http.StatusUnauthorized))
	form := b.visit(h.fixture, "notes", "POST", "/-/fetch-redirect", "Sec-Fetch-Site: same-origin", "Sec-Fetch-Mode: navigate")
	if !strings.Contains(form.String(), "Signed out of notes") {
		t.Errorf("the form that Gitea submits next got %s", form)
	}
	b.open(h.fixture, "notes", h.token)
	h.app.last()
	if b.visit(h.fixture, "notes", "GET", "/", navigation...); h.app.last() == nil {
		t.Error("signing in again did not open the application")
	}
}
