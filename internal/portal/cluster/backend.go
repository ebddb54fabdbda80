package cluster

import (
	"cmp"
	"math/rand/v2"
	"net/netip"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/intstr"

	"zaentrum.io/zae/internal/kube/apply/object"
)

// backend is a Service and the pods that it selects. It is never modified once Endpoints has stored it.
type backend struct {
	service *corev1.Service
	pods    []*corev1.Pod // the one that has been ready for longest comes first
	// departure is the last one, or zero.
	departure departure
	// notice is the last one, or zero.
	notice stopNotice
	// succession is the last one, or zero.
	succession succession
}

// newBackend selects from the pods of the Service's addon.
func newBackend(service *corev1.Service, pods []*corev1.Pod) *backend {
	b := &backend{service: service}
	selector := labels.ValidatedSetSelector(service.Spec.Selector)
	for _, p := range pods {
		if !selector.Empty() && selector.Matches(labels.Set(p.Labels)) {
			b.pods = append(b.pods, p)
		}
	}
	slices.SortFunc(b.pods, func(p, q *corev1.Pod) int {
		return cmp.Or(readySince(p).Compare(readySince(q)), cmp.Compare(p.Name, q.Name))
	})
	return b
}

func (b *backend) filter(keep func(*corev1.Pod) bool) []*corev1.Pod {
	return slices.DeleteFunc(slices.Clone(b.pods), func(p *corev1.Pod) bool { return !keep(p) })
}

func (b *backend) servingUIDs() []types.UID {
	var uids []types.UID
	for _, p := range b.filter(serves) {
		uids = append(uids, p.UID)
	}
	return uids
}

// pick chooses among the pods that can be reached directly.
func (b *backend) pick(pods []*corev1.Pod, port uint16) (netip.AddrPort, bool) {
	var addresses []netip.AddrPort
	for _, p := range pods {
		address := netip.AddrPortFrom(b.podIP(p), b.targetPort(p, port))
		if address.IsValid() && address.Port() != 0 && !object.NeedsService(p) {
			addresses = append(addresses, address)
		}
	}
	switch {
	case len(addresses) == 0:
		return netip.AddrPort{}, false
	case b.service.Spec.SessionAffinity == corev1.ServiceAffinityClientIP:
		return addresses[0], true // the proxy is the only client, and all its replicas agree on the order
	}
	return addresses[rand.IntN(len(addresses))], true
}

// podIP returns a pod's address in the Service's primary IP family, or the zero Addr.
func (b *backend) podIP(p *corev1.Pod) netip.Addr {
	families := b.service.Spec.IPFamilies
	wantIPv6 := len(families) > 0 && families[0] == corev1.IPv6Protocol
	for _, ip := range p.Status.PodIPs {
		if addr, err := netip.ParseAddr(ip.IP); err == nil && addr.Is6() == wantIPv6 {
			return addr
		}
	}
	return netip.Addr{}
}

// targetPort returns the pod's port that a port of the Service leads to, or 0.
func (b *backend) targetPort(p *corev1.Pod, port uint16) uint16 {
	if b.service.Spec.ClusterIP == corev1.ClusterIPNone { // a headless Service maps no ports
		return port
	}
	for _, mapping := range b.service.Spec.Ports {
		if mapping.Port == int32(port) && mapping.Protocol == corev1.ProtocolTCP {
			return resolvePort(p, mapping.TargetPort)
		}
	}
	return 0
}

func resolvePort(p *corev1.Pod, target intstr.IntOrString) uint16 {
	if target.Type == intstr.Int {
		return uint16(target.IntVal)
	}
	for _, container := range p.Spec.Containers {
		for _, port := range container.Ports {
			if port.Name == target.StrVal && port.Protocol == corev1.ProtocolTCP {
				return uint16(port.ContainerPort)
			}
		}
	}
	return 0
}

// readySince returns the zero time for a pod that is not ready.
func readySince(p *corev1.Pod) time.Time {
	if i := slices.IndexFunc(p.Status.Conditions, isReadyCondition); i >= 0 {
		return p.Status.Conditions[i].LastTransitionTime.Time
	}
	return time.Time{}
}

func isReadyCondition(c corev1.PodCondition) bool {
	return c.Type == corev1.PodReady && c.Status == corev1.ConditionTrue
}

func serves(p *corev1.Pod) bool { return object.IsPodReady(p) && p.DeletionTimestamp == nil }

// reducePod returns what a backend needs of a pod. It merges all containers into one.
func reducePod(p *corev1.Pod) *corev1.Pod {
	reduced := &corev1.Pod{
		Namespace:                  p.Namespace,
		Name:                       p.Name,
		UID:                        p.UID,
		ResourceVersion:            p.ResourceVersion,
		Labels:                     p.Labels,
		DeletionTimestamp:          p.DeletionTimestamp,
		DeletionGracePeriodSeconds: p.DeletionGracePeriodSeconds,
		Status:                     corev1.PodStatus{PodIPs: p.Status.PodIPs},
	}
	object.KeepNeedsService(p, reduced)

	var ports []corev1.ContainerPort
	for _, container := range slices.Concat(p.Spec.Containers, p.Spec.InitContainers) {
		ports = append(ports, container.Ports...)
	}
	reduced.Spec.Containers = []corev1.Container{{Ports: ports}}

	if i := slices.IndexFunc(p.Status.Conditions, isReadyCondition); i >= 0 {
		reduced.Status.Conditions = []corev1.PodCondition{p.Status.Conditions[i]}
	}
	if slices.ContainsFunc(slices.Concat(p.Status.InitContainerStatuses, p.Status.ContainerStatuses), hasRestarted) {
		reduced.Status.ContainerStatuses = []corev1.ContainerStatus{{RestartCount: 1}}
	}
	return reduced
}
