// Package access decides who may use an isolated addon. Both the confirmed and the deployed route must allow a request,
// so a narrower rule takes effect at once, even while the operator is down, and a wider one only once it is applied.
package access

import (
	"slices"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/route"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/proxy/apppath"
)

// ErrUnknown is the error until a server that has just started has read the addons.
var ErrUnknown = fault.New(fault.AddonDown, "the access rules have not been read from the cluster yet").
	WithHint("try again in a few seconds")

// Isolated reports whether an addon, which may be nil, is deployed on its own host.
func Isolated(addon *v1alpha1.ZaentrumAddon) bool {
	return addon != nil && addon.DeployedRoute().Isolated()
}

// Admits reports whether a signed-in user with these roles may use an addon. It is false unless the addon is isolated.
func Admits(addon *v1alpha1.ZaentrumAddon, roles []string) bool {
	return allowedByBoth(addon, func(r *v1alpha1.Route) bool { return route.Admits(r, roles) })
}

// AcceptsPasswords reports whether the users of an addon, which may be nil, can create and use passwords.
func AcceptsPasswords(addon *v1alpha1.ZaentrumAddon) bool {
	return allowedByBoth(addon, func(route *v1alpha1.Route) bool { return route.Passwords })
}

// Public reports whether a raw request path needs no sign-in. It is false unless the addon is isolated.
func Public(addon *v1alpha1.ZaentrumAddon, path string) bool {
	return allowedByBoth(addon, func(route *v1alpha1.Route) bool {
		return route.Access == v1alpha1.AccessPublic || route.PassThrough || apppath.Within(path, route.PublicPaths)
	})
}

// HasOIDC reports whether an addon's OpenID Connect issuer is on.
func HasOIDC(addon *v1alpha1.ZaentrumAddon) bool {
	return allowedByBoth(addon, (*v1alpha1.Route).HasOIDC)
}

// HasCallback reports whether an addon's issuer may send codes to a callback, which is spelled as in a route.
func HasCallback(addon *v1alpha1.ZaentrumAddon, callback string) bool {
	return allowedByBoth(addon, func(route *v1alpha1.Route) bool { return slices.Contains(route.OIDCCallbacks, callback) })
}

func allowedByBoth(addon *v1alpha1.ZaentrumAddon, allows func(*v1alpha1.Route) bool) bool {
	if !Isolated(addon) || !allows(addon.DeployedRoute()) {
		return false
	}
	confirmed := Confirmed(addon)
	return !confirmed.Isolated() || allows(confirmed)
}

// Shared describes who can open an addon that is not isolated.
const Shared = "anyone (shared)"

// Describe returns who can open an addon now, or "" if it is not installed.
func Describe(addon *v1alpha1.ZaentrumAddon) string {
	if addon.Status.LastAppliedChart == nil {
		return ""
	}
	if !Isolated(addon) {
		return Shared
	}
	deployed, confirmed := addon.DeployedRoute(), Confirmed(addon)
	text := route.DescribeAccess(deployed)
	limits := confirmed.Isolated() && (confirmed.Access != v1alpha1.AccessPublic || len(confirmed.Roles) > 0)
	if limits && !route.SameAccess(confirmed, deployed) {
		text += ", limited by the spec to " + route.DescribeAccess(confirmed)
	}
	return text + route.DescribeOpenings(deployed)
}

// IsHostURL reports whether an app's registered base URL is a host of its own, rather than a path of the portal.
func IsHostURL(base string) bool { return strings.Contains(base, "://") }
