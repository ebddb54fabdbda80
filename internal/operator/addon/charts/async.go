// Package charts fetches charts for the addon controller without blocking it. It stores the charts that have no registry,
// and chart URLs that have a query.
package charts

import (
	"context"
	"errors"
	"time"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/engine"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/operator"
)

const (
	// DefaultWait is how long a reconcile waits for a fetch by default.
	DefaultWait       = 500 * time.Millisecond
	fetchPollInterval = time.Second
)

// Fetcher fetches chart archives. *registry.Fetcher implements it.
type Fetcher interface {
	engine.Fetcher
	// Resolve is like Fetch, but may omit the archive's bytes.
	Resolve(ctx context.Context, src v1alpha1.ChartSource) (*chart.Archive, error)
}

// Async returns an engine.Waiting error for a fetch that continues in the background. Each result is returned
// once, and expires if it goes unclaimed for a minute.
type Async struct {
	operator.Fetches[fetchKey]
	fetcher Fetcher
	observe func(context.Context) (end func(error))
}

type fetchKey struct {
	src        v1alpha1.ChartSource
	origin     chart.Origin
	stored     string
	digestOnly bool
}

// NewAsync returns an Async whose fetches run until base is canceled. observe is called for each fetch.
func NewAsync(base context.Context, fetcher Fetcher, maxWait time.Duration, now func() time.Time, observe func(context.Context) func(error)) *Async {
	return &Async{
		Context: base, MaxWait: maxWait, TTL: time.Minute, FailureTTL: time.Minute, Once: true, Now: now,
		fetcher: fetcher,
		observe: observe,
	}
}

// Fetch implements Fetcher.
func (f *Async) Fetch(ctx context.Context, src v1alpha1.ChartSource) (*chart.Archive, error) {
	return f.get(ctx, fetchKey{src: src}, f.fetcher.Fetch)
}

// Resolve implements Fetcher.
func (f *Async) Resolve(ctx context.Context, src v1alpha1.ChartSource) (*chart.Archive, error) {
	return f.get(ctx, fetchKey{src: src, digestOnly: true}, f.fetcher.Resolve)
}

func (f *Async) get(ctx context.Context, key fetchKey, fetch func(context.Context, v1alpha1.ChartSource) (*chart.Archive, error)) (*chart.Archive, error) {
	name := DisplayRef(key.src)
	origins := chart.OriginsIn(ctx)
	key.origin = origins.Of(key.src.Ref)
	key.stored = chart.StoredIn(ctx)
	archive, err := f.Do(ctx, key, name, func(background context.Context) (*chart.Archive, error) {
		end := f.observe(ctx) // ctx only identifies the trace
		archive, err := fetch(chart.WithStored(chart.WithOrigins(background, origins), key.stored), key.src)
		end(err)
		return archive, err
	})
	if errors.Is(err, operator.ErrFetchPending) {
		return nil, &engine.Waiting{Reason: "waiting for the registry of " + name, After: fetchPollInterval}
	}
	return archive, err
}

// DisplayRef formats a chart source without its URL query, which may contain credentials.
func DisplayRef(src v1alpha1.ChartSource) string {
	ref, err := chart.ParseReference(src.Ref)
	if err != nil {
		return "the chart"
	}
	if ref.Scheme == chart.SchemeHTTPS {
		return ref.String()
	}
	return ref.String() + " " + src.Version
}
