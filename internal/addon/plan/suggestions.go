package plan

import (
	"cmp"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/route"
	"zaentrum.io/zae/internal/base/effect"
)

// suggestionEntry rewrites the entry for a changed route annotation, unless the planned route already follows it. Such
// annotations apply only to a new addon.
func suggestionEntry(p *v1alpha1.Plan, e Entry) Entry {
	planned := &plannedRoute(p).Route
	suggested := cmp.Or(p.SuggestedRoute, route.ForNewAddon(p.Chart.Annotations))
	if suggested.Isolated() && suggested.Access == "" { // the annotation is invalid, which has its own warning
		return e
	}
	followed := route.Follow(planned, suggested, annotationIn(e.Subject))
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
	hasDomain := p.SuggestedRoute != nil
	if hasDomain && !route.Widens(planned, followed) {
		e.SuggestedRoute = followRestrictions(p)
	}
	return e
}

// followRestrictions returns the planned route with every changed suggestion that does not widen it. All entries offer this
// one route, because commands for single annotations would undo each other.
func followRestrictions(p *v1alpha1.Plan) *v1alpha1.Route {
	followed := &plannedRoute(p).Route
	for _, d := range p.Comparison.Held() {
		if d.ID != v1alpha1.DifferenceAccessChanged || d.Path == "" {
			continue
		}
		if next := route.Follow(followed, p.SuggestedRoute, annotationIn(d.Path)); !route.Widens(followed, next) {
			followed = next
		}
	}
	return followed
}

func annotationIn(path string) string {
	return strings.TrimSuffix(strings.TrimPrefix(path, "annotations["), "]")
}
