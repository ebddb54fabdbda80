// Package async has the small channel operations that background loops share.
package async

import (
	"context"
	"time"
)

// Sleep waits for d, and reports whether it elapsed before ctx was done.
func Sleep(ctx context.Context, d time.Duration) bool {
	select {
	case <-ctx.Done():
		return false
	case <-time.After(d):
		return true
	}
}

// Signal wakes the receiver of a channel with a buffer of one. It never blocks, and pending signals are merged.
func Signal(c chan<- struct{}) {
	select {
	case c <- struct{}{}:
	default:
	}
}

// IsClosed reports whether a channel that is never sent to has been closed.
func IsClosed(c <-chan struct{}) bool {
	select {
	case <-c:
		return true
	default:
		return false
	}
}
