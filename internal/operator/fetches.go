package operator

import (
	"context"
	"errors"
	"maps"
	"sync"
	"time"

	"zaentrum.io/zae/internal/base/async"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/fault"
)

// ErrFetchPending means that a fetch continues in the background.
var ErrFetchPending = errors.New("the fetch has not finished")

// Fetches keeps a slow registry from blocking the reconcile workers. Callers with the same key share one fetch.
type Fetches[K comparable] struct {
	Context context.Context // of the fetches, which outlive the reconciles that start them
	MaxWait time.Duration
	// TTL and FailureTTL are how long a result is kept. With Once, it is also dropped as soon as it has been returned.
	TTL, FailureTTL time.Duration
	Once            bool
	Now             func() time.Time

	running sync.WaitGroup
	mu      sync.Mutex
	all     map[K]*fetch
}

type fetch struct {
	// deadline is per fetch, not per caller: otherwise callers that poll a slow registry would occupy every worker.
	deadline time.Time

	done    chan struct{} // closed once the fields below are set
	archive *chart.Archive
	err     error
	expires time.Time
}

// Do returns the result of get, or ErrFetchPending once MaxWait has passed since it started. name describes the chart.
func (f *Fetches[K]) Do(ctx context.Context, key K, name string, get func(context.Context) (*chart.Archive, error)) (*chart.Archive, error) {
	p := f.join(key, name, get)
	select {
	case <-p.done:
	case <-time.After(time.Until(p.deadline)):
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	if !async.IsClosed(p.done) {
		return nil, ErrFetchPending
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.Once && f.all[key] == p {
		delete(f.all, key)
	}
	return p.archive, p.err
}

func (f *Fetches[K]) join(key K, name string, get func(context.Context) (*chart.Archive, error)) *fetch {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.all == nil {
		f.all = map[K]*fetch{}
	}
	maps.DeleteFunc(f.all, func(_ K, p *fetch) bool { return async.IsClosed(p.done) && f.Now().After(p.expires) })
	if p := f.all[key]; p != nil {
		return p
	}
	p := &fetch{deadline: time.Now().Add(f.MaxWait), done: make(chan struct{})}
	f.all[key] = p
	f.running.Go(func() {
		defer close(p.done)
		defer func() {
			if v := recover(); v != nil {
				p.err = fault.Recovered(v, "chart %s: internal error while fetching", name)
			}
			if p.expires = f.Now().Add(f.TTL); p.err != nil {
				p.expires = f.Now().Add(f.FailureTTL)
			}
		}()
		p.archive, p.err = get(f.Context)
	})
	return p
}

// Wait waits for the running fetches. Cancel Context first.
func (f *Fetches[K]) Wait() { f.running.Wait() }
