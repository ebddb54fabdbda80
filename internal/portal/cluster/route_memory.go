package cluster

import (
	"log/slog"
	"sync"

	"k8s.io/apimachinery/pkg/types"

	"zaentrum.io/zae/api/v1alpha1"
)

// routeMemory keeps the restrictions of isolated addons in force if an older CRD replaces the installed one. Kubernetes
// then drops the unknown fields on every read, which is the only way for a spec to change without a new generation.
type routeMemory struct {
	mu     sync.Mutex
	routes map[types.UID]knownRoute
}

type knownRoute struct {
	generation int64
	spec       *v1alpha1.Route
	deployed   *v1alpha1.RouteStatus
	dropped    bool // the cluster no longer returns all restrictions of spec
}

// restore adds dropped restrictions to an addon that is about to be cached, until its spec sets or lifts them.
func (m *routeMemory) restore(addon *v1alpha1.ZaentrumAddon, log *slog.Logger) {
	m.mu.Lock()
	defer m.mu.Unlock()
	known := m.routes[addon.UID]
	if known.dropped && addon.Spec.Route == known.spec {
		return // an informer transforms each object of a streamed list twice
	}
	complete := addon.Spec.Route.Inherit(known.spec)
	pruned := known.dropped || known.generation == addon.Generation || known.lostWithNextChange(addon)
	dropped := pruned && !complete.Equal(addon.Spec.Route)
	if dropped {
		addon.Spec.Route = complete
		if addon.Status.Route == nil {
			addon.Status.Route = known.deployed
		} else if known.deployed != nil {
			addon.Status.Route.Route = *addon.DeployedRoute().Inherit(&known.deployed.Effective().Route)
		}
	}
	if dropped && !known.dropped {
		log.Error("the ZaentrumAddon CRD has lost fields of the route, which stay in force only until this server restarts; "+
			"run this release's zae install, then check the route with kubectl", "addon", addon.Name)
	}
	m.routes[addon.UID] = knownRoute{addon.Generation, addon.Spec.Route, addon.Status.Route, dropped}
}

// lostWithNextChange reports whether the next generation lacks a deployed restriction in both its spec and its status,
// although the operator keeps what a spec omits. Replacing a CRD ends the watch, so this may be the first sign of it.
func (k knownRoute) lostWithNextChange(addon *v1alpha1.ZaentrumAddon) bool {
	wasDeployed := k.deployed != nil && k.spec.Equal(&k.deployed.Effective().Route)
	if !wasDeployed || addon.Generation != k.generation+1 {
		return false // a generation in between may have lifted it
	}
	desired := addon.DesiredRoute()
	return !desired.Inherit(k.spec).Equal(desired)
}

func (m *routeMemory) forget(uid types.UID) {
	m.mu.Lock()
	defer m.mu.Unlock()
	delete(m.routes, uid)
}
