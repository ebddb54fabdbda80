package engine

import (
	"time"

	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/apply/health"
	"zaentrum.io/zae/internal/kube/manifest"
)

// Assess computes the health of an addon's live objects and cached pods.
func (e *Engine) Assess(owner apply.Owner, live manifest.Set, recorded health.Recorded) health.Status {
	now := time.Now
	if e.Now != nil {
		now = e.Now
	}
	return health.Assess(live, e.Cluster.Pods(owner), recorded, now())
}
