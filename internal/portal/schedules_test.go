package portal_test

import (
	"strings"
	"testing"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
)

func TestRerun_ScheduledJob(t *testing.T) {
	t.Parallel()
	b := newMemoryFixture(t)
	b.createExample()
	const report = `{"job":"report"}`
	setSchedule := func(s v1alpha1.ScheduledJob) {
		s.Name = "report"
		b.setStatus("example", func(a *v1alpha1.ZaentrumAddon) { a.Status.Schedules = []v1alpha1.ScheduledJob{s} })
	}
	refused := func(want string) {
		t.Helper()
		if p := b.expectRejected("POST", chartPath("example")+"/rerun", report, 409, "conflict"); !strings.Contains(p.Detail, want) {
			t.Errorf("got %q, want %q", p.Detail, want)
		}
	}

	setSchedule(v1alpha1.ScheduledJob{LastRun: &v1alpha1.JobRun{Name: "report-1", State: v1alpha1.JobRunning}})
	refused("job report has not finished")
	setSchedule(v1alpha1.ScheduledJob{SuspendedFor: v1alpha1.SuspendedForBackup})
	refused("job report is suspended for a backup")

	var first, second apitype.RestartAnswer
	setSchedule(v1alpha1.ScheduledJob{SuspendedFor: v1alpha1.SuspendedByChart})
	b.expect("POST", chartPath("example")+"/rerun", report, 202, &first)
	refused("has not applied")
	setSchedule(v1alpha1.ScheduledJob{RerunAt: &first.RequestedAt, LastRun: &v1alpha1.JobRun{Name: "report-2", State: v1alpha1.JobFailed}})
	b.expect("POST", chartPath("example")+"/rerun", report, 202, &second)
	if !first.RequestedAt.Before(&second.RequestedAt) {
		t.Errorf("the requests have the times %s and %s", first.RequestedAt, second.RequestedAt)
	}
}

func TestLogs_ScheduledJob(t *testing.T) {
	t.Parallel()
	b, kubelet := newLogsFixture(t)
	b.createExample()
	for _, name := range []string{"report", "foreign"} {
		cronJob := &batchv1.CronJob{Name: "report", UID: types.UID(name)}
		b.createPod(name, b.createWorkload("Job", name+"-1", cronJob), corev1.ContainerStatus{Name: "app", State: exited(1)})
		kubelet.set(name+"/app", logLine(1, "no report today"))
	}
	b.setStatus("example", func(a *v1alpha1.ZaentrumAddon) {
		failed := &v1alpha1.JobRun{Name: "report-1", State: v1alpha1.JobFailed}
		a.Status.Schedules = []v1alpha1.ScheduledJob{{Name: "report", CronJobUID: "report", LastRun: failed, FailedRun: failed}}
	})

	const line = "report report/app no report today"
	b.expectLogs("", line)
	b.expectLogs("workload=report&failing=true", line)
	b.expectLogs("failing=true") // a failed rollout is not explained by a run
}
