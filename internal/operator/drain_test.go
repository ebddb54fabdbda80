package operator

import (
	"context"
	"errors"
	"io"
	"net/http"
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

func TestDrainWrites_WaitsForInFlightWrites(t *testing.T) {
	t.Parallel()
	// slow responds after a delay, unless the request is canceled first.
	slow := func(reply time.Duration) http.RoundTripper {
		return drainWrites(drainTimeout)(roundTripper(func(r *http.Request) (*http.Response, error) {
			select {
			case <-time.After(reply):
				return &http.Response{StatusCode: http.StatusOK, Body: io.NopCloser(&contextReader{r.Context(), strings.NewReader("done")})}, nil
			case <-r.Context().Done():
				return nil, r.Context().Err()
			}
		}))
	}
	ended := func(parent context.Context, after time.Duration) context.Context {
		ctx, cancel := context.WithCancel(parent)
		time.AfterFunc(after, cancel)
		return ctx
	}
	deadline := func(parent context.Context, after time.Duration) context.Context {
		ctx, cancel := context.WithTimeout(parent, after)
		t.Cleanup(cancel)
		return ctx
	}
	for name, c := range map[string]struct {
		method, url string
		ctx         func(context.Context, time.Duration) context.Context
		reply       time.Duration
		took        time.Duration
		err         error
	}{
		"a write":                    {http.MethodPatch, "/", ended, 3 * time.Second, 3 * time.Second, nil},
		"no response":                {http.MethodPost, "/", ended, time.Hour, time.Second + drainTimeout, context.Canceled},
		"a read":                     {http.MethodGet, "/", ended, 3 * time.Second, time.Second, context.Canceled},
		"a dry run":                  {http.MethodPatch, "/?dryRun=All", ended, 3 * time.Second, time.Second, context.Canceled},
		"one that has a deadline":    {http.MethodDelete, "/", deadline, 3 * time.Second, time.Second, context.DeadlineExceeded},
		"one that is answered first": {http.MethodPut, "/", ended, time.Millisecond, time.Millisecond, nil},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) { // fails on leaked goroutines
				begun := time.Now()
				r, err := http.NewRequestWithContext(c.ctx(context.Background(), time.Second), c.method, "https://example.org"+c.url, http.NoBody)
				if err != nil {
					t.Fatal(err)
				}
				response, err := slow(c.reply).RoundTrip(r)
				if took := time.Since(begun); took != c.took || !errors.Is(err, c.err) {
					t.Fatalf("after %s: %v", took, err)
				}
				if err != nil {
					return
				}
				text, err := io.ReadAll(response.Body)
				if string(text) != "done" || err != nil {
					t.Errorf("the answer is %q: %v", text, err)
				}
				if err := response.Body.Close(); err != nil {
					t.Error(err)
				}
			})
		})
	}
	t.Run("already canceled", func(t *testing.T) {
		ctx, cancel := context.WithCancel(t.Context())
		cancel()
		r, err := http.NewRequestWithContext(ctx, http.MethodPost, "https://example.org", http.NoBody)
		if err != nil {
			t.Fatal(err)
		}
		if _, err := slow(time.Hour).RoundTrip(r); !errors.Is(err, context.Canceled) { //nolint:bodyclose // there is none
			t.Error(err)
		}
	})
}

// contextReader fails once its context is canceled, like a response body.
type contextReader struct {
	ctx context.Context
	io.Reader
}

func (b *contextReader) Read(p []byte) (int, error) {
	if err := b.ctx.Err(); err != nil {
		return 0, err
	}
	return b.Reader.Read(p)
}
