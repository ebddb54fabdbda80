package watch

import (
	"context"
	"errors"
	"time"

	"zaentrum.io/zae/internal/cli/cmdutil"
	"zaentrum.io/zae/internal/fault"
)

// Poll is like Addon, for a document that has no event stream. It retries temporary errors and reports each one once. If
// the timeout expires during such an error, it returns that error instead of ErrTimeout.
func Poll[T any](ctx context.Context, a *cmdutil.App, timeout time.Duration, get func(context.Context) (*T, error), observe func(*T) (bool, error)) error {
	var outage error // of the latest request
	err := follow(ctx, a, timeout, func(ctx context.Context, deliver func(*T) (bool, error)) error {
		for {
			got, err := get(ctx)
			if ctx.Err() != nil {
				return nil //nolint:nilerr // follow reports why ctx is done
			}
			switch {
			case err == nil:
				_, _ = deliver(got) // it only reports that ctx is done
			case !fault.CodeOf(err).Meaning().Retry:
				return err
			case outage == nil || outage.Error() != err.Error():
				a.Err.Printf("%s %v\n", Timestamp(a.Err, a.Process.Now()), err)
			}
			outage = err
			select {
			case <-ctx.Done():
				return nil
			case <-time.After(a.Timing.Poll):
			}
		}
	}, observe)
	if errors.Is(err, ErrTimeout) && outage != nil {
		return outage
	}
	return err
}
