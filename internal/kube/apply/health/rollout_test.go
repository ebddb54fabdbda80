package health_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/internal/kube/apply/applytest"
	"zaentrum.io/zae/internal/kube/apply/health"
)

type pods = []*corev1.Pod

// ago returns the timestamp of some seconds before now, as YAML.
func ago(seconds int) string {
	return "'" + now.Add(-time.Duration(seconds)*time.Second).Format(time.RFC3339) + "'"
}

// changedDeployment is Deployment d with one replica, last applied some seconds ago.
func changedDeployment(changed int, counts string, conditions ...string) string {
	return fmt.Sprintf(`{apiVersion: apps/v1, kind: Deployment, metadata: {name: d, generation: 2, managedFields: [
  {manager: zae, time: %s, fieldsV1: {"f:spec": {"f:template": {}}}}, {manager: kubectl-annotate, time: %s, fieldsV1: {"f:metadata": {}}}]},
  status: {observedGeneration: 2, %s, conditions: [%s]}}`, ago(changed), ago(0), counts, strings.Join(conditions, ", "))
}

func counts(total, updated, available int) string {
	return fmt.Sprintf("replicas: %d, updatedReplicas: %d, availableReplicas: %d", total, updated, available)
}

func progressing(status, reason, replicaSet string, updated int) string {
	return fmt.Sprintf(`{type: Progressing, status: %q, reason: %s, message: 'ReplicaSet %q is so.', lastUpdateTime: %s}`, status, reason, replicaSet, ago(updated))
}

func completed(replicaSet string, updated int) string {
	return progressing("True", "NewReplicaSetAvailable", replicaSet, updated)
}

// podAged returns a pod of a ReplicaSet that was created and started some seconds ago.
func podAged(t *testing.T, replicaSet string, age int, status string) *corev1.Pod {
	t.Helper()
	p := podOf(t, "ReplicaSet", replicaSet, "startTime: "+ago(age)+"\n"+status)
	p.Name, p.CreationTimestamp = fmt.Sprint(replicaSet, "-", age), *p.Status.StartTime
	return p
}

// deletedAgo marks p as deleted some seconds ago, with a grace period of an hour.
func deletedAgo(p *corev1.Pod, seconds int) *corev1.Pod {
	p.DeletionGracePeriodSeconds = new(int64(3600))
	p.DeletionTimestamp = new(metav1.NewTime(now.Add(time.Duration(3600-seconds) * time.Second)))
	return p
}

func readiness(status string, since int) string {
	return fmt.Sprintf("phase: Running\nconditions: [{type: Ready, status: %q, lastTransitionTime: %s}]\n", status, ago(since))
}

// rolloutCase is a Deployment, its pods and the expected health.
type rolloutCase struct {
	live   string
	pods   pods
	state  health.State
	reason string
}

// check also verifies that the cached form of the pods gives the same result.
func (tc rolloutCase) check(t *testing.T, recorded health.Recorded) {
	t.Helper()
	var slim pods
	for _, p := range tc.pods {
		slim = append(pods{health.SlimPod(p)}, slim...)
	}
	for _, list := range []pods{tc.pods, slim} {
		h := health.Assess(applytest.Parse(t, tc.live), list, recorded, now)
		if got := h.Components[0].Reason; h.State != tc.state || got != tc.reason {
			t.Errorf("got state %v, reason %q; want %v, %q", h.State, got, tc.state, tc.reason)
		}
	}
}

func TestAssess_ConditionsOfEarlierRollouts(t *testing.T) {
	const (
		unavailable = "0 of 1 pods available"
		notReady    = "containerStatuses: [{name: w, state: {running: {}}}]"
		crashing    = "containerStatuses: [{name: w, restartCount: 4, state: {terminated: {exitCode: 3}}}]"
		crash       = "CrashLoopBackOff: container w exited with code 3 repeatedly: run zae addon logs example d"
		notFound    = "ImagePullBackOff: image example/w:1 not found: check its name and tag"
		lost        = unavailable + ", container w is running but not ready"
	)
	noImage := waitingStatus("ErrImagePull", "not found")
	// A Recreate Deployment returned from d-2 to d-1, some seconds ago.
	returned := func(seconds int) string {
		return changedDeployment(seconds, counts(1, 1, 0), completed("d-2", seconds+100))
	}
	timedOut := func(updated int) string { return progressing("False", "ProgressDeadlineExceeded", "d-2", updated) }
	quota := func(since int) string {
		return "{type: ReplicaFailure, status: 'True', message: denied the request, lastUpdateTime: " + ago(since) + "}"
	}
	for name, tc := range map[string]rolloutCase{
		"Recreate, the pod is starting":       {returned(10), pods{podAged(t, "d-1", 5, readiness("False", 5)+notReady)}, health.Installing, unavailable},
		"Recreate, within minReadySeconds":    {returned(10), pods{podAged(t, "d-1", 5, readiness("True", 4))}, health.Installing, unavailable},
		"Recreate, no pod is cached":          {returned(10), nil, health.Installing, unavailable},
		"Recreate, the pod crashes":           {returned(90), pods{podAged(t, "d-1", 85, readiness("False", 85)+crashing)}, health.Installing, crash},
		"Recreate, the image is gone":         {returned(10), pods{podAged(t, "d-1", 5, noImage)}, health.Degraded, notFound},
		"Recreate, past the deadline":         {returned(700), pods{podAged(t, "d-1", 695, readiness("False", 695)+notReady)}, health.Degraded, lost},
		"Recreate, the pod fails afterwards":  {returned(90), pods{podAged(t, "d-1", 85, readiness("False", 3)+notReady)}, health.Degraded, lost},
		"Recreate, all within a second":       {changedDeployment(5, counts(1, 1, 0), completed("d-2", 5)), pods{podAged(t, "d-1", 5, notReady)}, health.Installing, unavailable},
		"Recreate, back to the named one":     {returned(90), pods{podAged(t, "d-2", 85, readiness("False", 85)+crashing)}, health.Installing, crash},
		"a label changes, then the pod fails": {returned(10), pods{podAged(t, "d-2", 120, crashing)}, health.Degraded, crash},

		"rollback after a timeout": {
			changedDeployment(1, counts(2, 1, 1), timedOut(60)), pods{podAged(t, "d-1", 900, readiness("True", 890)), podAged(t, "d-2", 660, noImage)},
			health.Installing, "old pods left: 1",
		},
		"the broken pod remains": {
			changedDeployment(40, counts(2, 1, 1), timedOut(60)), pods{podAged(t, "d-1", 900, readiness("True", 890)), podAged(t, "d-2", 660, noImage)},
			health.Degraded, notFound,
		},
		"a pod of the next rollout": {
			changedDeployment(5, counts(2, 1, 0), timedOut(60)), pods{podAged(t, "d-2", 660, noImage), podAged(t, "d-3", 4, crashing)}, health.Installing, crash,
		},
		"the deadline of the earlier rollout passes": {changedDeployment(20, counts(1, 1, 0), timedOut(1)), nil, health.Installing, unavailable},
		"its own deadline passes":                    {changedDeployment(601, counts(1, 1, 0), timedOut(660)), nil, health.Degraded, "ProgressDeadlineExceeded: " + unavailable},

		"an old ReplicaSet cannot create pods": {changedDeployment(1, counts(0, 0, 0), quota(60)), nil, health.Installing, "0 of 1 pods updated"},
		"nor can the new one":                  {changedDeployment(30, counts(0, 0, 0), quota(60)), nil, health.Degraded, "FailedCreate: cannot create pods: rejected by an admission webhook"},
	} {
		t.Run(name, func(t *testing.T) { tc.check(t, health.Recorded{}) })
	}
}

// A Deployment is complete while its old pods are terminating, but they can still answer requests.
func TestAssess_WaitsForOldPods(t *testing.T) {
	live := changedDeployment(20, counts(1, 1, 1), completed("d-2", 1))
	ready := func(replicaSet string, age int) *corev1.Pod {
		return podAged(t, replicaSet, age, readiness("True", age))
	}
	current := ready("d-2", 15)
	const waits = "old pods terminating: 1"
	for name, tc := range map[string]rolloutCase{
		"terminating":                {live, pods{current, deletedAgo(ready("d-1", 100), 2)}, health.Installing, waits},
		"its deletion is not cached": {live, pods{current, ready("d-1", 100)}, health.Installing, waits},
		"nor is the new pod":         {live, pods{ready("d-1", 100)}, health.Installing, waits},
		"a slow shutdown":            {live, pods{current, deletedAgo(ready("d-1", 100), 9)}, health.Installing, waits},
		"a long grace period":        {live, pods{current, deletedAgo(ready("d-1", 100), 10)}, health.Ready, ""},
		"it has exited":              {live, pods{current, deletedAgo(podAged(t, "d-1", 10, "phase: Succeeded"), 2)}, health.Ready, ""},
		"a scale-down":               {live, pods{current, deletedAgo(ready("d-2", 16), 2)}, health.Ready, ""},
		"another Deployment's":       {live, pods{current, deletedAgo(ready("d-worker-1", 100), 2)}, health.Ready, ""},
	} {
		t.Run(name, func(t *testing.T) { tc.check(t, health.Recorded{}) })
	}
}

func TestAssessBehindDirectProxy(t *testing.T) {
	one := changedDeployment(20, counts(1, 1, 1), completed("d-2", 1))
	two := one + "\n---\n" + strings.Replace(one, "name: d,", "name: worker,", 1)
	for name, tc := range map[string]struct {
		live   string
		change func(old *corev1.Pod)
		want   health.State
	}{
		"a terminating pod":          {one, func(*corev1.Pod) {}, health.Ready},
		"its deletion is not cached": {one, func(p *corev1.Pod) { p.DeletionTimestamp = nil }, health.Installing},
		"a second Deployment":        {two, func(*corev1.Pod) {}, health.Installing},
		"Istio's ambient mesh":       {one, func(p *corev1.Pod) { p.Annotations = map[string]string{"ambient.istio.io/redirection": "enabled"} }, health.Installing},
		"a mesh's sidecar":           {one, func(p *corev1.Pod) { p.Annotations = map[string]string{"sidecar.istio.io/status": "{}"} }, health.Installing},
		"a reserved pod network":     {one, func(p *corev1.Pod) { p.Status.PodIPs[0].IP = "240.0.0.1" }, health.Installing},
		"the node's network":         {one, func(p *corev1.Pod) { p.Spec.HostNetwork = true }, health.Installing},
	} {
		old := deletedAgo(podAged(t, "d-1", 100, readiness("True", 100)+"podIPs: [{ip: 192.0.2.1}]"), 2)
		tc.change(old)
		cached := pods{health.SlimPod(podAged(t, "d-2", 15, readiness("True", 15))), health.SlimPod(health.SlimPod(old))}
		if got := health.AssessBehindDirectProxy(applytest.Parse(t, tc.live), cached, health.Recorded{}, now); got.State != tc.want {
			t.Errorf("%s: got state %v (%s), want %v", name, got.State, got.Reason, tc.want)
		}
	}
}

// zae's own pods have no addon labels.
func TestAssessRollout_PodsOutsideAddons(t *testing.T) {
	live := applytest.Parse(t, deployment("d", "replicas: 1", rolling))[0].Unstructured()
	for status, want := range map[string]health.Rollout{
		waitingStatus("ContainerCreating", ""): {Reason: "0 of 1 pods available", RollingOut: true},
		waitingStatus("ErrImagePull", "unauthorized"): {
			Reason: "ImagePullBackOff: image example/w:1 requires a pull secret: set the value imagePullSecrets", Failing: true, Stalled: true,
		},
		"containerStatuses: [{name: w, restartCount: 2, state: {terminated: {exitCode: 2}}}]": {
			Reason: "CrashLoopBackOff: container w exited with code 2 repeatedly: run kubectl logs --namespace zae d-1-x", Failing: true,
		},
	} {
		p := pod(t, status)
		p.Namespace, p.Labels = "zae", nil
		if got := health.AssessRollout(live, pods{p}, nil, now); got != want {
			t.Errorf("got %+v, want %+v", got, want)
		}
	}
}

func TestAssessRollout_NamesRefusedPullSecret(t *testing.T) {
	live := applytest.Parse(t, deployment("d", "replicas: 1", rolling))[0].Unstructured()
	for secret, want := range map[string]string{"pull": "Secret pull: check", health.StoredLoginSecret: "--store-registry-login"} {
		p := pod(t, waitingStatus("ErrImagePull", "unauthorized"))
		p.Labels = nil
		p.Spec.ImagePullSecrets = []corev1.LocalObjectReference{{Name: secret}}
		if got := health.AssessRollout(live, pods{p}, nil, now); !strings.Contains(got.Reason, want) {
			t.Errorf("got %q, want %q", got.Reason, want)
		}
	}
}
