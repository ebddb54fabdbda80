package health

import (
	"cmp"
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"zaentrum.io/zae/api/v1alpha1"
)

// rollout is the status of a Deployment.
type rollout struct {
	desired, total, updated, ready, available int64

	observed    bool // the controller has seen this generation
	progressing statusCondition
	failing     statusCondition // ReplicaFailure

	name       string
	replicaSet string // the current ReplicaSet; empty if unknown
}

// owns reports whether p belongs to the current ReplicaSet or, if that is unknown, to any of the Deployment's.
func (r rollout) owns(p *corev1.Pod) bool {
	ref := controller(p)
	return ref.Kind == "ReplicaSet" && p.Labels[v1alpha1.LabelComponent] == r.name && (r.replicaSet == "" || ref.Name == r.replicaSet)
}

func rolloutOf(u *unstructured.Unstructured) rollout {
	number := func(missing int64, fields ...string) int64 {
		n, ok, err := unstructured.NestedInt64(u.Object, fields...)
		if !ok || err != nil {
			return missing
		}
		return n
	}
	r := rollout{
		name:      u.GetName(),
		desired:   number(1, "spec", "replicas"),
		total:     number(0, "status", "replicas"),
		updated:   number(0, "status", "updatedReplicas"),
		ready:     number(0, "status", "readyReplicas"),
		available: number(0, "status", "availableReplicas"),
		observed:  number(0, "status", "observedGeneration") >= cmp.Or(u.GetGeneration(), 1),
	}
	r.progressing = condition(u, "Progressing")
	r.failing = condition(u, "ReplicaFailure")
	// Every Progressing message quotes the ReplicaSet's name.
	if _, after, ok := strings.Cut(r.progressing.message, `"`); ok {
		name, _, _ := strings.Cut(after, `"`)
		if strings.HasPrefix(name, u.GetName()+"-") {
			r.replicaSet = name
		}
	}
	return r
}

func (r rollout) state(pods problem) (State, string) {
	if !r.observed {
		return Installing, "the rollout has not started"
	}
	missing := r.progress()
	switch {
	case missing == "":
		return Ready, ""
	case r.progressing.reason == "DeploymentPaused":
		return Degraded, "DeploymentPaused: the rollout is paused, " + missing
	case r.failing.status == "True":
		return Degraded, diagnoseCreate(r.failing.reason, r.failing.message).text
	case pods.stalls():
		return Degraded, pods.text
	case r.progressing.status == "False":
		return Degraded, cmp.Or(r.progressing.reason, "Stalled") + ": " + withProblem(missing, pods)
	}
	// This reason persists after a rollout completes, and briefly into the next one, when not all pods are updated.
	if r.progressing.reason == "NewReplicaSetAvailable" && r.updated == r.total && r.updated >= r.desired {
		return Degraded, withProblem(missing, pods)
	}
	// Normal startup steps are omitted, since each would cost a status write.
	return Installing, missing
}

func withProblem(missing string, pods problem) string {
	if pods.text == "" {
		return missing
	}
	return missing + ", " + pods.text
}

// progress describes what the rollout is waiting for, or returns "" if it is complete.
func (r rollout) progress() string {
	switch {
	case r.updated < r.desired:
		return fmt.Sprintf("%d of %d pods updated", r.updated, r.desired)
	case r.available < r.desired:
		return fmt.Sprintf("%d of %d pods available", r.available, r.desired)
	case r.total > r.updated:
		return fmt.Sprintf("old pods left: %d", r.total-r.updated)
	case r.updated > r.desired:
		return fmt.Sprintf("pods too many: %d", r.updated-r.desired)
	}
	return ""
}
