package route

import (
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
)

// GroupsAreNoAccessRule explains why groups need a stated access rule when they are first set.
const GroupsAreNoAccessRule = "groups only select what the application receives, and do not limit who can open it"

// HasGroups reports whether a route, which may be nil, limits the groups that its addon receives.
func HasGroups(r *v1alpha1.Route) bool { return r != nil && len(r.Groups) > 0 }

// UnstatedAccess explains why a route, which may be nil, needs an access rule beside its groups. Otherwise it returns "".
func UnstatedAccess(r *v1alpha1.Route) string {
	if !HasGroups(r) || Chosen(r) {
		return ""
	}
	return GroupsAreNoAccessRule + "; to admit only " + strings.Join(r.Groups, " or ") +
		", set access: Roles and roles (--role); to admit any signed-in user, set access: SignedIn (--access signed-in)"
}

// WithStatedAccess returns a route, which may be nil, in a form that a new addon accepts too: if it has groups, it states
// its default access.
func WithStatedAccess(r *v1alpha1.Route) *v1alpha1.Route {
	if UnstatedAccess(r) == "" {
		return r
	}
	stated := r.DeepCopy()
	stated.Access = v1alpha1.AccessSignedIn
	return stated
}
