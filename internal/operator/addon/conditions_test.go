package addon

import (
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply/health"
)

func healthWithJob(state health.State, job v1alpha1.JobRun) health.Status {
	job.Name = "migrate"
	return health.Status{State: state, Jobs: []v1alpha1.JobRun{{Name: "done", State: v1alpha1.JobComplete}, job}}
}

func outcomeWithHealth(a *v1alpha1.ZaentrumAddon, h health.Status) *outcome {
	o := &outcome{phase: v1alpha1.PhasePlanned, plan: &v1alpha1.Plan{}, planned: condition{metav1.ConditionTrue, reasonClean, ""}}
	o.setHealth(a, h)
	return o
}

func outcomeWhileHeld(reason string, h health.Status) *outcome {
	return &outcome{waiting: "held", health: &h, ready: condition{metav1.ConditionFalse, reason, "held"}}
}

// describeConditions returns the phase, the reason of Ready, and which of the kstatus conditions are true.
func describeConditions(s v1alpha1.ZaentrumAddonStatus) string {
	words := []string{string(s.Phase), meta.FindStatusCondition(s.Conditions, v1alpha1.ConditionReady).Reason}
	for _, name := range []string{v1alpha1.ConditionReady, v1alpha1.ConditionReconciling, v1alpha1.ConditionStalled} {
		if meta.IsStatusConditionTrue(s.Conditions, name) {
			words = append(words, name+"=True")
		}
	}
	return strings.Join(words, " ")
}

func TestConditions_WaitForJobs(t *testing.T) {
	const finished, unfinished = "Ready AllReady Ready=True", "Ready Progressing Reconciling=True"
	for name, tc := range map[string]struct {
		state health.State
		job   v1alpha1.JobRun
		want  string
	}{
		"running":                  {health.Ready, v1alpha1.JobRun{State: v1alpha1.JobRunning}, unfinished},
		"rerun":                    {health.Ready, v1alpha1.JobRun{State: v1alpha1.JobRunning, RerunAt: new(metav1.Now())}, unfinished},
		"complete":                 {health.Ready, v1alpha1.JobRun{State: v1alpha1.JobComplete}, finished},
		"deleted after completing": {health.Ready, v1alpha1.JobRun{State: v1alpha1.JobComplete, Deleted: true}, finished},
		"suspended":                {health.Ready, v1alpha1.JobRun{State: v1alpha1.JobSuspended}, finished},
		"failed":                   {health.Degraded, v1alpha1.JobRun{State: v1alpha1.JobFailed}, "Degraded Degraded Stalled=True"},
		"unable to start":          {health.Degraded, v1alpha1.JobRun{State: v1alpha1.JobRunning}, "Degraded Degraded Stalled=True"},
		"during a rollout":         {health.Installing, v1alpha1.JobRun{State: v1alpha1.JobRunning}, "Installing Progressing Reconciling=True"},
	} {
		a := &v1alpha1.ZaentrumAddon{}
		o := outcomeWithHealth(a, healthWithJob(tc.state, tc.job))
		s := computeStatus(a, o, nil, metav1.Now())
		if got := describeConditions(s); got != tc.want || o.health.State != tc.state {
			t.Errorf("%s: got %q and the health %d, want %q and %d", name, got, o.health.State, tc.want, tc.state)
		}

		message := meta.FindStatusCondition(s.Conditions, v1alpha1.ConditionReady).Message
		if namesJob := message == "waiting for Job/migrate to finish"; namesJob != (tc.want == unfinished) {
			t.Errorf("%s: got the message %q", name, message)
		}
	}
}

func TestConditions_OtherReasonsPrecedeAJob(t *testing.T) {
	running := healthWithJob(health.Ready, v1alpha1.JobRun{State: v1alpha1.JobRunning})
	suspended := &v1alpha1.ZaentrumAddon{}
	suspended.Spec.Suspend = true
	suspended.Status.LastAppliedChart = &v1alpha1.AppliedChart{}
	pending := outcomeWithHealth(suspended, running)
	pending.plan.Changes.Added = []v1alpha1.ObjectRef{{Kind: "ConfigMap", Name: "new"}}
	if got := describeConditions(computeStatus(suspended, pending, nil, metav1.Now())); got != "Planned PlanPending" {
		t.Errorf("with a pending plan: got %q", got)
	}

	for reason, want := range map[string]string{
		v1alpha1.ReasonStopped:          "Installing Stopped Reconciling=True",
		v1alpha1.ReasonWaitingForBackup: "Installing WaitingForBackup Reconciling=True",
		v1alpha1.ReasonBackupFailed:     "Installing BackupFailed Stalled=True",
	} {
		a := &v1alpha1.ZaentrumAddon{}
		a.Status = computeStatus(a, outcomeWithHealth(a, running), nil, metav1.Now())
		if got := describeConditions(computeStatus(a, outcomeWhileHeld(reason, running), nil, metav1.Now())); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

// The problems addon-stuck and addon-stopped are timed by the transition times.
func TestConditions_LongJobDoesNotAgeTheNextState(t *testing.T) {
	start := metav1.NewTime(time.Unix(1000, 0))
	later := metav1.NewTime(start.Add(24 * time.Hour))
	job := v1alpha1.JobRun{State: v1alpha1.JobRunning}
	in := func(state health.State) *outcome {
		return outcomeWithHealth(&v1alpha1.ZaentrumAddon{}, healthWithJob(state, job))
	}
	stop := outcomeWhileHeld(v1alpha1.ReasonStopped, healthWithJob(health.Ready, job))

	for name, tc := range map[string]struct {
		before, after *outcome
		want          metav1.Time
	}{
		"the Job continues":          {in(health.Ready), in(health.Ready), start},
		"a rollout follows the Job":  {in(health.Ready), in(health.Installing), later},
		"a failure follows the Job":  {in(health.Ready), in(health.Degraded), later},
		"a stop follows the Job":     {in(health.Ready), stop, later},
		"a stop follows the rollout": {in(health.Installing), stop, start},
	} {
		a := &v1alpha1.ZaentrumAddon{}
		a.Status = computeStatus(a, tc.before, nil, start)
		for _, c := range computeStatus(a, tc.after, nil, later).Conditions {
			if c.Type != v1alpha1.ConditionPlanned && !c.LastTransitionTime.Equal(&tc.want) {
				t.Errorf("%s: %s dates from %s, want %s", name, c.Type, c.LastTransitionTime, tc.want)
			}
		}
	}
}
