package e2e

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"zaentrum.io/zae/testbed/oidc"
	"zaentrum.io/zae/testbed/stack"
)

// editSession changes the fields of the stored session.
func (h *oidcHarness) editSession(change func(session map[string]any)) {
	h.Helper()
	path := filepath.Join(h.Home, ".config", "zae", "sessions.json")
	text, err := os.ReadFile(path)
	h.must(err)
	var doc map[string][]map[string]any
	h.must(json.Unmarshal(text, &doc))
	change(doc["sessions"][0])
	text, err = json.Marshal(doc)
	h.must(err)
	h.must(os.WriteFile(path, text, 0o600))
}

// The provider's access tokens lack auth_time, so the server cannot date a refreshed one by itself.
func TestLogin_SignOutEndsStoredSession(t *testing.T) {
	h := newOIDCHarnessWith(t, oidc.Options{}, options{apps: true})
	login := func() {
		program, onLine := h.browser("admin")
		h.signIn(0, []string{"BROWSER=" + program}, onLine)
	}
	// Release 0.14.0 stores the same fields except firstIssued.
	expire := func(asPreviousRelease bool) {
		h.editSession(func(session map[string]any) {
			session["expiry"] = time.Now().Add(-time.Hour)
			if asPreviousRelease {
				delete(session, "firstIssued")
			}
		})
	}

	for _, asPreviousRelease := range []bool{false, true} {
		login()
		for range 2 {
			expire(asPreviousRelease)
			h.zae(0, "addon", "list")
		}

		token, err := h.provider.Token("admin", "zae")
		h.must(err)
		r, err := h.Zae(h.ctx, stack.Call{Args: []string{"user", "sign-out", "admin"}, Env: []string{"ZAE_TOKEN=" + token}})
		h.must(err)
		if r.Exit != 0 || !strings.Contains(r.Stderr, "a copied refresh token can still be used") {
			t.Fatalf("want a sign-out that warns about copied refresh tokens, got:\n%s", r)
		}

		refreshes := h.log.count(refreshed)
		expire(asPreviousRelease)
		if r := h.zae(5, "token", "create", "late"); !strings.Contains(r.Stderr, "this sign-in has ended") {
			t.Errorf("want the end of the sign-in, got:\n%s", r)
		}
		h.whoami(5)
		if h.log.count(refreshed) == refreshes {
			t.Error("the session was not refreshed, so the test proves nothing")
		}
	}

	login()
	expire(false)
	if r := h.zae(0, "token", "list"); strings.Contains(r.Stdout, "late") {
		t.Errorf("an ended session has created a token:\n%s", r)
	}
}
