package carryover

import (
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/route"
)

// IsOtherChart reports whether kept data is known to come from a chart of another name. kept may be nil.
func IsOtherChart(kept *v1alpha1.KeptRevision, chartName string) bool {
	return kept != nil && kept.ChartName != "" && kept.ChartName != chartName
}

// OtherChartRoute returns the route for a chart that reuses the name of another chart's kept data. The kept route only
// restricts the suggested one. If they have no role in common, the result has no access rule, so an admin has to choose.
func OtherChartRoute(kept, suggested *v1alpha1.Route) *v1alpha1.Route {
	both := WithinKeptRoute(kept, suggested)
	if route.DisjointRoles(kept, suggested) {
		return withoutAccess(both)
	}
	return both
}

// WithinKeptRoute is like OtherChartRoute, but has the chart's roles if none of them is a kept one. It is what a failed
// install is compared with: an admin who repeats the chart's roles has not chosen them for the kept data's own chart.
func WithinKeptRoute(kept, suggested *v1alpha1.Route) *v1alpha1.Route {
	both := route.Intersect(kept, suggested).Override(kept)
	if !route.Chosen(suggested) { // an admin has to choose; see route.ForNewAddon
		return withoutAccess(both)
	}
	return both.DeepCopy()
}

// omitsChartRoles reports whether a plan suggests no access rule although its chart has roles, as OtherChartRoute does.
func omitsChartRoles(p *v1alpha1.Plan) bool {
	if p.SuggestedRoute == nil || route.Chosen(p.SuggestedRoute) {
		return false
	}
	return len(route.ForNewAddon(p.Chart.Annotations).Roles) > 0
}

// withChartRoles returns a plan's suggested route, which may be nil, as WithinKeptRoute has it.
func withChartRoles(p *v1alpha1.Plan) *v1alpha1.Route {
	if !omitsChartRoles(p) {
		return p.SuggestedRoute
	}
	return route.Follow(p.SuggestedRoute, route.ForNewAddon(p.Chart.Annotations), v1alpha1.ChartAnnotationRoles)
}

func withoutAccess(r *v1alpha1.Route) *v1alpha1.Route {
	r = r.DeepCopy()
	r.Access = ""
	r.Roles = nil
	return r
}
