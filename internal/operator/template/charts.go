package template

import (
	"context"
	"maps"
	"sync"
	"time"

	"zaentrum.io/zae/internal/async"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/template"
)

const (
	pullWait      = time.Second // after this, instances requeue instead of occupying a worker
	pullTTL       = time.Minute
	failedPullTTL = 5 * time.Second
)

// sharedCharts lets all instances share one pull, and keeps a slow registry from blocking unrelated instances.
type sharedCharts struct {
	base    context.Context
	fetcher template.Charts
	running sync.WaitGroup

	mu    sync.Mutex
	pulls map[[4]string]*pull
}

type pull struct {
	started time.Time
	done    chan struct{} // closed once the fields below are set
	archive *chart.Archive
	err     error
	expires time.Time
}

func (c *sharedCharts) FetchFromRepository(ctx context.Context, repository, name, version, digest string) (*chart.Archive, error) {
	key := [4]string{repository, name, version, digest}
	c.mu.Lock()
	maps.DeleteFunc(c.pulls, func(_ [4]string, p *pull) bool { return async.IsClosed(p.done) && time.Now().After(p.expires) })
	p := c.pulls[key]
	if p == nil {
		p = &pull{started: time.Now(), done: make(chan struct{})}
		c.pulls[key] = p
		c.running.Go(func() {
			defer close(p.done)
			ttl := pullTTL
			if p.archive, p.err = c.fetcher.FetchFromRepository(c.base, repository, name, version, digest); p.err != nil {
				ttl = failedPullTTL
			}
			p.expires = time.Now().Add(ttl)
		})
	}
	c.mu.Unlock()

	select {
	case <-p.done:
	case <-ctx.Done():
	case <-time.After(time.Until(p.started.Add(pullWait))):
	}
	if !async.IsClosed(p.done) {
		return nil, waitingError("waiting for the registry of chart " + name)
	}
	return p.archive, p.err
}
