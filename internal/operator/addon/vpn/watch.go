package vpn

import (
	networkingv1 "k8s.io/api/networking/v1"
	"k8s.io/apimachinery/pkg/types"
	networkingclient "k8s.io/client-go/kubernetes/typed/networking/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/informer"
)

// Policies reads and writes the addons' policies. It has its own informer, so that addons without VPN pods work even if
// the operator has no permission for NetworkPolicies.
type Policies struct {
	client networkingclient.NetworkPoliciesGetter
	live   client.Reader
	cache  *informer.Informer[*networkingv1.NetworkPolicy]
}

// New returns Policies that watch namespace, or all namespaces if it is empty, while mgr is the leader.
func New(mgr manager.Manager, namespace string) (*Policies, error) {
	c, err := networkingclient.NewForConfigAndClient(mgr.GetConfig(), mgr.GetHTTPClient())
	if err != nil {
		return nil, err
	}
	labeled := informer.Select(c.NetworkPolicies(namespace), v1alpha1.LabelAddon, "")
	cache := informer.New(labeled, informer.Options[*networkingv1.NetworkPolicy]{Name: "networkpolicies"})
	return &Policies{client: c, live: mgr.GetAPIReader(), cache: cache}, mgr.Add(cache)
}

// Source enqueues the addon of a policy that changes.
func (p *Policies) Source(addonOf handler.MapFunc) source.Source {
	return &source.Informer{Informer: p.cache, Handler: handler.EnqueueRequestsFromMapFunc(addonOf)}
}

// Version returns the resource version of an addon's cached policy, or "" if there is none.
func (p *Policies) Version(addon types.NamespacedName) string {
	if policy := p.cached(addon); policy != nil {
		return policy.ResourceVersion
	}
	return ""
}

func (p *Policies) cached(addon types.NamespacedName) *networkingv1.NetworkPolicy {
	if policy := p.cache.Get(addon.Namespace, v1alpha1.VPNPolicyName(addon.Name)); policy != nil && belongsTo(policy, addon.Name) {
		return policy
	}
	return nil
}
