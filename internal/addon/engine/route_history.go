package engine

import (
	"slices"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/route"
	"zaentrum.io/zae/internal/guard"
)

// RouteHistory is what an addon has deployed so far. The rules for its route check only what is new, so that they never
// stop a running addon, or its return to an earlier state.
type RouteHistory struct {
	// Route is the deployed route, or nil.
	Route *v1alpha1.Route
	// Charts are the deployed chart and those of the earlier revisions.
	Charts []v1alpha1.AppliedChart
	// Restored is set if a restore from a backup has written the spec.
	Restored bool
}

// RouteHistoryOf returns the history of an addon, which is empty for a new one.
func RouteHistoryOf(addon *v1alpha1.ZaentrumAddon, restored bool) *RouteHistory {
	history := &RouteHistory{Route: addon.DeployedRoute(), Restored: restored}
	if deployed := addon.Status.LastAppliedChart; deployed != nil { // an older CRD drops the revisions
		history.Charts = append(history.Charts, *deployed)
	}
	for _, revision := range addon.Status.History {
		history.Charts = append(history.Charts, revision.Chart)
	}
	return history
}

// hasChart reports whether the addon has deployed the archive that a source resolves to.
func (h *RouteHistory) hasChart(src v1alpha1.ChartSource, digest string) bool {
	return slices.ContainsFunc(h.Charts, func(deployed v1alpha1.AppliedChart) bool {
		if deployed.Digest == "" { // the platform's operator may have recorded none
			return deployed.SameVersion(src)
		}
		return deployed.Digest == digest
	})
}

// withChanges adds to the facts of a route what is new about it, and about the archive with this digest.
func (r Request) withChanges(facts guard.RouteFacts, digest string) guard.RouteFacts {
	facts.New = !r.Established
	if r.History == nil || r.History.Restored || r.Atomic.IsRollback() {
		return facts
	}

	hadGroups := route.HasGroups(r.History.Route) || route.HasGroups(r.KeptRoute)
	facts.NewChart = !r.History.hasChart(r.Chart, digest)
	facts.Isolates = facts.Spec.Isolated() && !r.History.Route.Isolated()
	facts.FirstGroups = route.HasGroups(facts.Spec) && !hadGroups
	return facts
}
