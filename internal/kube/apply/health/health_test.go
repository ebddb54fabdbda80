package health_test

import (
	"fmt"
	"testing"

	"github.com/google/go-cmp/cmp"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply/applytest"
	"zaentrum.io/zae/internal/kube/apply/health"
)

// deployment is a live Deployment of generation 2.
func deployment(name, replicas, status string) string {
	return fmt.Sprintf("{apiVersion: apps/v1, kind: Deployment, metadata: {name: %s, generation: 2}, spec: {%s}, status: {%s}}\n---\n", name, replicas, status)
}

const (
	completeOnce = `, conditions: [{type: Progressing, status: "True", reason: NewReplicaSetAvailable}]`
	underway     = `, conditions: [{type: Progressing, status: "True", reason: ReplicaSetUpdated}]`
	pastDeadline = `, conditions: [{type: Progressing, status: "False", reason: ProgressDeadlineExceeded, message: c4n4ry}]`
	noQuota      = `, conditions: [{type: Progressing, status: "True", reason: ReplicaSetUpdated}, {type: ReplicaFailure, status: "True", reason: FailedCreate, message: 'pods "d-1-" is forbidden: exceeded quota: compute, requested: pods=1,requests.cpu=100m, used: pods=2, limited: pods=2'}]`
	webhook      = `, conditions: [{type: ReplicaFailure, status: "True", reason: FailedCreate, message: 'admission webhook "c4n4ry" denied the request: c4n4ry'}]`
	oddFailure   = `, conditions: [{type: ReplicaFailure, status: "True", reason: "c4n4ry!", message: c4n4ry}]`
	paused       = `, conditions: [{type: Progressing, status: Unknown, reason: DeploymentPaused}]`
	oddReason    = `, conditions: [{type: Progressing, status: "False", reason: "said c4n4ry!"}]`
)

func TestAssess_Deployments(t *testing.T) {
	const two = "replicas: 2"
	for name, tc := range map[string]struct {
		live   string
		state  health.State
		reason string
		comps  []v1alpha1.Component
	}{
		"no Deployment is ready": {"", health.Ready, "", nil},
		"all pods new and available": {
			deployment("d", two, "observedGeneration: 2, replicas: 2, updatedReplicas: 2, readyReplicas: 2, availableReplicas: 2"+completeOnce), health.Ready, "",
			[]v1alpha1.Component{{Name: "d", Kind: "Deployment", Ready: 2, Desired: 2}},
		},
		"replicas default to one": {
			deployment("d", "", "observedGeneration: 2, replicas: 1, updatedReplicas: 1, readyReplicas: 1, availableReplicas: 1"), health.Ready, "",
			[]v1alpha1.Component{{Name: "d", Kind: "Deployment", Ready: 1, Desired: 1}},
		},
		"zero replicas are ready": {
			deployment("d", "replicas: 0", "observedGeneration: 2"), health.Ready, "",
			[]v1alpha1.Component{{Name: "d", Kind: "Deployment"}},
		},
		"surplus pods of a scale-down are ready": {
			deployment("d", "replicas: 0", "observedGeneration: 2, replicas: 1, updatedReplicas: 1, readyReplicas: 1, availableReplicas: 1"), health.Ready, "",
			[]v1alpha1.Component{{Name: "d", Kind: "Deployment", Ready: 1}},
		},
		"just created": {
			deployment("d", two, ""), health.Installing, "Deployment/d: the rollout has not started",
			[]v1alpha1.Component{{Name: "d", Kind: "Deployment", Desired: 2, Reason: "the rollout has not started", RollingOut: true}},
		},
		"an unobserved generation, with the old one complete": {
			deployment("d", two, "observedGeneration: 1, replicas: 2, updatedReplicas: 2, readyReplicas: 2, availableReplicas: 2"+completeOnce), health.Installing, "Deployment/d: the rollout has not started",
			[]v1alpha1.Component{{Name: "d", Kind: "Deployment", Ready: 2, Desired: 2, Reason: "the rollout has not started", RollingOut: true}},
		},
		"a first rollout is installing, not degraded": {
			deployment("d", two, "observedGeneration: 2, replicas: 2, updatedReplicas: 2"+underway), health.Installing, "Deployment/d: 0 of 2 pods available",
			[]v1alpha1.Component{{Name: "d", Kind: "Deployment", Desired: 2, Reason: "0 of 2 pods available", RollingOut: true}},
		},
		"an old pod that still serves does not make a rollout complete": {
			deployment("d", two, "observedGeneration: 2, replicas: 3, updatedReplicas: 2, readyReplicas: 3, availableReplicas: 3"+underway), health.Installing, "Deployment/d: old pods left: 1",
			[]v1alpha1.Component{{Name: "d", Kind: "Deployment", Ready: 3, Desired: 2, Reason: "old pods left: 1", RollingOut: true}},
		},
		"pods of the new template are missing": {
			deployment("d", two, "observedGeneration: 2, replicas: 2, updatedReplicas: 1, readyReplicas: 2, availableReplicas: 2"+underway), health.Installing, "Deployment/d: 1 of 2 pods updated",
			[]v1alpha1.Component{{Name: "d", Kind: "Deployment", Ready: 2, Desired: 2, Reason: "1 of 2 pods updated", RollingOut: true}},
		},
		"a pod that fails after the rollout is degraded": {
			deployment("d", two, "observedGeneration: 2, replicas: 2, updatedReplicas: 2, readyReplicas: 1, availableReplicas: 1"+completeOnce), health.Degraded, "Deployment/d: 1 of 2 pods available",
			[]v1alpha1.Component{{Name: "d", Kind: "Deployment", Ready: 1, Desired: 2, Reason: "1 of 2 pods available", Failing: true}},
		},
		"past its progress deadline is degraded": {
			deployment("d", two, "observedGeneration: 2, replicas: 2, updatedReplicas: 2"+pastDeadline), health.Degraded, "Deployment/d: ProgressDeadlineExceeded: 0 of 2 pods available",
			[]v1alpha1.Component{{Name: "d", Kind: "Deployment", Desired: 2, Reason: "ProgressDeadlineExceeded: 0 of 2 pods available", Failing: true}},
		},
		"past its deadline, and complete after all": {
			deployment("d", two, "observedGeneration: 2, replicas: 2, updatedReplicas: 2, readyReplicas: 2, availableReplicas: 2"+pastDeadline), health.Ready, "",
			[]v1alpha1.Component{{Name: "d", Kind: "Deployment", Ready: 2, Desired: 2}},
		},
		"quota exceeded": {
			deployment("d", two, "observedGeneration: 2"+noQuota), health.Degraded, "Deployment/d: FailedCreate: cannot create pods: quota compute exceeded (pods, requests.cpu): raise the quota or lower the requests",
			[]v1alpha1.Component{{Name: "d", Kind: "Deployment", Desired: 2, Code: "FailedCreate", Reason: "FailedCreate: cannot create pods: quota compute exceeded (pods, requests.cpu): raise the quota or lower the requests", Failing: true}},
		},
		"pods that a webhook refuses": {
			deployment("d", two, "observedGeneration: 2"+webhook), health.Degraded, "Deployment/d: FailedCreate: cannot create pods: rejected by an admission webhook",
			[]v1alpha1.Component{{Name: "d", Kind: "Deployment", Desired: 2, Code: "FailedCreate", Reason: "FailedCreate: cannot create pods: rejected by an admission webhook", Failing: true}},
		},
		"pods that cannot be created, unknown cause": {
			deployment("d", two, "observedGeneration: 2"+oddFailure), health.Degraded, "Deployment/d: FailedCreate: cannot create pods: see the ReplicaSet's events",
			[]v1alpha1.Component{{Name: "d", Kind: "Deployment", Desired: 2, Code: "FailedCreate", Reason: "FailedCreate: cannot create pods: see the ReplicaSet's events", Failing: true}},
		},
		"a paused rollout is stuck": {
			deployment("d", two, "observedGeneration: 2"+paused), health.Degraded, "Deployment/d: DeploymentPaused: the rollout is paused, 0 of 2 pods updated",
			[]v1alpha1.Component{{Name: "d", Kind: "Deployment", Desired: 2, Reason: "DeploymentPaused: the rollout is paused, 0 of 2 pods updated", Failing: true}},
		},
		"a free-text reason is omitted": {
			deployment("d", two, "observedGeneration: 2"+oddReason), health.Degraded, "Deployment/d: Stalled: 0 of 2 pods updated",
			[]v1alpha1.Component{{Name: "d", Kind: "Deployment", Desired: 2, Reason: "Stalled: 0 of 2 pods updated", Failing: true}},
		},
		"the first of the worst gives the reason": {
			deployment("c", two, "observedGeneration: 2"+pastDeadline) + deployment("a", two, "") + deployment("b", two, "observedGeneration: 2"+paused), health.Degraded, "Deployment/b: DeploymentPaused: the rollout is paused, 0 of 2 pods updated",
			[]v1alpha1.Component{
				{Name: "a", Kind: "Deployment", Desired: 2, Reason: "the rollout has not started", RollingOut: true},
				{Name: "b", Kind: "Deployment", Desired: 2, Reason: "DeploymentPaused: the rollout is paused, 0 of 2 pods updated", Failing: true},
				{Name: "c", Kind: "Deployment", Desired: 2, Reason: "ProgressDeadlineExceeded: 0 of 2 pods updated", Failing: true},
			},
		},
		"a Deployment of another group does not count": {
			"{apiVersion: example.org/v1, kind: Deployment, metadata: {name: d}}", health.Ready, "", nil,
		},
		"fields of the wrong type count as missing": {
			"{apiVersion: apps/v1, kind: Deployment, metadata: {name: d}, spec: {replicas: x}, status: {conditions: [x, {type: 3}], replicas: {}}}", health.Installing, "Deployment/d: the rollout has not started",
			[]v1alpha1.Component{{Name: "d", Kind: "Deployment", Desired: 1, Reason: "the rollout has not started", RollingOut: true}},
		},
	} {
		t.Run(name, func(t *testing.T) {
			live := applytest.Parse(t, tc.live)
			want := health.Status{State: tc.state, Reason: tc.reason, Components: tc.comps}
			if d := cmp.Diff(want, health.Assess(live, nil, health.Recorded{}, now)); d != "" {
				t.Error(d)
			}
		})
	}
}

func TestAssess_RestartDowntime(t *testing.T) {
	for spec, want := range map[string]bool{
		"replicas: 1":                                                    false,
		"strategy: {type: Recreate}":                                     true,
		"replicas: 3, strategy: {type: Recreate}":                        true,
		"replicas: 0, strategy: {type: Recreate}":                        false,
		"replicas: 1, strategy: {rollingUpdate: {maxUnavailable: 1}}":    true,
		"replicas: 2, strategy: {rollingUpdate: {maxUnavailable: 1}}":    false,
		"replicas: 2, strategy: {rollingUpdate: {maxUnavailable: 100%}}": true,
		"replicas: 1, strategy: {rollingUpdate: {maxSurge: 0}}":          true,
		"replicas: 2, strategy: {rollingUpdate: {maxSurge: 0}}":          false,
	} {
		status := health.Assess(applytest.Parse(t, deployment("d", spec, "")), nil, health.Recorded{}, now)
		if got := status.Components[0].RestartDowntime; got != want {
			t.Errorf("%s: RestartDowntime = %t, want %t", spec, got, want)
		}
	}
}
