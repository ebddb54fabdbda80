package health

import (
	"cmp"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"

	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/lostnode"
)

// ReasonEvicted starts the reason of a component that lost a pod to an eviction.
const ReasonEvicted = "Evicted"

const (
	evictedPrefix = ReasonEvicted + ": "
	// evictionWindow is how long evictions count toward a loop. The kubelet measures storage about once a minute.
	evictionWindow = 10 * time.Minute
	// availabilityLag covers the time from a pod becoming available until its Deployment's status shows that.
	availabilityLag = 10 * time.Second
)

// eviction is why a pod was stopped from outside.
type eviction struct {
	cause string
	// recurs is set if the pod exceeded its own limit, as its replacement will on any node.
	recurs bool
}

// These capture only valid names.
var (
	fullEmptyDir  = lazy.Regexp(`Usage of EmptyDir volume "([-a-z0-9]{1,63})" exceeds`)
	fullContainer = lazy.Regexp(`Container ([-a-z0-9]{1,63}) exceeded its local ephemeral storage limit`)
	nodeShortage  = lazy.Regexp(`The node was low on resource: (memory|ephemeral-storage|inodes|pids)\b`)
	nodePressure  = lazy.Regexp(`The node had condition: \[((?:Disk|Memory|PID)Pressure)`)
)

// disruptions explains the reasons of the DisruptionTarget condition.
var disruptions = map[string]string{
	"EvictionByEvictionAPI":  "the pod was evicted through the API, for example by a node drain",
	"PreemptionByScheduler":  "the pod was preempted by one of higher priority",
	"DeletionByTaintManager": "the pod's node is unavailable or has a NoExecute taint",
	"DeletionByPodGC":        "the pod's node no longer exists",
}

// evictionOf returns why p was evicted, or the zero value.
func evictionOf(p *corev1.Pod) eviction {
	if isActive(p) {
		return eviction{}
	}
	disruption := podCondition(p, corev1.DisruptionTarget)
	if p.Status.Reason == ReasonEvicted {
		return describeEviction(p.Status.Message)
	}
	if disruption.Status == corev1.ConditionTrue {
		if lostnode.Has(p) {
			return eviction{cause: lostnode.Describe(p)}
		}
		if cause, known := disruptions[disruption.Reason]; known {
			return eviction{cause: cause}
		}
		return describeEviction(disruption.Message)
	}
	// The containers of a ReplicaSet's pod always restart, so it stops only if the kubelet stops it.
	if p.DeletionTimestamp != nil || controller(p).Kind != "ReplicaSet" {
		return eviction{}
	}
	if p.Status.Phase == corev1.PodSucceeded {
		// The kubelet drops the reason if the containers exit with code 0. It sets DisruptionTarget for all other causes.
		return eviction{"the pod exceeded an emptyDir or ephemeral-storage limit: see the pod's events", true}
	}
	return eviction{cause: "the kubelet stopped or rejected the pod (" + cmp.Or(object.SafeReason(p.Status.Reason), "no reason") + ")"}
}

func describeEviction(text string) eviction {
	if m := fullEmptyDir().FindStringSubmatch(text); m != nil {
		return eviction{"emptyDir volume " + m[1] + " exceeded its sizeLimit", true}
	}
	if m := fullContainer().FindStringSubmatch(text); m != nil {
		return eviction{"container " + m[1] + " exceeded its ephemeral-storage limit", true}
	}
	if strings.Contains(text, "ephemeral local storage usage exceeds") {
		return eviction{"the pod exceeded its ephemeral-storage limit", true}
	}
	if m := nodeShortage().FindStringSubmatch(text); m != nil {
		return eviction{cause: "the node was low on " + m[1]}
	}
	if m := nodePressure().FindStringSubmatch(text); m != nil {
		return eviction{cause: "the node has " + m[1]}
	}
	if strings.Contains(text, "node shutdown") {
		return eviction{cause: "the node was shut down"}
	}
	return eviction{cause: "the kubelet stopped the pod: see the pod's events"}
}

func isEvicted(p *corev1.Pod) bool { return evictionOf(p).cause != "" }

// latestEviction returns the reason for the last of the evicted pods, regardless of their order.
func latestEviction(evicted []*corev1.Pod) string {
	if len(evicted) == 0 {
		return ""
	}
	last := slices.MaxFunc(evicted, func(a, b *corev1.Pod) int {
		return cmp.Or(stoppedAt(a).Compare(stoppedAt(b)), cmp.Compare(a.Name, b.Name))
	})
	return evictedPrefix + evictionOf(last).cause
}

// evictionLoop returns a reason if pods keep exceeding their own limits. Like a crash loop, it holds while a
// replacement is briefly ready.
func (r rollout) evictionLoop(pods []*corev1.Pod, grace *gracePeriods) string {
	recent := filter(pods, func(p *corev1.Pod) bool { return evictionOf(p).recurs && !grace.expired(stoppedAt(p), evictionWindow) })
	if r.desired == 0 || int64(len(recent)) <= r.desired {
		return ""
	}
	return latestEviction(recent)
}

// unreplacedEviction returns a reason if an eviction explains an unavailable replica: it just happened, or the pod
// that was created for it is not available yet.
func (r rollout) unreplacedEviction(pods []*corev1.Pod, grace *gracePeriods) string {
	return latestEviction(filter(pods, func(evicted *corev1.Pod) bool {
		if !isEvicted(evicted) {
			return false
		}
		at := stoppedAt(evicted)
		if !grace.expired(at, podCreationGrace) {
			return true
		}
		return slices.ContainsFunc(pods, func(p *corev1.Pod) bool {
			return isActive(p) && p.CreationTimestamp.Time.Before(at.Add(podCreationGrace)) && r.isStarting(p, grace)
		})
	}))
}

// isStarting reports whether p has not been available yet.
func (r rollout) isStarting(p *corev1.Pod, grace *gracePeriods) bool {
	if ready := podCondition(p, corev1.PodReady); ready.Status == corev1.ConditionTrue {
		return !grace.expired(ready.LastTransitionTime.Time, r.minReady+availabilityLag)
	}
	return !lostReadiness(p)
}

// withReplacement adds the problem of the pod that replaces an evicted one.
func withReplacement(evicted string, p problem) string {
	if p.severity <= starting {
		return evicted
	}
	return evicted + "; the new pod: " + p.text
}
