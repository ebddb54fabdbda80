package addon_test

import (
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
)

const restartedDeployments = `{{- range list "jobs" "worker" }}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{ . }}, labels: {note: "{{ $.Chart.Version }}"}}
spec:
  selector: {matchLabels: {app: {{ . }}}}
  template:
    metadata: {labels: {app: {{ . }}}}
    spec: {containers: [{name: app, image: "example/app:1"}]}
{{- end }}
`

const earlierRequest, firstRequest, secondRequest = "2026-01-01T00:00:00Z", "2026-01-02T00:00:00Z", "2026-01-02T00:00:01Z"

// request sets an annotation on the addon jobs, or removes it if value is empty.
func (h *fixture) request(key, value string) {
	h.Helper()
	h.change("jobs", func(a *v1alpha1.ZaentrumAddon) {
		if metav1.SetMetaDataAnnotation(&a.ObjectMeta, key, value); value == "" {
			delete(a.Annotations, key)
		}
	})
}

// disturb calls check after each event that must not repeat firstRequest.
func (h *fixture) disturb(key string, check func(when string)) {
	h.Helper()
	deploy := func(version string) func() {
		return func() {
			h.change("jobs", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Chart.Version, a.Spec.Suspend = version, false })
			h.waitFor("the chart is applied", func() bool { return h.getAddon("jobs").Status.LastAppliedChart.Version == version })
		}
	}
	for _, step := range []struct {
		name string
		do   func()
	}{
		{"after an operator restart", func() { h.stop(); h.start() }},
		{"after the request is removed", func() { h.request(key, "") }},
		{"while suspended", func() {
			h.change("jobs", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Suspend = true })
			if changes := h.waitPhase("jobs", v1alpha1.PhasePlanned).Status.Plan.Changes; !changes.Empty() {
				h.Errorf("the plan has the changes %+v", changes)
			}
		}},
		{"after an upgrade", deploy("1.0.1")},
		{"after a rollback", deploy("1.0.0")},
		{"after an older request", func() { h.request(key, earlierRequest) }},
		{"after an invalid request", func() { h.request(key, "now") }},
		{"after the same request", func() { h.request(key, firstRequest) }},
	} {
		step.do()
		h.waitReconciled("jobs")
		check(step.name)
	}
}

func (h *fixture) expectNoRevisionOrDrift(before *v1alpha1.ZaentrumAddon) {
	h.Helper()
	h.waitReconciled("jobs")
	if a := h.getAddon("jobs"); a.Generation != before.Generation || len(a.Status.History) != 1 || strings.Contains(h.log.String(), "drift corrected") {
		h.Errorf("got generation %d, %d revisions and the log:\n%s", a.Generation, len(a.Status.History), h.log)
	}
}

func TestRestart_RollsOneComponentOnce(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.pushChart("jobs", "1.0.0", restartedDeployments)
	h.pushChart("jobs", "1.0.1", restartedDeployments)
	before := h.create(h.addon("jobs", "jobs", "1.0.0"), v1alpha1.PhaseInstalling)
	restartedAt := func(name string) string {
		d := &appsv1.Deployment{}
		h.must(h.Get(t.Context(), h.key(name), d))
		return d.Spec.Template.Annotations[v1alpha1.AnnotationRestartedAt]
	}
	const key = v1alpha1.AnnotationRestartPrefix + "worker"
	h.request(key, firstRequest)
	h.waitFor("the status reports the restart", func() bool { return h.getAddon("jobs").Status.Components[1].RestartedAt != nil })
	h.expectNoRevisionOrDrift(before)
	h.disturb(key, func(when string) {
		if worker, other := restartedAt("worker"), restartedAt("jobs"); worker != firstRequest || other != "" {
			t.Errorf("%s: the pod templates have the times %q and %q, want %q and none", when, worker, other, firstRequest)
		}
	})

	// A request for a suspended addon waits.
	h.change("jobs", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Suspend, a.Annotations[key] = true, secondRequest })
	if h.waitPhase("jobs", v1alpha1.PhasePlanned); restartedAt("worker") != firstRequest {
		t.Error("a suspended addon was restarted")
	}
	h.change("jobs", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Suspend = false })
	h.waitFor("the second restart", func() bool { return restartedAt("worker") == secondRequest })
}

func TestRerun_RunsJobOnce(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.jobAddon()
	before := h.getAddon("jobs")
	failed := h.finishJob(batchv1.JobFailed)
	const key = v1alpha1.AnnotationRerunPrefix + "setup"
	h.request(key, firstRequest)
	second := h.waitNewJob(failed)
	if completed := h.finishJob(batchv1.JobComplete); completed != second {
		t.Error("the Job was replaced twice")
	}
	h.waitPhase("jobs", v1alpha1.PhaseReady)
	h.expectNoRevisionOrDrift(before)

	// With the Job deleted, only the status remembers the request.
	h.deleteJob()
	h.waitJob(v1alpha1.JobComplete, true)
	h.disturb(key, func(when string) {
		if h.jobUID() != "" {
			t.Fatalf("%s: the Job ran again", when)
		}
	})
	h.request(key, secondRequest)
	h.waitNewJob(second)
}
