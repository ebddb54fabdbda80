package object

import (
	"net/netip"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/internal/base/netguard"
)

// markNeedsService is an annotation that exists only in caches.
const markNeedsService = "needs-service"

// serviceAnnotations mark a pod that may accept only connections that were addressed to its Service, such as one with the
// sidecar of a service mesh.
var serviceAnnotations = []string{
	"sidecar.istio.io/status", "kuma.io/sidecar-injected", "consul.hashicorp.com/connect-inject-status", markNeedsService,
}

// annotationAmbient marks a pod in Istio's ambient mesh. It accepts connections to its own address, but they bypass the
// policies of its Service's waypoint.
const annotationAmbient = "ambient.istio.io/redirection"

// NeedsService reports whether the proxy must reach a pod through its Service instead of its own address. The operator
// and the API server both decide with it, so that Ready waits for every old pod that the proxy can still reach.
func NeedsService(p *corev1.Pod) bool {
	annotated := slices.ContainsFunc(serviceAnnotations, func(key string) bool { return metav1.HasAnnotation(p.ObjectMeta, key) })
	redirection := p.Annotations[annotationAmbient]
	ambient := redirection != "" && redirection != "disabled"
	// A node's address may be that of the Kubernetes API server, which the address guard also refuses.
	return annotated || ambient || p.Spec.HostNetwork || slices.ContainsFunc(p.Status.PodIPs, isRefused)
}

func isRefused(ip corev1.PodIP) bool {
	addr, err := netip.ParseAddr(ip.IP)
	return err != nil || netguard.RefuseAddress(addr, nil) != ""
}

// KeepNeedsService makes NeedsService return the same for a reduced copy of a pod.
func KeepNeedsService(p, reduced *corev1.Pod) {
	if NeedsService(p) {
		metav1.SetMetaDataAnnotation(&reduced.ObjectMeta, markNeedsService, "")
	}
}
