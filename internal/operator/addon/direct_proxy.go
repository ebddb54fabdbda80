package addon

import (
	"context"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply"
)

// onlyProxyConnects returns apply.Cluster.OnlyProxyConnects for the namespace of Options.DirectProxy.
func onlyProxyConnects(cache client.Reader, namespace string) func(apply.Owner) bool {
	return func(owner apply.Owner) bool {
		if owner.Namespace != namespace {
			return false
		}
		var addon v1alpha1.ZaentrumAddon
		key := client.ObjectKey{Namespace: owner.Namespace, Name: owner.Name}
		if err := cache.Get(context.Background(), key, &addon, client.UnsafeDisableDeepCopy); err != nil {
			return false
		}
		return !hasPeers(addon.DeployedRoute()) && !hasPeers(addon.DesiredRoute())
	}
}

func hasPeers(route *v1alpha1.Route) bool { return route != nil && len(route.Peers) > 0 }
