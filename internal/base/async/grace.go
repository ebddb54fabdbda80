package async

import (
	"context"
	"time"
)

// WithGrace returns a context that outlives ctx by a grace period, and is then canceled with the same cause. The period
// is requested when ctx is done.
func WithGrace(ctx context.Context, period func() time.Duration) (context.Context, func()) {
	out, cancel := context.WithCancelCause(context.WithoutCancel(ctx))
	stop := context.AfterFunc(ctx, func() {
		if Sleep(out, period()) {
			cancel(context.Cause(ctx))
		}
	})
	return out, func() {
		stop()
		cancel(nil)
	}
}
