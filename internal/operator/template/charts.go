package template

import (
	"context"
	"errors"
	"time"

	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/operator"
	"zaentrum.io/zae/internal/template"
)

const (
	pullWait      = time.Second // after this, instances requeue instead of occupying a worker
	pullTTL       = time.Minute
	failedPullTTL = 5 * time.Second
)

// sharedCharts lets all instances share one pull, and keeps a slow registry from blocking unrelated instances.
type sharedCharts struct {
	operator.Fetches[[4]string]
	fetcher template.Charts
}

func newSharedCharts(ctx context.Context, fetcher template.Charts) *sharedCharts {
	return &sharedCharts{operator.Fetches[[4]string]{Context: ctx, MaxWait: pullWait, TTL: pullTTL, FailureTTL: failedPullTTL, Now: time.Now}, fetcher}
}

func (c *sharedCharts) FetchFromRepository(ctx context.Context, repository, name, version, digest string) (*chart.Archive, error) {
	archive, err := c.Do(ctx, [4]string{repository, name, version, digest}, name, func(ctx context.Context) (*chart.Archive, error) {
		return c.fetcher.FetchFromRepository(ctx, repository, name, version, digest)
	})
	if errors.Is(err, operator.ErrFetchPending) {
		return nil, loadingError{waitingError("waiting for the registry of chart " + name)}
	}
	return archive, err
}

// instanceCharts fetches the chart of one render. It keeps the instance's deployed archive in use if the trust policy
// refuses it.
type instanceCharts struct {
	shared   template.Charts
	deployed string
	fetched  fetchedChart
}

// fetchedChart is zero for a template without a chart.
type fetchedChart struct{ digest, warning string }

func (c *instanceCharts) FetchFromRepository(ctx context.Context, repository, name, version, digest string) (*chart.Archive, error) {
	archive, err := chart.FetchMaintained(digest, c.deployed, func(digest string) (*chart.Archive, error) {
		return c.shared.FetchFromRepository(ctx, repository, name, version, digest)
	})
	if err != nil {
		return nil, err
	}
	c.fetched = fetchedChart{archive.Digest, archive.TrustWarning()}
	return archive, nil
}
