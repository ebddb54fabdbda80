package registry

import (
	"context"
	"errors"
	"io"
	"net"
	"net/http"
	"time"

	"zaentrum.io/zae/internal/base/async"
	"zaentrum.io/zae/internal/base/httpclient"
)

const (
	maxAttempts    = 3 // per request
	initialBackoff = 500 * time.Millisecond
	maxDrained     = 4 << 10 // bytes to drain from a failed response so that its connection can be reused
)

// retries repeats a GET or HEAD request after a 429, a 5xx or a timeout. Other failures are final.
type retries struct {
	now    func() time.Time
	sleep  func(context.Context, time.Duration) error
	random func() float64 // in [0, 1)
}

type deadlineKey struct{}

// withDeadline records the fetch deadline in the context, measured on the injected clock.
func (r retries) withDeadline(ctx context.Context, timeout time.Duration) context.Context {
	return context.WithValue(ctx, deadlineKey{}, r.now().Add(timeout))
}

// do sends a request with jittered exponential backoff. It honors Retry-After, and stops if the delay would pass the
// deadline.
func (r retries) do(req *http.Request, send func(*http.Request) (*http.Response, error)) (*http.Response, error) {
	for attempt := 1; ; attempt++ {
		resp, err := send(req)
		pause, again := r.backoff(req, resp, err, attempt)
		if !again {
			return resp, err
		}
		if resp != nil {
			_, _ = io.CopyN(io.Discard, resp.Body, maxDrained) // best effort
			_ = resp.Body.Close()
		}
		if err := r.sleep(req.Context(), pause); err != nil {
			return nil, err
		}
	}
}

// backoff returns the delay before the next attempt, and whether to make one.
func (r retries) backoff(req *http.Request, resp *http.Response, err error, attempt int) (time.Duration, bool) {
	if attempt >= maxAttempts || req.Context().Err() != nil {
		return 0, false
	}
	if (req.Method != http.MethodGet && req.Method != http.MethodHead) || (req.Body != nil && req.Body != http.NoBody) {
		return 0, false
	}
	step := initialBackoff << (attempt - 1)
	pause := step/2 + time.Duration(r.random()*float64(step)/2)
	if err != nil {
		var ne net.Error
		if !errors.As(err, &ne) || !ne.Timeout() {
			return 0, false
		}
	} else {
		if resp.StatusCode != http.StatusTooManyRequests && resp.StatusCode < 500 {
			return 0, false
		}
		pause += httpclient.RetryAfter(resp.Header.Get("Retry-After"), r.now())
	}
	until, bounded := req.Context().Value(deadlineKey{}).(time.Time)
	if bounded && !r.now().Add(pause).Before(until) {
		return 0, false
	}
	return pause, true
}

func sleep(ctx context.Context, d time.Duration) error {
	async.Sleep(ctx, d)
	return ctx.Err()
}
