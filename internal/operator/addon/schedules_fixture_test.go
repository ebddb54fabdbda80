package addon_test

import (
	"encoding/json"
	"fmt"
	"slices"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/test/wait"
)

// reportJob renders a Job that has a schedule unless .Values.once is set.
const reportJob = `apiVersion: batch/v1
kind: Job
metadata:
  name: {{ .Values.name | default "report" }}
  annotations:
    {{- if not .Values.once }}
    zaentrum.io/schedule: {{ .Values.schedule | default "30 1 1 1 *" | quote }}
    zaentrum.io/time-zone: Asia/Tokyo
    {{- end }}
spec:
  ttlSecondsAfterFinished: 1
  suspend: {{ .Values.paused | default false }}
  template:
    metadata:
      labels: {app: report {{- if .Values.vpn }}, zaentrum.io/vpn: "true"{{ end }} }
    spec:
      restartPolicy: Never
      containers: [{name: report, image: "example/report:{{ .Values.tag | default 1 }}"}]
      {{- if .Values.claim }}
      volumes: [{name: data, persistentVolumeClaim: {claimName: reports}}]
      {{- end }}
---
`

// scheduledAddon returns the addon "shop", not yet created, whose chart has reportJob and the given templates.
func (h *fixture) scheduledAddon(values, templates string) *v1alpha1.ZaentrumAddon {
	h.Helper()
	h.pushChart("shop", "1.0.0", reportJob+templates)
	a := h.addon("shop", "shop", "1.0.0")
	a.Spec.Values = rawValues(values)
	return a
}

// installScheduled installs scheduledAddon without a Deployment, and waits until its schedule is active.
func (h *fixture) installScheduled() {
	h.Helper()
	h.create(h.scheduledAddon(`{}`, ""), v1alpha1.PhaseReady)
	h.waitSuspendedFor("")
}

func (h *fixture) cronJob() *batchv1.CronJob {
	h.Helper()
	cronJob := &batchv1.CronJob{}
	h.must(h.Get(h.Context(), h.key("report"), cronJob))
	return cronJob
}

// waitSchedule waits until the addon reports one schedule, which matches.
func (h *fixture) waitSchedule(what string, matches func(v1alpha1.ScheduledJob) bool) (found v1alpha1.ScheduledJob) {
	h.Helper()
	wait.For(h, func() error {
		all := h.getAddon("shop").Status.Schedules
		if len(all) != 1 || !matches(all[0]) {
			text, _ := json.Marshal(all)
			return fmt.Errorf("want %s, got %s", what, text)
		}
		found = all[0]
		return nil
	})
	return found
}

// waitSuspendedFor waits until both the status and the CronJob show a reason, or none.
func (h *fixture) waitSuspendedFor(reason v1alpha1.SuspendReason) {
	h.Helper()
	h.waitSchedule(fmt.Sprintf("the suspension %q", reason), func(s v1alpha1.ScheduledJob) bool {
		return s.SuspendedFor == reason && ptr.Deref(h.cronJob().Spec.Suspend, false) == (reason != "")
	})
}

// waitLastRun waits until the addon reports a Job as its last run.
func (h *fixture) waitLastRun(job *batchv1.Job, state v1alpha1.JobState) v1alpha1.ScheduledJob {
	h.Helper()
	return h.waitSchedule(job.Name+" as "+string(state), func(s v1alpha1.ScheduledJob) bool {
		return s.LastRun != nil && s.LastRun.Name == job.Name && s.LastRun.State == state
	})
}

// startRun creates a Job as the CronJob controller would. Names must increase.
func (h *fixture) startRun(suffix string) *batchv1.Job {
	h.Helper()
	cronJob := h.cronJob()
	job := &batchv1.Job{ObjectMeta: cronJob.Spec.JobTemplate.ObjectMeta, Spec: cronJob.Spec.JobTemplate.Spec}
	job.Namespace = h.namespace
	job.Name = "report-" + suffix
	job.OwnerReferences = []metav1.OwnerReference{*metav1.NewControllerRef(cronJob, batchv1.SchemeGroupVersion.WithKind("CronJob"))}
	h.must(h.Create(h.Context(), job))
	return job
}

// finishRun sets the status that the Job controller would.
func (h *fixture) finishRun(job *batchv1.Job, how batchv1.JobConditionType) {
	h.Helper()
	now := metav1.Now().Rfc3339Copy()
	first := batchv1.JobFailureTarget
	reason := "BackoffLimitExceeded"
	job.Status = batchv1.JobStatus{StartTime: &now, Failed: 1}
	if how == batchv1.JobComplete {
		first = batchv1.JobSuccessCriteriaMet
		reason = "CompletionsReached"
		job.Status = batchv1.JobStatus{StartTime: &now, CompletionTime: &now, Succeeded: 1}
	}
	for _, kind := range []batchv1.JobConditionType{first, how} {
		condition := batchv1.JobCondition{Type: kind, Status: corev1.ConditionTrue, Reason: reason, LastTransitionTime: now}
		job.Status.Conditions = append(job.Status.Conditions, condition)
	}
	h.must(h.Status().Update(h.Context(), job))
}

func (h *fixture) deleteRun(job *batchv1.Job) {
	h.Helper()
	h.must(h.Delete(h.Context(), job, client.PropagationPolicy(metav1.DeletePropagationBackground)))
}

// manualRuns returns the runs that the operator has started.
func (h *fixture) manualRuns() []batchv1.Job {
	h.Helper()
	var jobs batchv1.JobList
	h.must(h.List(h.Context(), &jobs, client.InNamespace(h.namespace)))
	return slices.DeleteFunc(jobs.Items, func(j batchv1.Job) bool { return j.Annotations["cronjob.kubernetes.io/instantiate"] != "manual" })
}

// waitManualRun waits for the only run that the operator has started.
func (h *fixture) waitManualRun() *batchv1.Job {
	h.Helper()
	h.waitFor("a run is started", func() bool { return len(h.manualRuns()) == 1 })
	return &h.manualRuns()[0]
}

func requestReport(a *v1alpha1.ZaentrumAddon) {
	metav1.SetMetaDataAnnotation(&a.ObjectMeta, v1alpha1.AnnotationRerunPrefix+"report", "2020-01-01T00:00:00Z")
}

// wantUndisturbed checks that the addon is Ready, and was never reported as broken or drifted.
func (h *fixture) wantUndisturbed() {
	h.Helper()
	a := h.getAddon("shop")
	if !a.Status.Healthy() || !meta.IsStatusConditionTrue(a.Status.Conditions, v1alpha1.ConditionReady) || len(a.Status.Jobs) > 0 {
		h.Errorf("the addon is %s with the Jobs %v: %s", a.Status.Phase, a.Status.Jobs, a.Status.Message)
	}
	for _, reason := range []string{"Degraded", "Failed", "DriftCorrected", "ScheduleNotUpdated"} {
		for _, event := range h.eventsOf("shop", reason) {
			h.Errorf("event %s: %s", reason, event.Note)
		}
	}
}
