package addon_test

import (
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/test/wait"
)

// setupJob renders a Job while .Values.job is true.
const setupJob = `{{- if .Values.job }}
apiVersion: batch/v1
kind: Job
metadata:
  name: setup
  labels: {note: "{{ .Chart.Version }}"}
spec:
  ttlSecondsAfterFinished: 1
  template:
    spec:
      restartPolicy: Never
      containers: [{name: setup, image: "example/setup:{{ .Values.tag }}"}]
{{- end }}
`

// jobAddon installs an addon with a running Job, and returns a function that sets its values.
func (h *fixture) jobAddon() (values func(string)) {
	h.Helper()
	h.pushChart("jobs", "1.0.0", setupJob)
	h.pushChart("jobs", "1.0.1", setupJob)
	a := h.addon("jobs", "jobs", "1.0.0")
	a.Spec.Values = &runtime.RawExtension{Raw: []byte(`{"job":true,"tag":1}`)}
	h.create(a, v1alpha1.PhaseReady)
	h.waitJob("Running", false)
	return func(values string) {
		h.Helper()
		h.change("jobs", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Values = &runtime.RawExtension{Raw: []byte(values)} })
	}
}

// waitJob waits for the Job's entry in the status. An empty state waits for no entry.
func (h *fixture) waitJob(state v1alpha1.JobState, deleted bool) v1alpha1.JobRun {
	h.Helper()
	var found v1alpha1.JobRun
	wait.For(h, func() error {
		a := &v1alpha1.ZaentrumAddon{}
		h.must(h.Get(h.Context(), h.key("jobs"), a))
		found = v1alpha1.JobRun{}
		if len(a.Status.Jobs) > 0 {
			found = a.Status.Jobs[0]
		}
		if found.State == state && found.Deleted == deleted && a.Status.ObservedGeneration == a.Generation && len(a.Status.Jobs) < 2 {
			return nil
		}
		return fmt.Errorf("generation %d of %d, jobs %+v, %s: %s", a.Status.ObservedGeneration, a.Generation, a.Status.Jobs, a.Status.Phase, a.Status.Message)
	})
	return found
}

// jobUID returns the Job's UID, or "" if it does not exist.
func (h *fixture) jobUID() string {
	h.Helper()
	j := &batchv1.Job{}
	if h.exists(j, "setup") {
		return string(j.UID)
	}
	return ""
}

// waitNewJob waits for a running Job with a different UID.
func (h *fixture) waitNewJob(but string) string {
	h.Helper()
	var uid string
	wait.For(h, func() error {
		if uid = h.jobUID(); uid == "" || uid == but {
			return errors.New("no Job was created")
		}
		return nil
	})
	h.waitJob(v1alpha1.JobRunning, false)
	return uid
}

// finishJob ends the Job, and waits until the addon reports that.
func (h *fixture) finishJob(how batchv1.JobConditionType) string {
	h.Helper()
	uid := h.endJob(how)
	h.waitJob(v1alpha1.JobState(how), false)
	return uid
}

// endJob sets the status that the Job controller would.
func (h *fixture) endJob(how batchv1.JobConditionType) string {
	h.Helper()
	j := &batchv1.Job{}
	h.must(h.Get(h.Context(), h.key("setup"), j))
	if j.Spec.TTLSecondsAfterFinished != nil {
		h.Error("ttlSecondsAfterFinished was not removed")
	}
	now := metav1.Now().Rfc3339Copy()
	before, reason := batchv1.JobFailureTarget, "BackoffLimitExceeded"
	j.Status = batchv1.JobStatus{StartTime: &now, Failed: 1}
	if how == batchv1.JobComplete {
		before, reason = batchv1.JobSuccessCriteriaMet, "CompletionsReached"
		j.Status = batchv1.JobStatus{StartTime: &now, CompletionTime: &now, Succeeded: 1}
	}
	j.Status.UncountedTerminatedPods = &batchv1.UncountedTerminatedPods{}
	for _, c := range []batchv1.JobConditionType{before, how} {
		j.Status.Conditions = append(j.Status.Conditions, batchv1.JobCondition{Type: c, Status: corev1.ConditionTrue, Reason: reason, Message: "of the controller", LastTransitionTime: now})
	}
	h.must(h.Status().Update(h.Context(), j))
	return string(j.UID)
}

func (h *fixture) deleteJob() {
	h.Helper()
	h.must(h.Delete(h.Context(), &batchv1.Job{Namespace: h.namespace, Name: "setup"}, client.PropagationPolicy(metav1.DeletePropagationBackground)))
}

func (h *fixture) jobFinalizers(list ...string) {
	h.Helper()
	j := &batchv1.Job{}
	h.must(h.Get(h.Context(), h.key("setup"), j))
	before := j.DeepCopy()
	j.Finalizers = list
	h.must(h.Patch(h.Context(), j, client.MergeFrom(before)))
}

func TestJob_DeletedAfterFinishingIsNotRerun(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		how         batchv1.JobConditionType
		phase       v1alpha1.Phase
		wantMessage string
	}{
		"one that did its work": {batchv1.JobComplete, v1alpha1.PhaseReady, "components are ready"},
		"one that failed":       {batchv1.JobFailed, v1alpha1.PhaseDegraded, "Job/setup failed (BackoffLimitExceeded) and was deleted; it runs again when it changes"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			h := newFixture(t)
			values := h.jobAddon()
			first := h.finishJob(tc.how)
			h.deleteJob()
			run := h.waitJob(v1alpha1.JobState(tc.how), true)
			if run.Name != "setup" || run.Run == "" || run.StartTime == nil || run.FinishTime == nil {
				t.Errorf("got %+v", run)
			}
			h.waitMessage("jobs", tc.phase, tc.wantMessage)
			still := func(when string) {
				t.Helper()
				h.waitReconciled("jobs")
				if uid := h.jobUID(); uid != "" {
					t.Errorf("%s: the Job ran again", when)
				}
				h.waitJob(v1alpha1.JobState(tc.how), true)
				h.waitMessage("jobs", tc.phase, tc.wantMessage)
			}
			still("after another reconcile")
			h.stop()
			h.start()
			still("after a restart")
			h.change("jobs", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Chart.Version = "1.0.1" })
			wait.For(h, func() error {
				a := &v1alpha1.ZaentrumAddon{}
				h.must(h.Get(t.Context(), h.key("jobs"), a))
				if l := a.Status.LastAppliedChart; l == nil || l.Version != "1.0.1" {
					return errors.New("not upgraded")
				}
				return nil
			})
			still("with another label")

			// Plans neither list the Job as added nor forget its run.
			h.change("jobs", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Suspend = true })
			a := h.waitPhase("jobs", v1alpha1.PhasePlanned)
			if added := a.Status.Plan.Changes.Added; len(added) > 0 {
				t.Errorf("the plan adds %v", added)
			}
			values(`{"job":false,"tag":1}`)
			h.waitPhase("jobs", v1alpha1.PhasePlanned)
			values(`{"job":true,"tag":1}`)
			h.waitPhase("jobs", v1alpha1.PhasePlanned)
			h.change("jobs", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Suspend = false })
			h.waitPhase("jobs", tc.phase)
			still("after a plan without it")

			h.change("jobs", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Suspend = true })
			values(`{"job":true,"tag":2}`)
			p := h.waitPhase("jobs", v1alpha1.PhasePlanned).Status.Plan
			if want := "Job/setup runs again: it changed since its last run was deleted"; len(p.Changes.Added) != 1 || !slices.Contains(p.Effects, want) {
				t.Errorf("a Job that comes back: %v, %q", p.Changes.Added, p.Effects)
			}
			h.change("jobs", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Suspend = false })
			second := h.waitNewJob(first)
			h.finishJob(batchv1.JobComplete)
			// A Job that is removed from the chart is forgotten, and runs again when it returns.
			values(`{"job":false,"tag":2}`)
			h.waitJob("", false)
			values(`{"job":true,"tag":2}`)
			h.waitNewJob(second)
		})
	}
}

// Reverting a rejected change must not rerun the Job.
func TestJob_RejectedChangeKeepsRun(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	values := h.jobAddon()
	h.finishJob(batchv1.JobComplete)
	h.deleteJob()
	h.waitJob(v1alpha1.JobComplete, true)
	h.api.hook(func(r *http.Request) *http.Response {
		if isWrite(r) && resourcePath(r) == "jobs/setup" { // the dry run still succeeds
			return status(http.StatusForbidden, "Forbidden")
		}
		return nil
	})
	values(`{"job":true,"tag":2}`)
	h.waitMessage("jobs", v1alpha1.PhaseFailed, "the API server rejected 1 object")
	values(`{"job":true,"tag":1}`)
	h.waitPhase("jobs", v1alpha1.PhaseReady)
	h.waitJob(v1alpha1.JobComplete, true)
}

func TestJob_DeletedWhileRunningIsRerun(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.jobAddon()
	first := h.jobUID()
	h.deleteJob()
	h.waitNewJob(first)
}

func TestJob_FinishedAndTerminatingDoesNotBlock(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.jobAddon()
	h.finishJob(batchv1.JobComplete)
	h.jobFinalizers("example.org/wait")
	h.deleteJob()
	h.waitReconciled("jobs")
	h.waitMessage("jobs", v1alpha1.PhaseReady, "components are ready")
	h.jobFinalizers()
	h.waitJob(v1alpha1.JobComplete, true)
	h.waitReconciled("jobs")
	if h.jobUID() != "" {
		t.Error("the Job ran again")
	}
}

func TestJob_RunsForRecreatedAddon(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.jobAddon()
	first := h.finishJob(batchv1.JobComplete)
	former := h.getAddon("jobs")
	h.must(h.Delete(t.Context(), former))
	h.deleteJob()
	h.collect(former.UID, &corev1.Service{Name: "jobs"}, &batchv1.Job{Name: "setup"})
	a := h.addon("jobs", "jobs", "1.0.0")
	a.Spec.Values = &runtime.RawExtension{Raw: []byte(`{"job":true,"tag":1}`)}
	h.create(a, v1alpha1.PhaseReady)
	h.waitNewJob(first)
}

func TestJob_ReportsWaitingForPrevious(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	values := h.jobAddon()
	first := h.jobUID()
	h.jobFinalizers("example.org/wait")
	values(`{"job":true,"tag":2}`)
	run := h.waitJob(v1alpha1.JobWaiting, false)
	if !strings.Contains(run.Reason, "waiting for the previous Job") {
		t.Errorf("got %+v", run)
	}
	h.waitMessage("jobs", v1alpha1.PhaseInstalling, "waiting for the previous Job/setup to terminate")
	if h.jobUID() != "" {
		t.Error("two at once")
	}
	h.jobFinalizers()
	h.waitNewJob(first)
}
