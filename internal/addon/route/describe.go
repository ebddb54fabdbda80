// Package route holds the rules of an addon's route: what is valid, what a chart's annotations suggest, and how two
// routes differ. It does no I/O.
package route

import (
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
		if value := s.Text(r); value != "" {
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
	switch r.Access {
	case v1alpha1.AccessPublic:
		return "anyone, without sign-in"
	case v1alpha1.AccessRoles:
		return "users with the role " + strings.Join(r.Roles, " or ")
	default:
		return "any signed-in user"
	}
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

// FormatPeers formats each peer as NAMESPACE, LABEL=VALUE,… or NAMESPACE:LABEL=VALUE,….
func FormatPeers(peers []v1alpha1.Peer) (out []string) {
	for _, peer := range peers {
		out = append(out, strings.Trim(peer.Namespace+":"+labels.Set(peer.PodLabels).String(), ":"))
	}
	return out
}
