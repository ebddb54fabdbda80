package apitype

import (
	"strings"

	"k8s.io/apimachinery/pkg/labels"

	"zaentrum.io/zae/api/v1alpha1"
)

// DescribeRoute describes a route, which may be nil, in one line.
func DescribeRoute(r *v1alpha1.Route) string {
	if !r.Isolated() {
		return "shared"
	}
	text := "isolated, for " + DescribeAccess(r)
	if len(r.PublicPaths) > 0 {
		text += ", public paths " + strings.Join(r.PublicPaths, " ")
	}
	if len(r.Peers) > 0 {
		text += ", peers " + strings.Join(FormatPeers(r.Peers), " ")
	}
	return text
}

// DescribeAccess describes who may use an isolated addon.
func DescribeAccess(r *v1alpha1.Route) string {
	switch r.Access {
	case v1alpha1.AccessPublic:
		return "anyone, without sign-in"
	case v1alpha1.AccessRoles:
		return "users with the role " + strings.Join(r.Roles, " or ")
	default:
		return "any signed-in user"
	}
}

// FormatPeers formats each peer as NAMESPACE, LABEL=VALUE,… or NAMESPACE:LABEL=VALUE,….
func FormatPeers(peers []v1alpha1.Peer) (out []string) {
	for _, peer := range peers {
		out = append(out, strings.Trim(peer.Namespace+":"+labels.Set(peer.PodLabels).String(), ":"))
	}
	return out
}

// Deployed returns the deployed route, or nil.
func (a *AddonChart) Deployed() *v1alpha1.Route {
	if a.DeployedRoute == nil {
		return nil
	}
	return &a.DeployedRoute.Route
}
