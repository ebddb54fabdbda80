package netpol

import (
	"cmp"
	"context"
	"errors"
	"net"
	"slices"
	"syscall"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/intstr"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/base/async"
)

// Result is the content of the condition NetworkIsolated.
type Result struct {
	Status          metav1.ConditionStatus
	Reason, Message string
}

// The results that depend on no details.
var (
	Pending        = Result{metav1.ConditionUnknown, "NotChecked", "the NetworkPolicy is checked shortly after the addon is ready"}
	OutsideCluster = inconclusive("the operator does not run in the pod network")

	enforced    = Result{metav1.ConditionTrue, "Enforced", "the NetworkPolicy blocked a connection from the operator"}
	notEnforced = Result{
		metav1.ConditionFalse, "NotEnforced",
		"the operator could connect to the addon, so other pods can bypass the sign-in and claim to be any user; " +
			"use a network plugin that enforces NetworkPolicies, and check that no other policy admits these pods",
	}
)

func inconclusive(why string) Result {
	return Result{metav1.ConditionUnknown, "Inconclusive", "cannot check whether the NetworkPolicy is enforced: " + why}
}

// Prober connects to addons from the operator's pod, which their policies do not admit. It sends no data.
type Prober struct {
	Dial func(ctx context.Context, network, address string) (net.Conn, error)
	// Namespace is the operator's.
	Namespace string
	// Delay precedes each attempt, because policies and endpoints take time to reach the nodes. The default is 10s.
	Delay time.Duration
}

// Target is an addon to probe.
type Target struct {
	Service     corev1.Service // the primary
	Deployments []appsv1.Deployment
	Peers       []v1alpha1.Peer
	// Control is the address of a Service without a policy.
	Control string
}

const (
	attempts    = 3 // connections that must succeed before the policy counts as not enforced
	dialTimeout = 3 * time.Second
)

// Probe checks whether the target's policy is enforced. The result is meaningless if ctx is canceled.
func (p *Prober) Probe(ctx context.Context, t Target) Result {
	ready, listening := t.backends()
	switch {
	case net.ParseIP(t.Service.Spec.ClusterIP) == nil:
		return inconclusive("the primary Service has no cluster IP")
	case !ready:
		return inconclusive("the primary Service has no ready pod")
	case slices.ContainsFunc(t.Peers, func(peer v1alpha1.Peer) bool { return p.matches(peer, t.Service.Namespace) }):
		return inconclusive("a peer admits the operator")
	}
	err := p.connectRepeatedly(ctx, net.JoinHostPort(t.Service.Spec.ClusterIP, "80"))
	// Network plugins either drop or reject a connection. A rejection looks the same as a closed port.
	timeout, ok := errors.AsType[net.Error](err)
	dropped := ok && timeout.Timeout()
	rejected := errors.Is(err, syscall.ECONNREFUSED) || errors.Is(err, syscall.EHOSTUNREACH)
	switch {
	case err == nil:
		return notEnforced
	case !dropped && !rejected:
		return inconclusive("the operator cannot open a connection")
	case rejected && !listening:
		return inconclusive("the connection was rejected, but no readiness probe shows that the Service's target port is open")
	case p.connect(ctx, t.Control) != nil:
		return inconclusive("the operator cannot connect to zae's API server either")
	}
	return enforced
}

// connectRepeatedly returns the error of the first attempt that fails.
func (p *Prober) connectRepeatedly(ctx context.Context, address string) error {
	for range attempts {
		if !async.Sleep(ctx, cmp.Or(p.Delay, 10*time.Second)) {
			break
		}
		if err := p.connect(ctx, address); err != nil {
			return err
		}
	}
	return nil
}

func (p *Prober) connect(ctx context.Context, address string) error {
	ctx, cancel := context.WithTimeout(ctx, dialTimeout)
	defer cancel()
	conn, err := p.Dial(ctx, "tcp", address)
	if err != nil {
		return err
	}
	_ = conn.Close()
	return nil
}

// matches reports whether a peer of an addon in namespace selects the operator's pod.
func (p *Prober) matches(peer v1alpha1.Peer, namespace string) bool {
	return cmp.Or(peer.Namespace, namespace) == cmp.Or(p.Namespace, namespace) &&
		labels.SelectorFromSet(peer.PodLabels).Matches(labels.Set{labelName: "zae-operator"})
}

// backends reports whether the Service has a ready pod, and whether the kubelet connects to the port that the Service
// targets.
func (t Target) backends() (ready, listening bool) {
	var target intstr.IntOrString
	for _, port := range t.Service.Spec.Ports {
		if port.Port == 80 && port.Protocol == corev1.ProtocolTCP {
			target = port.TargetPort
		}
	}
	for i := range t.Deployments {
		d := &t.Deployments[i]
		if d.Status.ReadyReplicas > 0 && labels.SelectorFromSet(t.Service.Spec.Selector).Matches(labels.Set(d.Spec.Template.Labels)) {
			ready = true
			listening = listening || slices.ContainsFunc(d.Spec.Template.Spec.Containers, func(c corev1.Container) bool { return probesPort(c, target) })
		}
	}
	return ready, listening
}

func probesPort(c corev1.Container, target intstr.IntOrString) bool {
	number := func(port intstr.IntOrString) int32 {
		if i := slices.IndexFunc(c.Ports, func(p corev1.ContainerPort) bool { return p.Name != "" && p.Name == port.StrVal }); i >= 0 {
			return c.Ports[i].ContainerPort
		}
		return port.IntVal
	}
	switch probe := c.ReadinessProbe; {
	case probe == nil:
		return false
	case probe.HTTPGet != nil:
		return number(probe.HTTPGet.Port) == number(target)
	case probe.TCPSocket != nil:
		return number(probe.TCPSocket.Port) == number(target)
	}
	return false
}
