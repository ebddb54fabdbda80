package health

import (
	"context"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/internal/portal/health/problem"
)

// ServicesControllerDown reports whether the Lease of the services controller shows that it has stopped. It is false if
// that cannot be determined.
func (m *Monitor) ServicesControllerDown(ctx context.Context) bool {
	if m.o.ServicesNamespace == "" {
		return false
	}
	ctx, cancel := context.WithTimeout(ctx, m.o.Timeouts.Problems)
	defer cancel()
	lease, err := m.sources.lease(ctx, client.ObjectKey{Namespace: m.o.ServicesNamespace, Name: problem.ServicesController})
	if err != nil || lease == nil {
		return false
	}
	return problem.ControllerDown(lease, m.o.Addons.Cluster.Now())
}
