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

func TestAWriteThatWasSentIsFinished(t *testing.T) {
	t.Parallel()
	// slow answers after a time, unless the request ends before.
	slow := func(answers time.Duration) http.RoundTripper {
		return drainWrites(drainTimeout)(roundTripper(func(r *http.Request) (*http.Response, error) {
			select {
			case <-time.After(answers):
				return &http.Response{StatusCode: http.StatusOK, Body: io.NopCloser(&bound{r.Context(), strings.NewReader("done")})}, nil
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
		answers     time.Duration
		took        time.Duration
		err         error
	}{
		"a write":                    {http.MethodPatch, "/", ended, 3 * time.Second, 3 * time.Second, nil},
		"one that nobody answers":    {http.MethodPost, "/", ended, time.Hour, time.Second + drainTimeout, context.Canceled},
		"a read":                     {http.MethodGet, "/", ended, 3 * time.Second, time.Second, context.Canceled},
		"one that only tries":        {http.MethodPatch, "/?dryRun=All", ended, 3 * time.Second, time.Second, context.Canceled},
		"one that has a deadline":    {http.MethodDelete, "/", deadline, 3 * time.Second, time.Second, context.DeadlineExceeded},
		"one that is answered first": {http.MethodPut, "/", ended, time.Millisecond, time.Millisecond, nil},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) { // which fails when something goes on
				begun := time.Now()
				r, err := http.NewRequestWithContext(c.ctx(context.Background(), time.Second), c.method, "https://example.org"+c.url, http.NoBody)
				if err != nil {
					t.Fatal(err)
				}
				answer, err := slow(c.answers).RoundTrip(r)
				if took := time.Since(begun); took != c.took || !errors.Is(err, c.err) {
					t.Fatalf("after %s: %v", took, err)
				}
				if err != nil {
					return
				}
				text, err := io.ReadAll(answer.Body)
				if string(text) != "done" || err != nil {
					t.Errorf("the answer is %q: %v", text, err)
				}
				if err := answer.Body.Close(); err != nil {
					t.Error(err)
				}
			})
		})
	}
	t.Run("nothing is sent by one that has ended", func(t *testing.T) {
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

// bound is what can be read while a context lasts, as the body of an answer.
type bound struct {
	ctx context.Context
	io.Reader
}

func (b *bound) Read(p []byte) (int, error) {
	if err := b.ctx.Err(); err != nil {
		return 0, err
	}
	return b.Reader.Read(p)
}
