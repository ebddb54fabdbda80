package addon

import (
	"maps"
	"slices"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/plan"
	"zaentrum.io/zae/internal/apitype"
)

// repeatsSecrets reports whether the change only sets secret inputs to the values that they have. The API server cannot
// read Secrets, so it stores them again. Only the plan reveals that they are the same.
func (b baseline) repeatsSecrets(doc *apitype.AddonChart) bool {
	if !b.sameExceptSources(doc) || !keepsMergedValues(doc.Plan) || len(b.secrets) == 0 {
		return false
	}
	// Otherwise the previous Secrets may be lost or not deployed, or another source may override the new value.
	applied := b.before.Phase == v1alpha1.PhaseReady || b.before.Phase == v1alpha1.PhaseDegraded
	wasDeployed := applied && b.before.PlanCurrent() && !b.before.Plan.Blocked()
	if !wasDeployed || len(otherSources(doc))+len(otherSources(b.before)) > 0 {
		return false
	}
	previous := withDefaultKeys(b.before.SecretRefs)
	planned := withDefaultKeys(doc.SecretRefs)
	for path := range b.secrets {
		if !strings.HasPrefix(previous[path].Name, v1alpha1.ValuesSecretPrefix(b.name)) {
			return false // the value replaces a binding, or the user's own Secret
		}
		planned[path] = previous[path]
	}
	return maps.Equal(planned, previous)
}

// keepsMergedValues reports whether a plan only records a revision with the same values. A Deployment proves that, because
// its pod template has their checksum.
func keepsMergedValues(p *v1alpha1.Plan) bool {
	hasChecksum := slices.ContainsFunc(p.Workloads, func(w v1alpha1.Workload) bool { return w.Kind == "Deployment" })
	revision := plan.Find(p, func(d v1alpha1.PlanDetail) bool { return d.ID == v1alpha1.DetailRevision })
	return hasChecksum && !p.Blocked() && p.Changes.Empty() && slices.Equal(p.Effects, []string{revision})
}
