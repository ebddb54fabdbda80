package watch

import (
	"context"
	"errors"
	"time"

	"zaentrum.io/zae/internal/client"
	"zaentrum.io/zae/internal/fault"
)

const (
	// maxTimerDelay is how late a running process may notice a timeout.
	maxTimerDelay   = 2 * time.Second
	lastReadTimeout = 5 * time.Second
)

// errMissedDeadline is a timeout at which the process was not running, as after Ctrl-Z. The last state that it saw is out of date.
var errMissedDeadline = errors.New("missed the deadline")

func timeoutError(deadline time.Time) error {
	if time.Since(deadline) > maxTimerDelay {
		return errMissedDeadline
	}
	return ErrTimeout
}

// observeOnce reads the current state, and returns ErrTimeout unless that ends the wait.
func observeOnce[T any](ctx context.Context, get func(context.Context) (*T, error), observe func(*T) (bool, error)) error {
	ctx, cancel := context.WithTimeout(client.WithoutRetries(ctx), lastReadTimeout)
	defer cancel()

	current, err := get(ctx)
	if fault.CodeOf(err) == fault.NotFound {
		return err
	}
	if err != nil {
		return ErrTimeout
	}

	if done, err := observe(current); done || err != nil {
		return err
	}
	return ErrTimeout
}
