package portal_test

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/netip"
	"sync"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/watch"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/portal"
	"zaentrum.io/zae/internal/portal/cluster"
)

var bothModes = []string{"notes", "example"}

func TestDirectProxy_LeavesTerminatingPod(t *testing.T) {
	t.Parallel()
	// With a stopped clock, only a change of pods replaces a connection pool.
	f := newPodsFixture(t, new(stoppedClock).use)
	for _, addon := range bothModes {
		f.expectAnswer(f.post(addon), "hello")
		old := f.startPod(addon, "old")
		old.waitUntilPicked()
		f.expectAnswer(f.post(addon), "old")
		f.expectAnswer(f.second.post(addon), "old")

		next := f.startPod(addon, "new")
		old.terminate()
		next.waitUntilPicked()
		f.expectAnswer(f.post(addon), "new")
		f.expectAnswer(f.second.post(addon), "new")
	}
}

func TestDirectProxy_KeepsOpenWebSocket(t *testing.T) {
	t.Parallel()
	f := newPodsFixture(t)
	old := f.startPod("notes", "old")
	old.waitUntilPicked()
	old.with(holdOpen)
	socket := f.hold("notes", "/v1", handshake()...)

	next := f.startPod("notes", "new")
	old.terminate()
	next.waitUntilPicked()
	f.expectAnswer(f.post("notes"), "new")
	f.must(socket.echoes())
}

func TestDirectProxy_ResolveWins(t *testing.T) {
	t.Parallel()
	local := newBackend(t)
	f := newPodsFixture(t, func(o *portal.Options) { o.Resolve = map[string]string{"notes": local.address()} })
	local.with(func(w http.ResponseWriter, _ *http.Request) { _, _ = w.Write([]byte("local")) })
	pod := f.startPod("notes", "pod")
	pod.waitUntilPicked()
	f.expectAnswer(f.post("notes"), "local")

	pod.remove()
	f.waitForEndpoints("the pod is gone", func(e *cluster.Endpoints) bool {
		_, ok := e.Pick("notes", 80)
		return !ok
	})
	f.expectAnswer(f.post("notes"), "local")
}

func TestDirectProxy_UsesServiceForRefusedAddress(t *testing.T) {
	t.Parallel()
	f := newPodsFixture(t)
	old := f.startPod("notes", "old")
	old.waitUntilPicked()
	reserved := f.addPod("notes", "reserved")
	reserved.podAddress = netip.MustParseAddrPort("240.0.0.1:8080")
	reserved.listen()
	reserved.setStatus(func(s *corev1.PodStatus) {
		s.PodIP = reserved.podAddress.Addr().String()
		s.PodIPs = []corev1.PodIP{{IP: s.PodIP}}
	})
	reserved.setReady(corev1.ConditionTrue)
	old.remove()
	f.waitForEndpoints("no pod is picked", func(e *cluster.Endpoints) bool {
		_, ok := e.Pick("notes", 80)
		return !ok
	})
	f.expectAnswer(f.post("notes"), "hello")
}

func TestDirectProxy_WrongPortFailsRegistration(t *testing.T) {
	t.Parallel()
	f := newPodsFixture(t)
	pod := f.addPod("example", "deaf")
	pod.setReady(corev1.ConditionTrue)
	pod.waitUntilPicked()
	f.completeRollout(2, nil)
	f.waitForRegistration("example", true, "refused the connection")
}

// completeRollout sets the status of example as an operator does that waits for no terminating pod.
func (f *podsFixture) completeRollout(revision int64, restartedAt *metav1.Time) {
	f.t.Helper()
	f.setStatus("example", func(a *v1alpha1.ZaentrumAddon) {
		deploy(revision, v1alpha1.PhaseReady)(a)
		a.Status.Components[0].RestartedAt = restartedAt
		now := metav1.NewTime(time.Now().Add(time.Duration(f.skew.Load())))
		a.Status.Conditions = []metav1.Condition{{Type: v1alpha1.ConditionReady, Status: metav1.ConditionTrue, Reason: "Ready", LastTransitionTime: now}}
	})
}

// isComplete reports whether upgrade --wait or restart --wait could succeed.
func isComplete(doc apitype.AddonChart) bool {
	return doc.Phase == v1alpha1.PhaseReady || doc.Components[0].Reason == ""
}

// expectDraining checks the example's document and its stream, and returns the stream.
func (f *podsFixture) expectDraining() *stream {
	f.t.Helper()
	var doc apitype.AddonChart
	f.expect(http.MethodGet, chartPath("example"), nil, http.StatusOK, &doc)
	events := f.open("example")
	_, streamed := events.addon()
	if isComplete(doc) || isComplete(streamed) {
		f.t.Fatalf("the rollout is reported as complete while the old pod can answer: %+v, %+v", doc.Components, streamed.Components)
	}
	return events
}

// watchingPods passes each watch of pods through wrap.
func watchingPods(wrap func(watch.Interface) (watch.Interface, error)) func(*portal.Options) {
	return func(o *portal.Options) {
		o.Client = interceptor.NewClient(o.Client, interceptor.Funcs{
			Watch: func(ctx context.Context, c client.WithWatch, list client.ObjectList, opts ...client.ListOption) (watch.Interface, error) {
				events, err := c.Watch(ctx, list, opts...)
				if _, isPods := list.(*corev1.PodList); err != nil || !isPods {
					return events, err
				}
				return wrap(events)
			},
		})
	}
}

func TestDirectProxy_RolloutWaitsForDelayedWatch(t *testing.T) {
	t.Parallel()
	var delay sync.RWMutex
	f := newPodsFixture(t, watchingPods(func(events watch.Interface) (watch.Interface, error) {
		return watch.Filter(events, func(e watch.Event) (watch.Event, bool) {
			delay.RLock()
			defer delay.RUnlock()
			return e, true
		}), nil
	}))
	old := f.startPod("example", "old")
	old.waitUntilPicked()

	delay.Lock()
	resume := sync.OnceFunc(delay.Unlock)
	defer resume()
	f.startPod("example", "new")
	old.terminate()
	f.completeRollout(2, nil)
	f.skew.Add(int64(15 * time.Second)) // longer than the wait without a watch
	f.expectAnswer(f.post("example"), "old")
	events := f.expectDraining()
	f.waitForState(apitype.RegistrationPending)

	resume()
	events.until("a complete rollout", isComplete)
	f.expectAnswer(f.post("example"), "new")
	if version := f.waitForState(apitype.RegistrationSucceeded); version != "new" {
		t.Errorf("the manifest of the pod %s is registered", version)
	}
}

func TestDirectProxy_RolloutWaitsTenSecondsWithoutWatch(t *testing.T) {
	t.Parallel()
	forbidden := watchingPods(func(events watch.Interface) (watch.Interface, error) {
		events.Stop()
		return nil, apierrors.NewForbidden(corev1.Resource("pods"), "", errors.New("no permission"))
	})
	for name, tc := range map[string]struct {
		revision    int64
		restartedAt *metav1.Time
	}{
		"upgrade": {2, nil},
		"restart": {1, new(metav1.Now())},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := newPodsFixture(t, forbidden)
			f.startPod("example", "pod")
			f.expectAnswer(f.post("example"), "hello")

			// The operator's clock is ahead, so that a slow test cannot miss the wait.
			f.skew.Add(int64(time.Minute))
			f.completeRollout(tc.revision, tc.restartedAt)
			f.skew.Store(0)
			events := f.expectDraining()
			f.waitForState(apitype.RegistrationPending)

			f.app.with(func(w http.ResponseWriter, _ *http.Request) { _, _ = fmt.Fprint(w, manifestVersion("new")) })
			f.skew.Add(int64(time.Minute + 10*time.Second))
			events.until("a complete rollout", isComplete)
			if version := f.waitForState(apitype.RegistrationSucceeded); version != "new" {
				t.Errorf("the manifest version %q is registered, want new", version)
			}
		})
	}
}

func TestDirectProxy_IsOffByDefault(t *testing.T) {
	t.Parallel()
	f := newPodsFixture(t, func(o *portal.Options) { o.DirectProxy = false })
	f.startPod("example", "simulated")
	f.app.with(func(w http.ResponseWriter, _ *http.Request) { _, _ = fmt.Fprint(w, manifestVersion("service")) })
	f.completeRollout(2, nil)
	if version := f.waitForState(apitype.RegistrationSucceeded); version != "service" {
		t.Errorf("the manifest version %q is registered, want that behind the Service", version)
	}
}
