package store

import (
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"testing"
	"time"
)

const (
	overlapFileVariable = "ZAE_TEST_OVERLAP_FILE"
	overlapWrites       = 20
)

// In a rolling upgrade, a second process migrates the file and writes to it, while the first keeps writing.
func TestSQLite_TwoProcessesAcrossMigration(t *testing.T) {
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	if file := os.Getenv(overlapFileVariable); file != "" {
		next, err := Open(t.Context(), file)
		must(err)
		for i := range overlapWrites {
			must(next.Fail(t.Context(), "next-"+strconv.Itoa(i), "written", time.Now()))
		}
		must(next.Close())
		return
	}

	file := filepath.Join(t.TempDir(), "registry.db")
	old, err := open(file, readWrite)
	must(err)
	defer old.Close()
	migrations, err := provider(old.db, old.dialect)
	must(err)
	_, err = migrations.UpTo(t.Context(), 16)
	must(err)

	next := exec.CommandContext(t.Context(), os.Args[0], "-test.run=^"+t.Name()+"$")
	next.Env = append(os.Environ(), overlapFileVariable+"="+file)
	next.Stdout = t.Output()
	exited := make(chan error, 1)
	go func() { exited <- next.Run() }()

	// SQLite's lock is not fair, so the first process reads between its writes.
	written := 0
	for ; len(exited) == 0; written++ {
		must(old.Fail(t.Context(), "old-"+strconv.Itoa(written), "written", time.Now()))
		var result string
		must(old.db.QueryRowContext(t.Context(), "PRAGMA integrity_check").Scan(&result))
		if result != "ok" {
			t.Errorf("the integrity check reports %q", result)
		}
	}
	must(<-exited)

	rows, err := old.Failures(t.Context())
	must(err)
	current, latest, err := migrations.GetVersions(t.Context())
	must(err)
	if len(rows) != written+overlapWrites || current != latest {
		t.Errorf("got %d rows and schema %d, want %d and %d", len(rows), current, written+overlapWrites, latest)
	}
}
