package compat

import (
	"database/sql"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"zaentrum.io/zae/internal/login"
	"zaentrum.io/zae/internal/portal/store"
	"zaentrum.io/zae/internal/test/postgrestest"
)

// databaseRows returns the content of a release's database, which is that of the first release unless it added a table.
func databaseRows(t *testing.T, fixture string) string {
	rows := filepath.Join(filepath.Dir(fixture), "database.json")
	if _, err := os.Stat(rows); err != nil {
		rows = "testdata/4a91e65/database.json"
	}
	return read(t, rows)
}

func TestStoredData_SQLite(t *testing.T) {
	forEachRelease(t, "sqlite.db", func(t *testing.T, fixture string) {
		containsJSON(t, databaseRows(t, fixture), readDatabase(t, copyToTemp(t, fixture)))
	})
}

func TestStoredData_PostgreSQL(t *testing.T) {
	forEachRelease(t, "postgres.sql", func(t *testing.T, dump string) {
		containsJSON(t, databaseRows(t, dump), readDatabase(t, loadDump(t, dump)))
	})
}

// copyToTemp returns the path of a copy of an SQLite database.
func copyToTemp(t *testing.T, fixture string) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), "portal.db")
	must(t, os.WriteFile(path, []byte(read(t, fixture)), 0o600))
	return path
}

// loadDump returns the URL of a new PostgreSQL database with the content of a dump.
func loadDump(t *testing.T, dump string) string {
	t.Helper()
	url := postgrestest.URL(t)
	db, err := sql.Open("pgx", url)
	must(t, err)
	defer db.Close()
	_, err = db.Exec(read(t, dump))
	must(t, err)
	return url
}

// readDatabase reads every table through the store and returns the results as JSON.
func readDatabase(t *testing.T, location string) string {
	ctx := t.Context()
	db, err := store.Open(ctx, location)
	must(t, err)
	defer db.Close()
	rows := func(result any, err error) any {
		must(t, err)
		return result
	}
	later := recordedAt.Add(time.Hour)
	data, err := json.MarshalIndent(map[string]any{
		"addons":   rows(db.Addons(ctx)),
		"apps":     rows(db.Apps(ctx)),
		"tiles":    rows(db.Tiles(ctx)),
		"slots":    rows(db.Slots(ctx)),
		"failures": rows(db.Failures(ctx)),
		"attempts": rows(db.Attempts(ctx)),
		"audit":    rows(db.Audit(ctx, store.AuditQuery{Limit: 10})),
		"replay": rows(db.BeginRequest(ctx, store.Request{
			ID: "key", Fingerprint: "request", Attempt: "second", At: recordedAt, BusyUntil: later, Expires: later,
		})),
	}, "", "  ")
	must(t, err)
	return string(data)
}

func TestStoredData_ConfigAndSession(t *testing.T) {
	fakeAPI := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Header.Get("Authorization") != "Bearer stored-access-token" {
			w.WriteHeader(http.StatusUnauthorized)
			return
		}
		w.Header().Set("Content-Type", "application/json")
		fmt.Fprint(w, `{"addons":[]}`)
	}))
	defer fakeAPI.Close()
	fixture := func(name string) string {
		return strings.ReplaceAll(read(t, "testdata/4a91e65/"+name), "https://media.example.org", fakeAPI.URL)
	}
	dir := t.TempDir()
	must(t, os.Mkdir(filepath.Join(dir, "zae"), 0o700))
	for _, name := range []string{"config.yaml", "sessions.json"} {
		must(t, os.WriteFile(filepath.Join(dir, "zae", name), []byte(fixture(name)), 0o600))
	}

	containsJSON(t, fixture("contexts.json"), zae(t, dir, "context", "list", "-o", "json"))
	containsJSON(t, `{"addons":[]}`, zae(t, dir, "addon", "list", "-o", "json"))

	var released struct{ Sessions []json.RawMessage }
	must(t, json.Unmarshal([]byte(fixture("sessions.json")), &released))
	var decoded login.Session
	must(t, json.Unmarshal(released.Sessions[0], &decoded))
	encoded, err := json.Marshal(decoded)
	must(t, err)
	containsJSON(t, string(released.Sessions[0]), string(encoded))
}

// containsJSON checks that got equals want, apart from added object keys.
func containsJSON(t *testing.T, want, got string) {
	t.Helper()
	var w, g any
	must(t, json.Unmarshal([]byte(want), &w))
	must(t, json.Unmarshal([]byte(got), &g))
	addedKeys := cmp.FilterPath(func(p cmp.Path) bool {
		_, isKey := p.Last().(cmp.MapIndex)
		released, _ := p.Last().Values()
		return isKey && !released.IsValid()
	}, cmp.Ignore())
	if diff := cmp.Diff(w, g, addedKeys); diff != "" {
		t.Errorf("(-released +current):\n%s", diff)
	}
}
