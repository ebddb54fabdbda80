package addons

import (
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	metavalidation "k8s.io/apimachinery/pkg/apis/meta/v1/validation"
	"k8s.io/apimachinery/pkg/util/validation"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/gateway/access"
	"zaentrum.io/zae/internal/portal/gateway/sessions"
	"zaentrum.io/zae/internal/portal/httpx"
	"zaentrum.io/zae/internal/values"
)

// publicPath is the CRD's pattern.
var publicPath = lazy.Regexp(`^(/\.?[A-Za-z0-9_~@+-][A-Za-z0-9._~@+-]*)+/?$`)

// checkRoute validates a requested route, which may be nil. The CRD has the same rules and also limits sizes, but its
// messages are never passed on.
func (s *Service) checkRoute(addon *v1alpha1.ZaentrumAddon, route *v1alpha1.Route) error {
	switch {
	case route == nil:
		return nil
	case route.Mode != v1alpha1.RouteIsolated && route.Mode != v1alpha1.RouteShared:
		return httpx.Invalid("route.mode must be Isolated or Shared")
	case !route.Isolated() && (route.Access != "" || len(route.Roles)+len(route.PublicPaths)+len(route.Peers) > 0):
		return httpx.Invalid("access, roles, public paths and peers require the mode Isolated")
	case !slices.Contains([]v1alpha1.Access{"", v1alpha1.AccessSignedIn, v1alpha1.AccessRoles, v1alpha1.AccessPublic}, route.Access):
		return httpx.Invalid("route.access must be SignedIn, Roles or Public")
	case (route.Access == v1alpha1.AccessRoles) != (len(route.Roles) > 0):
		return httpx.Invalid("route.roles must be set if and only if route.access is Roles")
	case !route.Isolated() && (route.PassThrough || len(route.OIDCCallbacks) > 0):
		return httpx.Invalid("route.oidcCallbacks and route.passThrough require the mode Isolated")
	case slices.Contains(route.Roles, ""):
		return httpx.Invalid("route.roles has an empty role")
	case route.Isolated() && !s.Apps.Enabled() && !addon.DeployedRoute().Isolated():
		return httpx.Invalid("the isolated mode needs a domain for applications, and this installation has none").
			WithHint("set apps.domain in zae's chart, or choose the shared mode")
	}
	for i, path := range route.PublicPaths {
		switch {
		case !publicPath().MatchString(path):
			return httpx.Invalid("route.publicPaths[%d], %q, is not a path prefix such as /api", i, httpx.Sanitize(path)).
				WithHint("start with /, and use letters, digits and . _ ~ @ + -, without wildcards; to make every path public, set the access to public")
		case strings.HasPrefix(path+"/", sessions.ReservedPrefix):
			return httpx.Invalid("route.publicPaths[%d]: the prefix %s is reserved for zae", i, sessions.ReservedPrefix)
		}
	}
	for i, callback := range route.OIDCCallbacks {
		if !values.ValidCallback(callback) {
			return httpx.Invalid("route.oidcCallbacks[%d], %q, is invalid", i, httpx.Sanitize(callback)).WithHint(values.CallbackHint)
		}
	}
	for i, peer := range route.Peers {
		switch {
		case peer.Namespace == "" && len(peer.PodLabels) == 0:
			return httpx.Invalid("route.peers[%d] needs a namespace, pod labels or both", i)
		case peer.Namespace != "" && len(validation.IsDNS1123Label(peer.Namespace)) > 0:
			return httpx.Invalid("route.peers[%d] has an invalid namespace", i)
		case len(metavalidation.ValidateLabels(peer.PodLabels, nil)) > 0:
			return httpx.Invalid("route.peers[%d] has an invalid pod label", i)
		}
	}
	return s.checkRouteIdentity(route)
}

// networkWarning reports that other pods can connect to an isolated addon. It is empty otherwise.
func networkWarning(a *v1alpha1.ZaentrumAddon) string {
	return conditionWarning(a, v1alpha1.ConditionNetworkIsolated)
}

// conditionWarning returns the message of a condition if it is false, and "" otherwise.
func conditionWarning(a *v1alpha1.ZaentrumAddon, condition string) string {
	c := meta.FindStatusCondition(a.Status.Conditions, condition)
	if c == nil || c.Status != metav1.ConditionFalse {
		return ""
	}
	return c.Message
}

// networkChecks reports whether the NetworkPolicies of the isolated addons, if there are any, are enforced.
func networkChecks(addons []*v1alpha1.ZaentrumAddon) []apitype.PartCheck {
	open := namesOf(addons, func(a *v1alpha1.ZaentrumAddon) bool { return networkWarning(a) != "" })
	unverified := namesOf(addons, func(a *v1alpha1.ZaentrumAddon) bool {
		return access.Isolated(a) && !meta.IsStatusConditionTrue(a.Status.Conditions, v1alpha1.ConditionNetworkIsolated)
	})
	check := apitype.PartCheck{Name: "network", State: apitype.CheckOK, Note: "other pods cannot connect to isolated addons"}
	switch {
	case len(open) > 0:
		check.State, check.Note = apitype.CheckFailed, "other pods can connect, and claim to be any user, to "+fault.JoinFirst(open)
	case len(unverified) > 0:
		check.State, check.Note = apitype.CheckUnknown, "the isolation has not been verified for "+fault.JoinFirst(unverified)
	case !slices.ContainsFunc(addons, access.Isolated):
		return nil
	}
	return []apitype.PartCheck{check}
}
