package health

import (
	"context"
	"time"

	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/internal/portal/health/problem"
)

// OperatorAbsent reports whether the operator's Lease is released or has expired, so that nothing updates the status of
// addons. Unlike a problem, it allows no time for a handover. It is false if that cannot be determined.
func (m *Monitor) OperatorAbsent(ctx context.Context) bool {
	ctx, cancel := context.WithTimeout(ctx, m.o.Timeouts.Problems)
	defer cancel()

	cluster := m.o.Addons.Cluster
	lease, err := m.sources.lease(ctx, client.ObjectKey{Namespace: cluster.Namespace, Name: problem.Operator})
	if err != nil || lease == nil || lease.Spec.RenewTime == nil {
		return false
	}

	released := ptr.Deref(lease.Spec.HolderIdentity, "") == ""
	ttl := time.Duration(ptr.Deref(lease.Spec.LeaseDurationSeconds, 0)) * time.Second
	return released || cluster.Now().Sub(lease.Spec.RenewTime.Time) > ttl
}
