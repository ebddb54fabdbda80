package charts

import (
	"context"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/operator"
)

// Prefetcher fills a standby replica's chart cache, so that it can take over during a registry outage.
type Prefetcher struct {
	Cache    *operator.Cache
	Live     client.Reader
	Charts   Fetcher
	Elected  <-chan struct{}
	Interval time.Duration
}

// NeedLeaderElection implements manager.LeaderElectionRunnable.
func (s *Prefetcher) NeedLeaderElection() bool { return false }

// Start prefetches until this replica is elected or ctx is canceled.
func (s *Prefetcher) Start(ctx context.Context) error {
	previous := map[v1alpha1.AppliedChart]bool{}
	for pause := time.Second; ; {
		select {
		case <-ctx.Done():
			return nil
		case <-s.Elected:
			return nil
		case <-time.After(pause):
		}
		if usable, _ := s.Cache.Usable(); usable {
			previous = s.fetch(ctx, previous)
			pause = s.Interval
		}
	}
}

// fetch fetches the deployed charts that are not in previous, and returns all that are now cached.
func (s *Prefetcher) fetch(ctx context.Context, previous map[v1alpha1.AppliedChart]bool) map[v1alpha1.AppliedChart]bool {
	cached := map[v1alpha1.AppliedChart]bool{}
	var list v1alpha1.ZaentrumAddonList
	if err := s.Cache.List(ctx, &list, client.UnsafeDisableDeepCopy); err != nil {
		return previous
	}
	for i := range list.Items {
		deployed := list.Items[i].Status.LastAppliedChart
		if deployed == nil || cached[*deployed] || chart.IsInternal(deployed.Ref) {
			continue
		}
		if !previous[*deployed] {
			if err := s.fetchDeployed(ctx, &list.Items[i]); err != nil {
				continue // the leader reports fetch errors
			}
		}
		cached[*deployed] = true
	}
	return cached
}

func (s *Prefetcher) fetchDeployed(ctx context.Context, a *v1alpha1.ZaentrumAddon) error {
	src, err := new(URLs).Restore(ctx, s.Live, a, v1alpha1.ChartSource(*a.Status.LastAppliedChart))
	if err != nil {
		return err
	}
	_, err = s.Charts.Fetch(chart.WithOrigins(ctx, chart.OriginsOf(a)), src)
	return err
}
