package portal_test

import (
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"database/sql"
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/pressly/goose/v3"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/portal"
	"zaentrum.io/zae/internal/portal/store"
	"zaentrum.io/zae/internal/test/postgrestest"
)

// restarted returns h with a new, running replica in place of its first.
func (h *hostFixture) restarted(adjust func(*portal.Options)) *hostFixture {
	h.t.Helper()
	other := *h
	other.fixture = h.replica(append(h.adjust[:len(h.adjust):len(h.adjust)], adjust)...)
	other.stops = []func(){other.run()}
	h.eventually("the new replica", func() error { return other.visit("notes", "GET", "/v1").wantStatus(http.StatusOK) })
	return &other
}

func withDatabase(t *testing.T, dsn string) func(*portal.Options) {
	t.Helper()
	db, err := store.Open(t.Context(), dsn)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = db.Close() })
	return func(o *portal.Options) { o.Store = db }
}

func (b *fixture) expectAudited(want ...string) {
	b.t.Helper()
	var log apitype.Audit
	b.expect("GET", apitype.PathAudit, nil, http.StatusOK, &log)
	var lines strings.Builder
	for _, e := range log.Entries {
		fmt.Fprintln(&lines, e.User, e.Action, e.Addon, e.Outcome, e.Summary)
	}
	for _, line := range want {
		if !strings.Contains(lines.String(), line) {
			b.t.Errorf("the audit log lacks %q:\n%s", line, &lines)
		}
	}
}

func TestPeople_Names(t *testing.T) {
	t.Parallel()
	h := newHostFixture(t, withDatabase(t, postgrestest.URL(t)))
	second := h.personToken("2", "sam", map[string]any{"email": "lee@example.org"})
	h.expectName(h.personToken("1", "sam", nil), "sam")
	h.expectName(second, "")
	h.expectName(h.personToken("3", "Ｓam", nil), "")
	first := h.personToken("1", "samuel", nil)
	h.expectName(first, "sam")
	h.expectAudited("sam sign in notes forbidden the user name sam belongs to another person")

	var user apitype.User
	if h.expect("GET", apitype.PathUsers+"/Lee@example.org", nil, http.StatusOK, &user); user.Subject != "2" || user.Status != apitype.UserNeedsName {
		t.Errorf("got %+v", user)
	}
	for query, want := range map[string]string{"search=SAM&limit=2": "2 2", "search=sam&offset=2": "1 0", "search=%25": "0 0", "search=%00": "0 0"} {
		var page apitype.Users
		if h.expect("GET", apitype.PathUsers+"?"+query, nil, http.StatusOK, &page); fmt.Sprint(len(page.Users), page.Next) != want {
			t.Errorf("%s: got %+v, want the length and offset %s", query, page, want)
		}
	}
	for body, status := range map[string]int{`{"name": "SAM"}`: 409, `{"name": "a\nb"}`: 400, `{"name": ""}`: 400, `{}`: 400} {
		h.must(h.do("PATCH", h.userPath("2"), body).wantStatus(status))
	}

	session := h.signIn("notes", first)
	h.patchUser("1", `{"name": "samuel"}`)
	h.expireCaches()
	h.must(h.visit("notes", "GET", "/", session).wantStatus(http.StatusUnauthorized))
	h.expectName(first, "samuel")
	h.expectName(second, "") // the previous name still has accounts
	h.patchUser("2", `{"name": "samuel", "take": true}`)
	h.expectName(second, "samuel")
	h.expectName(first, "")

	byClaim := h.restarted(func(o *portal.Options) { o.Auth.UsernameClaim = "ldap.uid" })
	byClaim.expectName(h.personToken("4", "jo@example.org", map[string]any{"ldap": map[string]any{"uid": "jo"}}), "jo")
	byClaim.expectName(h.personToken("5", "kim", nil), "")
	byClaim.expectName(second, "samuel")
}

func TestPeople_OnlyANewerTokenWithRolesCounts(t *testing.T) {
	t.Parallel()
	h := newHostFixture(t, func(o *portal.Options) { o.Auth.Clients = []string{"zae", "zaentrum-web", "plain"} })
	h.requireRole("wiki", "hr")
	old := h.personToken("1", "alice", withRoles("hr"))
	session := h.signIn("wiki", old)
	plain := h.personToken("1", "alice", map[string]any{"azp": "plain", "realm_access": nil})
	h.must(h.visit("wiki", "GET", "/", "Authorization: Bearer "+plain).wantStatus(http.StatusForbidden))
	h.app.with(holdOpen)
	socket := h.second.hold("wiki", "/", handshake(session)...)
	h.app.with(nil)
	h.must(h.visit("wiki", "GET", "/", session).wantStatus(http.StatusOK))

	h.must(h.do("GET", apitype.PathTiles, nil, bearer(h.personToken("1", "alice", nil))).wantStatus(http.StatusOK))
	h.must(socket.ends())
	for _, credential := range []string{"Authorization: Bearer " + old, session} {
		h.must(h.visit("wiki", "GET", "/", credential).wantStatus(http.StatusForbidden))
	}
}

func TestPeople_AdminEndsAccess(t *testing.T) {
	t.Parallel()
	h := newHostFixture(t)
	token := h.personToken("1", "alice", withRoles("zaentrum-admin"))
	sessions := map[string]string{"notes": h.signIn("notes", token), "wiki": h.signIn("wiki", token)}
	var user apitype.User
	if h.expect("GET", apitype.PathUsers+"/alice", nil, http.StatusOK, &user); len(user.Sessions) != 2 {
		t.Fatalf("got %+v, want two sessions", user)
	}
	h.must(h.do("DELETE", h.userPath("1")+"/sessions?session=", nil).wantStatus(http.StatusNotFound))
	for i, query := range []string{"?session=" + user.Sessions[0].ID, ""} {
		addon := user.Sessions[i].Addon
		h.must(h.visit(addon, "GET", "/", sessions[addon]).wantStatus(http.StatusOK))
		h.must(h.do("DELETE", h.userPath("1")+"/sessions"+query, nil).wantStatus(http.StatusOK))
		h.must(h.visit(addon, "GET", "/", sessions[addon]).wantStatus(http.StatusUnauthorized))
	}

	token = h.deviceToken("1", "alice", "zaentrum-admin")
	h.app.with(holdOpen)
	socket, download := h.second.hold("notes", "/", handshake(h.signIn("notes", token))...), h.second.hold("notes", "/", "Authorization: Bearer "+token)
	h.app.with(nil)
	h.must(h.do("PATCH", h.userPath("1"), `{"blocked": true}`, bearer(token)).wantStatus(http.StatusBadRequest))
	h.must(h.do("GET", apitype.PathUsers, nil, bearer(h.userToken("bo"))).wantStatus(http.StatusForbidden))
	h.patchUser("1", `{"blocked": true}`)
	h.must(errors.Join(socket.ends(), download.ends()))
	h.expectName(token, "")
	h.must(h.do("PATCH", h.userPath("1"), `{"blocked": false}`, bearer(token)).wantStatus(http.StatusForbidden))
	h.patchUser("1", `{"blocked": false}`)
	h.expectMe(bearer(h.refreshed(token)), http.StatusUnauthorized)
	h.expectName(h.deviceToken("1", "alice"), "alice")
	h.expectAudited("alice sign in wiki done", "admin end user sessions  done alice", "admin block user  done block alice", "alice sign in notes forbidden")
	isBlock := func(e apitype.AuditEntry) bool { return e.Action == "block user" && e.Target == "alice" }
	if found := h.audit("?search=Alic").Entries; !slices.ContainsFunc(found, isBlock) {
		t.Errorf("a search for alice lacks her block: %+v", found)
	}
}

func TestPeople_ChangeOfProvider(t *testing.T) {
	t.Parallel()
	for match, prefix := range map[string]string{apitype.MatchSubject: "", apitype.MatchName: "new-"} {
		h := newHostFixture(t)
		h.expectName(h.personToken("1", "sam", nil), "sam")
		h.expectName(h.personToken("1", "samuel", nil), "sam")
		h.expectName(h.personToken("2", "kim", nil), "kim")
		h.patchUser("2", `{"blocked": true}`)

		h.issuer = newTestIssuer(t)
		h.token = h.issuer.token(nil)
		h = h.restarted(func(*portal.Options) {})
		h.expectName(h.personToken(prefix+"1", "sam", nil), "")
		var done apitype.UserMigration
		if h.expect("POST", apitype.PathUserMigrations, apitype.UserMigrationRequest{Match: match}, http.StatusOK, &done); done.Users != 2 {
			t.Errorf("got %+v, want 2 users", done)
		}
		h.expectName(h.personToken("3", "sam", nil), "")
		h.expectName(h.personToken(prefix+"1", "samuel", nil), "sam")
		h.expectName(h.personToken(prefix+"2", "kim", nil), "")
		h.patchUser(prefix+"2", `{"blocked": false}`)
		h.expectName(h.deviceToken(prefix+"2", "kim"), "kim")
	}
}

// savedPeople waits until the ConfigMap for backups contains text.
func (h *hostFixture) savedPeople(text string) map[string][]byte {
	h.t.Helper()
	var mirror corev1.ConfigMap
	h.eventually("the mirror", func() error {
		if err := h.cluster.Get(h.t.Context(), client.ObjectKey{Namespace: h.namespace, Name: "zae-people"}, &mirror); err != nil {
			return err
		}
		r, err := gzip.NewReader(bytes.NewReader(mirror.BinaryData["people"]))
		h.must(err)
		if saved, _ := io.ReadAll(r); !bytes.Contains(saved, []byte(text)) {
			return fmt.Errorf("it has %s", saved)
		}
		return nil
	})
	return mirror.BinaryData
}

func TestPeople_ReturnAfterALoss(t *testing.T) {
	t.Parallel()
	lost := newHostFixture(t)
	lost.expectName(lost.personToken("1", "sam", nil), "sam")
	renamed, blocked, namesake := lost.personToken("1", "samuel", nil), lost.personToken("2", "kim", nil), lost.personToken("3", "Sam", nil)
	lost.expectName(blocked, "kim")
	lost.patchUser("2", `{"blocked": true}`)
	saved := lost.savedPeople(`"blocked":true`)
	expectRestored := func(h *hostFixture) {
		t.Helper()
		h.expectName(namesake, "")
		h.expectName(blocked, "")
		h.expectName(renamed, "sam")
	}
	expectRestored(lost.restarted(withDatabase(t, lost.emptyDatabase())))

	// In a new cluster, people sign in before the restore.
	empty := newHostFixture(t)
	empty.issuer, empty.token = lost.issuer, lost.token
	h := empty.restarted(func(*portal.Options) {})
	h.expectName(namesake, "Sam")
	h.expectName(renamed, "samuel")
	restored := &corev1.ConfigMap{Namespace: h.namespace, Name: "zae-people-restored"}
	h.must(h.cluster.Create(t.Context(), restored))
	restore := func(data map[string][]byte) {
		h.must(h.cluster.Delete(t.Context(), h.addon("notes")))
		h.onBoth("the removal", func(b *fixture) error { return b.visit("notes", "GET", "/v1").wantStatus(http.StatusNotFound) })
		restored.BinaryData = data
		h.must(h.cluster.Update(t.Context(), restored))
		h.install("notes", map[string]string{v1alpha1.ChartAnnotationManifest: "{}"})
	}
	restore(saved)
	expectRestored(h.restarted(func(*portal.Options) {})) // another replica imports first
	expectRestored(h)

	h.patchUser("2", `{"blocked": false}`)
	h.patchUser("1", `{"name": "s.lee"}`)
	restore(map[string][]byte{"again": saved["people"]})
	h.expectName(h.deviceToken("2", "kim"), "kim")
	h.expectName(renamed, "s.lee")

	restore(map[string][]byte{"damaged": saved["people"][:20]})
	h.must(h.visit("notes", "GET", "/", "Authorization: Bearer "+renamed).wantStatus(http.StatusServiceUnavailable))
	h.must(h.visit("wiki", "GET", "/", "Authorization: Bearer "+renamed).wantStatus(http.StatusOK))
}

func TestPeople_SessionsOfSchema13(t *testing.T) {
	t.Parallel()
	for driver, dialect := range map[string]goose.Dialect{"sqlite": goose.DialectSQLite3, "pgx": goose.DialectPostgres} {
		h := newHostFixture(t)
		dsn := filepath.Join(h.memoryDir(), "old.db")
		if driver == "pgx" {
			dsn = postgrestest.URL(t)
		}
		db, err := sql.Open(driver, dsn)
		h.must(err)
		t.Cleanup(func() { _ = db.Close() })
		migrations, err := goose.NewProvider(dialect, db, os.DirFS("store/migrations"), goose.WithTableName("zae_schema_version"))
		h.must(err)
		_, err = migrations.UpTo(t.Context(), 13)
		h.must(err)
		insert := func(subject, name string, left time.Duration) (cookie string) {
			id := sha256.Sum256([]byte(subject))
			claims := fmt.Sprintf(`{"sub":%q,"username":%q,"roles":["hr"],"groups":["hr"]}`, subject, name)
			h.eventually("the database is not busy", func() error {
				_, err := db.ExecContext(t.Context(),
					"INSERT INTO sessions (id, addon_uid, subject, claims, challenge, return_to, expires) VALUES ($1, $2, $3, $4, '', '/', $5)",
					base64.RawURLEncoding.EncodeToString(id[:]), string(h.addon("notes").UID), subject, claims, time.Now().Add(left).UnixMilli())
				return err
			})
			return "Cookie: " + sessionCookie + "=" + subject
		}
		second, first := insert("2", "sam", 2*time.Hour), insert("1", "Sam", time.Hour)

		h = h.restarted(withDatabase(t, dsn))
		h.must(h.visit("notes", "GET", "/", second).wantStatus(http.StatusUnauthorized))
		for name, cookie := range map[string]string{"Sam": first, "kim": insert("3", "kim", time.Hour)} { // kim's is from an old replica
			h.must(h.visit("notes", "GET", "/", cookie).wantStatus(http.StatusOK))
			if got := h.app.last().Header; got.Get("Remote-User") != name || got.Get("Remote-Groups") != "hr" {
				t.Errorf("%s: the session of %s arrived with %v", driver, name, got)
			}
		}
		h.expectName(h.personToken("1", "samuel", map[string]any{"iat": time.Now().Unix()}), "Sam")
	}
}
