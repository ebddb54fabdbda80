package route

import (
	"cmp"
	"slices"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
)

// Setting is one part of a route, as people read it.
type Setting struct {
	// Field is the name in spec.route.
	Field, Label string
	// Text is empty if the setting is off.
	Text func(*v1alpha1.Route) string
	// widens reports whether a change between two isolated routes may admit a request, or reveal more about users.
	widens func(from, to *v1alpha1.Route) bool
}

// Settings lists the parts of a route. Together they cover all of its fields.
var Settings = append([]Setting{
	{"mode", "mode", func(r *v1alpha1.Route) string { return strings.ToLower(string(r.Mode)) }, never},
	{"access", "access", DescribeAccess, admitsMore},
}, optionalSettings...)

var optionalSettings = []Setting{
	skipsSignIn(listSetting("publicPaths", "public paths", func(r *v1alpha1.Route) []string { return r.PublicPaths }, gains)),
	skipsSignIn(switchSetting("passThrough", "pass-through", "all requests, without sign-in", func(r *v1alpha1.Route) bool { return r.PassThrough })),
	listSetting("oidcCallbacks", "OIDC callbacks", func(r *v1alpha1.Route) []string { return r.OIDCCallbacks }, gains),
	listSetting("signInPaths", "sign-in paths", func(r *v1alpha1.Route) []string { return r.SignInPaths }, loses),
	switchSetting("passwords", "passwords", "allowed for other clients", func(r *v1alpha1.Route) bool { return r.Passwords }),
	// Clients can set a header that zae no longer sets.
	listSetting("userHeader", "user header", additionalUserHeaders, loses),
	listSetting("groups", "groups", func(r *v1alpha1.Route) []string { return r.Groups }, filtersLess),
	listSetting("clients", "own clients", func(r *v1alpha1.Route) []string { return r.Clients }, gains),
	listSetting("peers", "peers", func(r *v1alpha1.Route) []string { return FormatPeers(r.Peers) }, gains),
}

func listSetting(field, label string, items func(*v1alpha1.Route) []string, widens func(from, to []string) bool) Setting {
	text := func(r *v1alpha1.Route) string { return strings.Join(items(r), " ") }
	return Setting{field, label, text, func(from, to *v1alpha1.Route) bool { return widens(items(from), items(to)) }}
}

func switchSetting(field, label, meaning string, on func(*v1alpha1.Route) bool) Setting {
	return listSetting(field, label, func(r *v1alpha1.Route) []string {
		if on(r) {
			return []string{meaning}
		}
		return nil
	}, gains)
}

// skipsSignIn marks a setting that cannot widen a route whose paths are all public.
func skipsSignIn(s Setting) Setting {
	widens := s.widens
	s.widens = func(from, to *v1alpha1.Route) bool {
		whollyPublic := from.Access == v1alpha1.AccessPublic && len(from.SignInPaths) == 0
		return !whollyPublic && widens(from, to)
	}
	return s
}

func additionalUserHeaders(r *v1alpha1.Route) []string {
	if r.UserHeader == v1alpha1.DefaultUserHeader {
		return nil
	}
	return strings.Fields(r.UserHeader)
}

func gains(from, to []string) bool {
	return slices.ContainsFunc(to, func(item string) bool { return !slices.Contains(from, item) })
}

func loses(from, to []string) bool { return gains(to, from) }

// filtersLess compares two filters, of which an empty one passes everything.
func filtersLess(from, to []string) bool { return len(from) > 0 && (len(to) == 0 || gains(from, to)) }

func never(_, _ *v1alpha1.Route) bool { return false }

// Admits reports whether a route admits a signed-in user with these roles.
func Admits(r *v1alpha1.Route, roles []string) bool {
	switch r.Access {
	case "", v1alpha1.AccessSignedIn, v1alpha1.AccessPublic:
		return true
	case v1alpha1.AccessRoles:
		return slices.ContainsFunc(r.Roles, func(role string) bool { return slices.Contains(roles, role) })
	}
	return false
}

func admitsMore(from, to *v1alpha1.Route) bool {
	if from.Access == v1alpha1.AccessRoles {
		return to.Access != v1alpha1.AccessRoles || gains(from.Roles, to.Roles)
	}
	return to.Access == v1alpha1.AccessPublic && from.Access != v1alpha1.AccessPublic
}

// OrShared returns a route, or the one that has the same effect as none.
func OrShared(r *v1alpha1.Route) *v1alpha1.Route {
	return cmp.Or(r, &v1alpha1.Route{Mode: v1alpha1.RouteShared})
}

// Change is a setting that differs between two routes.
type Change struct {
	Setting
	From, To string
	Widens   bool
}

// Changes compares two routes, either of which may be nil.
func Changes(from, to *v1alpha1.Route) (changes []Change) {
	from, to = OrShared(from), OrShared(to)
	for _, s := range Settings {
		c := Change{Setting: s, From: s.Text(from), To: s.Text(to)}
		if to.Isolated() {
			c.Widens = s.widens(from, to) // the API of a shared addon admits any signed-in user, like the default
		} else {
			c.Widens = from.Isolated() && s.Field == "access"
		}
		if c.From != c.To || c.Widens {
			changes = append(changes, c)
		}
	}
	return changes
}
