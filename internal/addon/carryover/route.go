package carryover

import (
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/route"
)

// earlierAttempt returns the stored addon's route, and what its chart suggested.
func earlierAttempt(stored *v1alpha1.ZaentrumAddon) route.FailedInstall {
	attempt := route.FailedInstall{Route: stored.DesiredRoute()}
	if p := stored.Status.Plan; p != nil && stored.Status.ObservedGeneration >= stored.Generation {
		attempt.Suggested = p.SuggestedRoute
	}
	return attempt
}

// FirstRoute returns the route with which to add an addon, or nil if it is installed or suggested is nil. stored is empty
// if the addon does not exist.
func FirstRoute(stored *v1alpha1.ZaentrumAddon, suggested *v1alpha1.Route) *v1alpha1.Route {
	if suggested == nil || stored.Status.LastAppliedChart != nil {
		return nil
	}
	return earlierAttempt(stored).Retry(suggested)
}

// RestrictedRoute returns the stored addon's route with the stricter settings that another chart suggests. It returns nil if
// there are none, or once a revision has been healthy: the route is then the admin's.
func RestrictedRoute(stored *v1alpha1.ZaentrumAddon, suggested *v1alpha1.Route) *v1alpha1.Route {
	attempt := earlierAttempt(stored)
	if attempt.Route == nil || stored.EverHealthy() {
		return nil
	}
	restricted := attempt.Restrict(suggested)
	if restricted.Equal(attempt.Route) {
		return nil
	}
	return restricted
}

// IsOtherChart reports whether kept data is known to come from a chart of another name. kept may be nil.
func IsOtherChart(kept *v1alpha1.KeptRevision, chartName string) bool {
	return kept != nil && kept.ChartName != "" && kept.ChartName != chartName
}

// OtherChartRoute returns the route for a chart that reuses the name of another chart's kept data. The kept route only
// restricts the suggested one. If they have no role in common, the chart's roles apply.
func OtherChartRoute(kept, suggested *v1alpha1.Route) *v1alpha1.Route {
	both := route.Intersect(kept, suggested).Override(kept).DeepCopy()
	if !route.Chosen(suggested) { // an admin has to choose; see route.ForNewAddon
		both.Access = ""
		both.Roles = nil
	}
	return both
}

// RouteAfterDiscard returns the deployed route with the restrictions of the confirmed one, which are already in force. It
// returns false if no route can express both.
func RouteAfterDiscard(deployed, confirmed *v1alpha1.Route) (*v1alpha1.Route, bool) {
	if !deployed.Isolated() || !confirmed.Isolated() { // a change of mode takes effect only when it is applied
		return deployed, true
	}

	both := route.Intersect(confirmed, deployed)
	if route.Widens(deployed, both) || route.Widens(confirmed, both) {
		return nil, false
	}
	return both.Override(deployed), true
}
