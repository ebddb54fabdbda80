package route

import "zaentrum.io/zae/api/v1alpha1"

// FailedInstall is a first install that did not succeed. What its chart suggested does not count as chosen.
type FailedInstall struct {
	Route *v1alpha1.Route
	// Suggested is nil if it is unknown. Every restriction in Route then counts as the admin's.
	Suggested *v1alpha1.Route
}

// Retry returns the route from which the next attempt starts: its own chart's suggestion, with the restrictions that an
// admin chose for the failed one.
func (f FailedInstall) Retry(suggested *v1alpha1.Route) *v1alpha1.Route {
	if !f.Route.Isolated() || !Chosen(f.Route) {
		return suggested
	}
	next := suggested.DeepCopy()
	if !next.Isolated() { // the admin may have asked for isolation
		next = &v1alpha1.Route{Mode: v1alpha1.RouteIsolated, Access: v1alpha1.AccessSignedIn}
	}
	suggestsPublic := next.Access == v1alpha1.AccessPublic
	// A flag that repeats the suggested roles leaves no trace, so only other roles replace them.
	if len(f.Route.Roles) > 0 && len(next.Roles) == 0 {
		copyAccess(next, f.Route)
	}
	for _, s := range Settings {
		restrictedByAdmin := !f.Suggested.Isolated() || s.widens(f.Route, f.Suggested)
		if restrictedByAdmin && s.widens(f.Route, next) {
			s.copy(next, f.Route)
		}
	}
	if next.Access == v1alpha1.AccessPublic && !suggestsPublic { // the attempt's roles stay, but its opening does not
		next.Access = v1alpha1.AccessRoles
	}
	if !Chosen(next) { // see ForNewAddon
		return next
	}
	return next.Override(f.Route)
}

// Restrict returns the failed install's route with each setting that it took from its chart, and that a new suggestion
// narrows. It never widens access, so it is safe for an addon whose objects exist.
func (f FailedInstall) Restrict(suggested *v1alpha1.Route) *v1alpha1.Route {
	if f.Suggested == nil || !suggested.Isolated() || !Chosen(suggested) {
		return f.Route
	}
	if !f.Route.Isolated() {
		if f.Route.Equal(f.Suggested) {
			return suggested
		}
		return f.Route
	}
	next := f.Route.DeepCopy()
	for _, s := range Settings {
		fromChart := s.same(f.Route, f.Suggested)
		narrows := s.widens(suggested, f.Route) && !s.widens(f.Route, suggested)
		if fromChart && narrows {
			s.copy(next, suggested)
		}
	}
	return next.Override(f.Route)
}
