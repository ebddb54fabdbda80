// Package tier skips the testbed's tests that are slow or need third-party programs. The main module has its own.
package tier

import (
	"os"
	"path/filepath"
	"testing"
)

// All reports whether the slow tier is enabled.
func All() bool { return os.Getenv("ZAE_TEST_ALL") != "" }

// Slow skips a test unless the slow tier is enabled.
func Slow(tb testing.TB) {
	tb.Helper()
	if !All() {
		tb.Skip("slow: run make test-all, or set ZAE_TEST_ALL=1")
	}
}

// Program returns the path of a file or directory in $ZAE_TEST_PROGRAMS, or skips the test.
func Program(tb testing.TB, name string) string {
	tb.Helper()
	dir := os.Getenv("ZAE_TEST_PROGRAMS")
	path := filepath.Join(dir, name)
	if _, err := os.Stat(path); dir == "" || err != nil {
		tb.Skipf("needs %s in the directory ZAE_TEST_PROGRAMS", name)
	}
	return path
}
