package portal_test

import (
	"context"
	"fmt"
	"io"
	"maps"
	"net"
	"net/http"
	"net/netip"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/appmanifest"
	"zaentrum.io/zae/internal/portal"
	"zaentrum.io/zae/internal/portal/cluster"
)

const (
	podPort        = 8080
	podGracePeriod = 30 * time.Second
)

// fakeNetwork leads the addresses of pods and Services to backends on loopback, and refuses all others.
type fakeNetwork struct {
	routes sync.Map
}

func (n *fakeNetwork) dial(ctx context.Context, network, address string) (net.Conn, error) {
	to, ok := n.routes.Load(address)
	if !ok {
		return nil, &net.OpError{Op: "dial", Net: network, Err: syscall.ECONNREFUSED}
	}
	return new(net.Dialer).DialContext(ctx, network, to.(*backend).address())
}

// stoppedClock is a server's clock that changes only when it is set.
type stoppedClock struct {
	now atomic.Pointer[time.Time]
}

func (c *stoppedClock) set(now time.Time) { c.now.Store(&now) }

func (c *stoppedClock) use(o *portal.Options) {
	c.set(time.Now())
	o.Now = func() time.Time { return *c.now.Load() }
}

// podsFixture is a hostFixture whose replicas connect to pods. The isolated addon notes and the shared addon example have a
// Service each. A connection through a Service reaches hostFixture.app, which answers "hello".
type podsFixture struct {
	*hostFixture
	network *fakeNetwork
	pods    int
}

func newPodsFixture(t *testing.T, adjust ...func(*portal.Options)) *podsFixture {
	t.Helper()
	f := &podsFixture{network: &fakeNetwork{}}
	services := newBackend(t)
	services.skipManifest.Store(true)
	direct := func(o *portal.Options) {
		o.Resolve = nil
		o.DirectProxy = true
		o.AddonNetwork = f.network.dial
		for _, name := range []string{"notes", "wiki", "example"} {
			f.network.routes.Store(name+"."+o.Namespace+".svc:80", services)
		}
	}
	f.hostFixture = newHostFixture(t, append([]func(*portal.Options){direct}, adjust...)...)
	f.app = services

	f.createAddon("example", v1alpha1.ZaentrumAddonSpec{Chart: exampleChart()})
	f.setStatus("example", func(a *v1alpha1.ZaentrumAddon) {
		running(a)
		a.Status.Plan.Chart.Annotations[v1alpha1.ChartAnnotationManifest] = "{}"
	})
	f.waitForRegistration("example", true, "")
	f.createService("notes")
	f.createService("example")
	return f
}

func (f *podsFixture) createService(addon string) {
	f.t.Helper()
	f.must(f.cluster.Create(f.t.Context(), &corev1.Service{
		Namespace: f.namespace, Name: addon, Labels: map[string]string{v1alpha1.LabelAddon: addon},
		Spec: corev1.ServiceSpec{
			Selector: map[string]string{v1alpha1.LabelComponent: addon},
			Ports:    []corev1.ServicePort{{Port: 80, Protocol: corev1.ProtocolTCP, TargetPort: intstr.FromInt32(podPort)}},
		},
	}))
}

// fakePod is a pod whose backend answers with the pod's name, which is also the version in its manifest.
type fakePod struct {
	*backend
	f          *podsFixture
	object     *corev1.Pod
	podAddress netip.AddrPort
}

// addPod creates a pod that is not ready and does not listen yet.
func (f *podsFixture) addPod(addon, name string) *fakePod {
	f.t.Helper()
	f.pods++
	ip := netip.AddrFrom4([4]byte{192, 0, 2, byte(f.pods)})
	p := &fakePod{backend: newBackend(f.t), f: f, podAddress: netip.AddrPortFrom(ip, podPort)}
	p.skipManifest.Store(true)
	p.with(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == appmanifest.WellKnownPath {
			_, _ = fmt.Fprintf(w, `{"service": %q, "version": %q}`, addon, name)
			return
		}
		body, _ := io.ReadAll(r.Body)
		p.mu.Lock()
		p.bodies = append(p.bodies, string(body))
		p.mu.Unlock()
		_, _ = io.WriteString(w, name)
	})

	labels := map[string]string{v1alpha1.LabelAddon: addon, v1alpha1.LabelComponent: addon}
	p.object = &corev1.Pod{
		Namespace: f.namespace, Name: addon + "-" + name, Labels: labels,
		Spec: corev1.PodSpec{NodeName: "node", Containers: []corev1.Container{{Name: "web", Image: "web"}}},
	}
	f.must(f.cluster.Create(f.t.Context(), p.object))
	p.setStatus(func(s *corev1.PodStatus) { s.PodIPs = []corev1.PodIP{{IP: ip.String()}} })
	return p
}

// startPod creates a ready pod that listens.
func (f *podsFixture) startPod(addon, name string) *fakePod {
	f.t.Helper()
	p := f.addPod(addon, name)
	p.listen()
	p.setReady(corev1.ConditionTrue)
	return p
}

func (p *fakePod) listen() { p.f.network.routes.Store(p.podAddress.String(), p.backend) }

func (p *fakePod) setStatus(change func(*corev1.PodStatus)) {
	p.f.t.Helper()
	change(&p.object.Status)
	p.f.must(p.f.cluster.Status().Update(p.f.t.Context(), p.object))
}

func (p *fakePod) setReady(status corev1.ConditionStatus) {
	p.f.t.Helper()
	p.setStatus(func(s *corev1.PodStatus) {
		s.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, Status: status, LastTransitionTime: metav1.Now()}}
	})
}

// terminate starts the pod's grace period. It stays ready, and keeps listening.
func (p *fakePod) terminate() {
	f := p.f
	f.t.Helper()
	seconds := int64(podGracePeriod.Seconds())
	if !f.inMemory {
		f.must(f.cluster.Delete(f.t.Context(), p.object, client.GracePeriodSeconds(seconds)))
		return
	}
	p.object.Finalizers = []string{"example.org/kubelet"} // memoryCluster has no grace periods
	p.object.DeletionTimestamp = new(metav1.NewTime(time.Now().Add(podGracePeriod)))
	p.object.DeletionGracePeriodSeconds = &seconds
	f.must(f.cluster.Update(f.t.Context(), p.object))
}

// remove deletes a pod that is not terminating at once.
func (p *fakePod) remove() {
	p.f.t.Helper()
	p.f.must(p.f.cluster.Delete(p.f.t.Context(), p.object, client.GracePeriodSeconds(0)))
	p.f.network.routes.Delete(p.podAddress.String())
}

// waitUntilPicked waits until both replicas connect only to this pod.
func (p *fakePod) waitUntilPicked() {
	p.f.t.Helper()
	p.f.waitForPicks(p.object.Labels[v1alpha1.LabelAddon], p)
}

// waitForPicks waits until both replicas connect to each of these pods, and to no other.
func (f *podsFixture) waitForPicks(addon string, pods ...*fakePod) {
	f.t.Helper()
	want := map[netip.AddrPort]bool{}
	for _, p := range pods {
		want[p.podAddress] = true
	}
	f.waitForEndpoints("the expected pods are picked", func(e *cluster.Endpoints) bool {
		picked := map[netip.AddrPort]bool{}
		for range 200 {
			address, _ := e.Pick(addon, 80)
			picked[address] = true
		}
		return maps.Equal(picked, want)
	})
}

func (f *podsFixture) waitForEndpoints(what string, check func(*cluster.Endpoints) bool) {
	f.t.Helper()
	f.onBoth(what, func(b *fixture) error {
		if !check(b.portal.Cluster().Endpoints) {
			return fmt.Errorf("not on %s", b.url)
		}
		return nil
	})
}

// post sends a POST to notes on its host, or to example in the shared mode.
func (b *fixture) post(addon string) reply {
	b.t.Helper()
	if addon == "example" {
		return b.do(http.MethodPost, apiBase+"/", nil)
	}
	return b.visit(addon, http.MethodPost, "/", "Authorization: Bearer "+b.token)
}

func (b *fixture) expectAnswer(r reply, want string) {
	b.t.Helper()
	if r.status != http.StatusOK || string(r.body) != want {
		b.t.Fatalf("got %s, want the answer %q", r, want)
	}
}
