// Package vpn manages the NetworkPolicy that lets an addon's VPN pods connect only to destinations inside the cluster.
//
// The policy has no owner reference, because the garbage collector would delete it while the pods of a removed addon
// are still terminating. [Policies.Release] deletes it instead.
package vpn

import (
	"context"
	"net/netip"
	"slices"

	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apply"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/manifest"
)

// Used reports whether any pod template opts in to the VPN.
func Used(objects manifest.Set) bool {
	return slices.ContainsFunc(objects, func(o manifest.Object) bool {
		label, _, _ := unstructured.NestedString(o.Tree, "spec", "template", "metadata", "labels", v1alpha1.LabelVPN)
		return label == "true"
	})
}

func podLabels(addon string) map[string]string {
	return map[string]string{v1alpha1.LabelAddon: addon, v1alpha1.LabelVPN: "true"}
}

// policySpec allows egress to cidrs only. If no CIDR is valid, the spec has no egress rule, since an empty rule would
// allow everything.
func policySpec(addon string, cidrs []string) networkingv1.NetworkPolicySpec {
	spec := networkingv1.NetworkPolicySpec{
		PodSelector: metav1.LabelSelector{MatchLabels: podLabels(addon)},
		PolicyTypes: []networkingv1.PolicyType{networkingv1.PolicyTypeEgress},
	}
	var peers []networkingv1.NetworkPolicyPeer
	for _, cidr := range cidrs {
		if p, err := netip.ParsePrefix(cidr); err == nil {
			peers = append(peers, networkingv1.NetworkPolicyPeer{IPBlock: &networkingv1.IPBlock{CIDR: p.Masked().String()}})
		}
	}
	if len(peers) > 0 {
		spec.Egress = []networkingv1.NetworkPolicyEgressRule{{To: peers}}
	}
	return spec
}

// Ensure creates or repairs an addon's policy, and returns its resource version. It does not rely on the cache. It
// replaces the whole spec, because server-side apply would keep a label that another manager added to the selector.
func (p *Policies) Ensure(ctx context.Context, addon types.NamespacedName, cidrs []string) (string, error) {
	policies, name := p.client.NetworkPolicies(addon.Namespace), v1alpha1.VPNPolicyName(addon.Name)
	live, err := policies.Get(ctx, name, metav1.GetOptions{})
	switch {
	case apierrors.IsNotFound(err):
		live = &networkingv1.NetworkPolicy{ObjectMeta: metav1.ObjectMeta{Name: name}}
	case err != nil:
		return "", apply.RequestError(err, "get NetworkPolicy/%s", name)
	case !belongsTo(live, addon.Name) || live.DeletionTimestamp != nil:
		return "", fault.New(fault.Cluster, "NetworkPolicy/%s is terminating or does not belong to this addon", name).
			WithHint("pods that use the VPN are not applied until it is deleted")
	}
	desired := live.DeepCopy()
	desired.Spec, desired.OwnerReferences = policySpec(addon.Name, cidrs), nil
	metav1.SetMetaDataLabel(&desired.ObjectMeta, v1alpha1.LabelAddon, addon.Name)
	metav1.SetMetaDataLabel(&desired.ObjectMeta, v1alpha1.LabelManagedBy, v1alpha1.ManagedBy)
	switch {
	case live.UID == "":
		live, err = policies.Create(ctx, desired, metav1.CreateOptions{FieldManager: v1alpha1.FieldManager})
	case !equality.Semantic.DeepEqual(live, desired):
		live, err = policies.Update(ctx, desired, metav1.UpdateOptions{FieldManager: v1alpha1.FieldManager})
	}
	if apierrors.IsConflict(err) {
		return "", err
	} else if err != nil {
		return "", apply.RequestError(err, "apply NetworkPolicy/%s", name)
	}
	return live.ResourceVersion, nil
}

func belongsTo(policy *networkingv1.NetworkPolicy, addon string) bool {
	if ref := metav1.GetControllerOf(policy); ref != nil { // the platform's operator may have set one
		return ref.Kind == v1alpha1.KindZaentrumAddon && ref.Name == addon
	}
	return policy.Labels[v1alpha1.LabelAddon] == addon || policy.Spec.PodSelector.MatchLabels[v1alpha1.LabelAddon] == addon
}

// Release deletes an addon's policy unless a pod that it selects may still run. It reports whether the policy is gone.
// The caller must make sure that no workload can create such a pod.
func (p *Policies) Release(ctx context.Context, addon types.NamespacedName) (bool, error) {
	policy := p.cached(addon)
	if policy == nil {
		return true, nil
	}
	var pods corev1.PodList
	if err := p.live.List(ctx, &pods, client.InNamespace(addon.Namespace), client.MatchingLabels(podLabels(addon.Name))); err != nil {
		return false, apply.RequestError(err, "list the pods that use the VPN")
	}
	for i := range pods.Items {
		if phase := pods.Items[i].Status.Phase; phase != corev1.PodSucceeded && phase != corev1.PodFailed {
			return false, nil
		}
	}
	err := p.client.NetworkPolicies(addon.Namespace).Delete(ctx, policy.Name, *metav1.NewPreconditionDeleteOptions(string(policy.UID)))
	if client.IgnoreNotFound(err) != nil {
		return false, apply.RequestError(err, "delete NetworkPolicy/%s", policy.Name)
	}
	return true, nil
}
