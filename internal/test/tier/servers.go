package tier

import (
	"os"
	"testing"
)

// Integration skips a test with -short. what names the real server or program that it needs. A test with a fake
// server should run with -short.
func Integration(tb testing.TB, what string) {
	tb.Helper()
	if testing.Short() {
		tb.Skipf("needs %s: run make test-integration", what)
	}
}

// Strict reports whether make runs the tests, and has therefore installed what they need.
func Strict() bool { return os.Getenv("ZAE_TEST_STRICT") != "" }

// Missing skips a test whose server or program is not installed. Under make, it fails the test.
func Missing(tb testing.TB, what string) {
	tb.Helper()
	if Strict() {
		tb.Fatalf("needs %s, which make should have installed", what)
	}
	tb.Skipf("needs %s: run make test-integration", what)
}
