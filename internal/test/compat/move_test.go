package compat

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"zaentrum.io/zae/internal/portal/store"
	"zaentrum.io/zae/internal/test/postgrestest"
)

// The two databases after a move from SQLite to the PostgreSQL service with the UID movedTo.
const (
	retiredFixture = "moved-sqlite.db"
	movedFixture   = "moved-postgres.sql"
	movedTo        = "uid-of-the-service"
	// moveSource is the database before the move. It has users, sessions and API tokens.
	moveSource = "testdata/ed07d9c7/people-sqlite.db"
)

func TestRecordRelease_Move(t *testing.T) {
	if *record == "" {
		t.Skip("records fixtures: needs the release in -record")
	}
	dir := filepath.Join("testdata", *record)
	must(t, os.MkdirAll(dir, 0o755))
	source := copyToTemp(t, moveSource)
	target := postgrestest.URL(t)
	_, err := store.Move(t.Context(), source, target, movedTo)
	must(t, err)

	must(t, os.WriteFile(filepath.Join(dir, movedFixture), postgrestest.Dump(t, target), 0o644))
	must(t, os.WriteFile(filepath.Join(dir, retiredFixture), []byte(read(t, source)), 0o644))
}

func TestMovedDatabase_SourceStaysRetired(t *testing.T) {
	forEachRelease(t, retiredFixture, func(t *testing.T, fixture string) {
		_, err := store.Open(t.Context(), copyToTemp(t, fixture))
		if err == nil || !strings.Contains(err.Error(), "moved to PostgreSQL") {
			t.Errorf("opening the retired database returned %v, want a refusal", err)
		}
	})
}

func TestMovedDatabase_KeepsCredentialsOnlyForItsService(t *testing.T) {
	source, err := store.Open(t.Context(), copyToTemp(t, moveSource))
	must(t, err)
	defer source.Close()
	original := readAccounts(t, source)
	if len(original.Users) == 0 || len(original.Tokens) == 0 {
		t.Fatalf("%s has %d users and %d tokens, want some of each", moveSource, len(original.Users), len(original.Tokens))
	}

	forEachRelease(t, movedFixture, func(t *testing.T, dump string) {
		url := loadDump(t, dump)
		for _, step := range []struct {
			serviceUID string
			want       accounts
		}{
			{movedTo, original},
			{"uid-of-a-restored-service", accounts{Users: original.Users}},
		} {
			db, _, err := store.OpenService(t.Context(), url, step.serviceUID)
			must(t, err)
			if diff := cmp.Diff(step.want, readAccounts(t, db), cmpopts.EquateEmpty()); diff != "" {
				t.Errorf("opened for %s (-want +got):\n%s", step.serviceUID, diff)
			}
			must(t, db.Close())
		}
	})
}

type accounts struct {
	Users  []store.User
	Tokens []store.Credential
}

func readAccounts(t *testing.T, db store.Store) accounts {
	t.Helper()
	users, err := db.AllUsers(t.Context())
	must(t, err)
	tokens, err := db.APITokens(t.Context())
	must(t, err)
	return accounts{Users: users, Tokens: tokens}
}
