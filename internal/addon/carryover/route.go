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
