package addons

import (
	"cmp"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
)

const (
	// settleTime is how long an addon must stay healthy, or broken, before an atomic install is decided. A container
	// without a readiness probe is ready for a moment before it crashes.
	settleTime = 5 * time.Second
	// registrationGrace is how long a manifest may fail. The first attempts can fail until the Service routes to the
	// new pods.
	registrationGrace = 30 * time.Second
)

// progress is the state of an addon during an atomic install.
type progress int

const (
	rollingOut   progress = iota // the install may still succeed or fail
	broken                       // the addon is Failed or Degraded
	registering                  // the addon is healthy, and its manifest has not been fetched yet
	unregistered                 // the addon is healthy, and its manifest is invalid or cannot be fetched
	healthy
)

func progressOf(a *v1alpha1.ZaentrumAddon, registration apitype.RegistrationState) progress {
	status := a.Status
	retrying := meta.IsStatusConditionTrue(status.Conditions, v1alpha1.ConditionReconciling) // such as a registry outage
	switch {
	case status.ObservedGeneration < a.Generation:
		return rollingOut
	case status.Phase == v1alpha1.PhaseDegraded, status.Phase == v1alpha1.PhaseFailed && !retrying:
		return broken
	case status.Phase != v1alpha1.PhaseReady || !v1alpha1.JobsFinished(status.Jobs):
		return rollingOut
	case registration == apitype.RegistrationPending:
		return registering
	case registration == apitype.RegistrationFailed:
		return unregistered
	}
	return healthy
}

// observation is an addon's progress and how long it has lasted.
type observation struct {
	progress progress
	lasted   time.Duration
	// message is the addon's status message, and manifestError the cause of a failed registration.
	message, manifestError string
}

// verdict decides an atomic install. failure is empty if it succeeded. A healthy addon is never failed only because the
// deadline has passed, which may happen while no API server is running.
func verdict(request *v1alpha1.AtomicRequest, o observation, now time.Time) (decided bool, failure string) {
	expired, settled := !now.Before(request.Deadline.Time), o.lasted >= settleTime
	switch o.progress {
	case rollingOut:
		return expired, "did not become healthy in time: " + cmp.Or(o.message, "the operator has not applied the change")
	case broken:
		return expired || settled, "failed: " + o.message
	case registering:
		// Nothing shows that the manifest is broken, such as during a database outage.
		return expired && o.lasted >= registrationGrace, ""
	case unregistered:
		if request.Registered {
			return o.lasted >= registrationGrace || expired && settled, "is running, but its manifest no longer works: " + o.manifestError
		}
	}
	return settled, ""
}
