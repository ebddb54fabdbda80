// Package route holds the rules of an addon's route: what is valid, what a chart's annotations suggest, and how two
// routes differ. It does no I/O.
package route

import (
	"strings"

	"k8s.io/apimachinery/pkg/labels"

	"zaentrum.io/zae/api/v1alpha1"
)

// Describe describes a route, which may be nil, in one line.
func Describe(r *v1alpha1.Route) string {
	if !r.Isolated() {
		return "shared"
	}
	text := "isolated, for " + DescribeAccess(r)
	for _, setting := range Settings(r) {
		if setting[1] != "" {
			text += ", " + setting[0] + " " + setting[1]
		}
	}
	return text
}

// Settings returns the label and the text, which may be empty, of each optional setting of an isolated route.
func Settings(r *v1alpha1.Route) [][2]string {
	passThrough := ""
	if r.PassThrough {
		passThrough = "all requests, without sign-in"
	}
	return [][2]string{
		{"public paths", strings.Join(r.PublicPaths, " ")},
		{"pass-through", passThrough},
		{"OIDC callbacks", strings.Join(r.OIDCCallbacks, " ")},
		{"sign-in paths", strings.Join(r.SignInPaths, " ")},
		{"passwords", map[bool]string{true: "allowed for other clients"}[r.Passwords]},
		{"user header", r.UserHeader},
		{"groups", strings.Join(r.Groups, " ")},
		{"own clients", strings.Join(r.Clients, " ")},
		{"peers", strings.Join(FormatPeers(r.Peers), " ")},
	}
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
