package cluster

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply/object"
)

const (
	// ReplacementTime is how long a successor is expected after the last ready pod has gone.
	ReplacementTime = 30 * time.Second
	// A pod that is still ready lingerTime after its deletion ignores SIGTERM, or has a long preStop hook. It can answer
	// until killMargin before it is killed.
	lingerTime = 7 * time.Second
	killMargin = 2 * time.Second
)

// Replacement is the progress of a replacement of a Service's pods.
type Replacement struct {
	// Active is set if a ready pod was deleted recently or is about to be, and a successor is expected or has arrived.
	Active bool
	// NoPod is set if it is known that no pod can answer.
	NoPod bool
}

// Replacement reports whether a Service's pods are being replaced.
func (e *Endpoints) Replacement(service string) Replacement {
	b := e.backend(service)
	if b == nil {
		return Replacement{}
	}

	now := e.client.Now()
	isAnnounced := func(p *corev1.Pod) bool { return serves(p) && b.notice.covers(p, now) }
	canAnswer := func(p *corev1.Pod) bool { return (serves(p) && !isAnnounced(p)) || lingers(p, now) }

	r := Replacement{NoPod: !slices.ContainsFunc(b.pods, canAnswer)}
	leaving := slices.ContainsFunc(b.pods, isLeaving) || slices.ContainsFunc(b.pods, isAnnounced)
	recent := leaving || now.Sub(b.departure.at) < ReplacementTime
	if recent && !slices.ContainsFunc(b.pods, hasCrashed) {
		addon, _ := e.client.Cached(addonOf(b.service))
		r.Active = expectsPod(addon, b.departure.component)
	}
	return r
}

// departure is the deletion of a ready pod, or its exit after that.
type departure struct {
	component string
	at        time.Time
}

// nextDeparture compares a backend with the current pods of its addon. A pod that becomes unready without being deleted
// cancels an earlier departure, because no successor follows a crash.
func (b *backend) nextDeparture(pods []*corev1.Pod, now time.Time) departure {
	last := b.departure
	for _, before := range b.filter(object.IsPodReady) {
		i := slices.IndexFunc(pods, func(p *corev1.Pod) bool { return p.UID == before.UID })
		switch {
		case i < 0 || pods[i].DeletionTimestamp != nil:
			last = departure{component: before.Labels[v1alpha1.LabelComponent], at: now}
		case !object.IsPodReady(pods[i]):
			return departure{}
		}
	}
	return last
}

func isLeaving(p *corev1.Pod) bool { return object.IsPodReady(p) && p.DeletionTimestamp != nil }

// hasCrashed is true long before the addon's status reports a crash loop.
func hasCrashed(p *corev1.Pod) bool {
	return p.DeletionTimestamp == nil && !object.IsPodReady(p) && slices.ContainsFunc(p.Status.ContainerStatuses, hasRestarted)
}

func hasRestarted(c corev1.ContainerStatus) bool { return c.RestartCount > 0 }

// lingers reports whether a terminating pod can be used again.
func lingers(p *corev1.Pod, now time.Time) bool {
	if !isLeaving(p) {
		return false
	}
	gracePeriod := time.Duration(ptr.Deref(p.DeletionGracePeriodSeconds, 0)) * time.Second
	untilKill := p.DeletionTimestamp.Sub(now)
	return gracePeriod-untilKill >= lingerTime && untilKill > killMargin
}

// expectsPod is true unless the status contradicts it, because the status can be written after the pod's deletion.
func expectsPod(addon *v1alpha1.ZaentrumAddon, component string) bool {
	if addon == nil || addon.DeletionTimestamp != nil {
		return false
	}
	resumes := addon.Stopped() || addon.Status.AwaitsPreUpgrade() || addon.Status.Phase == v1alpha1.PhaseInstalling
	for _, c := range addon.Status.Components {
		if c.Name == component {
			return !c.Failing && (c.Desired > 0 || resumes)
		}
	}
	return true
}
