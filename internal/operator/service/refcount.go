package service

import (
	"context"
	"slices"
	"sync"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	services "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/capability"
	"zaentrum.io/zae/internal/serviceplan"
)

// capabilityInUse asks the API server whether a service or request needs a capability directly. It guards every uninstall.
func (r *reconciler) capabilityInUse(ctx context.Context, id string) (bool, error) {
	for _, kind := range kindsUsing(id) {
		all, err := listServices(ctx, r.live, kind)
		needs := func(s *services.Service) bool { return slices.Contains(serviceplan.UsedCapabilities(s), id) }
		if err != nil || slices.ContainsFunc(all, needs) {
			return true, err
		}
	}
	requests, err := listRequests(ctx, r.live, id)
	return len(requests) > 0 || err != nil, err
}

func kindsUsing(id string) []services.Kind {
	if id == serviceplan.BackupPlugin {
		return []services.Kind{services.KindPostgres}
	}
	return slices.DeleteFunc(services.Kinds(), func(kind services.Kind) bool { return serviceplan.Capability(kind) != id })
}

func consumerName(kind services.Kind, o metav1.Object) string {
	return o.GetNamespace() + "/" + kind.Alias() + "/" + o.GetName()
}

// directConsumers lists the cached services and requests that need a capability.
func (r *reconciler) directConsumers(ctx context.Context, id string) (names []string, _ error) {
	for _, kind := range kindsUsing(id) {
		list := newList(kind)
		if err := r.shard.Cache.List(ctx, list, using(capabilityKey(id)), client.UnsafeDisableDeepCopy); err != nil {
			return nil, err
		}
		for i := range list.Items {
			names = append(names, consumerName(kind, &list.Items[i]))
		}
	}
	requests, err := listRequests(ctx, r.shard.Cache, id)
	return append(names, requests...), err
}

// allConsumers is like directConsumers, but also includes the services that need a capability as a prerequisite. The
// result is sorted.
func (r *reconciler) allConsumers(ctx context.Context, id string) (names []string, _ error) {
	for _, d := range r.catalog.Capabilities {
		if !slices.Contains(r.catalog.WithPrerequisites(d.ID), id) {
			continue
		}
		if s, err := r.installer.Status(ctx, d.ID); d.ID != id && err == nil && s.Provenance == capability.Adopted {
			continue
		}
		direct, err := r.directConsumers(ctx, d.ID)
		if err != nil {
			return nil, err
		}
		names = append(names, direct...)
	}
	slices.Sort(names)
	return slices.Compact(names), nil
}

// settleTime is how long a count must be stable before it is copied to the services.
const settleTime = 5 * time.Second

// consumerCounts debounces the capability consumer counts shown in each service's status. Without it, creating n
// services would cause n² status updates. The counts are only informational.
type consumerCounts struct{ byID sync.Map }

type consumerCount struct {
	settled, latest int32
	since           time.Time
}

func (c *consumerCounts) load(id string) consumerCount {
	v, _ := c.byID.Load(id)
	count, _ := v.(consumerCount)
	return count
}

func (c *consumerCounts) settled(id string) int32 { return c.load(id).settled }

// observe records the current count. It returns when to call it again, and whether the settled count changed.
func (c *consumerCounts) observe(id string, n int32, now time.Time) (wait time.Duration, changed bool) {
	count := c.load(id)
	if n != count.latest {
		count.latest, count.since = n, now
	}
	if wait = max(count.since.Add(settleTime).Sub(now), 0); wait == 0 {
		changed, count.settled = count.settled != n, n
	}
	c.byID.Store(id, count)
	return wait, changed
}
