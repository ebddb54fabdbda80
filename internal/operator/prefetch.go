package operator

import (
	"context"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
)

// prefetcher fetches the charts of what runs while another operator leads. This one may have to go on while a registry is away,
// and has only those charts at hand that it fetched itself.
type prefetcher struct {
	addons  client.Reader
	cache   *Cache
	charts  Fetcher
	elected <-chan struct{}
	every   time.Duration
}

// NeedLeaderElection is false: it is for those who do not lead.
func (s *prefetcher) NeedLeaderElection() bool { return false }

// Start fetches until this operator leads, or the context ends.
func (s *prefetcher) Start(ctx context.Context) error {
	previous := map[v1alpha1.AppliedChart]bool{}
	for pause := minRBACRetry; ; {
		select {
		case <-ctx.Done():
			return nil
		case <-s.elected:
			return nil
		case <-time.After(pause):
		}
		if usable, _ := s.cache.Usable(); usable {
			previous = s.fetch(ctx, previous)
			pause = s.every
		}
	}
}

// fetch has the charts at hand of all that runs. It answers with those that are, and asks nothing about those that were.
func (s *prefetcher) fetch(ctx context.Context, previous map[v1alpha1.AppliedChart]bool) map[v1alpha1.AppliedChart]bool {
	cached := map[v1alpha1.AppliedChart]bool{}
	var list v1alpha1.ZaentrumAddonList
	if err := s.addons.List(ctx, &list, client.UnsafeDisableDeepCopy); err != nil {
		return previous // the next time
	}
	for i := range list.Items {
		deployed := list.Items[i].Status.LastAppliedChart
		if deployed == nil || cached[*deployed] {
			continue
		}
		if !previous[*deployed] {
			if _, err := s.charts.Fetch(ctx, v1alpha1.ChartSource{Ref: deployed.Ref, Version: deployed.Version, Digest: deployed.Digest}); err != nil {
				continue // whoever leads tells of it
			}
		}
		cached[*deployed] = true
	}
	return cached
}
