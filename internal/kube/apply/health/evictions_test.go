package health_test

import (
	"fmt"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply/health"
)

const (
	emptyDirMessage = `Usage of EmptyDir volume "www" exceeds the limit "1Mi". `
	emptyDirReason  = "Evicted: emptyDir volume www exceeded its sizeLimit"
)

// evictedStatus is the status of a pod that the kubelet evicted some seconds ago.
func evictedStatus(message string, seconds int) string {
	return fmt.Sprintf("phase: Failed\nreason: Evicted\nmessage: %q\ncontainerStatuses: [{name: w, state: {terminated: {exitCode: 137, finishedAt: %s}}}]", message, ago(seconds))
}

func disrupted(reason, message string) string {
	return fmt.Sprintf("conditions: [{type: DisruptionTarget, status: 'True', reason: %s, message: %q, lastTransitionTime: %s}]", reason, message, ago(1))
}

func TestAssess_EvictionCauses(t *testing.T) {
	stopped := func(status string) *corev1.Pod { return podAged(t, "d-1", 20, status) }
	lost := "phase: Running\n" + strings.Replace(disrupted("DeletionByTaintManager", "c4n4ry"), "[", "["+lostConditions+", ", 1)
	for want, p := range map[string]*corev1.Pod{
		"node worker-2 is not responding":                                               health.SlimPod(deletedAgo(stopped(lost), 1)),
		"emptyDir volume www exceeded its sizeLimit":                                    stopped(evictedStatus(emptyDirMessage, 1)),
		"container w exceeded its ephemeral-storage limit":                              stopped(evictedStatus(`Container w exceeded its local ephemeral storage limit "1Mi". `, 1)),
		"the pod exceeded its ephemeral-storage limit":                                  stopped(evictedStatus("Pod ephemeral local storage usage exceeds the total limit of containers 1Mi. ", 1)),
		"the node was low on memory":                                                    stopped(evictedStatus("The node was low on resource: memory. Container c4n4ry was using 1Gi", 1)),
		"the node has DiskPressure":                                                     stopped(evictedStatus("Pod was rejected: The node had condition: [DiskPressure]. ", 1)),
		"the kubelet stopped the pod: see the pod's events":                             stopped(evictedStatus(`Usage of EmptyDir volume "c4n4ry!" exceeds`, 1)),
		"the kubelet stopped or rejected the pod (OutOfcpu)":                            stopped("phase: Failed\nreason: OutOfcpu\nmessage: c4n4ry"),
		"the node was low on pids":                                                      stopped("phase: Succeeded\n" + disrupted("TerminationByKubelet", "The node was low on resource: pids. ")),
		"the node was shut down":                                                        stopped("phase: Failed\n" + disrupted("TerminationByKubelet", "Pod was terminated in response to imminent node shutdown.")),
		"the pod exceeded an emptyDir or ephemeral-storage limit: see the pod's events": stopped("phase: Succeeded"),
		"the pod was evicted through the API, for example by a node drain":              deletedAgo(stopped(disrupted("EvictionByEvictionAPI", "c4n4ry")), 1),
		"the pod was preempted by one of higher priority":                               health.FinalState(stopped(disrupted("PreemptionByScheduler", "c4n4ry"))),
	} {
		rolloutCase{changedDeployment(60, counts(0, 0, 0), completed("d-1", 10)), pods{p}, health.Degraded, "Evicted: " + want}.check(t, health.Recorded{})
	}
	if got := health.DiagnosePods([]corev1.Pod{*deletedAgo(stopped(lost), 1)}); got.Code != "NodeNotResponding" {
		t.Errorf("a pod that was evicted from a lost node: got %+v", got)
	}
}

func TestAssess_Evictions(t *testing.T) {
	const unavailable = "0 of 1 pods available"
	live := func(available int) string {
		return changedDeployment(3000, counts(1, 1, available), completed("d-1", 2990))
	}
	evicted := func(seconds int) *corev1.Pod {
		return podAged(t, "d-1", seconds+50, evictedStatus(emptyDirMessage, seconds))
	}
	starved := func(seconds int) *corev1.Pod {
		return podAged(t, "d-1", seconds+50, evictedStatus("The node was low on resource: memory. ", seconds))
	}
	starting := func(age int) *corev1.Pod { return podAged(t, "d-1", age, readiness("False", age)) }
	ready := func(age int) *corev1.Pod { return podAged(t, "d-1", age, readiness("True", age-1)) }
	for name, tc := range map[string]rolloutCase{
		"the replacement is starting": {live(0), pods{evicted(100), starting(99)}, health.Degraded, emptyDirReason},
		"it has no node": {
			live(0), pods{evicted(100), podAged(t, "d-1", 99, unschedulableStatus("1 Insufficient cpu"))},
			health.Degraded, emptyDirReason + "; the new pod: Unschedulable: no node is available: not enough cpu",
		},
		"it is ready before the Deployment": {live(0), pods{evicted(100), podAged(t, "d-1", 99, readiness("True", 1))}, health.Degraded, emptyDirReason},
		"it is available":                   {live(1), pods{evicted(5), ready(4)}, health.Ready, ""},
		"it fails for another reason":       {live(0), pods{evicted(100), podAged(t, "d-1", 99, readiness("False", 2))}, health.Degraded, unavailable},
		"a later pod is starting":           {live(0), pods{evicted(100), starting(5)}, health.Installing, unavailable},
		"the replacement was evicted too":   {live(1), pods{evicted(120), evicted(60), ready(59)}, health.Degraded, emptyDirReason},
		"long ago":                          {live(1), pods{evicted(600), evicted(60), ready(59)}, health.Ready, ""},
		"for the node's sake":               {live(1), pods{starved(120), starved(60), ready(59)}, health.Ready, ""},
		"before an upgrade": {
			changedDeployment(30, counts(1, 1, 1), completed("d-1", 20)), pods{evicted(120), evicted(60), ready(25)}, health.Ready, "",
		},
		"during a rollout": {
			changedDeployment(200, counts(1, 1, 0), progressing("True", "ReplicaSetUpdated", "d-1", 5)), pods{evicted(5), starting(4)}, health.Installing, emptyDirReason,
		},
	} {
		t.Run(name, func(t *testing.T) { tc.check(t, health.Recorded{}) })
	}

	recorded := health.Recorded{Components: []v1alpha1.Component{{Name: "d", Eviction: emptyDirReason}}}
	for name, tc := range map[string]rolloutCase{
		"the evicted pod was deleted": {live(0), pods{starting(99)}, health.Degraded, emptyDirReason},
		"and replaced":                {live(1), pods{ready(99)}, health.Ready, ""},
		"and a rollout began":         {changedDeployment(5, counts(1, 1, 0), completed("d-1", 2990)), pods{podAged(t, "d-0", 2, "")}, health.Installing, unavailable},
	} {
		t.Run(name, func(t *testing.T) { tc.check(t, recorded) })
	}
}
