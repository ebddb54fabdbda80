package client

import (
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"time"

	"zaentrum.io/zae/internal/base/async"
)

const (
	// retryWindow is how long a request is retried after its first failure.
	retryWindow = 30 * time.Second
	// firstRequestAttempts replaces retryWindow until the server has answered, so that a wrong address fails quickly.
	firstRequestAttempts = 3

	// The delay doubles with each attempt.
	minRetryDelay = 500 * time.Millisecond
	maxRetryDelay = 4 * time.Second
)

// Clock times the delays between attempts.
type Clock interface {
	Now() time.Time
	// Sleep waits for d, and reports whether it elapsed before ctx was done.
	Sleep(ctx context.Context, d time.Duration) bool
}

type systemClock struct{}

func (systemClock) Now() time.Time { return time.Now() }

func (systemClock) Sleep(ctx context.Context, d time.Duration) bool { return async.Sleep(ctx, d) }

type retryLimitKey struct{}

// WithRetriesUntil returns a context whose calls start no further attempt once limit is done. An attempt that is in
// flight continues.
func WithRetriesUntil(ctx, limit context.Context) context.Context {
	return context.WithValue(ctx, retryLimitKey{}, limit)
}

// WithoutRetries returns a context whose calls make one attempt, for callers that cannot wait or have their own loop.
func WithoutRetries(ctx context.Context) context.Context {
	done, cancel := context.WithCancel(ctx)
	cancel()
	return WithRetriesUntil(ctx, done)
}

// retryContext returns a context that is done when a call with ctx must stop retrying.
func retryContext(ctx context.Context) (context.Context, func()) {
	limit, ok := ctx.Value(retryLimitKey{}).(context.Context)
	if !ok {
		return ctx, func() {}
	}

	both, cancel := context.WithCancel(limit)
	stop := context.AfterFunc(ctx, cancel)
	return both, func() {
		stop()
		cancel()
	}
}

// repeatable reports whether zae's server may receive the request twice.
func (r request) repeatable() bool {
	if r.method == http.MethodDelete {
		return r.query.Has("uid") // otherwise it could delete a successor of the same name
	}
	return !r.returnsSecret
}

// sendWithRetry sends a request, and retries it after transient failures. All attempts have the same idempotency key.
func (c *Client) sendWithRetry(ctx context.Context, r request) (raw json.RawMessage, header http.Header, err error) {
	isWrite := r.method != http.MethodGet
	if isWrite && c.knownPlatform() { // it has neither idempotency keys nor preconditions
		return c.send(ctx, r)
	}

	// net/http may resend any request that has a key.
	if r.repeatable() && (r.method == http.MethodPost || r.method == http.MethodPatch) {
		r.key = c.o.NewKey()
	}

	mayHaveApplied := false
	err = c.retry(ctx, r.repeatable(), func() error {
		raw, header, err = c.send(ctx, r)
		if err == nil {
			return nil
		}
		mayHaveApplied = mayHaveApplied || isAmbiguous(err)
		return c.detectUnsupported(ctx, r, header, err)
	})
	if err != nil && isWrite && mayHaveApplied {
		err = withUnknownOutcome(err)
	}
	return raw, header, err
}

func isAmbiguous(err error) bool {
	failure, transient := errors.AsType[*transientError](err)
	return (transient && failure.ambiguous) || errors.Is(err, ErrOutcomeUnknown)
}

// retry calls try until it has no transient error, or the retries are used up. Unless the request is repeatable, it also
// stops after an attempt that the server may have handled.
func (c *Client) retry(ctx context.Context, repeatable bool, try func() error) error {
	retrying, release := retryContext(ctx)
	defer release()

	answered := c.answered.Load()
	err := try()
	schedule := c.newBackoff(answered)

	for retrying.Err() == nil {
		failure, transient := errors.AsType[*transientError](err)
		if !transient {
			c.outage.Store(nil)
			break
		}
		if failure.ambiguous && !repeatable {
			break
		}

		delay, again := schedule.next(failure, c.o.Clock.Now())
		if !again {
			break
		}

		if answered {
			c.recordOutage(err)
		}
		if c.o.Clock.Sleep(retrying, delay) {
			err = try()
		}
	}

	// After a deadline, the last failure is the more useful error.
	if err != nil && errors.Is(ctx.Err(), context.Canceled) {
		return context.Cause(ctx)
	}
	return err
}

// backoff schedules the retries of one request.
type backoff struct {
	answered bool // the server had answered an earlier request
	deadline time.Time
	attempts int
	delay    time.Duration
}

func (c *Client) newBackoff(answered bool) *backoff {
	return &backoff{answered: answered, deadline: c.o.Clock.Now().Add(retryWindow)}
}

// next returns the delay after a failed attempt, and whether to make another. The last one is made at the deadline.
func (b *backoff) next(failure *transientError, now time.Time) (time.Duration, bool) {
	b.attempts++
	b.delay = min(max(2*b.delay, minRetryDelay), maxRetryDelay)

	remaining := b.deadline.Sub(now)
	if remaining <= 0 {
		return 0, false
	}
	if !b.answered {
		return b.delay, failure.gateway && b.attempts < firstRequestAttempts
	}
	return min(max(b.delay, failure.retryAfter), remaining), true
}
