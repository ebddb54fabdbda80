package portal_test

import (
	"database/sql"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/route"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/dex"
	"zaentrum.io/zae/internal/portal"
	"zaentrum.io/zae/internal/test/postgrestest"
)

// releasedPeople is what a release stored about its users, apart from the database, and what it issued to them.
type releasedPeople struct {
	RecordedAt time.Time
	People     []releasedPerson
	DexUsers   json.RawMessage
	Backup     map[string][]byte
	// Admin is nil before 0.6.0.
	Admin *releasedAdmin `json:",omitempty"`
}

type releasedPerson struct {
	Name, ProviderSubject string
	Groups                []string
	Blocked               bool
	// Session and Password are request headers. OIDCSubject is the sub of the ID token that notes received.
	Session, Password, OIDCSubject string
}

// newReleasedPeopleFixture has the bundled provider, and an addon with OpenID Connect and passwords.
func newReleasedPeopleFixture(t *testing.T) *hostFixture {
	h := newDexFixture(t)
	chosen := v1alpha1.Route{Mode: v1alpha1.RouteIsolated, PublicPaths: []string{"/v1"}, Passwords: true, OIDCCallbacks: []string{"/callback"}}
	h.setRoute("notes", chosen, false)
	h.setStatus("notes", func(a *v1alpha1.ZaentrumAddon) {
		a.Status.Route = &v1alpha1.RouteStatus{Route: chosen, ClientSecretHash: route.SecretHash("notes-secret")}
	})
	return h
}

// onDatabase starts a replica with another database, whose clock starts at a given time.
func (h *hostFixture) onDatabase(location string, start time.Time) *hostFixture {
	offset := time.Until(start)
	return h.restarted(func(o *portal.Options) {
		h.withDex(o)
		withDatabase(h.t, location)(o)
		o.Now = func() time.Time { return time.Now().Add(offset + time.Duration(h.skew.Load())) }
	})
}

func (p releasedPerson) token(h *hostFixture) string {
	now := time.Now().Add(time.Duration(h.skew.Load()))
	return h.personToken(p.ProviderSubject, p.Name, map[string]any{"iss": dexIssuer, "groups": p.Groups, "iat": now.Unix()})
}

func (h *hostFixture) issuedSubject(session string) string {
	h.t.Helper()
	claims, err := h.verifyIDToken(h.idToken(session))
	h.must(err)
	return fmt.Sprint(claims["sub"])
}

func newDatabaseFor(t *testing.T, driver string) string {
	if driver == "pgx" {
		return postgrestest.URL(t)
	}
	return filepath.Join(t.TempDir(), "portal.db")
}

func TestReleasedPeople_Record(t *testing.T) {
	dir := os.Getenv("RECORD_PEOPLE")
	if dir == "" {
		t.Skip("records fixtures: needs their directory in RECORD_PEOPLE")
	}
	for _, driver := range []string{"sqlite", "pgx"} {
		location, base := newDatabaseFor(t, driver), filepath.Join(dir, "people-"+driver)
		h := newReleasedPeopleFixture(t).onDatabase(location, time.Now())
		h.second = h.fixture // the other replica has another database
		text, err := json.MarshalIndent(h.recordPeople(), "", "  ")
		h.must(err)
		h.must(os.WriteFile(base+".json", append(text, '\n'), 0o644))
		if driver == "sqlite" {
			h.runSQL(driver, location, "VACUUM INTO '"+base+".db'")
			continue
		}
		h.must(os.WriteFile(base+".sql", postgrestest.Dump(t, location), 0o644))
	}
}

func (h *hostFixture) recordPeople() (out releasedPeople) {
	out.Admin = h.recordAdmin()
	_, hash := dex.NewPassword()
	add := apitype.AccountChange{Action: "add", User: "guest@example.org", Roles: []string{"staff"}, PasswordHash: hash}
	h.expect("POST", apitype.PathAccountChanges, add, http.StatusOK, &apitype.Account{})
	users := dex.NewList("Password")
	h.must(h.cluster.List(h.t.Context(), users, client.InNamespace(h.namespace)))
	people := []releasedPerson{{Name: "Connector-User", ProviderSubject: "of-a-connector", Groups: []string{"staff"}}}
	for _, user := range users.Items {
		account := dex.Decode(&user)
		people = append(people, releasedPerson{Name: account.Name, ProviderSubject: account.Subject(), Groups: account.Groups, Blocked: account.Name == "guest"})
		user.Object["metadata"] = map[string]any{"name": user.GetName(), "labels": user.GetLabels(), "annotations": user.GetAnnotations()}
	}
	for _, p := range people {
		token := p.token(h)
		h.eventually("the token of "+p.Name, func() error { return h.do("GET", apitype.PathPasswords, nil, bearer(token)).wantStatus(http.StatusOK) })
		p.Session = h.signIn("notes", token)
		p.OIDCSubject = h.issuedSubject(p.Session)
		var created apitype.NewPassword
		h.must(json.Unmarshal(h.do("POST", apitype.PathPasswords, `{"addon":"notes","name":"phone"}`, bearer(token)).body, &created))
		p.Password = basicHeader(p.Name, created.Password)
		out.People = append(out.People, p)
	}
	var listed apitype.Users
	h.expect("GET", apitype.PathUsers, nil, http.StatusOK, &listed)
	for _, user := range listed.Users {
		if user.Name == "guest" {
			h.must(h.do("PATCH", apitype.PathUsers+"/"+user.ID, `{"blocked":true}`).wantStatus(http.StatusOK))
		}
	}
	h.eventually("the backup has the block", func() error {
		var mirror corev1.ConfigMap
		if err := h.cluster.Get(h.t.Context(), client.ObjectKey{Namespace: h.namespace, Name: "zae-people"}, &mirror); err != nil {
			return err
		}
		out.Backup = mirror.BinaryData
		search := exec.CommandContext(h.t.Context(), "zgrep", "-qi", `"blocked":true`)
		search.Stdin = strings.NewReader(string(out.Backup["people"]))
		return search.Run()
	})
	var err error
	out.RecordedAt = time.Now().Add(time.Duration(h.skew.Load()))
	out.DexUsers, err = users.MarshalJSON()
	h.must(err)
	return out
}

func (b *fixture) runSQL(driver, location, statements string) {
	b.t.Helper()
	db, err := sql.Open(driver, location)
	b.must(err)
	defer db.Close()
	_, err = db.ExecContext(b.t.Context(), statements)
	b.must(err)
}

func (b *fixture) readReleased(release, name string) []byte {
	b.t.Helper()
	data, err := os.ReadFile(filepath.Join("../test/compat/testdata", release, name))
	b.must(err)
	return data
}

// awaitPerson waits until notes sees a person under their name or, if they are blocked, until zae refuses the credential.
func (h *hostFixture) awaitPerson(p releasedPerson, credential string) {
	h.t.Helper()
	h.eventually("the credential of "+p.Name, func() error {
		h.app.last()
		r := h.visit("notes", "GET", "/", credential)
		seen, refused := h.app.last(), r.status == http.StatusUnauthorized || r.status == http.StatusForbidden
		switch {
		case p.Blocked && seen != nil:
			h.t.Fatalf("%s is blocked, but reached the addon", p.Name)
		case p.Blocked && refused, seen != nil && seen.Header.Get("Remote-User") == p.Name:
			return nil
		}
		return fmt.Errorf("got %s", r)
	})
}

func (h *hostFixture) expectIssuedSubject(p releasedPerson, session string) {
	h.t.Helper()
	if got := h.issuedSubject(session); got != p.OIDCSubject {
		h.t.Errorf("%s has the subject %s, but the release issued %s", p.Name, got, p.OIDCSubject)
	}
}

func TestReleasedPeople_Upgrade(t *testing.T) {
	t.Parallel()
	for _, release := range []string{"2146646c", "ed07d9c7"} {
		for _, driver := range []string{"sqlite", "pgx"} {
			t.Run(release+"/"+driver, func(t *testing.T) { upgradePeople(t, release, driver) })
		}
	}
}

func upgradePeople(t *testing.T, release, driver string) {
	t.Parallel()
	h, location := newReleasedPeopleFixture(t), newDatabaseFor(t, driver)
	var released releasedPeople
	h.must(json.Unmarshal(h.readReleased(release, "people-"+driver+".json"), &released))
	if driver == "sqlite" {
		h.must(os.WriteFile(location, h.readReleased(release, "people-sqlite.db"), 0o600))
	} else {
		h.runSQL(driver, location, string(h.readReleased(release, "people-pgx.sql")))
	}
	// A client cannot choose an object's UID.
	h.runSQL(driver, location, fmt.Sprintf("UPDATE sessions SET addon_uid = '%s'; UPDATE passwords SET addon_uid = '%[1]s'", h.addon("notes").UID))
	users := dex.NewList("Password")
	h.must(users.UnmarshalJSON(released.DexUsers))
	for _, user := range users.Items {
		user.SetNamespace(h.namespace)
		h.must(h.cluster.Create(t.Context(), &user))
	}

	h = h.onDatabase(location, released.RecordedAt)
	for _, p := range released.People {
		h.awaitPerson(p, p.Session)
		h.awaitPerson(p, p.Password)
		if !p.Blocked {
			h.expectIssuedSubject(p, p.Session)
		}
	}
	if released.Admin != nil {
		h.expectReleasedAdmin(released.Admin)
	}
}
