// Package tier separates the tests that CI runs from the slower ones that only "make test-all" runs.
package tier

import (
	"os"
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

// Pick returns the size of a corpus or loop for the current tier.
func Pick[T any](fast, all T) T {
	if All() {
		return all
	}
	return fast
}

// Uncached keeps make from reusing the package's cached result, for a test whose subprocess reads the checkout. Go's
// test cache cannot see those files, but it tracks this variable, which differs in each run.
func Uncached() { _ = os.Getenv("ZAE_TEST_RUN") }
