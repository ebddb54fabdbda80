package portal_test

import (
	"context"
	"database/sql"
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/portal"
	"zaentrum.io/zae/internal/portal/store"
	"zaentrum.io/zae/internal/test/postgrestest"
)

// decoded requires a successful response, and returns its body.
func decoded[T any](b *fixture, r reply) (out T) {
	b.t.Helper()
	b.must(r.wantStatus(http.StatusOK))
	b.must(json.Unmarshal(r.body, &out))
	return out
}

// expectAdminAPI requires the status that a token gets from an admin's endpoint.
func (b *fixture) expectAdminAPI(token string, status int) {
	b.t.Helper()
	b.must(b.do("GET", apitype.PathTokens, nil, bearer(token)).wantStatus(status))
}

// replaced is like restarted, but first stops the replicas of h.
func (h *hostFixture) replaced(adjust func(*portal.Options)) *hostFixture {
	h.t.Helper()
	for _, stop := range h.stops {
		stop()
	}
	return h.restarted(adjust)
}

func (h *hostFixture) withNewProvider() *hostFixture {
	h.issuer = newTestIssuer(h.t)
	h.token = h.issuer.token(nil)
	return h.replaced(func(*portal.Options) {})
}

// subjects returns the subject in the identity headers, and the alias address, which holds the OpenID Connect subject.
func (h *hostFixture) subjects(token string) [2]string {
	h.t.Helper()
	h.must(h.visit("notes", "GET", "/", "Authorization: Bearer "+token).wantStatus(http.StatusOK))
	got := h.app.last().Header
	return [2]string{got.Get("Remote-Subject"), got.Get("Remote-Email-Alias")}
}

func TestAccounts_BlockSurvivesANewProvider(t *testing.T) {
	t.Parallel()
	h, admin := newHostFixture(t), withRoles("zaentrum-admin")
	h.expectName(h.personToken("1", "admin-x", admin), "admin-x")
	h.expectName(h.personToken("2", "late", nil), "late")
	h.expectAdminAPI(h.personToken("3", "unnamed", admin), http.StatusOK)
	h.patchUser("1", `{"blocked": true}`)
	h.patchUser("3", `{"blocked": true}`)

	h = h.withNewProvider()
	blocked := h.personToken("new-1", "admin-x", admin)
	h.expectAdminAPI(blocked, http.StatusForbidden)
	h.expectProblem(h.do("PATCH", apitype.PathUsers+"/late", `{"blocked": true}`), http.StatusBadRequest, "invalid")

	// Another person has a blocked user's subject at the new provider.
	unrelated := h.personToken("1", "other", nil)
	h.expectName(unrelated, "")
	h.patchUser("1", `{"blocked": false}`)
	if got := h.subjects(unrelated)[0]; got == "1" || got == "" {
		t.Errorf("applications see the subject %q, which another person had", got)
	}

	h.expect("POST", apitype.PathUserMigrations, `{"match": "name"}`, http.StatusOK, &apitype.UserMigration{})
	if list := decoded[apitype.Users](h.fixture, h.do("GET", apitype.PathUsers+"?search=admin-x", nil)); len(list.Users) != 1 {
		t.Errorf("got %+v, want one account", list.Users)
	}
	h = h.replaced(withDatabase(t, h.emptyDatabase()))
	h.expectAdminAPI(blocked, http.StatusForbidden)
	h.expectAdminAPI(h.personToken("new-3", "unnamed", admin), http.StatusForbidden)
	h.expectName(h.personToken("new-2", "late", nil), "late")
}

func TestAccounts_OnlyTakeChangesSubjects(t *testing.T) {
	t.Parallel()
	h := newOIDCFixture(t)
	c, e := h.staffToken("user-c"), h.staffToken("user-e")
	first, second := h.subjects(c), h.subjects(e)
	for _, step := range []struct {
		user, patch string
		want        [2]string
	}{
		{"user-c", `{"name": "user-d"}`, first},
		{"user-c", `{"name": "user-c"}`, first},
		{"user-e", `{"name": "user-d", "take": true}`, second}, // a former name has no subjects
		{"user-e", `{"name": "user-c", "take": true}`, first},
	} {
		if h.patchUser(step.user, step.patch); h.subjects(h.staffToken(step.user)) != step.want {
			t.Fatalf("%+v: got %v", step, h.subjects(h.staffToken(step.user)))
		}
	}
	h.patchUser("user-c", `{"name": "user-e", "take": true}`)
	h.expectName(c, "")
	h.patchUser("user-c", `{"blocked": false}`)
	if got := h.subjects(h.deviceToken("user-c", "user-c", "staff")); got[0] == first[0] || got[1] == first[1] || got[0] == second[0] || got[1] == second[1] {
		t.Errorf("a person who lost their account got the used subjects %v", got)
	}
}

func TestAccounts_ReusedAddress(t *testing.T) {
	t.Parallel()
	h := newOIDCFixture(t)
	sessions := map[string]string{}
	for _, user := range []string{"a", "b"} {
		sessions[user] = h.staffSession(user, map[string]any{"email": "office@example.org", "email_verified": true})
	}
	expectOwner := func(owner string) {
		t.Helper()
		h.expireCaches()
		for user, session := range sessions {
			claims, err := h.verifyIDToken(h.idToken(session))
			h.must(err)
			h.second.visit("notes", "GET", "/", session)
			listed := decoded[apitype.User](h.fixture, h.do("GET", h.userPath(user), nil))
			got := [3]bool{claims["email"] != nil, h.app.last().Header.Get("Remote-Email") != "", !listed.EmailWithheld}
			if owns := user == owner; got != [3]bool{owns, owns, owns} {
				t.Errorf("%s owns the address, and %s has it in the claims, headers and list: %v", owner, user, got)
			}
		}
	}
	expectOwner("a")
	h.must(h.do("PATCH", h.userPath("b"), `{"takeEmail": "other@example.org"}`).wantStatus(http.StatusBadRequest))
	h.patchUser("b", `{"takeEmail": "Office@example.org"}`)
	expectOwner("b")
}

// keepsOwnRoles is a fake application that keeps the groups of a user's first request in its own session.
func keepsOwnRoles(w http.ResponseWriter, r *http.Request) {
	r.Header.Set("Remote-User", strings.ReplaceAll(r.Header.Get("Remote-Groups"), ",", "+"))
	keepsOwnSession(w, r)
}

func TestAccounts_DemotedAdmin(t *testing.T) {
	t.Parallel()
	h, browser, route := newOIDCFixture(t), newFakeBrowser("a"), oidcRoute()
	route.Passwords, route.PassThrough = true, false
	h.setRoute("notes", route, false)
	h.setStatus("notes", func(a *v1alpha1.ZaentrumAddon) { a.Status.Route.Route = route })
	old := h.deviceToken("b", "admin-b", "staff", "zaentrum-admin")
	var created reply
	h.eventually("a password", func() error {
		created = h.do("POST", apitype.PathPasswords, `{"addon": "notes", "name": "git"}`, bearer(old))
		return created.wantStatus(http.StatusOK)
	})
	password := basicHeader("", decoded[apitype.NewPassword](h.fixture, created).Password)
	h.app.with(keepsOwnRoles)
	session := browser.open(h.fixture, "notes", old).cookie()
	expectRoles := func(want string, headers ...string) {
		t.Helper()
		if r := browser.visit(h.fixture, "notes", "GET", "/", headers...); string(r.body) != want {
			t.Errorf("the application answered %s, want %s", r, want)
		}
	}
	expectRoles("staff+zaentrum-admin")
	h.expectAdminAPI(h.deviceToken("b", "admin-b", "more", "staff", "zaentrum-admin"), http.StatusOK)
	expectRoles("staff+zaentrum-admin", navigation...) // a gain ends nothing
	host := &url.URL{Scheme: "https", Host: "notes." + appsDomain, Path: "/"}
	copied := slices.DeleteFunc(browser.jar.Cookies(host), func(c *http.Cookie) bool { return strings.HasPrefix(c.Name, "__Host-") })

	h.expectAdminAPI(h.deviceToken("b", "admin-b", "staff"), http.StatusForbidden)
	h.expectAdminAPI(old, http.StatusForbidden)
	expectRoles("staff")
	expectRoles("staff", navigation...)
	h.expectAdminAPI(h.deviceToken("b", "admin-b", "other", "staff"), http.StatusForbidden)
	expectRoles("staff") // a cookie from after the loss works
	browser.jar.SetCookies(host, copied)
	expectRoles("other+staff")
	h.expectAdminAPI(h.deviceToken("b", "admin-b", "staff"), http.StatusForbidden)
	expectRoles("staff", navigation...)
	if r := h.visit("notes", "GET", "/", password); r.status != http.StatusForbidden || !strings.Contains(r.String(), "open it once") {
		t.Errorf("before the application has learned of the loss, the password got %s", r)
	}
	h.idToken(session)
	h.must(h.visit("notes", "GET", "/", password).wantStatus(http.StatusOK))

	browser.open(h.fixture, "notes", h.deviceToken("b", "admin-b", "more", "staff"))
	expectRoles("staff") // the application's new cookie works
	h.must(h.do("DELETE", h.userPath("b")+"/sessions", nil).wantStatus(http.StatusOK))
	browser.open(h.fixture, "notes", h.deviceToken("b", "admin-b", "more", "staff"))
	expectRoles("more+staff")
}

// countingStore counts the reads of sessions and accounts.
type countingStore struct {
	store.Store
	reads *atomic.Int64
}

func (c countingStore) Session(ctx context.Context, id string) (*store.Session, error) {
	c.reads.Add(1)
	return c.Store.Session(ctx, id)
}

func (c countingStore) User(ctx context.Context, id string) (*store.User, error) {
	c.reads.Add(1)
	return c.Store.User(ctx, id)
}

func TestAccounts_UnchangedSessionsNeedNoQuery(t *testing.T) {
	t.Parallel()
	var reads atomic.Int64
	h, start := newHostFixture(t), time.Now()
	sessions := []string{h.signIn("notes", h.staffToken("ada")), h.signIn("notes", h.staffToken("ada"))}
	counted := h.restarted(func(o *portal.Options) {
		o.Store, o.Now = countingStore{o.Store, &reads}, func() time.Time { return start.Add(time.Duration(h.skew.Load())) }
	})
	tokens := map[string]bool{}
	for range 3 {
		reads.Store(0)
		h.signIn("notes", h.staffToken("bo"))
		h.expireCaches()
		for _, session := range sessions {
			h.must(counted.visit("notes", "GET", "/", session).wantStatus(http.StatusOK))
			tokens[h.app.last().Header.Get("X-Zaentrum-Token")] = true
		}
	}
	if reads.Load() != 0 || len(tokens) != 1 {
		t.Errorf("got %d reads and %d signatures, want 0 and 1", reads.Load(), len(tokens))
	}
}

// A replica of an earlier release knows nothing of the log of changes.
func TestAccounts_SeesOtherWriters(t *testing.T) {
	t.Parallel()
	dsn := postgrestest.URL(t)
	h := newHostFixture(t, withDatabase(t, dsn))
	db, err := sql.Open("pgx", dsn)
	h.must(err)
	defer db.Close()
	write := func(statements string) {
		t.Helper()
		_, err := db.ExecContext(t.Context(), statements)
		h.must(err)
		h.skew.Add(int64(4 * time.Second))
	}
	for i, statements := range []string{
		"DELETE FROM sessions",
		"DELETE FROM sessions; SET CONSTRAINTS ALL IMMEDIATE; DELETE FROM changes", // a gap
		"UPDATE users SET blocked = 1, block_changed = 1 WHERE name = 'user2'",
	} {
		session := h.signIn("notes", h.staffToken(fmt.Sprint("user", i)))
		h.must(h.visit("notes", "GET", "/", session).wantStatus(http.StatusOK))
		write(statements)
		h.must(h.visit("notes", "GET", "/", session).wantStatus(http.StatusUnauthorized))
	}

	// An older copy replaces the database while the server runs.
	h.patchUser("user0", `{"blocked": true}`)
	h.savedPeople("cookiesEnded")
	write("UPDATE users SET blocked = 0, block_changed = 0; SET CONSTRAINTS ALL IMMEDIATE; DELETE FROM changes; UPDATE change_counter SET number = 0")
	h.onBoth("the block", func(b *fixture) error {
		b.skew.Add(int64(time.Minute))
		return b.do("GET", apitype.PathMe, nil, bearer(h.staffToken("user0"))).wantStatus(http.StatusForbidden)
	})
}
