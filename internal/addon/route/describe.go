// Package route holds the rules of an addon's route: what is valid, what a chart's annotations suggest, and how two
// routes differ. It does no I/O.
package route

import (
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/labels"

	"zaentrum.io/zae/api/v1alpha1"
)

// SharedAccess describes who can open an addon that is not isolated.
const SharedAccess = "anyone can read its pages, without sign-in"

// Describe describes a route, which may be nil, in one line.
func Describe(r *v1alpha1.Route) string {
	if !r.Isolated() {
		return "shared"
	}
	text := "isolated, for " + DescribeAccess(r)
	for _, s := range optionalSettings {
		inAccess := s.Field == "signInPaths" && PartlyPublic(r)
		if value := s.Text(r); value != "" && !inAccess {
			text += ", " + s.Label + " " + value
		}
	}
	return text
}

// DescribeAccess describes who may use an addon with a route, which may be nil.
func DescribeAccess(r *v1alpha1.Route) string {
	if !r.Isolated() {
		return SharedAccess
	}
	if r.Access != v1alpha1.AccessPublic {
		return DescribeAdmitted(r)
	}
	text := "anyone, without sign-in"
	if PartlyPublic(r) {
		text += "; at " + strings.Join(r.SignInPaths, " ") + ", " + DescribeAdmitted(r)
	}
	return text
}

// DescribeAdmitted describes who can open the paths of an isolated addon that need a sign-in.
func DescribeAdmitted(r *v1alpha1.Route) string {
	if len(r.Roles) == 0 {
		return "any signed-in user"
	}
	return "users with the role " + describeRoles(r.Roles)
}

// describeRoles quotes a name with a comma, which would otherwise read as two roles.
func describeRoles(roles []string) string {
	var names []string
	for _, role := range roles {
		if strings.Contains(role, ",") {
			role = strconv.Quote(role)
		}
		names = append(names, role)
	}
	return strings.Join(names, " or ")
}

// DescribeOpenings continues DescribeAccess with the requests to an isolated addon that need no sign-in, if any.
func DescribeOpenings(r *v1alpha1.Route) string {
	switch {
	case r.Access == v1alpha1.AccessPublic:
		return ""
	case r.PassThrough:
		return "; anyone can send requests"
	case len(r.PublicPaths) > 0:
		return "; anyone at " + strings.Join(r.PublicPaths, " ")
	}
	return ""
}

// DescribeKeptOpenings continues the description of a new access rule with the requests that needed no sign-in before, and
// still need none. Either route may be nil.
func DescribeKeptOpenings(from, to *v1alpha1.Route) string {
	if !from.Isolated() || !to.Isolated() || to.Access == v1alpha1.AccessPublic {
		return ""
	}
	if from.PassThrough && to.PassThrough {
		return "; pass-through stays on, so anyone can send requests"
	}

	// A new pass-through is a change of its own, and covers every path.
	paths := common(to.PublicPaths, from.PublicPaths)
	if to.PassThrough || len(paths) == 0 {
		return ""
	}
	return "; public paths stay open to anyone: " + strings.Join(paths, " ")
}

// FormatPeers formats each peer as NAMESPACE, LABEL=VALUE,… or NAMESPACE:LABEL=VALUE,….
func FormatPeers(peers []v1alpha1.Peer) (out []string) {
	for _, peer := range peers {
		out = append(out, strings.Trim(peer.Namespace+":"+labels.Set(peer.PodLabels).String(), ":"))
	}
	return out
}
