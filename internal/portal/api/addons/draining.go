package addons

import (
	"slices"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
)

const drainingReason = "old pods can still get requests"

// MarkDraining reports the rollout in doc as incomplete, so that no command succeeds while this replica's proxy can still
// reach an old pod. See cluster.Endpoints.Draining.
func MarkDraining(doc *apitype.AddonChart) {
	doc.Components = slices.Clone(doc.Components) // the addon's may be cached
	for i := range doc.Components {
		doc.Components[i].Reason = drainingReason
		doc.Components[i].RollingOut = true
	}
	if doc.Phase == v1alpha1.PhaseReady {
		doc.Phase = v1alpha1.PhaseInstalling
		doc.Message = drainingReason
		doc.MessageRoutine = false
	}
	if doc.Atomic != nil && doc.Atomic.State == v1alpha1.AtomicSucceeded {
		doc.Atomic.State = v1alpha1.AtomicPending
	}
}
