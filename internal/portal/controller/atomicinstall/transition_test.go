package atomicinstall

import (
	"cmp"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
)

func TestVerdict(t *testing.T) {
	t.Parallel()
	for name, test := range map[string]struct {
		progress            progress
		lasted              time.Duration
		expired, registered bool
		want                string
	}{
		"slow rollout":                      {rollingOut, time.Hour, false, true, "undecided"},
		"rollout at the deadline":           {rollingOut, 0, true, true, "failed"},
		"briefly broken":                    {broken, time.Second, false, true, "undecided"},
		"broken":                            {broken, settleTime, false, true, "failed"},
		"crash loop":                        {crashing, settleTime, false, true, "failed"},
		"briefly healthy":                   {healthy, time.Second, false, true, "undecided"},
		"healthy":                           {healthy, settleTime, false, true, "succeeded"},
		"healthy after an API outage":       {healthy, settleTime, true, true, "succeeded"},
		"registering after an API outage":   {registering, settleTime, true, true, "undecided"},
		"registration is never attempted":   {registering, registrationGrace, true, true, "succeeded"},
		"manifest that never worked":        {unregistered, settleTime, false, false, "succeeded"},
		"working manifest fails at first":   {unregistered, settleTime, false, true, "undecided"},
		"working manifest breaks":           {unregistered, registrationGrace, false, true, "failed"},
		"manifest is broken by the timeout": {unregistered, settleTime, true, true, "failed"},
	} {
		now := time.Unix(1000, 0)
		request := &v1alpha1.AtomicRequest{Revision: 1, Deadline: metav1.NewTime(now.Add(time.Second)), Registered: test.registered}
		if test.expired {
			request.Deadline = metav1.NewTime(now)
		}
		got := "undecided"
		if decided, failure := verdict(request, observation{progress: test.progress, lasted: test.lasted}, now); decided && failure == "" {
			got = "succeeded"
		} else if decided {
			got = "failed"
		}
		if got != test.want {
			t.Errorf("%s: %s, want %s", name, got, test.want)
		}
	}
}

func TestVerdict_FailedJobNeedsNoSettleTime(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		revision int64
		states   []v1alpha1.JobState
		decided  bool
	}{
		"failed during the install":    {1, []v1alpha1.JobState{v1alpha1.JobRunning, v1alpha1.JobFailed}, true},
		"failed before, may be rerun":  {1, []v1alpha1.JobState{v1alpha1.JobFailed, v1alpha1.JobFailed}, false},
		"cannot start, may still work": {1, []v1alpha1.JobState{v1alpha1.JobRunning, v1alpha1.JobRunning}, false},
		"first install":                {0, []v1alpha1.JobState{v1alpha1.JobRunning, v1alpha1.JobFailed}, false},
	} {
		now := time.Unix(1000, 0)
		var o observer
		var seen observation
		for _, state := range tc.states {
			status := v1alpha1.ZaentrumAddonStatus{Phase: v1alpha1.PhaseDegraded, Jobs: []v1alpha1.JobRun{{Name: "migrate", State: state}}}
			seen = o.observe(&v1alpha1.ZaentrumAddon{Status: status}, "", now)
		}
		request := &v1alpha1.AtomicRequest{Revision: tc.revision, Deadline: metav1.NewTime(now.Add(time.Minute))}
		if decided, _ := verdict(request, seen, now); decided != tc.decided {
			t.Errorf("%s: decided is %t, want %t", name, decided, tc.decided)
		}
	}
}

func TestNext(t *testing.T) {
	t.Parallel()
	now, chart := time.Unix(1000, 0), v1alpha1.AppliedChart{Ref: "oci://example.org/a", Version: "1.0.0", Digest: "sha256:a"}
	a := &v1alpha1.ZaentrumAddon{
		Spec:   v1alpha1.ZaentrumAddonSpec{Chart: v1alpha1.ChartSource(chart)},
		Status: v1alpha1.ZaentrumAddonStatus{LastAppliedChart: &chart, History: []v1alpha1.Installation{{Revision: 2, DigestPinned: true}, {Revision: 1}}},
	}
	for name, tc := range map[string]struct {
		request  v1alpha1.AtomicRequest
		progress progress
		do       action
		state    v1alpha1.AtomicState
	}{
		"healthy":                       {v1alpha1.AtomicRequest{Revision: 1, Irreversible: true}, healthy, record, v1alpha1.AtomicSucceeded},
		"broken":                        {v1alpha1.AtomicRequest{Revision: 1}, broken, rollBack, v1alpha1.AtomicRollingBack},
		"broken, pinned by an admin":    {v1alpha1.AtomicRequest{Revision: 2}, broken, rollBack, v1alpha1.AtomicRolledBack},
		"broken, revision is lost":      {v1alpha1.AtomicRequest{Revision: 7}, broken, record, v1alpha1.AtomicFailed},
		"broken, adopts":                {v1alpha1.AtomicRequest{Revision: 1, Irreversible: true}, broken, record, v1alpha1.AtomicFailed},
		"broken first install":          {v1alpha1.AtomicRequest{}, broken, record, v1alpha1.AtomicRemoving},
		"crashing first install":        {v1alpha1.AtomicRequest{}, crashing, wait, v1alpha1.AtomicPending},
		"removing":                      {v1alpha1.AtomicRequest{State: v1alpha1.AtomicRemoving}, healthy, remove, v1alpha1.AtomicRemoving},
		"the rollback has been applied": {v1alpha1.AtomicRequest{State: v1alpha1.AtomicRollingBack}, rollingOut, unpin, v1alpha1.AtomicRolledBack},
	} {
		tc.request.State, tc.request.Deadline.Time = cmp.Or(tc.request.State, v1alpha1.AtomicPending), now.Add(time.Minute)
		if do, got := next(a, tc.request, observation{progress: tc.progress, lasted: settleTime}, now); do != tc.do || got.State != tc.state {
			t.Errorf("%s: got action %d and state %s, want %d and %s", name, do, got.State, tc.do, tc.state)
		}
	}
}

func TestNext_TimeoutDoesNotRunDuringBackup(t *testing.T) {
	t.Parallel()
	const timeout = 30 * time.Minute
	for _, reason := range []string{v1alpha1.ReasonWaitingForBackup, v1alpha1.ReasonBackupFailed, v1alpha1.ReasonStopped} {
		a := &v1alpha1.ZaentrumAddon{Generation: 2, Status: v1alpha1.ZaentrumAddonStatus{
			ObservedGeneration: 1, Conditions: []metav1.Condition{{Type: v1alpha1.ConditionReady, Status: metav1.ConditionFalse, Reason: reason}},
		}}
		now, writes := time.Unix(1000, 0), 0
		request := v1alpha1.AtomicRequest{State: v1alpha1.AtomicPending, TimeoutSeconds: int64(timeout.Seconds()), Deadline: metav1.NewTime(now.Add(timeout))}
		var o observer
		for range 3600 {
			var do action
			now = now.Add(time.Second)
			if do, request = next(a, request, o.observe(a, "", now), now); do != wait {
				writes++
			}
		}
		if left := request.Deadline.Sub(now); request.State != v1alpha1.AtomicPending || left < timeout || left > timeout+time.Minute || writes > 60 {
			t.Errorf("%s: after an hour and %d writes, the request is %s with %s left", reason, writes, request.State, left)
		}
	}
}

// The timeout fits the rollout of the changed component, but the stop for the backup also restarts a slow one.
func TestNext_ShortTimeoutAllowsForTheRestartAfterABackup(t *testing.T) {
	t.Parallel()
	const timeout = time.Minute
	stoppedAt := time.Unix(1000, 0)
	request := v1alpha1.AtomicRequest{State: v1alpha1.AtomicPending, TimeoutSeconds: int64(timeout.Seconds()), Deadline: metav1.NewTime(stoppedAt)}
	a := &v1alpha1.ZaentrumAddon{Status: v1alpha1.ZaentrumAddonStatus{
		Phase:      v1alpha1.PhaseInstalling,
		Backups:    &v1alpha1.AddonBackups{TaskAction: v1alpha1.ActionBackup, TaskPhase: v1alpha1.BackupSaving},
		Conditions: []metav1.Condition{{Type: v1alpha1.ConditionReady, Status: metav1.ConditionFalse, Reason: v1alpha1.ReasonStopped}},
	}}
	var o observer
	_, request = next(a, request, o.observe(a, "", stoppedAt), stoppedAt)

	a.Status = v1alpha1.ZaentrumAddonStatus{Phase: v1alpha1.PhaseInstalling}
	for elapsed, want := range map[time.Duration]v1alpha1.AtomicState{
		3 * time.Minute:          v1alpha1.AtomicPending,
		startGrace + time.Minute: v1alpha1.AtomicRemoving,
	} {
		now := stoppedAt.Add(elapsed)
		if _, got := next(a, request, o.observe(a, "", now), now); got.State != want {
			t.Errorf("%s after the stop, the request is %s, want %s", elapsed, got.State, want)
		}
	}
}

func TestObserve_RunningJobIsPartOfTheRollout(t *testing.T) {
	t.Parallel()
	a := &v1alpha1.ZaentrumAddon{Status: v1alpha1.ZaentrumAddonStatus{
		Phase: v1alpha1.PhaseReady,
		Jobs:  []v1alpha1.JobRun{{Name: "migrate", State: v1alpha1.JobRunning}},
		Conditions: []metav1.Condition{
			{Type: v1alpha1.ConditionReady, Status: metav1.ConditionFalse, Reason: "Progressing"},
			{Type: v1alpha1.ConditionReconciling, Status: metav1.ConditionTrue, Reason: "Progressing"},
		},
	}}
	var o observer
	if seen := o.observe(a, "", time.Unix(1000, 0)); seen.progress != rollingOut || seen.message != "Job migrate has not finished" {
		t.Errorf("got %+v, want a rollout that waits for the Job", seen)
	}
}

func TestObserve_CrashLoopCountsAfterJobsAndDependencies(t *testing.T) {
	t.Parallel()
	type step struct {
		crashes int32
		waiting bool
		want    progress
	}
	dependencies := map[string]func(*v1alpha1.ZaentrumAddonStatus, bool){
		"a Job": func(s *v1alpha1.ZaentrumAddonStatus, waiting bool) {
			s.Jobs = []v1alpha1.JobRun{{State: map[bool]v1alpha1.JobState{true: v1alpha1.JobRunning, false: v1alpha1.JobComplete}[waiting]}}
		},
		"a database": func(s *v1alpha1.ZaentrumAddonStatus, waiting bool) {
			s.Components = append(s.Components, v1alpha1.Component{Name: "db", Reason: map[bool]string{true: "0 of 1 pods available"}[waiting]})
		},
	}
	for name, steps := range map[string][]step{
		"quick":             {{0, true, rollingOut}, {3, false, rollingOut}, {4, false, crashing}},
		"slow":              {{3, true, rollingOut}, {6, true, rollingOut}, {6, false, rollingOut}, {7, false, rollingOut}, {8, false, crashing}},
		"before a failover": {{6, false, rollingOut}, {8, false, crashing}},
	} {
		for dependency, set := range dependencies {
			var o observer
			for i, step := range steps {
				a := &v1alpha1.ZaentrumAddon{Status: v1alpha1.ZaentrumAddonStatus{
					Phase: v1alpha1.PhaseInstalling, Components: []v1alpha1.Component{{Name: "app", Reason: "CrashLoopBackOff", Crashes: step.crashes}},
				}}
				set(&a.Status, step.waiting)
				if got := o.observe(a, "", time.Unix(1000, 0)).progress; got != step.want {
					t.Errorf("%s, %s, step %d: got progress %d, want %d", dependency, name, i, got, step.want)
				}
			}
		}
	}
}

func TestExplain_NamesLastFailure(t *testing.T) {
	const crash, oldPods = "CrashLoopBackOff: container main exited with code 1", "old pods left: 1"
	var state observer
	for _, step := range []struct {
		reason  string
		failing bool
		want    string
	}{
		{oldPods, false, "Deployment/a: " + oldPods},
		{crash, true, "Deployment/a: " + crash},
		{oldPods, false, "Deployment/a: " + oldPods + "; last failure: Deployment/a: " + crash},
	} {
		a := &v1alpha1.ZaentrumAddon{Status: v1alpha1.ZaentrumAddonStatus{
			Phase: v1alpha1.PhaseInstalling, Message: "Deployment/a: " + step.reason,
			Components: []v1alpha1.Component{{Kind: "Deployment", Name: "a", Reason: step.reason, Failing: step.failing}},
		}}
		if got := state.explain(a, rollingOut); got != step.want {
			t.Errorf("got %q, want %q", got, step.want)
		}
	}
}

func TestNext_RollbackHasDeadline(t *testing.T) {
	t.Parallel()
	now, seen := time.Unix(1000, 0), observation{progress: rollingOut, lasted: time.Hour}
	a := &v1alpha1.ZaentrumAddon{Status: v1alpha1.ZaentrumAddonStatus{History: []v1alpha1.Installation{{Revision: 1}}}}
	_, request := next(a, v1alpha1.AtomicRequest{State: v1alpha1.AtomicPending, Revision: 1}, seen, now)
	for after, want := range map[time.Duration]v1alpha1.AtomicState{time.Minute: v1alpha1.AtomicRollingBack, startGrace: v1alpha1.AtomicFailed} {
		if _, got := next(a, request, seen, now.Add(after)); got.State != want || !got.IsRollback() {
			t.Errorf("after %s: got %+v, want a rollback in the state %s", after, got, want)
		}
	}
}

func TestRequestOfEarlierRelease_StaysIrreversible(t *testing.T) {
	t.Parallel()
	var a v1alpha1.ZaentrumAddon
	a.Annotations = map[string]string{v1alpha1.AnnotationAtomic: `{"state":"Pending","note":"adopts"}`}
	if _, got := next(&a, *a.AtomicRequest(), observation{progress: broken}, time.Unix(1000, 0)); got.State != v1alpha1.AtomicFailed {
		t.Errorf("got %s, want Failed", got.State)
	}
}
