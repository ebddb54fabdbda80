package netpol

import (
	"net/netip"
	"slices"

	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/manifest"
)

// Kind is one of the policies that an addon can have.
type Kind struct {
	name      func(addon string) string
	podLabels func(addon string) map[string]string
}

// The kinds of policy.
var (
	// VPN lets the pods that use the VPN connect only to destinations inside the cluster.
	VPN = Kind{v1alpha1.VPNPolicyName, func(addon string) map[string]string {
		return map[string]string{v1alpha1.LabelAddon: addon, v1alpha1.LabelVPN: "true"}
	}}
	// Ingress limits who can connect to the pods of an isolated addon.
	Ingress = Kind{v1alpha1.IngressPolicyName, func(addon string) map[string]string {
		return map[string]string{v1alpha1.LabelAddon: addon}
	}}
)

// UsesVPN reports whether any pod template opts in to the VPN.
func UsesVPN(objects manifest.Set) bool {
	return slices.ContainsFunc(objects, func(o manifest.Object) bool {
		label, _, _ := unstructured.NestedString(o.AsJob().Tree, "spec", "template", "metadata", "labels", v1alpha1.LabelVPN)
		return label == "true"
	})
}

// VPNSpec allows egress to cidrs only. If no CIDR is valid, the spec has no egress rule, since an empty rule would
// allow everything.
func VPNSpec(addon string, cidrs []string) networkingv1.NetworkPolicySpec {
	spec := networkingv1.NetworkPolicySpec{
		PodSelector: metav1.LabelSelector{MatchLabels: VPN.podLabels(addon)},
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

// labelName is the only label that zae's chart sets on its pods.
const labelName = "app.kubernetes.io/name"

// IngressSpec admits the addon's own pods, zae's API server and the peers.
func IngressSpec(addon string, peers []v1alpha1.Peer) networkingv1.NetworkPolicySpec {
	own := v1alpha1.Peer{PodLabels: Ingress.podLabels(addon)}
	api := v1alpha1.Peer{PodLabels: map[string]string{labelName: "zae-api"}}
	var from []networkingv1.NetworkPolicyPeer
	for _, peer := range slices.Concat([]v1alpha1.Peer{own, api}, peers) {
		from = append(from, policyPeer(peer))
	}
	return networkingv1.NetworkPolicySpec{
		PodSelector: metav1.LabelSelector{MatchLabels: own.PodLabels},
		PolicyTypes: []networkingv1.PolicyType{networkingv1.PolicyTypeIngress},
		Ingress:     []networkingv1.NetworkPolicyIngressRule{{From: from}},
	}
}

// policyPeer matches an addon's pods only if the peer names that addon, because a chart can set any other label.
func policyPeer(peer v1alpha1.Peer) networkingv1.NetworkPolicyPeer {
	out := networkingv1.NetworkPolicyPeer{PodSelector: &metav1.LabelSelector{MatchLabels: peer.PodLabels}}
	if _, named := peer.PodLabels[v1alpha1.LabelAddon]; !named {
		out.PodSelector.MatchExpressions = []metav1.LabelSelectorRequirement{{Key: v1alpha1.LabelAddon, Operator: metav1.LabelSelectorOpDoesNotExist}}
	}
	if peer.Namespace != "" {
		out.NamespaceSelector = &metav1.LabelSelector{MatchLabels: map[string]string{corev1.LabelMetadataName: peer.Namespace}}
	}
	return out
}
