package addon_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/test/tier"
	"zaentrum.io/zae/internal/test/wait"
)

func TestReconcile_SuspendedOnlyPlans(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	a := h.example()
	a.Spec.Suspend = true
	a = h.create(a, v1alpha1.PhasePlanned)
	if p := a.Status.Plan; p == nil || p.Chart.Name != "example" || p.Chart.Version != "1.2.0" || len(p.Objects) != 9 ||
		len(p.Changes.Added) != 9 || len(p.Workloads) != 3 || !strings.HasPrefix(p.Chart.Digest, "sha256:") || p.ValuesSchema == "" {
		t.Errorf("plan: %+v", p)
	} else if in := (v1alpha1.PlanInput{Path: "worker.logLevel", State: v1alpha1.InputFromChart, ChartValue: `"info"`}); !slices.Contains(p.Inputs, in) {
		t.Errorf("inputs: %+v", p.Inputs)
	}
	if c := meta.FindStatusCondition(a.Status.Conditions, v1alpha1.ConditionPlanned); c == nil || c.Status != metav1.ConditionTrue || c.ObservedGeneration != a.Generation {
		t.Errorf("Planned: %+v", c)
	}
	if a.Status.LastAppliedChart != nil || h.exists(&appsv1.Deployment{}, "example") {
		t.Error("a suspended addon was applied")
	}
}

func TestReconcile_PhaseFollowsHealth(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	a := h.create(h.example(), v1alpha1.PhaseInstalling)
	if a.Status.LastAppliedChart == nil || a.Status.LastAppliedChart.Version != "1.2.0" || a.Status.LastAppliedChart.Digest != a.Status.Plan.Chart.Digest {
		t.Errorf("lastAppliedChart: %+v", a.Status.LastAppliedChart)
	}
	if len(a.Status.Components) != 2 || a.Status.Components[1].Desired != 2 || a.Status.Components[1].Reason == "" {
		t.Errorf("components: %+v", a.Status.Components)
	}
	h.rollout("example", 1, 1)
	h.rollout("example-worker", 2, 2)
	a = h.waitPhase("example", v1alpha1.PhaseReady)
	for _, c := range a.Status.Components {
		if c.Ready != c.Desired || c.Reason != "" {
			t.Errorf("component: %+v", c)
		}
	}
	h.rollout("example-worker", 2, 1)
	h.waitPhase("example", v1alpha1.PhaseDegraded)
	// Planning another version does not change the deployed objects.
	h.rollout("example-worker", 2, 2)
	h.waitPhase("example", v1alpha1.PhaseReady)
	h.change("example", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Chart.Version, a.Spec.Suspend = "1.3.0", true })
	a = h.waitPhase("example", v1alpha1.PhasePlanned)
	if a.Status.LastAppliedChart.Version != "1.2.0" || len(a.Status.Plan.Changes.Added) != 1 || len(a.Status.Plan.Changes.Removed) != 1 || len(a.Status.Plan.Changes.Images) == 0 {
		t.Errorf("%+v, changes %+v", a.Status.LastAppliedChart, a.Status.Plan.Changes)
	}
	if !h.exists(&corev1.ConfigMap{}, "example-legacy") {
		t.Error("a plan removed an object")
	}
	h.change("example", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Suspend = false })
	wait.For(h, func() error {
		pending := h.getAddon("example").Status.PendingPrune
		if len(pending) != 1 || pending[0].Name != "example-legacy" || !h.exists(&corev1.ConfigMap{}, "example-features") {
			return errors.New("the upgrade was not applied")
		}
		return nil
	})
}

func TestReconcile_PlanFailures(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	for name, tc := range map[string]struct {
		chart, version string
		suspend        bool
		phase          v1alpha1.Phase
		wantMessage    string
	}{
		"no-such-version": {"example", "9.9.9", true, v1alpha1.PhasePlanFailed, "9.9.9"},
		"no-such-chart":   {"nothing", "1.0.0", false, v1alpha1.PhaseFailed, "nothing"},
		"violating":       {"violation", "1.0.0", true, v1alpha1.PhasePlanFailed, "2 violations"},
		"violating-too":   {"violation", "1.0.0", false, v1alpha1.PhaseFailed, "2 violations"},
		"input-missing":   {"example", "1.2.0", true, v1alpha1.PhasePlanFailed, "database"},
		"a-name-that-is-longer-than-the-forty-characters": {"tiny", "0.1.0", true, v1alpha1.PhaseFailed, "40"},
	} {
		a := h.addon(name, tc.chart, tc.version)
		a.Spec.Suspend = tc.suspend
		a = h.create(a, tc.phase)
		if !strings.Contains(a.Status.Message, tc.wantMessage) {
			t.Errorf("%s: message %q does not contain %q", name, a.Status.Message, tc.wantMessage)
		}
		if c := meta.FindStatusCondition(a.Status.Conditions, v1alpha1.ConditionPlanned); c == nil || c.Status != metav1.ConditionFalse {
			t.Errorf("%s: Planned: %+v", name, c)
		}
	}
	var deployments appsv1.DeploymentList
	h.must(h.List(t.Context(), &deployments, client.InNamespace(h.namespace)))
	if len(deployments.Items) > 0 {
		t.Errorf("applied: %d Deployments", len(deployments.Items))
	}
}

func TestReconcile_RequiresOneValidPlatform(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	a := h.addon("tiny", "tiny", "0.1.0")
	a.Spec.Suspend = true
	h.create(a, v1alpha1.PhasePlanned)

	second := h.platform("second")
	h.must(h.Create(t.Context(), second))
	h.waitMessage("tiny", v1alpha1.PhaseFailed, "platform, second")
	h.must(h.Delete(t.Context(), second))
	h.waitPhase("tiny", v1alpha1.PhasePlanned)

	first := &v1alpha1.Zaentrum{}
	h.must(h.Get(t.Context(), h.key("platform"), first))
	before := first.DeepCopy()
	first.Spec.Identity.Mode = v1alpha1.ModeExternal
	h.must(h.Patch(t.Context(), first, client.MergeFrom(before)))
	h.waitMessage("tiny", v1alpha1.PhaseFailed, "issuer")
	h.must(h.Delete(t.Context(), first))
	h.waitMessage("tiny", v1alpha1.PhaseFailed, "no Zaentrum platform")
}

func TestCRD_RejectsInvalidChartSource(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	for _, c := range []v1alpha1.ChartSource{
		{Ref: "http://example.org/chart-1.0.0.tgz"},
		{Ref: "oci://example.org/charts/example"},
		{Ref: "oci://example.org/charts/example:1.0.0", Version: "1.0.0"},
		{Ref: "oci://example.org/charts/example@sha256:x", Version: "1.0.0"},
		{Ref: "oci://example.org/charts/example", Version: "not a tag"},
		{Ref: "oci://example.org/charts/example", Version: "1.0.0", Digest: "sha256:short"},
		{Ref: "", Version: "1.0.0"},
	} {
		a := h.addon("refused", "", "")
		a.Spec.Chart = c
		if err := h.Create(context.Background(), a); err == nil {
			t.Errorf("accepted: %+v", c)
			h.must(h.Delete(t.Context(), a))
		}
	}
	a := h.addon("port", "", "")
	a.Spec.Chart.Ref = "oci://example.org:5000/charts/example"
	a.Spec.Chart.Version = "1.0.0"
	h.must(h.Create(t.Context(), a, client.DryRunAll))
}

func TestReconcile_ReportsHealthWithoutChart(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.ready(h.example())
	h.change("example", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Chart.Version, a.Spec.Suspend = "9.9.9", true })
	h.waitPhase("example", v1alpha1.PhasePlanFailed)
	h.rollout("example-worker", 2, 1)
	wait.For(h, func() error {
		a := &v1alpha1.ZaentrumAddon{}
		h.must(h.Get(t.Context(), h.key("example"), a))
		if len(a.Status.Components) != 2 || a.Status.Components[1].Ready != 1 {
			return fmt.Errorf("components: %+v", a.Status.Components)
		}
		return nil
	})
}

func TestReconcile_ReportsManyRejections(t *testing.T) {
	tier.Slow(t) // not parallel, because each of its dry runs would wait behind the other tests' requests
	h := newFixture(t)
	h.pushChart("many", "1.0.0", "{{ range until 450 }}\n---\napiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: {{ printf \"cm-%04d-%s\" . (repeat 60 \"x\") }}\ndata: {\"bad key\": x}\n{{ end }}\n")
	h.must(h.Create(t.Context(), h.addon("many", "many", "1.0.0")))
	h.waitMessage("many", v1alpha1.PhaseFailed, "450 violations")
}

func TestReconcile_WaitsForPreviousAddonsObjects(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.pushChart("again", "1.0.0", configMap("again-a"))
	first := h.create(h.addon("again", "again", "1.0.0"), v1alpha1.PhaseReady)
	h.must(h.Delete(t.Context(), first))
	// The old objects remain until collect is called.
	h.must(h.Create(t.Context(), h.addon("again", "again", "1.0.0")))
	h.waitMessage("again", "", "waiting for the previous")
	h.collect(first.UID, &corev1.ConfigMap{Name: "again-a"}, &corev1.Service{Name: "again"})
	h.waitPhase("again", v1alpha1.PhaseReady)
}

// Shutdown cancels fetches while their reconciles are still running.
func TestShutdown_FailsNoAddon(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	h := newFixture(t)
	var names []string
	for i := range 8 {
		names = append(names, fmt.Sprintf("addon%d", i))
		h.pushChart(names[i], "1.0.0", configMap(names[i]))
		h.create(h.addon(names[i], names[i], "1.0.0"), v1alpha1.PhaseReady)
	}
	for round := range tier.Pick(1, 5) {
		before := h.counting.fetches.Load()
		h.counting.cutOff.Store(true)
		for _, name := range names {
			h.change(name, func(a *v1alpha1.ZaentrumAddon) {
				a.Spec.Values = &runtime.RawExtension{Raw: fmt.Appendf(nil, `{"round":%d}`, round)}
			})
		}
		wait.For(h, func() error {
			if n := h.counting.fetches.Load() - before; n < int64(len(names)) {
				return fmt.Errorf("%d fetches", n)
			}
			return nil
		})
		h.stop()
		for _, name := range names {
			if got := h.getAddon(name).Status; got.Phase != v1alpha1.PhaseReady {
				t.Errorf("%s is %s: %s", name, got.Phase, got.Message)
			}
		}
		h.start()
		for _, name := range names {
			h.waitPhase(name, v1alpha1.PhaseReady)
		}
	}
	if output := h.log.String(); strings.Contains(output, "Reconciler error") {
		t.Error("shutdown was logged as an error")
	}
}

// No watch event reports that a node has become less busy.
func TestRender_RetriesAfterTimeout(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.counting.busy.Store(true)
	a := h.create(h.example(), v1alpha1.PhaseFailed)
	if !strings.Contains(a.Status.Message, "rendering the chart was stopped: it took longer than 30s") {
		t.Errorf("message lacks the reason: %s", a.Status.Message)
	}
	h.counting.busy.Store(false)
	h.waitPhase("example", v1alpha1.PhaseInstalling)
}
