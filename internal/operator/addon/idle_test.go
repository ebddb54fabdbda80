package addon_test

import (
	"errors"
	"fmt"
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	eventsv1 "k8s.io/api/events/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/metrics"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/operator"
	"zaentrum.io/zae/internal/test/clustertest"
	"zaentrum.io/zae/internal/test/tier"
	"zaentrum.io/zae/internal/test/wait"
)

// Not parallel: it counts reconciles with a process-wide metric.
func TestReconcile_IdleWritesNothing(t *testing.T) {
	tier.Slow(t)
	c := newRBACSuite(t, clustertest.Config(t))
	c.registry.Push(filepath.Join("..", "..", "..", "examples", "refused", "violation"))
	h := c.newFixture(t)
	l := c.operate(h, rest.CopyConfig(c.config), false, operator.Options{Namespaces: []string{h.namespace}})

	states := map[string]v1alpha1.Phase{}
	add := func(a *v1alpha1.ZaentrumAddon, suspend bool, phase v1alpha1.Phase) {
		t.Helper()
		a.Spec.Suspend = suspend
		h.must(h.Create(t.Context(), a))
		states[a.Name] = phase
		h.waitPhase(a.Name, phase)
	}
	add(h.addon("planned", "tiny", "0.1.0"), true, v1alpha1.PhasePlanned)
	add(h.addon("refused", "violation", "1.0.0"), true, v1alpha1.PhasePlanFailed)
	add(h.addon("refused-too", "violation", "1.0.0"), false, v1alpha1.PhaseFailed)
	add(h.addon("without-values", "example", "1.2.0"), false, v1alpha1.PhaseFailed)
	add(h.addon("nowhere", "tiny", "9.9.9"), false, v1alpha1.PhaseFailed)
	add(h.addon("a-name-that-is-longer-than-the-forty-characters", "tiny", "0.1.0"), true, v1alpha1.PhaseFailed)
	add(h.example(), false, v1alpha1.PhaseInstalling)
	h.rollout("example", 1, 1)
	h.stall("example-worker")
	states["example"] = v1alpha1.PhaseDegraded
	h.waitPhase("example", v1alpha1.PhaseDegraded)
	l.assertIdle(states)

	h.must(h.Delete(t.Context(), h.platform("platform")))
	for name := range states {
		states[name] = v1alpha1.PhaseFailed
		h.waitMessage(name, v1alpha1.PhaseFailed, "")
	}
	l.assertIdle(states)
}

func TestReconcile_BackoffCappedAtResync(t *testing.T) {
	t.Parallel()
	h := newFixture(t, func(h *fixture) { h.resync = 50 * time.Millisecond })
	var tries atomic.Int64
	h.api.hook(func(r *http.Request) *http.Response {
		if isWrite(r) && resourcePath(r) == "zaentrumaddons/tiny" { // its finalizer
			tries.Add(1)
			return status(http.StatusInternalServerError, "InternalError")
		}
		return nil
	})
	a := h.addon("tiny", "tiny", "0.1.0")
	a.Annotations = map[string]string{v1alpha1.AnnotationKeepValues: "true"}
	h.must(h.Create(t.Context(), a))
	wait.For(h, func() error {
		if n := tries.Load(); n < 25 { // uncapped exponential backoff would take a day
			return fmt.Errorf("tried %d times", n)
		}
		return nil
	})
}

// assertIdle reconciles every addon repeatedly and expects no writes or events.
func (l *rbacFixture) assertIdle(states map[string]v1alpha1.Phase) {
	l.Helper()
	l.reconcileAll(states, 3) // reach the steady state
	// Events are sent asynchronously, after the status.
	var before, reported []string
	wait.For(l, func() error {
		before, reported = l.writes(), l.events()
		for name, phase := range states {
			if !slices.ContainsFunc(reported, func(event string) bool { return strings.HasPrefix(event, name+": "+string(phase)+" ") }) {
				return fmt.Errorf("%s has no event for phase %s", name, phase)
			}
		}
		time.Sleep(time.Second)
		if len(l.writes()) > len(before) {
			return errors.New("still writing")
		}
		return nil
	})
	l.reconcileAll(states, 5)
	if after := l.writes(); len(after) > len(before) {
		l.Errorf("reconciles in which nothing changed wrote: %q", after[len(before):])
	}
	if now := l.events(); !slices.Equal(now, reported) {
		l.Errorf("events before: %q\nand after: %q", reported, now)
	}
}

// stall sets the status of a rollout that exceeded its progress deadline.
func (h *fixture) stall(name string) {
	h.Helper()
	d := &appsv1.Deployment{}
	h.must(h.Get(h.Context(), h.key(name), d))
	d.Status = appsv1.DeploymentStatus{
		ObservedGeneration: d.Generation, Replicas: *d.Spec.Replicas, UpdatedReplicas: *d.Spec.Replicas, UnavailableReplicas: *d.Spec.Replicas,
		Conditions: []appsv1.DeploymentCondition{{Type: appsv1.DeploymentProgressing, Status: corev1.ConditionFalse, Reason: "ProgressDeadlineExceeded"}},
	}
	h.must(h.Status().Update(h.Context(), d))
}

// reconcileAll reconciles every addon repeatedly and then checks its phase.
func (h *fixture) reconcileAll(states map[string]v1alpha1.Phase, times int) {
	h.Helper()
	for i := range times {
		done := reconciled(h.T)
		for name := range states {
			h.change(name, func(a *v1alpha1.ZaentrumAddon) {
				metav1.SetMetaDataAnnotation(&a.ObjectMeta, "example.org/look", fmt.Sprint(h.clock.now().UnixNano(), i))
			})
		}
		wait.For(h, func() error {
			if n := reconciled(h.T) - done; n < len(states) {
				return fmt.Errorf("%d reconciles of %d", n, len(states))
			}
			return nil
		})
	}
	for name, phase := range states {
		h.waitPhase(name, phase)
	}
}

// reconciled counts the addon reconciles in this process.
func reconciled(t *testing.T) int {
	t.Helper()
	families, err := metrics.Registry.Gather()
	if err != nil {
		t.Fatal(err)
	}
	total := 0.0
	for _, f := range families {
		if f.GetName() != "controller_runtime_reconcile_total" {
			continue
		}
		for _, m := range f.GetMetric() {
			for _, label := range m.GetLabel() {
				if label.GetName() == "controller" && label.GetValue() == "addon" {
					total += m.GetCounter().GetValue()
				}
			}
		}
	}
	return int(total)
}

// writes returns the mutating requests so far.
func (l *rbacFixture) writes() []string {
	requests, _ := l.requests.all()
	return slices.DeleteFunc(requests, func(requested string) bool {
		return strings.HasPrefix(requested, "GET ") || strings.Contains(requested, "dryRun=") || strings.Contains(requested, "/leases")
	})
}

// events lists the namespace's events with their counts.
func (h *fixture) events() []string {
	h.Helper()
	var list eventsv1.EventList
	h.must(h.List(h.Context(), &list, client.InNamespace(h.namespace)))
	var out []string
	for i := range list.Items {
		e := &list.Items[i]
		n := int32(1)
		if e.Series != nil {
			n = e.Series.Count
		}
		out = append(out, fmt.Sprintf("%s: %s (%d)", e.Regarding.Name, e.Reason, n))
	}
	slices.Sort(out)
	return out
}
