// Package wait retries an assertion until it holds.
package wait

import (
	"fmt"
	"time"
)

// T is the part of a test or a test script that reports a failure.
type T interface {
	Fatalf(format string, args ...any)
}

// defaultTimeout is below the controllers' resync period, so that a resync cannot hide a missed event.
const defaultTimeout = 4 * time.Minute

// The pause between two checks grows with the time waited, because most checks are requests to a server.
const (
	minPause = 15 * time.Millisecond
	maxPause = 500 * time.Millisecond
)

// For calls check until it returns nil. On timeout, it fails the test with the last error, which should state what check saw.
func For(t T, check func() error) {
	if h, ok := t.(interface{ Helper() }); ok {
		h.Helper()
	}
	if err := Within(defaultTimeout, check); err != nil {
		t.Fatalf("%v", err)
	}
}

// Within is For with a timeout that is part of the assertion. It returns the last error.
func Within(timeout time.Duration, check func() error) error {
	start := time.Now()
	for {
		err := check()
		if err == nil {
			return nil
		}
		waited := time.Since(start)
		if waited > timeout {
			return fmt.Errorf("timed out after %s: %w", timeout, err)
		}
		time.Sleep(min(minPause+waited/2, maxPause))
	}
}

// Equal returns an error unless got prints like want.
func Equal(what string, got, want any) error {
	if fmt.Sprint(got) != fmt.Sprint(want) {
		return fmt.Errorf("%s = %v, want %v", what, got, want)
	}
	return nil
}
