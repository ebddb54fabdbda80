package compat

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"zaentrum.io/zae/internal/cli"
	"zaentrum.io/zae/internal/test/postgrestest"
	"zaentrum.io/zae/internal/test/workertest"
)

// recordedAt is the clock with which the stored data was written.
var recordedAt = time.Date(2026, time.December, 1, 12, 0, 0, 0, time.UTC)

func TestMain(m *testing.M) {
	workertest.Serve()
	os.Exit(postgrestest.Run(m))
}

// zae runs the CLI with a user configuration directory and returns its standard output.
func zae(t *testing.T, configDir string, args ...string) string {
	t.Helper()
	var stdout, stderr strings.Builder
	dir := func() (string, error) { return configDir, nil }
	if exit := cli.Main(cli.Process{
		Args: args, Stdin: strings.NewReader(""), Stdout: &stdout, Stderr: &stderr, ConfigDir: dir, CacheDir: dir,
		Env: func(string) (string, bool) { return "", false },
		Now: func() time.Time { return recordedAt },
	}); exit != 0 {
		t.Fatalf("zae %s: exit %d: %s", strings.Join(args, " "), exit, &stderr)
	}
	return stdout.String()
}

// forEachRelease runs test with the path of a fixture, for each release that has one. A release has no fixture for a
// format that it did not change.
func forEachRelease(t *testing.T, fixture string, test func(t *testing.T, path string)) {
	t.Helper()
	paths, err := filepath.Glob(filepath.Join("testdata", "*", fixture))
	must(t, err)
	if len(paths) == 0 {
		t.Fatalf("no release has the fixture %s", fixture)
	}
	for _, path := range paths {
		t.Run(filepath.Base(filepath.Dir(path)), func(t *testing.T) { test(t, path) })
	}
}

func read(t *testing.T, path string) string {
	t.Helper()
	data, err := os.ReadFile(path)
	must(t, err)
	return string(data)
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
