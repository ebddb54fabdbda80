package health

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/manifest"
)

// rollout is the status of a Deployment.
type rollout struct {
	desired, total, updated, ready, available int64
	deadline                                  time.Duration

	observed    bool // the controller has seen this generation
	progressing statusCondition
	failing     statusCondition // ReplicaFailure

	name       string
	replicaSet string // the current ReplicaSet; empty if unknown
}

// owns reports whether p belongs to the current ReplicaSet or, if that is unknown, to any ReplicaSet of the Deployment.
func (r rollout) owns(p *corev1.Pod) bool {
	ref := controller(p)
	return ref.Kind == "ReplicaSet" && p.Labels[v1alpha1.LabelComponent] == r.name && (r.replicaSet == "" || ref.Name == r.replicaSet)
}

func rolloutOf(u *unstructured.Unstructured) rollout {
	r := rollout{
		name:      u.GetName(),
		desired:   intAt(u, 1, "spec", "replicas"),
		total:     intAt(u, 0, "status", "replicas"),
		updated:   intAt(u, 0, "status", "updatedReplicas"),
		ready:     intAt(u, 0, "status", "readyReplicas"),
		available: intAt(u, 0, "status", "availableReplicas"),
		deadline:  time.Duration(intAt(u, 600, "spec", "progressDeadlineSeconds")) * time.Second,
		observed:  intAt(u, 0, "status", "observedGeneration") >= cmp.Or(u.GetGeneration(), 1),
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

// state returns Degraded during a rollout only for a permanent problem or after the progress deadline, because
// clients stop waiting when they see it.
func (r rollout) state(all []*corev1.Pod, live manifest.Set, grace *gracePeriods) (State, string) {
	if !r.observed {
		return Installing, "the rollout has not started"
	}
	pods := filter(all, r.owns)
	progress, worst := r.progress(), worstProblem(pods, live)
	if r.failing.status == "True" {
		terminating := slices.ContainsFunc(all, func(p *corev1.Pod) bool {
			return p.DeletionTimestamp != nil && !grace.expired(p.DeletionTimestamp.Time, podCreationGrace)
		})
		worst = worse(worst, diagnoseCreate(r.failing.reason, r.failing.message, terminating))
	}
	// NewReplicaSetAvailable persists after a rollout completes, and briefly into the next one, while old pods remain.
	// The controller enforces no deadline in this state.
	rolledOut := r.progressing.reason == "NewReplicaSetAvailable" && r.updated == r.total
	switch {
	case progress == "":
		return Ready, ""
	case r.progressing.reason == "DeploymentPaused":
		return Degraded, "DeploymentPaused: the rollout is paused, " + progress
	case worst.permanent, rolledOut && (worst.severity == crashLooping || worst.severity == createFailed):
		return Degraded, worst.text
	case r.progressing.status == "False":
		return Degraded, cmp.Or(r.progressing.reason, "Stalled") + ": " + withProblem(progress, worst)
	case rolledOut && r.updated >= r.desired && !r.scalingUp(pods, grace):
		return Degraded, withProblem(progress, worst)
	case worst.severity > starting:
		return Installing, worst.text
	}
	return Installing, progress // normal startup steps are omitted, since each would cost a status write
}

// scalingUp reports whether the unavailable replicas are explained by pods that were added after the rollout completed
// and are younger than the progress deadline.
func (r rollout) scalingUp(pods []*corev1.Pod, grace *gracePeriods) bool {
	established := filter(pods, func(p *corev1.Pod) bool {
		return p.DeletionTimestamp == nil && p.Status.Phase != corev1.PodFailed && p.Status.Phase != corev1.PodSucceeded &&
			(!r.progressing.updated.Before(&p.CreationTimestamp) || grace.expired(p.CreationTimestamp.Time, r.deadline))
	})
	// Counting the established pods works even if the pod cache has not seen the new ones yet.
	return len(pods) > 0 && int64(len(established)) <= r.available
}

func withProblem(progress string, p problem) string {
	if p.text == "" {
		return progress
	}
	return progress + ", " + p.text
}

// progress describes what the rollout is waiting for, or returns "" if it is complete. Surplus pods of a
// scale-down do not count.
func (r rollout) progress() string {
	switch {
	case r.updated < r.desired:
		return fmt.Sprintf("%d of %d pods updated", r.updated, r.desired)
	case r.available < r.desired:
		return fmt.Sprintf("%d of %d pods available", r.available, r.desired)
	case r.total > r.updated:
		return fmt.Sprintf("old pods left: %d", r.total-r.updated)
	}
	return ""
}
