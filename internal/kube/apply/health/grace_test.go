package health_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"

	"zaentrum.io/zae/internal/kube/apply/applytest"
	"zaentrum.io/zae/internal/kube/apply/health"
)

var now = atMinute(30).Time

func TestAssess_GracePeriods(t *testing.T) {
	const (
		notReady = "containerStatuses: [{name: w, state: {running: {}}}]"
		crashing = "containerStatuses: [{name: w, restartCount: 4, state: {terminated: {exitCode: 3}}}]"
	)
	created := func(minute int, status string) *corev1.Pod {
		p := pod(t, status)
		p.CreationTimestamp = *atMinute(minute)
		return health.SlimPod(p)
	}
	scaled := func(desired, total, available int) string {
		return deployment("d", fmt.Sprint("replicas: ", desired), fmt.Sprintf(`observedGeneration: 2, replicas: %d, updatedReplicas: %[1]d, availableReplicas: %d,
conditions: [{type: Progressing, status: "True", reason: NewReplicaSetAvailable, lastUpdateTime: "2026-01-01T00:01:00Z"}]`, total, available))
	}
	rejected := func(message string) string {
		return deployment("d", "", `observedGeneration: 2, conditions: [{type: ReplicaFailure, status: "True", message: `+message+`}]`)
	}
	started := func(minute int) string { return "startTime: '" + atMinute(minute).Format(time.RFC3339) + "'" }
	old, terminating := created(0, "{}"), created(0, "{}")
	terminating.DeletionTimestamp = atMinute(30)
	pending := podOf(t, "Job", "j", unschedulableStatus("1 Insufficient cpu"))
	for name, tc := range map[string]struct {
		live    string
		pods    pods
		state   health.State
		reason  string
		recheck time.Duration
	}{
		"scale down":                  {scaled(1, 2, 2), pods{old, old}, health.Ready, "", 0},
		"scale up":                    {scaled(2, 2, 1), pods{old, created(29, notReady)}, health.Installing, "the new pod is running but not ready", 9 * time.Minute},
		"scale up, pod not cached":    {scaled(2, 2, 1), pods{old}, health.Installing, "1 of 2 pods available", 0},
		"scale up, no node yet":       {scaled(2, 2, 1), pods{old, created(29, unschedulableStatus("1 Insufficient cpu"))}, health.Installing, "not enough cpu", 9 * time.Minute},
		"scale up, deadline passed":   {scaled(2, 2, 1), pods{old, created(20, notReady)}, health.Degraded, "not ready", 0},
		"scale up, crash loop":        {scaled(2, 2, 1), pods{old, created(29, crashing)}, health.Degraded, "CrashLoopBackOff", 0},
		"start right after a rollout": {strings.Replace(scaled(1, 1, 0), "00:01:00Z", "00:29:00Z", 1), pods{created(29, notReady)}, health.Installing, "not ready", 9 * time.Minute},
		"scale up, old pod fails":     {scaled(2, 2, 0), pods{created(0, notReady), created(29, notReady)}, health.Degraded, "0 of 2 pods available", 9 * time.Minute},
		"crash loop past deadline":    {deployment("d", "", "observedGeneration: 2"+pastDeadline), pods{created(0, crashing)}, health.Degraded, "CrashLoopBackOff", 0},
		"quota about to be freed":     {deployment("d", "", "observedGeneration: 2"+noQuota), pods{terminating}, health.Installing, "quota compute exceeded", 30 * time.Second},
		"webhook unavailable":         {rejected("failed calling webhook"), nil, health.Installing, "webhook is unavailable", 0},
		"OpenShift SCC":               {rejected("unable to validate against any security context constraint"), nil, health.Degraded, "OpenShift", 0},
		"new Job without pods":        {job("j", "", started(30)), nil, health.Ready, "", 30 * time.Second},
		"Job cannot create pods":      {job("j", "", started(29)), nil, health.Degraded, "kubectl describe job j", 0},
		"Job with unwatched pods":     {job("j", "", started(0)+", active: 1"), nil, health.Ready, "", 0},
		"Job with parallelism 0":      {job("j", "parallelism: 0", started(0)), nil, health.Ready, "", 0},
		"Job waits for a node":        {job("j", "", started(29)), pods{pending}, health.Ready, "", 9 * time.Minute},
		"Job never gets a node":       {job("j", "", started(20)), pods{pending}, health.Degraded, "not enough cpu", 0},
	} {
		var recheck time.Time
		if tc.recheck > 0 {
			recheck = now.Add(tc.recheck)
		}
		got := health.Assess(applytest.Parse(t, tc.live), tc.pods, health.Recorded{}, now)
		if got.State != tc.state || !strings.Contains(got.Reason, tc.reason) || !got.RecheckAt.Equal(recheck) {
			t.Errorf("%s: got state %v, reason %q, recheck at %v", name, got.State, got.Reason, got.RecheckAt)
		}
	}
}
