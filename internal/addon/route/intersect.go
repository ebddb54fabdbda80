package route

import (
	"slices"

	"zaentrum.io/zae/api/v1alpha1"
)

// Widens reports whether a change between two routes, either of which may be nil, widens any setting.
func Widens(from, to *v1alpha1.Route) bool {
	return slices.ContainsFunc(Changes(from, to), func(c Change) bool { return c.Widens })
}

// Intersect returns a route that admits only what both admit. Where no route can express that, as for two rules without a
// common role, the newer one decides.
func Intersect(older, newer *v1alpha1.Route) *v1alpha1.Route {
	if !Widens(older, newer) {
		return newer
	}
	if !Widens(newer, older) {
		return older
	}
	out := OrShared(newer).DeepCopy()
	for _, s := range Settings {
		s.intersect(out, OrShared(older))
	}
	return out
}

// DisjointRoles reports whether two routes, either of which may be nil, are limited to roles and have none in common.
func DisjointRoles(a, b *v1alpha1.Route) bool {
	if !a.Isolated() || !b.Isolated() {
		return false
	}
	return len(a.Roles) > 0 && len(b.Roles) > 0 && len(common(a.Roles, b.Roles)) == 0
}

// Follow returns current with the setting that one of a chart's annotations suggests, so that the admin's other choices stay.
func Follow(current, suggested *v1alpha1.Route, annotation string) *v1alpha1.Route {
	if !current.Isolated() || !suggested.Isolated() {
		return suggested
	}
	out := current.DeepCopy()
	for _, s := range Settings {
		if slices.Contains(s.annotations, annotation) {
			s.copy(out, suggested)
		}
	}
	return out
}
