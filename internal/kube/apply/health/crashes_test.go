package health_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"zaentrum.io/zae/internal/kube/apply/applytest"
	"zaentrum.io/zae/internal/kube/apply/health"
)

func TestAssess_Crashes(t *testing.T) {
	crashedAfterStart := func(secondsAgo int) string {
		return "phase: Running\ncontainerStatuses: [{name: w, restartCount: 4, state: {terminated: {exitCode: 3, startedAt: " + ago(secondsAgo) + "}}}]"
	}
	jobRun := func(started int, status string) string {
		return fmt.Sprintf("\n---\n{apiVersion: batch/v1, kind: Job, metadata: {name: migrate, creationTimestamp: %s}, status: {%s}}", ago(started), status)
	}
	completedAgo := func(seconds int) string {
		return `conditions: [{type: Complete, status: "True"}], completionTime: ` + ago(seconds)
	}
	withDeadline := func(deployment string, seconds int) string {
		return strings.Replace(deployment, "status: {observed", fmt.Sprintf("spec: {progressDeadlineSeconds: %d}, status: {observed", seconds), 1)
	}
	exceeded := func(secondsAgo int) string {
		return changedDeployment(3000, counts(1, 1, 0), progressing("False", "ProgressDeadlineExceeded", "d-1", secondsAgo))
	}
	timedOut := exceeded(2000)
	rolledOut := changedDeployment(3000, counts(1, 1, 0), completed("d-1", 2900))
	rolling := changedDeployment(100, counts(2, 1, 1)+", readyReplicas: 1", progressing("True", "ReplicaSetUpdated", "d-1", 100))

	for name, tc := range map[string]struct {
		live, pod string
		revised   int // seconds ago
		state     health.State
		crashes   int32
	}{
		"beside an old pod":                  {rolling, crashedAfterStart(9), 100, health.Installing, 5},
		"one replica of a completed rollout": {strings.Replace(rolledOut, "updatedReplicas", "readyReplicas: 1, updatedReplicas", 1), crashedAfterStart(9), 3000, health.Degraded, 0},
		"past the deadline":                  {timedOut, crashedAfterStart(9), 2998, health.Degraded, 0},

		"a fix after the deadline":       {timedOut, crashedAfterStart(90), 60, health.Installing, 0},
		"a fix just before the deadline": {exceeded(30), crashedAfterStart(90), 60, health.Installing, 0},
		"a fix after the rollout":        {rolledOut, crashedAfterStart(90), 60, health.Installing, 0},
		"a wrong fix":                    {timedOut, crashedAfterStart(9), 60, health.Installing, 5},
		"a wrong fix after the rollout":  {rolledOut, crashedAfterStart(9), 60, health.Degraded, 0},
		"a fix gets another deadline":    {timedOut, crashedAfterStart(900), 599, health.Installing, 0},
		"and no more":                    {timedOut, crashedAfterStart(900), 600, health.Degraded, 0},
		"but at least six minutes":       {withDeadline(timedOut, 40), crashedAfterStart(900), 359, health.Installing, 0},
		"a missing image fails at once":  {timedOut, waitingStatus("ErrImagePull", "not found"), 60, health.Degraded, 0},

		"a corrected Job is running":    {rolledOut + jobRun(60, "active: 1"), crashedAfterStart(9), 60, health.Installing, 0},
		"a corrected Job has completed": {rolledOut + jobRun(60, completedAgo(5)), crashedAfterStart(9), 60, health.Installing, 0},
		"a rerun has completed":         {timedOut + jobRun(60, completedAgo(5)), crashedAfterStart(9), 3000, health.Installing, 0},
		"a crash after the Job":         {rolledOut + jobRun(60, completedAgo(30)), crashedAfterStart(9), 60, health.Degraded, 0},
		"a Job of the same change":      {timedOut + jobRun(2999, completedAgo(5)), crashedAfterStart(9), 3000, health.Degraded, 0},
	} {
		t.Run(name, func(t *testing.T) {
			recorded := health.Recorded{Revised: now.Add(-time.Duration(tc.revised) * time.Second)}
			h := health.Assess(applytest.Parse(t, tc.live), pods{health.SlimPod(podAged(t, "d-1", 99, tc.pod))}, recorded, now)
			if got := h.Components[0]; h.State != tc.state || got.Crashes != tc.crashes {
				t.Errorf("got state %v with %d crashes (%s), want %v with %d", h.State, got.Crashes, got.Reason, tc.state, tc.crashes)
			}
		})
	}
}
