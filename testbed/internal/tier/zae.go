package tier

import (
	"fmt"
	"os"
	"testing"
)

// strict reports whether a missing prerequisite is a failure. The Makefile provides them all, and sets the variable.
func strict() bool { return os.Getenv("ZAE_TEST_STRICT") != "" }

// Missing skips a test that lacks something that a make target provides. Under make, the test fails instead.
func Missing(tb testing.TB, what, target string) {
	tb.Helper()
	if strict() {
		tb.Fatalf("needs %s, which make should have provided", what)
	}
	tb.Skipf("needs %s: run make %s", what, target)
}

// Zae returns the path of the binary under test, or calls [Missing].
func Zae(tb testing.TB, target string) string {
	tb.Helper()
	path := os.Getenv("ZAE_BIN")
	if path == "" {
		Missing(tb, "ZAE_BIN", target)
	}
	return path
}

// ZaeOrExit is [Zae] for TestMain. It skips or fails the whole package.
func ZaeOrExit(target string) string {
	path := os.Getenv("ZAE_BIN")
	if path == "" && strict() {
		fmt.Println("needs ZAE_BIN, which make should have provided")
		os.Exit(1)
	}
	if path == "" {
		fmt.Println("SKIP: needs ZAE_BIN: run make", target)
		// go test recognizes this line, and marks the package with "[no tests to run]".
		fmt.Println("testing: warning: no tests to run")
		os.Exit(0)
	}
	return path
}
