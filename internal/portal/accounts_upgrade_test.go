package portal_test

import (
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"database/sql"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/pressly/goose/v3"
	"golang.org/x/crypto/bcrypt"
	corev1 "k8s.io/api/core/v1"

	"zaentrum.io/zae/internal/addon/route"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/dex"
	"zaentrum.io/zae/internal/test/postgrestest"
)

// samsAlias holds the OpenID Connect subject that 0.5.0 issued for the name sam.
const samsAlias = "e96e02d8e47f2a7c03be5117b3ed175c@users.invalid"

func TestAccounts_UpgradeFromSchema16(t *testing.T) {
	t.Parallel()
	for driver, dialect := range map[string]goose.Dialect{"sqlite": goose.DialectSQLite3, "pgx": goose.DialectPostgres} {
		h := newOIDCFixture(t)
		h.allowPasswords("wiki")
		dsn := filepath.Join(h.memoryDir(), "old.db")
		if driver == "pgx" {
			dsn = postgrestest.URL(t)
		}
		db, err := sql.Open(driver, dsn)
		h.must(err)
		migrations, err := goose.NewProvider(dialect, db, os.DirFS("store/migrations"), goose.WithTableName("zae_schema_version"))
		h.must(err)
		_, err = migrations.UpTo(t.Context(), 16)
		h.must(err)
		insert := func(query string, args ...any) {
			_, err := db.ExecContext(t.Context(), "INSERT INTO "+query, args...)
			h.must(err)
		}
		id := func(subject string) string { return route.SecretHash(h.issuer.url + "\n" + subject)[:20] }
		for i, name := range []string{"sam", "lee", "kim"} { // they share an address, and kim is blocked
			claims := fmt.Sprintf(`{"username":%q,"email":"office@example.org","roles":["staff"],"groups":["staff"],"rolesKnown":true,"issued":%q}`,
				name, time.Now().Format(time.RFC3339))
			insert("users VALUES ($1, $2, $3, $3, $3, $4, 0, $5, $5, '', 1, $3, $6)", id(name), h.issuer.url, name, i+1, i/2, claims)
		}
		cookie := sha256.Sum256([]byte("secret"))
		insert("sessions VALUES ($1, $2, 'sam', '', '', '', $3, $4, '', 1)",
			base64.RawURLEncoding.EncodeToString(cookie[:]), string(h.addon("notes").UID), time.Now().Add(time.Hour).UnixMilli(), id("sam"))
		insert("passwords VALUES ($1, 'id', $2, 'wiki', $3, 'phone', 1, 0)", route.SecretHash("zaepw_old"), id("lee"), string(h.addon("wiki").UID))
		h.must(db.Close())

		h = h.replaced(withDatabase(t, dsn))
		h.eventually("the password", func() error {
			return h.visit("wiki", "GET", "/", basicHeader("", "zaepw_old")).wantStatus(http.StatusOK)
		})
		if got := h.app.last().Header; got.Get("Remote-User") != "lee" || got.Get("Remote-Email") != "" {
			t.Errorf("%s: the second holder of an address arrived with %v", driver, got)
		}
		session, mark := "Cookie: own=1; "+sessionCookie+"=secret", route.SecretHash(id("sam")+"\nsam")
		h.must(h.visit("notes", "GET", "/.zae/session?user="+mark, session).wantStatus(http.StatusNoContent))
		h.visit("notes", "GET", "/", session)
		if got := h.app.last().Header; got.Get("Cookie") != "own=1" || got.Get("Remote-Email") == "" {
			t.Errorf("%s: the session arrived with %v", driver, got)
		}
		h.expectName(h.staffToken("kim"), "")
		if h.patchUser("sam", `{"name": "samuel"}`); h.subjects(h.staffToken("sam")) != [2]string{"sam", samsAlias} {
			t.Errorf("%s: got the subjects %v", driver, h.subjects(h.staffToken("sam")))
		}
	}
}

// The backup is in the format of 0.5.0, and from an installation whose domain had changed before.
func TestAccounts_RestoreAtAnotherDomain(t *testing.T) {
	t.Parallel()
	h := newDexFixture(t)
	h.changeDev(apitype.AccountChange{Action: "add", Roles: []string{"staff"}})
	token := h.enterPassword()
	browser := h.browserSignIn(token)
	h.expectName(token, "dev")
	kim, err := dex.NewAccount("kim@example.org", "")
	h.must(err)
	var saved bytes.Buffer
	w := gzip.NewWriter(&saved)
	fmt.Fprintf(w, `[{"iss":"","sub":"","dex":{"email":"kim@example.org","hash":"eA==","preferredUsername":"kim","userID":%q,"groups":["zae:stamp:1"],"zaeStamp":1}},
		{"iss":"https://id.first.example.org","sub":%q,"name":"sam","named":1,"assigned":true},
		{"iss":"https://id.first.example.org","sub":%q,"blocked":true,"blockChanged":2},
		{"iss":"https://id.second.example.org","sub":%[3]q,"name":"kim","named":3}]`, kim.UserID, h.devAccount().Subject(), kim.Subject())
	h.must(w.Close())
	h.must(h.cluster.Create(t.Context(), &corev1.ConfigMap{
		Namespace: h.namespace, Name: "zae-people-restored", BinaryData: map[string][]byte{"a": saved.Bytes()},
	}))
	h.setRoute("notes", oidcRoute(), true)
	for range 2 { // every start merges the backup again
		h = h.restarted(h.withDex)
		h.eventually("one blocked account", func() error {
			r := h.do("GET", apitype.PathUsers+"?search=kim", nil)
			if strings.Count(r.String(), `"status"`) != 1 || !strings.Contains(r.String(), `"name":"kim","status":"blocked"`) {
				return fmt.Errorf("got %s", r)
			}
			return nil
		})
		if got := h.subjects(token); got != [2]string{h.devAccount().Subject(), samsAlias} {
			t.Errorf("got the subjects %v", got)
		}
		h.expectMe(browser, http.StatusOK) // the admin who restores stays signed in
	}
}

func TestReleasedPeople_Restore(t *testing.T) {
	t.Parallel()
	h := newReleasedPeopleFixture(t)
	var released releasedPeople
	h.must(json.Unmarshal(h.readReleased("2146646c", "people-sqlite.json"), &released))
	h.must(h.cluster.Create(t.Context(), &corev1.ConfigMap{
		Namespace: h.namespace, Name: "zae-people-restored", BinaryData: released.Backup,
	}))
	h = h.restarted(h.withDex)
	for _, p := range released.People {
		renamed := p
		renamed.Name = "renamed-at-the-provider"
		token := renamed.token(h)
		if p.Blocked {
			h.eventually("the block", func() error { return h.do("GET", apitype.PathMe, nil, bearer(token)).wantStatus(http.StatusForbidden) })
			continue
		}
		h.awaitPerson(p, "Authorization: Bearer "+token)
		h.expectIssuedSubject(p, h.signIn("notes", token))
	}
}

// The test takes the operator's steps itself.
func TestAccounts_RestoredPasswordsBypassConfigMaps(t *testing.T) {
	t.Parallel()
	storage := func(h *hostFixture) dex.Storage {
		return dex.Storage{Client: h.cluster, Namespace: h.namespace, Fault: func(err error) error { return err }}
	}
	const password = "plum kettle orbit lantern"
	lost := newDexFixture(t)
	mirrored := func() []byte {
		data := lost.savedPeople(fmt.Sprint(`"zaeStamp":`, lost.devAccount().Stamp))["people"]
		if _, accounts := dex.SplitBackup(data); len(accounts) != 1 || !accounts[0].NeedsPassword() {
			t.Fatalf("the ConfigMap has %+v, want one account without a hash", accounts)
		}
		return data
	}
	lost.changeDev(apitype.AccountChange{Action: "add", Roles: []string{"staff"}})
	mirrored()
	lost.must(storage(lost).Choose(t.Context(), lost.devAccount(), password, "", time.Now()))
	backup, err := storage(lost).AddHashes(t.Context(), mirrored())
	lost.must(err)

	h := newDexFixture(t)
	public, accounts := dex.SplitBackup(backup)
	h.must(storage(h).StageHashes(t.Context(), accounts))
	signIn := func() error { return bcrypt.CompareHashAndPassword(h.devAccount().Hash, []byte(password)) }
	if signIn() == nil {
		t.Error("the password works before the blocks are restored")
	}
	h.must(h.cluster.Create(t.Context(), &corev1.ConfigMap{
		Namespace: h.namespace, Name: "zae-people-restored", BinaryData: map[string][]byte{"a": public},
	}))
	h.setRoute("notes", oidcRoute(), true)
	h.eventually("the password", signIn)
	h.expectName(h.enterPassword(), "dev")

	h.changeDev(apitype.AccountChange{Action: "reset-password"})
	h.must(storage(h).StageHashes(t.Context(), accounts))
	h.must(storage(h).Restore(t.Context(), accounts))
	if signIn() == nil {
		t.Error("a second restore reverted a reset")
	}
}
