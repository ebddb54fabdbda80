package operator

import (
	"context"
	"sync"
	"time"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/engine"
	"zaentrum.io/zae/internal/fault"
)

// How long a reconcile waits for a registry before it makes room for other addons, by default, and how soon it looks
// again.
const (
	defaultFetchWait  = 500 * time.Millisecond
	fetchPollInterval = time.Second
)

// asyncFetcher lets a slow registry hold up nobody but its own addons: a fetch that takes long goes on by
// itself, and the reconcile that asked for it ends as waiting and asks again.
type asyncFetcher struct {
	fetcher Fetcher
	base    context.Context //nolint:containedctx // of the operator: a fetch outlives the reconcile that started it
	maxWait time.Duration
	now     func() time.Time
	observe func(context.Context) (end func(error)) // of each fetch
	running sync.WaitGroup

	mu      sync.Mutex
	pending map[fetchKey]*pendingFetch
}

// fetchKey is a chart, or only which one it is.
type fetchKey struct {
	src        v1alpha1.ChartSource
	digestOnly bool
}

type pendingFetch struct {
	done    chan struct{}
	late    chan struct{} // closed once it has lasted for as long as anybody waits
	archive *chart.Archive
	err     error
	at      time.Time // when it was done
}

func newAsyncFetcher(base context.Context, fetcher Fetcher, maxWait time.Duration, now func() time.Time, observe func(context.Context) func(error)) *asyncFetcher {
	return &asyncFetcher{fetcher: fetcher, base: base, maxWait: maxWait, now: now, observe: observe, pending: map[fetchKey]*pendingFetch{}}
}

// Fetch answers with the archive, the fault, or an engine.Waiting.
func (f *asyncFetcher) Fetch(ctx context.Context, src v1alpha1.ChartSource) (*chart.Archive, error) {
	return f.wait(ctx, fetchKey{src: src})
}

// Look answers as Fetch does; the archive may be without its bytes.
func (f *asyncFetcher) Look(ctx context.Context, src v1alpha1.ChartSource) (*chart.Archive, error) {
	return f.wait(ctx, fetchKey{src: src, digestOnly: true})
}

func (f *asyncFetcher) wait(ctx context.Context, w fetchKey) (*chart.Archive, error) {
	p := f.join(ctx, w)
	select {
	case <-p.done:
	case <-p.late:
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	select {
	case <-p.done:
		// Whoever comes next starts anew.
		f.mu.Lock()
		if f.pending[w] == p {
			delete(f.pending, w)
		}
		f.mu.Unlock()
		return p.archive, p.err
	default:
		return nil, &engine.Waiting{What: "waiting for the registry of " + displayRef(w.src), After: fetchPollInterval}
	}
}

func (f *asyncFetcher) join(ctx context.Context, w fetchKey) *pendingFetch {
	f.mu.Lock()
	defer f.mu.Unlock()
	for other, p := range f.pending {
		if p.abandoned(f.now()) { // or what nobody comes for would be kept for ever
			delete(f.pending, other)
		}
	}
	if p, ok := f.pending[w]; ok {
		return p
	}
	p := &pendingFetch{done: make(chan struct{}), late: make(chan struct{})}
	f.pending[w] = p
	// Whoever asks for it again does not wait once more: many addons of a registry that is silent would take all workers by
	// turns.
	timer := time.AfterFunc(f.maxWait, func() { close(p.late) })
	f.running.Go(func() {
		defer close(p.done)
		defer timer.Stop()
		defer func() {
			if v := recover(); v != nil {
				p.archive, p.err, p.at = nil, fault.Recovered(v, "the chart of %s: fetching it failed inside zae", displayRef(w.src)), f.now()
			}
		}()
		end := f.observe(ctx) // which is only asked whose fetch it is
		get := f.fetcher.Fetch
		if w.digestOnly {
			get = f.fetcher.Look
		}
		p.archive, p.err = get(f.base, w.src)
		end(p.err)
		p.at = f.now()
	})
	return p
}

// abandoned tells that a fetch was done long ago, and nobody came for it.
func (p *pendingFetch) abandoned(now time.Time) bool {
	select {
	case <-p.done:
		return now.Sub(p.at) > time.Minute
	default:
		return false
	}
}

// drain returns when no fetch is under way any more; the base context must have ended.
func (f *asyncFetcher) drain() { f.running.Wait() }
