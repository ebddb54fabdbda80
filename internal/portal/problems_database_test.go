package portal_test

import (
	"net/http"
	"slices"
	"testing"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/test/postgrestest"
)

// fakeFullDisk makes PostgreSQL refuse new rows of two tables with the error of a full disk.
const fakeFullDisk = `
	CREATE FUNCTION full_disk() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RAISE disk_full; END $$;
	CREATE TRIGGER full_disk BEFORE INSERT ON credentials FOR EACH ROW EXECUTE FUNCTION full_disk();
	CREATE TRIGGER full_disk BEFORE INSERT ON requests FOR EACH ROW EXECUTE FUNCTION full_disk()`

func TestProblems_DatabaseFull(t *testing.T) {
	t.Parallel()
	database := postgrestest.URL(t)
	b := newFixture(t, withDatabase(t, database))
	const token = `{"name": "ci", "role": "viewer"}`
	b.runSQL("pgx", database, fakeFullDisk)
	b.awaitProblems() // no write has failed yet

	refusal := b.expectProblem(b.do("POST", apitype.PathTokens, token), http.StatusServiceUnavailable, "database-failed")
	if refusal.Detail != "the disk of zae's database is full" || refusal.Hint != "free space on the database's disk, or enlarge it" {
		t.Errorf("the write fails with %+v", refusal)
	}
	b.awaitProblems("database-full/zae")
	b.readiness(http.StatusOK)

	checks := decoded[apitype.Checks](b, b.do("GET", apitype.PathCheck, nil))
	failed := func(c apitype.PartCheck) bool { return c.Name == "database" && c.State == apitype.CheckFailed }
	unread := func(p apitype.HealthProblem) bool { return p.ID == "not-examined/database" }
	if !slices.ContainsFunc(checks.Checks, failed) || slices.ContainsFunc(checks.Problems, unread) {
		t.Errorf("got %+v, want a failed check of a database that is still read", checks)
	}

	b.runSQL("pgx", database, "DROP FUNCTION full_disk CASCADE")
	b.awaitProblems()
	b.newAPIToken(token)
}
