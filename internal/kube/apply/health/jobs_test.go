package health_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply/applytest"
	"zaentrum.io/zae/internal/kube/apply/health"
	"zaentrum.io/zae/internal/kube/manifest"
)

// job is a live Job.
func job(name, spec, status string) string {
	return "{apiVersion: batch/v1, kind: Job, metadata: {name: " + name + ", uid: uid-of-controller, creationTimestamp: '2026-01-01T00:00:00Z', annotations: {zaentrum.io/run: run-" + name + "}}, spec: {" + spec + "}, status: {" + status + "}}\n---\n"
}

const (
	complete        = `completionTime: '2026-01-01T00:01:00Z', succeeded: 1, conditions: [{type: SuccessCriteriaMet, status: "True"}, {type: Complete, status: "True", reason: CompletionsReached, lastTransitionTime: '2026-01-01T00:01:00Z'}]`
	backoffExceeded = `failed: 3, conditions: [{type: FailureTarget, status: "True"}, {type: Failed, status: "True", reason: BackoffLimitExceeded, message: c4n4ry, lastTransitionTime: '2026-01-01T00:01:00Z'}]`
)

func atMinute(minute int) *metav1.Time {
	return &metav1.Time{Time: time.Date(2026, 1, 1, 0, minute, 0, 0, time.UTC)}
}

func TestAssess_Jobs(t *testing.T) {
	failedPod := podOf(t, "Job", "j", "phase: Failed\ncontainerStatuses: [{name: w, state: {terminated: {exitCode: 3, message: c4n4ry}}}]")
	run := func(state v1alpha1.JobState, reason string, finish *metav1.Time) []v1alpha1.JobRun {
		return []v1alpha1.JobRun{{Name: "j", State: state, Reason: reason, StartTime: atMinute(0), FinishTime: finish, Run: "run-j"}}
	}
	deleted := func(state v1alpha1.JobState, reason string) []v1alpha1.JobRun {
		r := run(state, reason, atMinute(1))
		r[0].Deleted = true
		return r
	}
	for name, tc := range map[string]struct {
		live       string
		pods       []*corev1.Pod
		remembered []v1alpha1.JobRun
		state      health.State
		reason     string
		jobs       []v1alpha1.JobRun
	}{
		"a Job that runs does not count":       {live: job("j", "", "active: 1, failed: 3"), jobs: run(v1alpha1.JobRunning, "", nil)},
		"a Job that was just created":          {live: job("j", "", ""), jobs: run(v1alpha1.JobRunning, "", nil)},
		"a Job that is suspended by the chart": {live: job("j", "suspend: true", ""), jobs: run(v1alpha1.JobSuspended, "", nil)},
		"a Job that completed":                 {live: job("j", "", complete), jobs: run(v1alpha1.JobComplete, "", atMinute(1))},
		"a Job is complete at the time that its status has": {
			live: job("j", "", `completionTime: '2026-01-01T00:02:00Z', conditions: [{type: Complete, status: "True", lastTransitionTime: '2026-01-01T00:01:00Z'}]`),
			jobs: run(v1alpha1.JobComplete, "", atMinute(2)),
		},
		"a Job that is complete without a time of its own": {
			live: job("j", "", `conditions: [{type: Complete, status: "True", lastTransitionTime: '2026-01-01T00:01:00Z'}]`),
			jobs: run(v1alpha1.JobComplete, "", atMinute(1)),
		},
		"a Job that is about to be complete runs": {live: job("j", "", `conditions: [{type: SuccessCriteriaMet, status: "True"}]`), jobs: run(v1alpha1.JobRunning, "", nil)},
		"a Job whose pods fail tries again": {
			live: job("j", "", "failed: 1"), pods: []*corev1.Pod{failedPod}, jobs: run(v1alpha1.JobRunning, "container w exited with code 3", nil),
		},
		"a Job whose pods crash tries again": {
			live: job("j", "", "active: 1"), pods: []*corev1.Pod{podOf(t, "Job", "j", "containerStatuses: [{name: w, restartCount: 2, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 3}}}]")},
			jobs: run(v1alpha1.JobRunning, "CrashLoopBackOff: container w exited with code 3 repeatedly: run zae addon logs example j", nil),
		},
		"a Job whose image cannot be pulled is stuck": {
			live: job("j", "", "active: 1"), pods: []*corev1.Pod{podOf(t, "Job", "j", waitingStatus("ErrImagePull", "not found"))},
			state: health.Degraded, reason: "Job/j: ImagePullBackOff: image example/w:1 not found: check its name and tag",
			jobs: run(v1alpha1.JobRunning, "ImagePullBackOff: image example/w:1 not found: check its name and tag", nil),
		},
		"another Job's pods do not count": {
			live: job("j", "", "active: 1"), pods: []*corev1.Pod{podOf(t, "Job", "k", waitingStatus("ErrImagePull", ""))}, jobs: run(v1alpha1.JobRunning, "", nil),
		},
		"a Job that failed": {
			live: job("j", "", backoffExceeded), state: health.Degraded, reason: "Job/j failed (BackoffLimitExceeded)", jobs: run(v1alpha1.JobFailed, "BackoffLimitExceeded", atMinute(1)),
		},
		"a Job that exceeded activeDeadlineSeconds": {
			live:  job("j", "activeDeadlineSeconds: 60", strings.Replace(backoffExceeded, "BackoffLimitExceeded", "DeadlineExceeded", 1)),
			state: health.Degraded, reason: "Job/j failed (DeadlineExceeded)", jobs: run(v1alpha1.JobFailed, "DeadlineExceeded", atMinute(1)),
		},
		"a Job that failed, with its pod": {
			live: job("j", "", backoffExceeded), pods: []*corev1.Pod{failedPod}, state: health.Degraded, reason: "Job/j failed (BackoffLimitExceeded: container w exited with code 3)",
			jobs: run(v1alpha1.JobFailed, "BackoffLimitExceeded: container w exited with code 3", atMinute(1)),
		},
		"a Job that failed, its pod gone since": {
			live: job("j", "", backoffExceeded), remembered: run(v1alpha1.JobFailed, "BackoffLimitExceeded: container w exited with code 3", atMinute(1)),
			state: health.Degraded, reason: "Job/j failed (BackoffLimitExceeded: container w exited with code 3)",
			jobs: run(v1alpha1.JobFailed, "BackoffLimitExceeded: container w exited with code 3", atMinute(1)),
		},
		"a Job that completed and was deleted": {remembered: run(v1alpha1.JobComplete, "", atMinute(1)), jobs: deleted(v1alpha1.JobComplete, "")},
		"a Job that failed and was deleted": {
			remembered: run(v1alpha1.JobFailed, "BackoffLimitExceeded", atMinute(1)), state: health.Degraded,
			reason: "Job/j failed (BackoffLimitExceeded) and was deleted; it runs again when it changes", jobs: deleted(v1alpha1.JobFailed, "BackoffLimitExceeded"),
		},
		"a recreated Job":                       {live: job("j", "", ""), remembered: deleted(v1alpha1.JobFailed, "BackoffLimitExceeded"), jobs: run(v1alpha1.JobRunning, "", nil)},
		"a Job of another group does not count": {live: "{apiVersion: example.org/v1, kind: Job, metadata: {name: j}}"},
		"fields of the wrong type count as missing": {
			live: "{apiVersion: batch/v1, kind: Job, metadata: {name: j, annotations: {zaentrum.io/run: run-j}, creationTimestamp: '2026-01-01T00:00:00Z'}, spec: {suspend: x}, status: {conditions: [{type: Complete, status: 3}, {type: Failed, lastTransitionTime: x}]}}",
			jobs: run(v1alpha1.JobRunning, "", nil),
		},
	} {
		t.Run(name, func(t *testing.T) {
			live := manifest.Set{}
			if tc.live != "" {
				live = applytest.Parse(t, tc.live)
			}
			want := health.Status{State: tc.state, Reason: tc.reason, Jobs: tc.jobs}
			if d := cmp.Diff(want, health.Assess(live, tc.pods, health.Recorded{Jobs: tc.remembered}, now), cmpopts.IgnoreFields(v1alpha1.JobRun{}, "LastExit")); d != "" {
				t.Error(d)
			}
		})
	}
}

func TestFinishedRuns(t *testing.T) {
	runs := []v1alpha1.JobRun{
		{Name: "a", State: v1alpha1.JobComplete, Run: "1"}, {Name: "b", State: v1alpha1.JobFailed, Run: "2", Deleted: true},
		{Name: "c", State: v1alpha1.JobRunning, Run: "3"}, {Name: "d", State: v1alpha1.JobWaiting}, {Name: "e", State: v1alpha1.JobComplete},
	}
	if d := cmp.Diff(runs[:2], health.FinishedRuns(runs)); d != "" {
		t.Error(d)
	}
}

func TestMarkWaiting(t *testing.T) {
	h := health.Status{Jobs: []v1alpha1.JobRun{{Name: "b", State: v1alpha1.JobComplete}, {Name: "c", State: v1alpha1.JobComplete}}}
	h.MarkWaiting(applytest.Parse(t, job("b", "", "")+job("a", "", "")+"{apiVersion: v1, kind: Service, metadata: {name: s}}").IDs())
	var got []string
	for _, j := range h.Jobs {
		got = append(got, j.Name+" "+string(j.State))
	}
	if want := []string{"a Waiting", "b Waiting", "c Complete"}; !slices.Equal(got, want) {
		t.Errorf("got %q", got)
	}
}

// Each step sees only the objects of its moment and the status of the step before, like a restarted operator.
func TestAssess_JobKeepsItsCause(t *testing.T) {
	const (
		exit7     = "container w exited with code 7"
		noCommand = "RunContainerError: container w cannot be started: command not found in the image"
		exceeded  = "BackoffLimitExceeded: "
		failing   = `conditions: [{type: FailureTarget, status: "True"}]`
	)
	of := func(status string) *corev1.Pod { return health.SlimPod(podOf(t, "Job", "j", status)) }
	notStarted := of("phase: Failed\ncontainerStatuses: [{name: w, state: {terminated: {exitCode: 128, reason: StartError, message: 'stat /c4n4ry: no such file or directory'}}}]")
	running := of("phase: Running\ncontainerStatuses: [{name: w, state: {running: {}}}]")
	restarted := of("containerStatuses: [{name: w, restartCount: 1, state: {running: {}}, lastState: {terminated: {exitCode: 7, message: c4n4ry}}}]")
	crashing := of("containerStatuses: [{name: w, restartCount: 2, state: {terminated: {exitCode: 7}}}]")
	killed := deletedAgo(of("phase: Failed\ncontainerStatuses: [{name: w, state: {terminated: {exitCode: 137}}}]"), 1)
	type step struct {
		status string
		pods   pods
		state  health.State
		reason string
	}
	for name, steps := range map[string][]step{
		"the command is missing": {
			{"active: 1", pods{notStarted}, health.Degraded, noCommand},
			{"failed: 1, active: 1", pods{notStarted, of(waitingStatus("ContainerCreating", ""))}, health.Degraded, noCommand},
			{backoffExceeded, pods{notStarted, notStarted}, health.Degraded, exceeded + noCommand},
			{backoffExceeded, nil, health.Degraded, exceeded + noCommand},
		},
		"a retry starts": {
			{"failed: 1, active: 1", pods{notStarted, running}, health.Ready, noCommand},
			{complete, pods{notStarted}, health.Ready, ""},
		},
		"the controller deletes a restarting pod": {
			{"active: 1", pods{restarted}, health.Ready, exit7},
			{"active: 1", pods{crashing}, health.Ready, "CrashLoopBackOff: " + exit7 + " repeatedly: run zae addon logs example j"},
			{failing, pods{killed}, health.Degraded, "CrashLoopBackOff: " + exit7 + " repeatedly: run zae addon logs example j"},
			{backoffExceeded, nil, health.Degraded, exceeded + exit7},
			{backoffExceeded, nil, health.Degraded, exceeded + exit7},
		},
		"before the first reconcile": {
			{backoffExceeded, pods{health.FinalState(restarted)}, health.Degraded, exceeded + exit7},
			{backoffExceeded, nil, health.Degraded, exceeded + exit7},
		},
		"a problem that has passed": {
			{"active: 1", pods{of(unschedulableStatus(""))}, health.Ready, "Unschedulable: no node is available"},
			{"active: 1", pods{running}, health.Ready, ""},
			{backoffExceeded, pods{killed}, health.Degraded, "BackoffLimitExceeded"},
		},
		"an eviction": {
			{backoffExceeded, pods{of(evictedStatus(emptyDirMessage, 1))}, health.Degraded, exceeded + emptyDirReason},
		},
	} {
		var recorded health.Recorded
		for i, s := range steps {
			h := health.Assess(applytest.Parse(t, job("j", "", s.status)), s.pods, recorded, now)
			if h.State != s.state || h.Jobs[0].Reason != s.reason {
				t.Errorf("%s, step %d: got state %v, reason %q; want %v, %q", name, i, h.State, h.Jobs[0].Reason, s.state, s.reason)
			}
			recorded.Jobs = h.Jobs
		}
	}
}

func TestHasSucceeded(t *testing.T) {
	const failing = "conditions: [{type: FailureTarget, status: 'True'}]"
	for name, tc := range map[string]struct {
		spec, status, owner, phase string
		deleted, want              bool
	}{
		"succeeded":           {"completions: 1", "active: 1", "j", "Succeeded", false, true},
		"running":             {"completions: 1", "active: 1", "j", "Running", false, false},
		"failed":              {"completions: 1", "active: 1", "j", "Failed", false, false},
		"deleted":             {"completions: 1", "active: 1", "j", "Succeeded", true, false},
		"past its deadline":   {"completions: 1", failing, "j", "Succeeded", false, false},
		"another Job's pod":   {"completions: 1", "active: 1", "other", "Succeeded", false, false},
		"several completions": {"completions: 2", "active: 1", "j", "Succeeded", false, false},
		"a work queue":        {"parallelism: 2", "active: 1", "j", "Succeeded", false, false},
	} {
		pod := podOf(t, "Job", tc.owner, "phase: "+tc.phase)
		if tc.deleted {
			pod.DeletionTimestamp = atMinute(0)
		}
		if got := health.HasSucceeded(applytest.Parse(t, job("j", tc.spec, tc.status))[0], pods{health.SlimPod(pod)}); got != tc.want {
			t.Errorf("%s: got %t, want %t", name, got, tc.want)
		}
	}
}
