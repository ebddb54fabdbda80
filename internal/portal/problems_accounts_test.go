package portal_test

import (
	"context"
	"net/http"
	"slices"
	"testing"
	"time"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/dex"
	"zaentrum.io/zae/internal/portal/store"
)

// expectUserProblems requires exactly these problems of people, each with its command.
func (b *fixture) expectUserProblems(want ...string) {
	b.t.Helper()
	var got []string
	for _, p := range decoded[apitype.HealthProblems](b, b.do("GET", apitype.PathProblems, nil)).Problems {
		if p.Object.Kind == "user" {
			got = append(got, p.ID, p.Next.Command)
		}
	}
	if !slices.Equal(got, want) {
		b.t.Errorf("got the problems %q, want %q", got, want)
	}
}

// followGuessingStep runs on another replica than the one that has received dev's wrong passwords.
func (h *hostFixture) followGuessingStep() {
	id := decoded[apitype.User](h.fixture, h.do("GET", apitype.PathUsers+"/dev", nil)).ID
	h.expectUserProblems("password-guessing/"+id, "zae user reset-password "+id+" --link")
	reset := apitype.AccountChange{Action: "reset-password", User: id, LinkHash: dex.LinkHash("link")}
	h.must(h.do("POST", apitype.PathAccountChanges, reset).wantStatus(http.StatusOK))
	h.expectUserProblems()
}

func TestProblems_AccountLeftByAnEarlierTake(t *testing.T) {
	t.Parallel()
	h := newHostFixture(t)
	old := h.personToken("old", "dev", withRoles("zaentrum-admin"))
	h.expectName(old, "dev")
	identity := store.Identity{Issuer: h.issuer.url, Subject: "old"}
	h.must(h.db.UpdateUsers(t.Context(), func(ctx context.Context, tx store.UserTx) error {
		user, err := tx.Get(ctx, identity)
		h.must(err)
		user.Profile = store.Profile{RequestSubject: "random"} // as --take of 0.6.0 left it
		user.Assigned = true
		return tx.Put(ctx, user)
	}))
	h.expectName(h.personToken("new", "dev", nil), "dev")
	h.expectUserProblems("account-superseded/"+identity.ID(), "zae user block "+identity.ID())
	blocked := decoded[apitype.User](h.fixture, h.do("PATCH", apitype.PathUsers+"/dev", `{"blocked": true}`))
	h.expectText(blocked.AccessEnded.Remaining, "zae user show "+identity.ID())
	h.expectText(blocked.AccessEnded.Remaining, "revoke them in notes, wiki")

	h.expectAdminAPI(old, http.StatusOK)
	h.patchUser("old", `{"blocked": true}`)
	h.expectAdminAPI(old, http.StatusForbidden)
	h.expectUserProblems()
}

func TestProblems_InactiveOwnerOfTokens(t *testing.T) {
	t.Parallel()
	h := newHostFixture(t)
	const absence = 80 * 24 * time.Hour
	claims := withRoles("zaentrum-admin")
	claims["iat"] = time.Now().Add(-absence).Unix()
	owner := bearer(h.personToken("1", "dev", claims))
	h.must(h.do("POST", apitype.PathTokens, `{"name": "ci", "role": "admin"}`, owner).wantStatus(http.StatusOK))
	h.expectUserProblems("tokens-suspending/"+store.Identity{Issuer: h.issuer.url, Subject: "1"}.ID(), "zae login")
	h.expectAdminAPI(h.deviceToken("1", "dev", "zaentrum-admin"), http.StatusOK)
	h.expectUserProblems()
}
