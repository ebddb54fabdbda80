package operator

import (
	"context"
	"errors"
	"io"
	"net/http"
	"time"
)

// drainTimeout is how long a write that is under way when the operator ends is waited for. It is well below the time that
// Kubernetes gives a pod to end (terminationGracePeriodSeconds, 30 s by default).
const drainTimeout = 5 * time.Second

// drainWrites has a write that was sent be waited for when its sender is told to end: for at most the given time after that.
// The API server may have done what it was asked by then, and only who has the answer can tell of it: in the log, in
// events, in metrics and in traces. Nothing is sent anew, and a deadline is kept as it is.
func drainWrites(within time.Duration) func(http.RoundTripper) http.RoundTripper {
	return func(next http.RoundTripper) http.RoundTripper {
		return roundTripper(func(r *http.Request) (*http.Response, error) {
			parent := r.Context()
			if r.Method == http.MethodGet || r.Method == http.MethodHead || r.URL.Query().Has("dryRun") || parent.Err() != nil {
				return next.RoundTrip(r)
			}
			ctx, cancel := context.WithCancel(context.WithoutCancel(parent))
			go func() {
				defer cancel()
				select {
				case <-ctx.Done():
				case <-parent.Done():
					if errors.Is(parent.Err(), context.Canceled) {
						timer := time.NewTimer(within)
						defer timer.Stop()
						select {
						case <-ctx.Done():
						case <-timer.C:
						}
					}
				}
			}()
			resp, err := next.RoundTrip(r.WithContext(ctx))
			if err != nil {
				cancel()
				if cause := parent.Err(); cause != nil {
					err = cause // as the sender would have had it
				}
				return nil, err
			}
			resp.Body = &cancelOnClose{resp.Body, cancel}
			return resp, nil
		})
	}
}

// cancelOnClose is the body of an answer, which lasts until it is closed.
type cancelOnClose struct {
	io.ReadCloser
	done context.CancelFunc
}

// Close ends the request.
func (f *cancelOnClose) Close() error {
	defer f.done()
	return f.ReadCloser.Close()
}
