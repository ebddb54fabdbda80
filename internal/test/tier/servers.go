package tier

import (
	"os"
	"testing"
)

// Integration skips a test with -short. what names the server or program that makes it slow.
func Integration(tb testing.TB, what string) {
	tb.Helper()
	if testing.Short() {
		tb.Skipf("needs %s: run make test-integration", what)
	}
}

// Missing skips a test whose server or program is not installed. The Makefile installs them all, and sets
// ZAE_TEST_STRICT so that the test fails instead.
func Missing(tb testing.TB, what string) {
	tb.Helper()
	if os.Getenv("ZAE_TEST_STRICT") != "" {
		tb.Fatalf("needs %s, which make should have installed", what)
	}
	tb.Skipf("needs %s: run make test-integration", what)
}
