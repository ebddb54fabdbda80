package charts

import (
	"context"
	"errors"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/engine"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/fault"
)

// gated is a Fetcher that blocks until its gate is closed.
type gated struct {
	gate      chan struct{}
	mu        sync.Mutex
	requested int
}

func (g *gated) Resolve(ctx context.Context, src v1alpha1.ChartSource) (*chart.Archive, error) {
	return g.Fetch(ctx, src)
}

func (g *gated) Fetch(ctx context.Context, _ v1alpha1.ChartSource) (*chart.Archive, error) {
	g.mu.Lock()
	g.requested++
	g.mu.Unlock()
	select {
	case <-g.gate:
		return &chart.Archive{Digest: "x"}, nil
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

func TestAsyncFetcher_ContinuesInBackground(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		g := &gated{gate: make(chan struct{})}
		var mu sync.Mutex
		at := time.Unix(0, 0)
		ctx, cancel := context.WithCancel(t.Context())
		f := NewAsync(ctx, g, DefaultWait, func() time.Time {
			mu.Lock()
			defer mu.Unlock()
			return at
		}, unwatched)
		defer f.Wait()
		defer cancel()
		src := v1alpha1.ChartSource{Ref: "oci://registry.example.org/example", Version: "1"}
		_, err := f.Fetch(t.Context(), src)
		var waiting *engine.Waiting
		if !errors.As(err, &waiting) || waiting.Reason != "waiting for the registry of oci://registry.example.org/example 1" {
			t.Fatalf("got %v", err)
		}
		// A second call returns immediately.
		begun := time.Now()
		if _, err := f.Fetch(t.Context(), src); !errors.As(err, &waiting) || time.Since(begun) > 0 {
			t.Errorf("waited another %v: %v", time.Since(begun), err)
		}
		// The fetch continues in the background, and the next call gets its result.
		close(g.gate)
		synctest.Wait()
		if a, err := f.Fetch(t.Context(), src); err != nil || a.Digest != "x" || g.requested != 1 {
			t.Errorf("%v, %v, asked %d times", a, err, g.requested)
		}
		// That result is consumed, so this starts a fetch whose result stays unclaimed.
		g.gate = make(chan struct{})
		if _, err := f.Fetch(t.Context(), src); !errors.As(err, &waiting) {
			t.Errorf("got %v after the result was consumed, want a new pending fetch", err)
		}
		close(g.gate)
		synctest.Wait()
		mu.Lock()
		at = at.Add(2 * time.Minute)
		mu.Unlock()
		// Any fetch drops it, which shows once the clock is set back.
		if _, err := f.Fetch(t.Context(), v1alpha1.ChartSource{Ref: "oci://registry.example.org/other", Version: "1"}); err != nil {
			t.Fatal(err)
		}
		mu.Lock()
		at = time.Unix(0, 0)
		mu.Unlock()
		if _, err := f.Fetch(t.Context(), src); err != nil || g.requested != 4 {
			t.Errorf("got %v and %d requests, want the expired result to be fetched again in a fourth", err, g.requested)
		}
	})
}

// brokenFetcher panics.
type brokenFetcher struct{}

func (brokenFetcher) Fetch(context.Context, v1alpha1.ChartSource) (*chart.Archive, error) {
	panic("hunter2")
}

func (b brokenFetcher) Resolve(ctx context.Context, src v1alpha1.ChartSource) (*chart.Archive, error) {
	return b.Fetch(ctx, src)
}

func TestAsyncFetcher_RecoversPanic(t *testing.T) {
	t.Parallel()
	f := NewAsync(t.Context(), brokenFetcher{}, time.Minute, time.Now, unwatched)
	defer f.Wait()
	src := v1alpha1.ChartSource{Ref: "oci://registry.example.org/example", Version: "1"}
	_, err := f.Fetch(t.Context(), src)
	p, ok := errors.AsType[*fault.Panic](err)
	if !ok || fault.CodeOf(err) != fault.Internal || !strings.Contains(p.Stack, "brokenFetcher.Fetch") {
		t.Fatalf("got %v", err)
	}
	if all := err.Error() + p.Error() + p.Stack; strings.Contains(all, "hunter2") {
		t.Errorf("the panic value leaked: %s", all)
	}
}

func unwatched(context.Context) func(error) { return func(error) {} }
