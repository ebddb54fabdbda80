package schedules

import (
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply/health"
	"zaentrum.io/zae/internal/kube/manifest"
)

var due = time.Date(2030, 1, 2, 1, 30, 0, 0, time.UTC)

// nightly returns a schedule whose next run is at due.
func nightly(suspended bool, runs ...health.ScheduledRun) *scheduledJob {
	return &scheduledJob{runs: runs, cronJob: manifest.Object{Tree: map[string]any{
		"apiVersion": "batch/v1",
		"kind":       "CronJob",
		"metadata":   map[string]any{"name": "report"},
		"spec":       map[string]any{"schedule": "30 1 * * *", "timeZone": "UTC", "suspend": suspended},
		"status":     map[string]any{"lastScheduleTime": "2030-01-01T01:30:00Z"},
	}}}
}

func runAt(minute int, state v1alpha1.JobState) health.ScheduledRun {
	start := metav1.NewTime(due.Add(time.Duration(minute-1000) * time.Minute))
	return health.ScheduledRun{Name: start.Format("report-1504"), State: state, StartTime: &start}
}

func requested(s *scheduledJob) *scheduledJob {
	s.requested = metav1.NewTime(due.Add(-time.Hour))
	return s
}

func blocked(run health.ScheduledRun) health.ScheduledRun {
	run.WaitFailure = health.CodePullFailed
	return run
}

func TestNext(t *testing.T) {
	running := runAt(1, v1alpha1.JobRunning)
	failed := runAt(1, v1alpha1.JobFailed)
	backingUp := Activity{BackingUp: true}
	for name, tc := range map[string]struct {
		activity Activity
		schedule *scheduledJob
		sinceDue time.Duration
		want     v1alpha1.SuspendReason
		step     string
	}{
		"idle":                                 {Activity{}, nightly(true), time.Hour, "", ""},
		"a scheduled run":                      {Activity{}, nightly(false, running), time.Hour, "", ""},
		"a restore":                            {Activity{Restoring: true}, nightly(false), time.Hour, v1alpha1.SuspendedForRestore, ""},
		"a stop":                               {Activity{Stopped: true}, nightly(false), time.Hour, v1alpha1.SuspendedForStop, ""},
		"a pre-upgrade Job":                    {Activity{PreUpgrade: true}, nightly(false), time.Hour, v1alpha1.SuspendedForUpgrade, ""},
		"a request suspends first":             {Activity{}, requested(nightly(false)), time.Hour, v1alpha1.SuspendedForRerun, ""},
		"a request then starts":                {Activity{}, requested(nightly(true, failed)), time.Hour, v1alpha1.SuspendedForRerun, "rerun"},
		"a request during a run":               {Activity{}, requested(nightly(true, running)), time.Hour, v1alpha1.SuspendedForRerun, ""},
		"a request during a backup":            {backingUp, requested(nightly(true)), time.Hour, v1alpha1.SuspendedForBackup, ""},
		"a request just before a run is due":   {Activity{}, requested(nightly(true)), -time.Second, v1alpha1.SuspendedForRerun, "retry"},
		"a request just after a run was due":   {Activity{}, requested(nightly(true)), time.Second, v1alpha1.SuspendedForRerun, "retry"},
		"a blocked run that a backup awaits":   {backingUp, nightly(true, blocked(running)), time.Hour, v1alpha1.SuspendedForBackup, "replace"},
		"a blocked, failed run":                {Activity{}, nightly(true, blocked(failed)), time.Hour, v1alpha1.SuspendedForRerun, "replace"},
		"a blocked, failed run and a backup":   {backingUp, nightly(true, blocked(failed)), time.Hour, v1alpha1.SuspendedForBackup, ""},
		"a blocked run beside its replacement": {Activity{}, nightly(true, blocked(running), runAt(2, v1alpha1.JobComplete)), time.Hour, "", "remove"},
	} {
		act := next(tc.activity, tc.schedule, due.Add(tc.sinceDue))
		steps := map[string]bool{"rerun": act.rerun, "replace": act.replace != nil, "retry": !act.retryAt.IsZero(), "remove": len(act.remove) > 0}
		for step, taken := range steps {
			if taken != (step == tc.step) {
				t.Errorf("%s: the step %s is taken: %t", name, step, taken)
			}
		}
		if act.suspendFor != tc.want {
			t.Errorf("%s: suspended for %q, want %q", name, act.suspendFor, tc.want)
		}
	}
}

func TestStatus_FailedRun(t *testing.T) {
	failed := runAt(1, v1alpha1.JobFailed)
	complete := runAt(2, v1alpha1.JobComplete)
	running := runAt(3, v1alpha1.JobRunning)
	for name, tc := range map[string]struct {
		history [][]health.ScheduledRun // the Jobs that exist at each reconcile
		want    bool
	}{
		"a failure":                        {[][]health.ScheduledRun{{failed}}, true},
		"a failure that was deleted":       {[][]health.ScheduledRun{{failed}, {}, {running}}, true},
		"a success after a failure":        {[][]health.ScheduledRun{{failed}, {failed, complete}}, false},
		"both during a downtime":           {[][]health.ScheduledRun{{failed, complete, running}}, false},
		"a success that was deleted":       {[][]health.ScheduledRun{{failed, complete}, {failed}, {failed, running}}, false},
		"a failure after a success":        {[][]health.ScheduledRun{{complete, runAt(3, v1alpha1.JobFailed)}, {complete}}, true},
		"a run that a restore has ended":   {[][]health.ScheduledRun{{running}, {}}, false},
		"a run that is about to be redone": {[][]health.ScheduledRun{{blocked(failed)}}, false},
	} {
		var status v1alpha1.ScheduledJob
		for _, runs := range tc.history {
			s := nightly(false, runs...)
			s.recorded = status
			status = s.status("")
		}
		if (status.FailedRun != nil) != tc.want {
			t.Errorf("%s: the failed run is %+v", name, status.FailedRun)
		}
		if last := tc.history[len(tc.history)-1]; len(last) == 0 && status.Running() {
			t.Errorf("%s: a deleted run is still running", name)
		}
	}
}
