package addon

import (
	"slices"
	"time"

	"golang.org/x/time/rate"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/meta"

	"zaentrum.io/zae/api/v1alpha1"
)

// During a rollout, each pod changes an addon's counts several times. These limits apply only to such progress, and never
// to a result.
const (
	// progressInterval is the least time between two writes of one addon, and maxProgressDelay the most.
	progressInterval = 2 * time.Second
	maxProgressDelay = 2 * time.Minute
	// progressRetry is how long an addon waits if the others have used up the shared limit.
	progressRetry = 15 * time.Second
)

// progressLimiter limits the progress writes of all addons together. Concurrent rollouts slow each other down, so with
// only a limit per addon, their writes would grow with the square of their number.
type progressLimiter struct{ shared *rate.Limiter }

func newProgressLimiter() progressLimiter {
	return progressLimiter{shared: rate.NewLimiter(rate.Every(time.Second), 10)}
}

// delay returns how long to postpone an addon's progress, or 0 to write it now.
func (l progressLimiter) delay(lastWriteAt, now time.Time) time.Duration {
	age := now.Sub(lastWriteAt)
	switch {
	case age < 0, age >= maxProgressDelay:
		return 0
	case age < progressInterval:
		return progressInterval - age
	case l.shared.AllowN(now, 1):
		return 0
	}
	return min(progressRetry, maxProgressDelay-age)
}

func onlyProgressChanged(before, want *v1alpha1.ZaentrumAddonStatus) bool {
	if before.Phase != v1alpha1.PhaseInstalling || want.Phase != before.Phase {
		return false
	}
	same := *want
	same.Message = before.Message
	same.Components = before.Components
	same.VolumeClaims = before.VolumeClaims // an older CRD does not store them
	same.Conditions = slices.Clone(want.Conditions)
	for i := range same.Conditions {
		if c := meta.FindStatusCondition(before.Conditions, same.Conditions[i].Type); c != nil {
			same.Conditions[i].Message = c.Message
		}
	}
	return equality.Semantic.DeepEqual(*before, same)
}
