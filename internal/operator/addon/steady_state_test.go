package addon_test

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/engine"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/operator/addon/charts"
	"zaentrum.io/zae/internal/render/worker"
	"zaentrum.io/zae/internal/test/wait"
)

// counting wraps the worker and the fetcher to count calls and inject failures.
type counting struct {
	engine.Worker
	charts.Fetcher
	renders, fetches atomic.Int64
	fetched          atomic.Int64 // completed fetches
	// failing names an addon whose render panics with the canary.
	failing atomic.Pointer[string]
	// stalled names an addon whose render blocks until it is canceled.
	stalled atomic.Pointer[string]
	// busy makes renders time out.
	busy atomic.Bool
	// cutOff blocks fetches until they are canceled, then fails them with a registry error.
	cutOff atomic.Bool
	// gate, if set, blocks fetches until it is closed.
	gate atomic.Pointer[chan struct{}]
}

func (c *counting) Render(ctx context.Context, a *chart.Archive, j worker.Job) (*worker.Result, error) {
	c.renders.Add(1)
	if name := c.failing.Load(); name != nil && *name == j.Name {
		panic("cannot render " + canary)
	}
	if name := c.stalled.Load(); name != nil && *name == j.Name {
		<-ctx.Done()
	}
	if c.busy.Load() {
		return nil, &worker.Overrun{Message: "it took longer than 30s", Cause: "time", Retryable: true}
	}
	return c.Worker.Render(ctx, a, j)
}

func (c *counting) Fetch(ctx context.Context, src v1alpha1.ChartSource) (*chart.Archive, error) {
	return c.get(ctx, src, c.Fetcher.Fetch)
}

func (c *counting) Resolve(ctx context.Context, src v1alpha1.ChartSource) (*chart.Archive, error) {
	return c.get(ctx, src, c.Fetcher.Resolve)
}

func (c *counting) get(ctx context.Context, src v1alpha1.ChartSource, get func(context.Context, v1alpha1.ChartSource) (*chart.Archive, error)) (*chart.Archive, error) {
	c.fetches.Add(1)
	defer c.fetched.Add(1)
	if blocked := c.gate.Load(); blocked != nil {
		select {
		case <-*blocked:
		case <-ctx.Done():
		}
	}
	if c.cutOff.Load() {
		<-ctx.Done()
		return nil, fault.New(fault.Registry, "the registry does not answer").WithCause(ctx.Err())
	}
	return get(ctx, src)
}

// waitSteady waits until the addon that owns deployment is reconciled without rendering, and returns the render count.
func (h *fixture) waitSteady(deployment string) int64 {
	h.Helper()
	renders, fetches := h.counting.renders.Load(), h.counting.fetches.Load()
	wait.For(h, func() error {
		// A full reconcile fetches at most three times before it renders.
		if h.counting.fetches.Load() > fetches+3 && h.counting.renders.Load() == renders {
			return nil
		}
		if n := h.counting.renders.Load(); n != renders {
			renders, fetches = n, h.counting.fetches.Load()
		}
		h.touch(deployment)
		return errors.New("still rendering on every reconcile")
	})
	return renders
}

// touch triggers a reconcile by changing an annotation that the operator does not manage.
func (h *fixture) touch(deployment string) {
	h.Helper()
	d := &appsv1.Deployment{}
	h.must(h.Get(h.Context(), h.key(deployment), d))
	before := d.DeepCopy()
	if d.Annotations == nil {
		d.Annotations = map[string]string{}
	}
	d.Annotations["example.org/theirs"] = fmt.Sprint(time.Now().UnixNano())
	h.must(h.Patch(h.Context(), d, client.MergeFrom(before)))
}

func TestSteadyState_PostponedProgressNeedsNoRender(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.clock.stop()
	h.create(h.example(), v1alpha1.PhaseInstalling)
	h.rollout("example", 1, 1)
	h.waitReconciled("example")
	before := h.waitSteady("example")
	isReported := func() bool { return h.getAddon("example").Status.Components[0].Ready == 1 }
	if isReported() {
		t.Error("the progress was written at once")
	}
	h.clock.step(3 * time.Second)
	h.waitFor("the progress is written", isReported)
	if n := h.counting.renders.Load() - before; n > 0 {
		t.Errorf("rendered %d times to write it", n)
	}
}

func TestSteadyState_RefreshesHealthWithoutRender(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.create(h.example(), v1alpha1.PhaseInstalling)
	before := h.waitSteady("example")

	h.rollout("example", 1, 1)
	h.rollout("example-worker", 2, 2)
	h.waitPhase("example", v1alpha1.PhaseReady)
	h.rollout("example-worker", 2, 1)
	a := h.waitPhase("example", v1alpha1.PhaseDegraded)
	if len(a.Status.Components) != 2 || a.Status.Components[1].Ready != 1 || a.Status.Plan == nil || len(a.Status.Plan.Objects) == 0 {
		t.Errorf("status: %+v", a.Status)
	}
	h.rollout("example-worker", 2, 2)
	h.waitPhase("example", v1alpha1.PhaseReady)
	if n := h.counting.renders.Load() - before; n > 0 {
		t.Errorf("rendered %d times, though nothing changed that is rendered", n)
	}
}

func TestSteadyState_IgnoresSlowRegistry(t *testing.T) {
	t.Parallel()
	h := newFixture(t, withDefaultFetchWait)
	h.create(h.example(), v1alpha1.PhaseInstalling)
	before := h.waitSteady("example")
	h.rollout("example", 1, 1)
	h.rollout("example-worker", 2, 2)
	was := h.waitPhase("example", v1alpha1.PhaseReady)
	blocked := make(chan struct{})
	h.counting.gate.Store(&blocked)
	h.rollout("example-worker", 2, 1)
	now := h.waitPhase("example", v1alpha1.PhaseDegraded)
	if strings.Contains(now.Status.Message, "registry") || now.Status.Plan == nil || now.Status.Plan.Chart.Digest != was.Status.Plan.Chart.Digest {
		t.Errorf("status: %+v", now.Status)
	}
	h.rollout("example-worker", 2, 2)
	h.waitPhase("example", v1alpha1.PhaseReady)
	close(blocked)
	h.counting.gate.Store(nil)
	h.waitSteady("example")
	if n := h.counting.renders.Load() - before; n > 0 {
		t.Errorf("rendered %d times, though nothing changed that is rendered", n)
	}
}

func TestSteadyState_RendersWhenInputChanges(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.create(h.example(), v1alpha1.PhaseInstalling)
	for _, tc := range []struct {
		what   string
		change func()
	}{
		{"the resource", func() {
			h.change("example", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Values.Raw = []byte(`{"worker":{"replicas":3}}`) })
		}},
		{"the platform", func() {
			p := &v1alpha1.Zaentrum{}
			h.must(h.Get(t.Context(), h.key("platform"), p))
			before := p.DeepCopy()
			p.Spec.Hostname = "other.example.org"
			h.must(h.Patch(t.Context(), p, client.MergeFrom(before)))
		}},
		{"a values Secret", func() {
			s := &corev1.Secret{}
			h.must(h.Get(t.Context(), h.key("zaentrum-addon-example-values-a"), s))
			before := s.DeepCopy()
			s.Data["database.url"] = []byte(canary + "-2")
			h.must(h.Patch(t.Context(), s, client.MergeFrom(before)))
		}},
		{"a hand edit", func() {
			d := &appsv1.Deployment{}
			h.must(h.Get(t.Context(), h.key("example-worker"), d))
			before := d.DeepCopy()
			d.Spec.Template.Spec.Containers[0].Image = "example.org/other"
			h.must(h.Patch(t.Context(), d, client.MergeFrom(before)))
		}},
		{"a lost object", func() {
			h.must(h.Delete(t.Context(), &corev1.Service{Namespace: h.namespace, Name: "example"}))
		}},
	} {
		before := h.waitSteady("example")
		tc.change()
		wait.For(h, func() error {
			if h.counting.renders.Load() == before {
				return fmt.Errorf("%s changed, and nothing is rendered", tc.what)
			}
			return nil
		})
	}
	h.waitSteady("example")
	if !h.exists(&corev1.Service{}, "example") {
		t.Error("the deleted Service was not restored")
	}
	d := &appsv1.Deployment{}
	h.must(h.Get(t.Context(), h.key("example-worker"), d))
	if got := d.Spec.Template.Spec.Containers[0].Image; got == "example.org/other" || *d.Spec.Replicas != 3 {
		t.Errorf("image %s, replicas %d", got, *d.Spec.Replicas)
	}
}
