package addon

import (
	"context"
	"sync"
	"time"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/engine"
	"zaentrum.io/zae/internal/fault"
)

const (
	defaultFetchWait  = 500 * time.Millisecond
	fetchPollInterval = time.Second
)

// asyncFetcher keeps a slow registry from blocking the reconcile workers. A fetch that takes longer than maxWait
// continues in the background, and the caller gets an engine.Waiting error.
type asyncFetcher struct {
	fetcher Fetcher
	base    context.Context //nolint:containedctx // a fetch outlives the reconcile that started it
	maxWait time.Duration
	now     func() time.Time
	observe func(context.Context) (end func(error))
	running sync.WaitGroup

	mu      sync.Mutex
	pending map[fetchKey]*pendingFetch
}

type fetchKey struct {
	src        v1alpha1.ChartSource
	digestOnly bool
}

type pendingFetch struct {
	done    chan struct{}
	late    chan struct{} // closed after maxWait
	archive *chart.Archive
	err     error
	at      time.Time // completion time
}

func newAsyncFetcher(base context.Context, fetcher Fetcher, maxWait time.Duration, now func() time.Time, observe func(context.Context) func(error)) *asyncFetcher {
	return &asyncFetcher{fetcher: fetcher, base: base, maxWait: maxWait, now: now, observe: observe, pending: map[fetchKey]*pendingFetch{}}
}

func (f *asyncFetcher) Fetch(ctx context.Context, src v1alpha1.ChartSource) (*chart.Archive, error) {
	return f.wait(ctx, fetchKey{src: src})
}

func (f *asyncFetcher) Resolve(ctx context.Context, src v1alpha1.ChartSource) (*chart.Archive, error) {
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
		// The result is consumed; the next call fetches again.
		f.mu.Lock()
		if f.pending[w] == p {
			delete(f.pending, w)
		}
		f.mu.Unlock()
		return p.archive, p.err
	default:
		return nil, &engine.Waiting{Reason: "waiting for the registry of " + displayRef(w.src), After: fetchPollInterval}
	}
}

func (f *asyncFetcher) join(ctx context.Context, w fetchKey) *pendingFetch {
	f.mu.Lock()
	defer f.mu.Unlock()
	for other, p := range f.pending {
		if p.abandoned(f.now()) {
			delete(f.pending, other)
		}
	}
	if p, ok := f.pending[w]; ok {
		return p
	}
	p := &pendingFetch{done: make(chan struct{}), late: make(chan struct{})}
	f.pending[w] = p
	// One timer per fetch, not per caller: otherwise addons polling an unresponsive registry would occupy every worker.
	timer := time.AfterFunc(f.maxWait, func() { close(p.late) })
	f.running.Go(func() {
		defer close(p.done)
		defer timer.Stop()
		defer func() {
			if v := recover(); v != nil {
				p.archive, p.err, p.at = nil, fault.Recovered(v, "chart %s: internal error while fetching", displayRef(w.src)), f.now()
			}
		}()
		end := f.observe(ctx) // ctx only identifies the trace
		get := f.fetcher.Fetch
		if w.digestOnly {
			get = f.fetcher.Resolve
		}
		p.archive, p.err = get(f.base, w.src)
		end(p.err)
		p.at = f.now()
	})
	return p
}

// abandoned reports whether a result has gone unclaimed for a minute.
func (p *pendingFetch) abandoned(now time.Time) bool {
	select {
	case <-p.done:
		return now.Sub(p.at) > time.Minute
	default:
		return false
	}
}

// drain waits for running fetches. Cancel the base context first.
func (f *asyncFetcher) drain() { f.running.Wait() }
