package portal_test

import (
	"fmt"
	"net/http"
	"strconv"
	"strings"
	"testing"
	"time"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/login"
)

// undatedToken returns the first token of a sign-in at a provider whose tokens lack auth_time.
func (b *fixture) undatedToken(subject, name string) string {
	return b.refreshed(b.personToken(subject, name, nil))
}

// signedInWith returns the headers with which zae's clients send a token of the sign-in that began with first.
func signedInWith(first, token string) func(*http.Request) {
	claims, _ := login.ParseClaims(first)
	issued, _ := claims.All["iat"].(float64)
	return signedInAt(strconv.FormatInt(int64(issued), 10), token)
}

func signedInAt(seconds, token string) func(*http.Request) {
	return func(r *http.Request) {
		bearer(token)(r)
		r.Header.Set(apitype.HeaderSignedIn, seconds)
	}
}

func TestSignOut_EndsRefreshedTokensWithoutAuthTime(t *testing.T) {
	t.Parallel()
	h := newHostFixture(t)
	first, other := h.undatedToken("1", "ada"), h.undatedToken("2", "bob")
	h.expectName(first, "ada")
	h.expectName(other, "bob")
	h.expectMe(signedInWith(first, h.refreshed(first)), http.StatusOK)

	h.must(h.do("DELETE", h.userPath("1")+"/sessions", nil).wantStatus(http.StatusOK))
	refreshed := signedInWith(first, h.refreshed(first))
	h.expectMe(refreshed, http.StatusUnauthorized)
	session := apitype.SessionRequest{Addon: "notes", Challenge: strings.Repeat("A", 43)}
	h.must(h.do("POST", apitype.PathSessions, session, refreshed).wantStatus(http.StatusUnauthorized))
	h.must(h.do("GET", "/api/portal/apps/notes/", nil, refreshed).wantStatus(http.StatusUnauthorized))
	h.expectMe(signedInWith(other, h.refreshed(other)), http.StatusOK)

	// The header cannot revive a token.
	tomorrow := strconv.FormatInt(time.Now().Add(24*time.Hour).Unix(), 10)
	for _, stated := range []string{tomorrow, "-1", "soon", "99999999999999999999"} {
		h.expectMe(signedInAt(stated, first), http.StatusUnauthorized)
	}

	next := h.undatedToken("1", "ada")
	h.expectMe(signedInWith(next, h.refreshed(next)), http.StatusOK)
	h.must(h.do("POST", apitype.PathSessions, session, signedInWith(next, next)).wantStatus(http.StatusOK))
}

func TestSignOut_ReportsThatOnlyBlockStopsCopiedRefreshToken(t *testing.T) {
	t.Parallel()
	const warning = "a copied refresh token can still be used"
	h := newHostFixture(t)
	token := h.undatedToken("1", "ada")
	h.expectName(token, "ada")

	ended := decoded[apitype.SessionsEnded](h.fixture, h.do("DELETE", h.userPath("1")+"/sessions", nil))
	if got := fmt.Sprint(ended.Remaining); !strings.Contains(got, warning) || !strings.Contains(got, "zae user block ") {
		t.Errorf("a sign-out reports %s, want %q and the command that blocks", got, warning)
	}
	h.expectMe(bearer(h.refreshed(token)), http.StatusOK)

	expectNoWarning := func(what string, r reply) {
		t.Helper()
		h.must(r.wantStatus(http.StatusOK))
		if body := string(r.body); strings.Contains(body, warning) || strings.Contains(body, "identity provider") {
			t.Errorf("%s reports %s, want nothing about the provider", what, body)
		}
	}
	expectNoWarning("a block", h.do("PATCH", h.userPath("1"), `{"blocked": true}`))
	h.expectMe(bearer(h.refreshed(token)), http.StatusForbidden)
	expectNoWarning("a sign-out during the block", h.do("DELETE", h.userPath("1")+"/sessions", nil))
	expectNoWarning("an unblock", h.do("PATCH", h.userPath("1"), `{"blocked": false}`))
	h.expectMe(signedInWith(token, h.refreshed(token)), http.StatusUnauthorized)
}
