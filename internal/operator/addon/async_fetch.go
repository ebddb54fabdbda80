package addon

import (
	"context"
	"errors"
	"time"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/engine"
	"zaentrum.io/zae/internal/operator"
)

const (
	defaultFetchWait  = 500 * time.Millisecond
	fetchPollInterval = time.Second
)

// asyncFetcher returns an engine.Waiting error for a fetch that continues in the background. Each result is returned
// once, and expires if it goes unclaimed for a minute.
type asyncFetcher struct {
	operator.Fetches[fetchKey]
	fetcher Fetcher
	observe func(context.Context) (end func(error))
}

type fetchKey struct {
	src        v1alpha1.ChartSource
	digestOnly bool
}

func newAsyncFetcher(base context.Context, fetcher Fetcher, maxWait time.Duration, now func() time.Time, observe func(context.Context) func(error)) *asyncFetcher {
	return &asyncFetcher{
		Fetches: operator.Fetches[fetchKey]{Context: base, MaxWait: maxWait, TTL: time.Minute, FailureTTL: time.Minute, Once: true, Now: now},
		fetcher: fetcher, observe: observe,
	}
}

func (f *asyncFetcher) Fetch(ctx context.Context, src v1alpha1.ChartSource) (*chart.Archive, error) {
	return f.get(ctx, fetchKey{src: src}, f.fetcher.Fetch)
}

func (f *asyncFetcher) Resolve(ctx context.Context, src v1alpha1.ChartSource) (*chart.Archive, error) {
	return f.get(ctx, fetchKey{src: src, digestOnly: true}, f.fetcher.Resolve)
}

func (f *asyncFetcher) get(ctx context.Context, key fetchKey, fetch func(context.Context, v1alpha1.ChartSource) (*chart.Archive, error)) (*chart.Archive, error) {
	name := displayRef(key.src)
	archive, err := f.Do(ctx, key, name, func(background context.Context) (*chart.Archive, error) {
		end := f.observe(ctx) // ctx only identifies the trace
		archive, err := fetch(background, key.src)
		end(err)
		return archive, err
	})
	if errors.Is(err, operator.ErrFetchPending) {
		return nil, &engine.Waiting{Reason: "waiting for the registry of " + name, After: fetchPollInterval}
	}
	return archive, err
}
