package operator

import (
	"context"
	"errors"
	"io"
	"net/http"
	"time"

	"zaentrum.io/zae/internal/base/async"
)

// drainTimeout is how long shutdown waits for in-flight writes. It is well below the default pod grace period.
const drainTimeout = 5 * time.Second

// drainWrites lets in-flight writes continue for a limited time after their context is canceled. The API server may
// already have applied them, and only the response lets the operator log and record the change. Deadlines still apply,
// and no new request is started.
func drainWrites(within time.Duration) func(http.RoundTripper) http.RoundTripper {
	return func(next http.RoundTripper) http.RoundTripper {
		return roundTripper(func(r *http.Request) (*http.Response, error) {
			parent := r.Context()
			if r.Method == http.MethodGet || r.Method == http.MethodHead || r.URL.Query().Has("dryRun") || parent.Err() != nil {
				return next.RoundTrip(r)
			}

			ctx, cancel := context.WithCancel(context.WithoutCancel(parent))
			stop := context.AfterFunc(parent, func() {
				if errors.Is(parent.Err(), context.Canceled) {
					async.Sleep(ctx, within)
				}
				cancel()
			})

			done := func() {
				stop()
				cancel()
			}
			resp, err := next.RoundTrip(r.WithContext(ctx))
			if err != nil {
				done()
				if cause := parent.Err(); cause != nil {
					err = cause // the error that the caller would otherwise have seen
				}
				return nil, err
			}

			resp.Body = &cancelOnClose{resp.Body, done}
			return resp, nil
		})
	}
}

// cancelOnClose keeps a request's context alive until its response body is closed.
type cancelOnClose struct {
	io.ReadCloser
	done context.CancelFunc
}

func (f *cancelOnClose) Close() error {
	defer f.done()
	return f.ReadCloser.Close()
}
