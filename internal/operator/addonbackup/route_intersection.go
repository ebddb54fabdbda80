package addonbackup

import (
	"cmp"
	"reflect"
	"slices"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/route"
)

// intersectRoutes returns a route that admits only what both admit. Where no route can express that, as for two rules without
// a common role, the newer one decides.
func intersectRoutes(older, newer *v1alpha1.Route) *v1alpha1.Route {
	if !widens(older, newer) {
		return newer
	}
	if !widens(newer, older) {
		return older
	}
	older = route.OrShared(older)
	out := route.OrShared(newer).DeepCopy()
	out.Mode = v1alpha1.RouteIsolated
	if roles := common(out.Roles, older.Roles); len(roles) > 0 {
		out.Roles = roles
	}
	if out.Access != v1alpha1.AccessRoles && older.Access != v1alpha1.AccessPublic {
		out.Access = older.Access
		out.Roles = older.Roles
	}
	out.PassThrough = out.PassThrough && older.PassThrough
	out.Passwords = out.Passwords && older.Passwords
	out.PublicPaths = common(out.PublicPaths, older.PublicPaths)
	out.OIDCCallbacks = common(out.OIDCCallbacks, older.OIDCCallbacks)
	out.Clients = common(out.Clients, older.Clients)
	out.Peers = common(out.Peers, older.Peers)
	out.SignInPaths = distinct(slices.Concat(out.SignInPaths, older.SignInPaths))
	if cmp.Or(out.UserHeader, v1alpha1.DefaultUserHeader) == v1alpha1.DefaultUserHeader {
		out.UserHeader = older.UserHeader
	}
	if groups := common(out.Groups, older.Groups); len(groups) > 0 {
		out.Groups = groups
	}
	if len(out.Groups) == 0 {
		out.Groups = older.Groups
	}
	return out
}

func common[T any](a, b []T) (both []T) {
	for _, item := range a {
		if slices.ContainsFunc(b, func(other T) bool { return reflect.DeepEqual(item, other) }) {
			both = append(both, item)
		}
	}
	return both
}
