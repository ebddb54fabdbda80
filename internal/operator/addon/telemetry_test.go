package addon_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	dto "github.com/prometheus/client_model/go"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	eventsv1 "k8s.io/api/events/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/telemetry/otlptest"
	"zaentrum.io/zae/internal/test/wait"
)

// metric sums the series that match labels (name=value). For a histogram it returns the sample count.
func (h *fixture) metric(name string, labels ...string) float64 {
	h.Helper()
	families, err := h.metrics.Load().Gather()
	h.must(err)
	sum := 0.0
	for _, f := range families {
		if f.GetName() != name {
			continue
		}
		for _, m := range f.GetMetric() {
			if hasLabels(m, labels) {
				sum += m.GetCounter().GetValue() + m.GetGauge().GetValue() + float64(m.GetHistogram().GetSampleCount())
			}
		}
	}
	return sum
}

func hasLabels(m *dto.Metric, labels []string) bool {
	for _, l := range labels {
		if !slices.ContainsFunc(m.GetLabel(), func(p *dto.LabelPair) bool { return p.GetName()+"="+p.GetValue() == l }) {
			return false
		}
	}
	return true
}

// eventsOf returns an addon's events, oldest first. An empty reason matches all.
func (h *fixture) eventsOf(addon, reason string) []eventsv1.Event {
	h.Helper()
	var list eventsv1.EventList
	h.must(h.List(h.Context(), &list, client.InNamespace(h.namespace)))
	list.Items = slices.DeleteFunc(list.Items, func(e eventsv1.Event) bool {
		return e.Regarding.Name != addon || (reason != "" && e.Reason != reason)
	})
	slices.SortStableFunc(list.Items, func(a, b eventsv1.Event) int { return a.EventTime.Compare(b.EventTime.Time) })
	return list.Items
}

// lines returns the log entries with message.
func (h *fixture) lines(message string) []map[string]any {
	h.Helper()
	var out []map[string]any
	for text := range strings.Lines(h.log.String()) {
		line := map[string]any{}
		if err := json.Unmarshal([]byte(text), &line); err != nil {
			h.Fatalf("log line is not JSON: %s", text)
		}
		if line["msg"] == message {
			out = append(out, line)
		}
	}
	return out
}

// ready brings the example addon to Ready.
func (h *fixture) ready(a *v1alpha1.ZaentrumAddon) {
	h.Helper()
	h.create(a, v1alpha1.PhaseInstalling)
	h.rollout("example", 1, 1)
	h.rollout("example-worker", 2, 2)
	h.waitPhase("example", v1alpha1.PhaseReady)
}

func TestEvents_NotRepeatedAfterRestart(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.ready(h.example())
	h.create(h.addon("violating", "violation", "1.0.0"), v1alpha1.PhaseFailed)
	h.edit(&corev1.Service{}, "example", `{"spec":{"selector":{"app":"other"}}}`)
	h.waitCorrections(1)
	var before []eventsv1.Event
	wait.For(h, func() error {
		if before = append(h.eventsOf("example", ""), h.eventsOf("violating", "")...); len(before) != 4 {
			return fmt.Errorf("%d events", len(before))
		}
		return nil
	})
	output := len(h.lines("phase changed"))
	if output != 3 { // each is logged before its event
		t.Errorf("%d changes of phase are in the log: %v", output, h.lines("phase changed"))
	}
	h.stop()
	h.start()
	wait.For(h, func() error {
		if h.metric("zae_step_duration_seconds", "step=render") < 2 || h.metric("zae_addons", "phase=Ready") != 1 {
			return errors.New("the addons were not reconciled")
		}
		return nil
	})
	h.stop() // waits for running reconciles
	after := append(h.eventsOf("example", ""), h.eventsOf("violating", "")...)
	if len(after) != len(before) || len(h.lines("phase changed")) != output || len(h.lines("drift corrected")) != 1 {
		t.Errorf("%d events became %d, %d lines became %d", len(before), len(after), output, len(h.lines("phase changed")))
	}
	for _, e := range after {
		if e.Series != nil {
			t.Errorf("%s was repeated: %v", e.Reason, e.Series)
		}
	}
}

func TestMetrics_CountAddonsAndWork(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.ready(h.example())
	h.create(h.addon("violating", "violation", "1.0.0"), v1alpha1.PhaseFailed)
	a := h.addon("unset", "example", "1.2.0")
	a.Spec.Suspend = true
	h.create(a, v1alpha1.PhasePlanFailed)
	h.create(h.addon("absent", "nothing", "1.0.0"), v1alpha1.PhaseFailed)
	wait.For(h, func() error { // the gauge is read from the operator's cache
		if got := h.metric("zae_addons", "phase=Failed"); got != 2 {
			return fmt.Errorf("%v addons are counted as Failed", got)
		}
		return nil
	})
	const ns = "namespace="
	for _, want := range []struct {
		name   string
		labels []string
		value  float64
	}{
		{"zae_operator_leading", nil, 1},
		{"zae_addons", []string{"phase=Ready"}, 1},
		{"zae_addons", []string{"phase=Failed"}, 2},
		{"zae_addons", []string{"phase=PlanFailed"}, 1},
		{"zae_addons", nil, 4},
		{"zae_addon_phase", []string{ns + h.namespace, "name=example", "phase=Ready"}, 1},
		{"zae_addon_phase", nil, 4},
		{"zae_plan_violations", []string{"rule=no-host-path"}, 1},
		{"zae_plan_violations", nil, 2},
		{"zae_plan_values_errors", nil, 1},
		{"zae_objects_applied_total", nil, 9},
		{"zae_objects_applied_total", []string{"kind=Deployment"}, 2},
		{"zae_chart_fetches_total", []string{"result=downloaded"}, 2},
		{"zae_chart_cache_archives", nil, 2},
		{"zae_step_duration_seconds", []string{"step=apply", "result=failed"}, 0},
		{"zae_render_overruns_total", nil, 0},
		{"zae_drift_corrections_total", nil, 0},
	} {
		if got := h.metric(want.name, want.labels...); got != want.value {
			t.Errorf("%s%v is %v, want %v", want.name, want.labels, got, want.value)
		}
	}
	for _, some := range [][]string{
		{"zae_chart_fetches_total", "result=failed"}, {"zae_chart_downloaded_bytes_total"}, {"zae_chart_cache_bytes"},
		{"zae_step_duration_seconds", "step=fetch", "result=ok"}, {"zae_step_duration_seconds", "step=fetch", "result=failed"},
		{"zae_step_duration_seconds", "step=render", "result=ok"}, {"zae_step_duration_seconds", "step=apply", "result=ok"},
		{"zae_render_jobs_total"}, {"zae_render_worker_starts_total"}, {"zae_apply_requests_saved_total"}, {"zae_status_writes_total"},
	} {
		if h.metric(some[0], some[1:]...) == 0 {
			t.Errorf("%v is 0", some)
		}
	}
	// Counters keep their values after shutdown.
	h.stop()
	if h.metric("zae_apply_requests_saved_total") == 0 {
		t.Error("the counter was reset")
	}
}

func TestLog_PanicOmitsValue(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	bad := "bad"
	h.counting.failing.Store(&bad)
	h.must(h.Create(t.Context(), h.addon(bad, "tiny", "0.1.0")))
	wait.For(h, func() error {
		for _, line := range h.lines("panic") {
			if line["level"] == "ERROR" && line["addon"] == bad && line["type"] == "string" && strings.Contains(fmt.Sprint(line["stack"]), "steady_state_test.go") {
				return nil
			}
		}
		return errors.New("the log has no line of a panic")
	})
	// Other addons are unaffected, and this one is retried.
	h.create(h.addon("tiny", "tiny", "0.1.0"), v1alpha1.PhaseInstalling)
	h.counting.failing.Store(nil)
	a := h.waitPhase(bad, v1alpha1.PhaseFailed) // its object names conflict with tiny's
	const taken = ": exists and is not controlled by this addon, but by the addon tiny"
	const fix = "; to run both, the chart must name its objects after .Release.Name"
	if v := a.Status.Plan.Violations; !slices.Equal(v, []string{"Service/tiny" + taken + fix, "Deployment/tiny" + taken}) {
		t.Errorf("violations: %q", v)
	}
}

// stableLogKeys are the keys that users' log queries may rely on. Add to them, but rename none.
var stableLogKeys = strings.Fields(`time level msg reason error trace namespace addon generation shard from phase
	objects unchanged rerun secret since right for without controller reconcileID logger route status bytes ms code
	chart version rows verb subject client user outcome before after changed address development lease identity type stack`)

func TestLog_UsesStableKeys(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.ready(h.example())
	h.edit(&appsv1.Deployment{}, "example-worker", `{"spec":{"replicas":4}}`)
	h.waitCorrections(1)
	h.create(h.addon("violating", "violation", "1.0.0"), v1alpha1.PhaseFailed)
	h.must(h.Delete(t.Context(), h.addon("violating", "violation", "1.0.0")))
	wait.For(h, func() error {
		if len(h.lines("addon deleted")) == 0 {
			return errors.New("the deletion was not logged")
		}
		return nil
	})
	seen := 0
	for text := range strings.Lines(h.log.String()) {
		line := map[string]any{}
		h.must(json.Unmarshal([]byte(text), &line))
		if line["addon"] == nil { // logged by a library
			continue
		}
		seen++
		for key := range line {
			if !slices.Contains(stableLogKeys, key) {
				t.Errorf("%s is not in stableLogKeys: %s", key, text)
			}
		}
	}
	if seen < 6 {
		t.Errorf("only %d lines are about addons", seen)
	}
}

const traced = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01"

func TestTracing_JoinsRequestTrace(t *testing.T) {
	t.Parallel()
	collector := otlptest.Serve(t)
	h := newFixture(t, func(h *fixture) { h.collector = collector.URL })
	a := h.example()
	a.Annotations = map[string]string{v1alpha1.AnnotationTraceparent: traced, v1alpha1.AnnotationTracedGeneration: "1"}
	h.ready(a)
	wait.For(h, func() error {
		if n := len(h.lines("phase changed")); n != 2 {
			return fmt.Errorf("%d phase changes logged", n)
		}
		return nil
	})
	for _, line := range h.lines("phase changed") {
		if line["trace"] != "4bf92f3577b34da6a3ce929d0e0e4736" {
			t.Errorf("unexpected log entry: %v", line)
		}
	}
	// The next generation is not part of that trace.
	h.change("example", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Suspend, a.Spec.Chart.Version = true, "1.3.0" })
	h.waitPhase("example", v1alpha1.PhasePlanned)
	h.stop() // flushes spans

	ids := map[string]string{} // span ID to name
	for _, s := range collector.Spans() {
		ids[s.ID] = s.Name
	}
	names := map[string]int{}
	for _, s := range collector.Spans() {
		ours := s.Trace == "4bf92f3577b34da6a3ce929d0e0e4736"
		switch {
		case s.Service != "zae-operator", s.EndNanos < s.StartNanos, s.Failed:
			t.Errorf("%+v", s)
		case s.Name == "reconcile" && ours:
			if s.Parent != "00f067aa0ba902b7" || s.Attributes["zae.addon"] != "example" || s.Attributes["k8s.namespace.name"] != h.namespace {
				t.Errorf("%+v", s)
			}
		case s.Name == "reconcile":
			if s.Parent != "" || s.Attributes["zae.phase"] != "Planned" {
				t.Errorf("%+v", s)
			}
		case ids[s.Parent] != "reconcile":
			t.Errorf("%+v is part of %s", s, ids[s.Parent])
		}
		names[fmt.Sprintf("%s %t", s.Name, ours)]++
	}
	for _, want := range []string{"fetch", "inspect", "render", "observe", "rehearse", "apply", "prune", "reconcile"} {
		if names[want+" true"] == 0 {
			t.Errorf("no span %s in %v", want, names)
		}
	}
	if names["render false"] == 0 || names["apply false"] != 0 {
		t.Errorf("a plan: %v", names)
	}
}

// The operator stops while a status write is in flight. It must report the change, because the next leader will not.
func TestShutdown_ReportsInFlightWrite(t *testing.T) {
	t.Parallel()
	collector := otlptest.Serve(t)
	h := newFixture(t, func(h *fixture) { h.collector = collector.URL })
	under, ended := make(chan struct{}), make(chan struct{})
	h.api.hook(func(r *http.Request) *http.Response {
		if r.Method != http.MethodPatch || resourcePath(r) != "zaentrumaddons/example/status" {
			return nil
		}
		close(under)
		<-ended
		return nil
	})
	a := h.example()
	a.Spec.Suspend = true
	h.must(h.Create(t.Context(), a))
	<-under
	const ends = "Shutdown signal received"
	before := strings.Count(h.log.String(), ends)
	over := make(chan struct{})
	go func() {
		defer close(over)
		h.stop()
	}()
	wait.For(h, func() error {
		if strings.Count(h.log.String(), ends) == before {
			return errors.New("the operator is not shutting down")
		}
		return nil
	})
	close(ended)
	<-over
	h.api.hook(nil)
	h.waitPhase("example", v1alpha1.PhasePlanned)
	reported := func(when string) {
		t.Helper()
		if lines := h.lines("phase changed"); len(lines) != 1 || lines[0]["phase"] != "Planned" {
			t.Errorf("%s the log has %v", when, lines)
		}
	}
	reported("after the end")
	if n := len(h.eventsOf("example", "")); n != 1 {
		t.Errorf("%d events", n)
	}
	if n := h.metric("zae_status_writes_total"); n != 1 {
		t.Errorf("%v writes are counted", n)
	}
	if spans := collector.Spans(); !slices.ContainsFunc(spans, func(s otlptest.Span) bool {
		return s.Name == "reconcile" && s.Attributes["zae.phase"] == "Planned" && !s.Failed
	}) {
		t.Errorf("no span for the reconcile: %+v", spans)
	}
	h.start()
	wait.For(h, func() error {
		if h.metric("zae_addons", "phase=Planned") != 1 || h.metric("zae_step_duration_seconds", "step=render") == 0 {
			return errors.New("the addon was not reconciled")
		}
		return nil
	})
	h.stop()
	reported("after the next operator")
}

func TestTracing_SkipsIdleReconcile(t *testing.T) {
	t.Parallel()
	collector := otlptest.Serve(t)
	h := newFixture(t, func(h *fixture) { h.collector = collector.URL })
	h.ready(h.example())
	h.stop()
	before := len(collector.Spans())
	if before == 0 {
		t.Fatal("the install sent no spans")
	}
	h.start()
	wait.For(h, func() error {
		if h.metric("zae_step_duration_seconds", "step=observe") == 0 {
			return errors.New("the addon was not reconciled")
		}
		return nil
	})
	h.stop()
	if after := len(collector.Spans()); after != before {
		t.Errorf("a reconcile that does nothing sends %+v", collector.Spans()[before:])
	}
}
