package carryover

import (
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/route"
)

// earlierAttempt returns the stored addon's route, and what its chart suggested.
func earlierAttempt(stored *v1alpha1.ZaentrumAddon) route.FailedInstall {
	attempt := route.FailedInstall{Route: stored.DesiredRoute()}
	if p := stored.Status.Plan; p != nil && stored.Status.ObservedGeneration >= stored.Generation {
		attempt.Suggested = withChartRoles(p)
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

// ProposedRoutes returns FirstRoute and RestrictedRoute for the plan of a preview. If the kept roles and the chart's are
// disjoint, neither adds an access rule that no admin has chosen.
func ProposedRoutes(stored *v1alpha1.ZaentrumAddon, p *v1alpha1.Plan) (first, restricted *v1alpha1.Route) {
	first = FirstRoute(stored, p.SuggestedRoute)
	restricted = RestrictedRoute(stored, withChartRoles(p))
	if !omitsChartRoles(p) {
		return first, restricted
	}

	if first != nil && hasSuggestedAccess(stored) {
		first = withoutAccess(first)
	}
	if restricted != nil && !route.Chosen(stored.DesiredRoute()) {
		restricted = withoutAccess(restricted)
	}
	return first, restricted
}

// hasSuggestedAccess reports whether the stored addon is known to have the access rule that its plan suggested.
func hasSuggestedAccess(stored *v1alpha1.ZaentrumAddon) bool {
	attempt := earlierAttempt(stored)
	if attempt.Suggested == nil {
		return false
	}
	return route.SameAccess(attempt.Route, stored.Status.Plan.SuggestedRoute)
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
