package route

import (
	"slices"
	"strings"

	metavalidation "k8s.io/apimachinery/pkg/apis/meta/v1/validation"
	"k8s.io/apimachinery/pkg/util/validation"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/fault"
)

// ReservedPrefix starts the paths that zae itself serves on an addon's host.
const ReservedPrefix = "/.zae/"

// The CRD's limits on a route's lists.
const maxItems, maxItemLength = 64, 256

// The CRD's patterns.
var (
	pathPrefix = lazy.Regexp(`^(/\.?[A-Za-z0-9_~@+-][A-Za-z0-9._~@+-]*)+/?$`)
	userHeader = lazy.Regexp(`^([Xx]-[A-Za-z0-9-]{1,62}|Remote-User)$`)
)

func invalid(format string, args ...any) *fault.Fault {
	return fault.New(fault.Invalid, format, args...)
}

// Validate checks a route, which may be nil, without regard to an installation. The CRD has most of these rules and also
// limits sizes, but its messages are never passed on.
func Validate(r *v1alpha1.Route) error {
	switch {
	case r == nil:
		return nil
	case r.Mode == v1alpha1.RouteShared:
		return validateShared(r)
	case !r.Isolated():
		return invalid("route.mode must be Isolated or Shared")
	case !slices.Contains([]v1alpha1.Access{"", v1alpha1.AccessSignedIn, v1alpha1.AccessRoles, v1alpha1.AccessPublic}, r.Access):
		return invalid("route.access must be SignedIn, Roles or Public")
	case r.Access == v1alpha1.AccessRoles && len(r.Roles) == 0:
		return invalid("route.access Roles requires route.roles")
	case r.Access != v1alpha1.AccessRoles && len(r.Roles) > 0 && !PartlyPublic(r):
		return invalid("route.roles requires route.access Roles, or Public with route.signInPaths")
	case slices.Contains(r.Roles, ""):
		return invalid("route.roles has an empty role")
	case slices.Contains(slices.Concat(r.SignInPaths, r.Groups, r.Clients), ""):
		return invalid("route.signInPaths, route.groups and route.clients cannot have an empty item")
	case r.UserHeader != "" && !userHeader().MatchString(r.UserHeader):
		return invalid("route.userHeader must name a header that starts with X-, such as X-Remote-User")
	}
	if err := validatePaths(r); err != nil {
		return err
	}
	return validatePeers(r.Peers)
}

func validateShared(r *v1alpha1.Route) error {
	switch {
	case r.Access != "" || len(r.Roles)+len(r.PublicPaths)+len(r.Peers) > 0:
		return invalid("access, roles, public paths and peers require the mode Isolated")
	case r.PassThrough || len(r.OIDCCallbacks) > 0:
		return invalid("route.oidcCallbacks and route.passThrough require the mode Isolated")
	case r.UserHeader != "" || len(r.SignInPaths)+len(r.Groups)+len(r.Clients) > 0:
		return invalid("sign-in paths, the user header, groups and clients require the mode Isolated")
	case r.Passwords:
		return invalid("passwords require the mode Isolated")
	}
	return nil
}

func validatePaths(r *v1alpha1.Route) error {
	for i, path := range r.PublicPaths {
		switch {
		case !pathPrefix().MatchString(path):
			return invalid("route.publicPaths[%d], %q, is not a path prefix such as /api", i, display.Name(path)).
				WithHint("start with /, and use letters, digits and . _ ~ @ + -, without wildcards; to make every path public, set the access to public")
		case strings.HasPrefix(path+"/", ReservedPrefix):
			return invalid("route.publicPaths[%d]: the prefix %s is reserved for zae", i, ReservedPrefix)
		}
	}
	for i, path := range r.SignInPaths {
		if !pathPrefix().MatchString(path) {
			return invalid("route.signInPaths[%d], %q, is not a path prefix such as /login", i, display.Name(path))
		}
	}
	for i, callback := range r.OIDCCallbacks {
		if !ValidCallback(callback) {
			return invalid("route.oidcCallbacks[%d], %q, is invalid", i, display.Name(callback)).WithHint(CallbackHint)
		}
	}
	return nil
}

func validatePeers(peers []v1alpha1.Peer) error {
	for i, peer := range peers {
		switch {
		case peer.Namespace == "" && len(peer.PodLabels) == 0:
			return invalid("route.peers[%d] needs a namespace, pod labels or both", i)
		case peer.Namespace != "" && len(validation.IsDNS1123Label(peer.Namespace)) > 0:
			return invalid("route.peers[%d] has an invalid namespace", i)
		case len(metavalidation.ValidateLabels(peer.PodLabels, nil)) > 0:
			return invalid("route.peers[%d] has an invalid pod label", i)
		}
	}
	return nil
}
