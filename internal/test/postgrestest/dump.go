package postgrestest

import (
	"os/exec"
	"regexp"
	"testing"
)

// Dump returns a database as statements that any client can run.
func Dump(tb testing.TB, url string) []byte {
	tb.Helper()
	dump, err := exec.CommandContext(tb.Context(), "pg_dump", "--inserts", "--no-owner", url).Output()
	if err != nil {
		tb.Fatalf("pg_dump: %v", err)
	}
	psqlOnlyLines := regexp.MustCompile(`(?m)^(--.*|\\.*|SET .*|SELECT pg_catalog.set_config.*|)\n`)
	return psqlOnlyLines.ReplaceAll(dump, nil)
}
