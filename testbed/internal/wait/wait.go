// Package wait retries an assertion until it holds. The main module has its own.
package wait

import "time"

// Only TestMain may change these.
var (
	// Timeout is the limit of [For]. It exceeds the operator's retry delay for a render that timed out on a busy machine.
	// It is below the resync period, so that a resync cannot hide a missed event.
	Timeout = 2 * time.Minute
	// MaxPause limits the pause between two checks, which doubles each time.
	MaxPause = time.Second
)

const firstPause = 50 * time.Millisecond

// T is the part of a test that reports a failure.
type T interface {
	Helper()
	Fatalf(format string, args ...any)
}

// For calls check until it returns nil. On timeout, it fails the test with the last error, which should state what check
// saw. what completes the sentence "waiting until".
func For(t T, what string, check func() error) {
	t.Helper()
	Within(t, Timeout, what, check)
}

// Within is [For] with another timeout, such as one that is part of the assertion.
func Within(t T, timeout time.Duration, what string, check func() error) {
	t.Helper()
	deadline := time.Now().Add(timeout)
	for pause := firstPause; ; pause = min(2*pause, MaxPause) {
		err := check()
		if err == nil {
			return
		}
		if time.Now().After(deadline) {
			t.Fatalf("timed out after %s waiting until %s: %v", timeout, what, err)
			return
		}
		time.Sleep(pause)
	}
}
