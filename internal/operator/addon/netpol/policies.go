// Package netpol manages the NetworkPolicies of addons, and checks whether the cluster enforces them.
//
// A policy has no owner reference, because the garbage collector would delete it while the pods of a removed addon
// are still terminating. [Policies.Release] deletes it instead.
package netpol

import (
	"context"

	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	networkingclient "k8s.io/client-go/kubernetes/typed/networking/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/informer"
)

// Policies reads and writes the addons' policies. It has its own informer, so that addons without a policy work even if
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
func (p *Policies) Version(addon types.NamespacedName, kind Kind) string {
	if policy := p.cached(addon, kind); policy != nil {
		return policy.ResourceVersion
	}
	return ""
}

// UpToDate reports whether the cache is current and Ensure would not change the cached policy.
func (p *Policies) UpToDate(addon types.NamespacedName, kind Kind, spec networkingv1.NetworkPolicySpec) bool {
	policy := p.cached(addon, kind)
	return p.cache.Current() && policy != nil && policy.DeletionTimestamp == nil &&
		equality.Semantic.DeepEqual(policy, withSpec(policy, addon.Name, spec))
}

func (p *Policies) cached(addon types.NamespacedName, kind Kind) *networkingv1.NetworkPolicy {
	if policy := p.cache.Get(addon.Namespace, kind.name(addon.Name)); policy != nil && belongsTo(policy, addon.Name) {
		return policy
	}
	return nil
}

// Ensure creates or repairs an addon's policy, and returns its resource version. It does not rely on the cache. It
// replaces the whole spec, because server-side apply would keep a label that another manager added to the selector.
func (p *Policies) Ensure(ctx context.Context, addon types.NamespacedName, kind Kind, spec networkingv1.NetworkPolicySpec) (string, error) {
	policies := p.client.NetworkPolicies(addon.Namespace)
	name := kind.name(addon.Name)
	live, err := policies.Get(ctx, name, metav1.GetOptions{})
	switch {
	case apierrors.IsNotFound(err):
		live = &networkingv1.NetworkPolicy{Name: name}
	case err != nil:
		return "", apply.RequestError(err, "get NetworkPolicy/%s", name)
	case !belongsTo(live, addon.Name) || live.DeletionTimestamp != nil:
		return "", fault.New(fault.Cluster, "NetworkPolicy/%s is terminating or does not belong to this addon", name).
			WithHint("the addon is not applied until it is deleted")
	}
	switch desired := withSpec(live, addon.Name, spec); {
	case live.UID == "":
		live, err = policies.Create(ctx, desired, metav1.CreateOptions{FieldManager: v1alpha1.FieldManager})
	case !equality.Semantic.DeepEqual(live, desired):
		live, err = policies.Update(ctx, desired, metav1.UpdateOptions{FieldManager: v1alpha1.FieldManager})
	}
	if apierrors.IsConflict(err) {
		return "", err
	}
	if err != nil {
		return "", apply.RequestError(err, "apply NetworkPolicy/%s", name)
	}
	return live.ResourceVersion, nil
}

// withSpec returns the desired state of a policy.
func withSpec(live *networkingv1.NetworkPolicy, addon string, spec networkingv1.NetworkPolicySpec) *networkingv1.NetworkPolicy {
	desired := live.DeepCopy()
	desired.Spec = spec
	desired.OwnerReferences = nil
	metav1.SetMetaDataLabel(&desired.ObjectMeta, v1alpha1.LabelAddon, addon)
	metav1.SetMetaDataLabel(&desired.ObjectMeta, v1alpha1.LabelManagedBy, v1alpha1.ManagedBy)
	return desired
}

func belongsTo(policy *networkingv1.NetworkPolicy, addon string) bool {
	if ref := metav1.GetControllerOf(policy); ref != nil { // the platform's operator may have set one
		return ref.Kind == v1alpha1.KindZaentrumAddon && ref.Name == addon
	}
	return policy.Labels[v1alpha1.LabelAddon] == addon || policy.Spec.PodSelector.MatchLabels[v1alpha1.LabelAddon] == addon
}

// Release deletes an addon's policy unless it selects a pod that may still run and needs it. It reports whether the
// policy is gone. The caller must make sure that no workload can create such a pod.
func (p *Policies) Release(ctx context.Context, addon types.NamespacedName, kind Kind, needs func(*corev1.Pod) bool) (bool, error) {
	policy := p.cached(addon, kind)
	if policy == nil {
		return true, nil
	}
	var pods corev1.PodList
	if err := p.live.List(ctx, &pods, client.InNamespace(addon.Namespace), client.MatchingLabels(kind.podLabels(addon.Name))); err != nil {
		return false, apply.RequestError(err, "list the pods of NetworkPolicy/%s", policy.Name)
	}
	for i := range pods.Items {
		pod := &pods.Items[i]
		finished := pod.Status.Phase == corev1.PodSucceeded || pod.Status.Phase == corev1.PodFailed
		if !finished && needs(pod) {
			return false, nil
		}
	}
	err := p.client.NetworkPolicies(addon.Namespace).Delete(ctx, policy.Name, *metav1.NewPreconditionDeleteOptions(string(policy.UID)))
	if client.IgnoreNotFound(err) != nil {
		return false, apply.RequestError(err, "delete NetworkPolicy/%s", policy.Name)
	}
	return true, nil
}
