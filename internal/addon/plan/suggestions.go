package plan

import (
	"cmp"
	"slices"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/route"
	"zaentrum.io/zae/internal/base/effect"
)

// suggestionEntry rewrites the entry for a changed route annotation, unless the planned route already follows it. Such
// annotations apply only to a new addon.
func suggestionEntry(p *v1alpha1.Plan, e Entry) Entry {
	annotation := strings.TrimSuffix(strings.TrimPrefix(e.Subject, "annotations["), "]")
	planned := &plannedRoute(p).Route
	suggested := cmp.Or(p.SuggestedRoute, route.ForNewAddon(p.Chart.Annotations))
	if suggested.Isolated() && suggested.Access == "" { // the annotation is invalid, which has its own warning
		return e
	}
	followed := follow(planned, suggested, annotation)
	changes := route.Changes(planned, followed)
	if len(changes) == 0 {
		return e
	}
	var parts []string
	for _, c := range changes {
		parts = append(parts, c.Label+": "+cmp.Or(c.To, "none"))
	}
	e.Kind = effect.Warning
	e.Place = PlaceWarning
	e.Message = "the chart's new suggestion is not applied to an existing addon (" + strings.Join(parts, "; ") + ")"
	widens := slices.ContainsFunc(changes, func(c route.Change) bool { return c.Widens })
	hasDomain := p.SuggestedRoute != nil
	if hasDomain && !widens {
		e.SuggestedRoute = followed
	}
	return e
}

// follow returns the planned route with what one annotation suggests, so that the admin's other choices stay.
func follow(planned, suggested *v1alpha1.Route, annotation string) *v1alpha1.Route {
	if !planned.Isolated() || !suggested.Isolated() {
		return suggested
	}
	r := planned.DeepCopy()
	switch annotation {
	case v1alpha1.ChartAnnotationAccess, v1alpha1.ChartAnnotationRoles:
		r.Access = suggested.Access
		r.Roles = suggested.Roles
	case v1alpha1.ChartAnnotationPublicPaths:
		r.PublicPaths = suggested.PublicPaths
	case v1alpha1.ChartAnnotationSignInPaths:
		r.SignInPaths = suggested.SignInPaths
	case v1alpha1.ChartAnnotationOIDCCallbacks:
		r.OIDCCallbacks = suggested.OIDCCallbacks
	case v1alpha1.ChartAnnotationPassThrough:
		r.PassThrough = suggested.PassThrough
	case v1alpha1.ChartAnnotationPasswords:
		r.Passwords = suggested.Passwords
	case v1alpha1.ChartAnnotationUserHeader:
		r.UserHeader = suggested.UserHeader
	}
	return r
}
