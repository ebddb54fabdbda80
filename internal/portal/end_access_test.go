package portal_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/dex"
)

func (h *hostFixture) invite(email string, change apitype.AccountChange) apitype.Account {
	h.t.Helper()
	change.Action = apitype.AccountAdd
	change.User = email
	change.LinkHash = dex.LinkHash(email)
	return decoded[apitype.Account](h.fixture, h.do("POST", apitype.PathAccountChanges, change))
}

// devWithToken adds the admin dev, and returns their ID token and their API token deploy.
func (h *hostFixture) devWithToken() (idToken, apiToken string) {
	h.changeDev(apitype.AccountChange{Action: "add", Roles: []string{"zaentrum-admin"}})
	idToken = h.enterPassword()
	r := h.do("POST", apitype.PathTokens, `{"name": "deploy", "role": "admin", "addons": ["wiki"]}`, bearer(idToken))
	return idToken, decoded[apitype.Token](h.fixture, r).Token
}

func (b *fixture) expectText(got any, wants ...string) {
	b.t.Helper()
	for _, want := range wants {
		if !strings.Contains(fmt.Sprint(got), want) {
			b.t.Errorf("missing %q in %v", want, got)
		}
	}
}

func TestEndAccess_NamesTokensAndRoles(t *testing.T) {
	t.Parallel()
	h := newDexFixture(t)
	idToken, token := h.devWithToken()
	const described = `API token "deploy" (for wiki, never used)`
	h.expectText(h.do("GET", apitype.PathUsers+"/dev", nil), `"name":"deploy"`)

	demotion := apitype.AccountChange{Action: "set-roles", User: "dev", Roles: []string{"admin"}}
	h.expectText(h.do("POST", apitype.PathAccountChanges, demotion, bearer(idToken)), "include it: zaentrum-admin,admin")
	demoted := decoded[apitype.Account](h.fixture, h.do("POST", apitype.PathAccountChanges, demotion))
	h.expectText(demoted.WithdrawnRoles, "[zaentrum-admin]")
	h.expectText(demoted.Warnings, described+" stops working", "zae's admin role is zaentrum-admin, not admin")

	_, hash := dex.NewPassword()
	direct := dex.Storage{Client: h.cluster, Namespace: h.namespace, Fault: func(err error) error { return err }}
	_, err := direct.Change(t.Context(), apitype.AccountChange{Action: "reset-password", User: "dev", PasswordHash: hash}, time.Now())
	h.must(err)
	h.eventually("the audit entry", func() error {
		if r := h.do("GET", apitype.PathAudit, nil); !strings.Contains(r.String(), "endAccess") {
			return errors.New(r.String())
		}
		return nil
	})
	h.expectAudited("ended 1 sign-in, " + described)
	h.expireCaches()
	h.expectMe(bearer(token), http.StatusUnauthorized)
}

// The model test covers a holder who has opened an application.
func TestEndAccess_NewAddressBeforeTheFirstApplication(t *testing.T) {
	t.Parallel()
	h := newDexFixture(t)
	idToken, token := h.devWithToken()
	h.invite("dev@new.example.org", apitype.AccountChange{Name: "dev2"})
	const path, take = apitype.PathUsers + "/dev2", `{"name": "dev", "take": true}`
	h.expectText(h.do("PATCH", path, take, bearer(idToken)), "would end your own access", "sign in as dev@new.example.org")
	h.expectMe(bearer(token), http.StatusOK)
	h.expectText(decoded[apitype.User](h.fixture, h.do("PATCH", path, take)).AccessEnded.Ended, "dev@example.org", "deploy")
	h.expectMe(bearer(token), http.StatusUnauthorized)
	h.expectText(h.invite("dev@example.org", apitype.AccountChange{Returning: true}).Warnings, "dev is still blocked")
}

func TestEndAccess_ReplacedAccountDoesNotBlockItsOwner(t *testing.T) {
	t.Parallel()
	h := newHostFixture(t)
	admin := withRoles("zaentrum-admin")
	h.expectName(h.personToken("old", "dev", admin), "dev")
	h.expectName(h.personToken("new", "dev", admin), "")
	h.patchUser("new", `{"name": "dev", "take": true}`)
	h = h.withNewProvider()
	h.expectAdminAPI(h.personToken("new", "dev", admin), http.StatusOK)
	h.expectAdminAPI(h.personToken("old", "dev", admin), http.StatusForbidden)
}

func TestAccounts_MistypedInvitationReservesNothing(t *testing.T) {
	t.Parallel()
	h := newDexFixture(t)
	h.invite("dev@typo.example.org", apitype.AccountChange{})
	h.must(h.do("POST", apitype.PathAccountChanges, `{"action": "remove", "user": "dev@typo.example.org"}`).wantStatus(http.StatusOK))
	h.invite("dev@example.org", apitype.AccountChange{})
	h.eventually("one row with its link", func() error {
		var list apitype.Users
		r := h.do("GET", apitype.PathUsers+"?search=dev", nil)
		h.must(json.Unmarshal(r.body, &list))
		if len(list.Users) != 1 || list.Users[0].LinkExpiresAt == nil {
			return errors.New(r.String())
		}
		return nil
	})
	used := apitype.LinkPasswordRequest{Secret: "dev@example.org", Password: "plum kettle orbit lantern"}
	h.must(h.do("POST", apitype.PathLinkPassword, used).wantStatus(http.StatusOK))
	h.must(h.do("POST", apitype.PathAccountChanges, `{"action": "remove", "user": "dev"}`).wantStatus(http.StatusOK))
	again := apitype.AccountChange{Action: "add", User: "dev@typo.example.org", LinkHash: dex.LinkHash("again")}
	h.must(h.do("POST", apitype.PathAccountChanges, again).wantStatus(http.StatusConflict))
}

func TestAccounts_BundledProviderSuspendsNoPassword(t *testing.T) {
	t.Parallel()
	h := newDexFixture(t)
	h.setRoute("notes", v1alpha1.Route{Mode: v1alpha1.RouteIsolated, Passwords: true}, true)
	idToken, _ := h.devWithToken()
	var created reply
	h.eventually("a password", func() error {
		created = h.do("POST", apitype.PathPasswords, `{"addon": "notes", "name": "git"}`, bearer(idToken))
		return created.wantStatus(http.StatusOK)
	})
	h.skew.Add(int64(100 * 24 * time.Hour))
	h.must(h.visit("notes", "GET", "/", basicHeader("", decoded[apitype.NewPassword](h.fixture, created).Password)).wantStatus(http.StatusOK))
}
