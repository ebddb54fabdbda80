package route

import (
	"cmp"
	"reflect"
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
	// same reports whether two routes have the same value for the setting.
	same func(a, b *v1alpha1.Route) bool
	// widens reports whether a change between two isolated routes may admit a request, or reveal more about users.
	widens func(from, to *v1alpha1.Route) bool
	// copy sets the setting in to as from has it.
	copy func(to, from *v1alpha1.Route)
	// intersect narrows the setting in newer to what older admits too.
	intersect func(newer, older *v1alpha1.Route)
	// annotations are those with which a chart suggests the setting for an isolated addon.
	annotations []string
}

// Settings lists the parts of a route. Together they cover all of its fields.
var Settings = append([]Setting{modeSetting, accessSetting}, optionalSettings...)

var optionalSettings = []Setting{
	skipsSignIn(listSetting("publicPaths", "public paths", opening, func(r *v1alpha1.Route) *[]string { return &r.PublicPaths })).
		suggestedBy(v1alpha1.ChartAnnotationPublicPaths),
	skipsSignIn(switchSetting("passThrough", "pass-through", "all requests, without sign-in", func(r *v1alpha1.Route) *bool { return &r.PassThrough })).
		suggestedBy(v1alpha1.ChartAnnotationPassThrough),
	listSetting("oidcCallbacks", "OIDC callbacks", opening, func(r *v1alpha1.Route) *[]string { return &r.OIDCCallbacks }).
		suggestedBy(v1alpha1.ChartAnnotationOIDCCallbacks),
	listSetting("signInPaths", "sign-in paths", restriction, func(r *v1alpha1.Route) *[]string { return &r.SignInPaths }).
		suggestedBy(v1alpha1.ChartAnnotationSignInPaths),
	switchSetting("passwords", "passwords", "allowed for other clients", func(r *v1alpha1.Route) *bool { return &r.Passwords }).
		suggestedBy(v1alpha1.ChartAnnotationPasswords),
	userHeaderSetting,
	listSetting("groups", "groups sent", filter, func(r *v1alpha1.Route) *[]string { return &r.Groups }),
	listSetting("clients", "own clients", opening, func(r *v1alpha1.Route) *[]string { return &r.Clients }),
	peersSetting,
}

var modeSetting = Setting{
	Field:     "mode",
	Label:     "mode",
	Text:      func(r *v1alpha1.Route) string { return strings.ToLower(string(r.Mode)) },
	same:      func(a, b *v1alpha1.Route) bool { return a.Mode == b.Mode },
	widens:    never,
	copy:      func(to, from *v1alpha1.Route) { to.Mode = from.Mode },
	intersect: func(newer, _ *v1alpha1.Route) { newer.Mode = v1alpha1.RouteIsolated },
}

var accessSetting = Setting{
	Field:       "access",
	Label:       "access",
	Text:        DescribeAccess,
	same:        SameAccess,
	widens:      admitsMore,
	copy:        copyAccess,
	intersect:   intersectAccess,
	annotations: []string{v1alpha1.ChartAnnotationAccess, v1alpha1.ChartAnnotationRoles},
}

var userHeaderSetting = Setting{
	Field: "userHeader",
	Label: "user header",
	Text:  func(r *v1alpha1.Route) string { return strings.Join(additionalUserHeaders(r), " ") },
	same: func(a, b *v1alpha1.Route) bool {
		return slices.Equal(additionalUserHeaders(a), additionalUserHeaders(b))
	},
	// Clients can set a header that zae no longer sets.
	widens: func(from, to *v1alpha1.Route) bool {
		return loses(additionalUserHeaders(from), additionalUserHeaders(to))
	},
	copy: func(to, from *v1alpha1.Route) { to.UserHeader = from.UserHeader },
	intersect: func(newer, older *v1alpha1.Route) {
		if len(additionalUserHeaders(newer)) == 0 {
			newer.UserHeader = older.UserHeader
		}
	},
}

var peersSetting = Setting{
	Field:     "peers",
	Label:     "peers",
	Text:      func(r *v1alpha1.Route) string { return strings.Join(FormatPeers(r.Peers), " ") },
	same:      func(a, b *v1alpha1.Route) bool { return slices.Equal(FormatPeers(a.Peers), FormatPeers(b.Peers)) },
	widens:    func(from, to *v1alpha1.Route) bool { return gains(FormatPeers(from.Peers), FormatPeers(to.Peers)) },
	copy:      func(to, from *v1alpha1.Route) { to.Peers = from.Peers },
	intersect: func(newer, older *v1alpha1.Route) { newer.Peers = common(newer.Peers, older.Peers) },
}

// listKind is how the items of a list affect access.
type listKind struct {
	widens    func(from, to []string) bool
	intersect func(newer, older []string) []string
}

var (
	opening     = listKind{gains, common[string]}
	restriction = listKind{loses, union}
	filter      = listKind{filtersLess, intersectFilters}
)

func listSetting(field, label string, kind listKind, items func(*v1alpha1.Route) *[]string) Setting {
	return Setting{
		Field:     field,
		Label:     label,
		Text:      func(r *v1alpha1.Route) string { return strings.Join(*items(r), " ") },
		same:      func(a, b *v1alpha1.Route) bool { return slices.Equal(*items(a), *items(b)) },
		widens:    func(from, to *v1alpha1.Route) bool { return kind.widens(*items(from), *items(to)) },
		copy:      func(to, from *v1alpha1.Route) { *items(to) = *items(from) },
		intersect: func(newer, older *v1alpha1.Route) { *items(newer) = kind.intersect(*items(newer), *items(older)) },
	}
}

// switchSetting describes an opening that is on or off.
func switchSetting(field, label, meaning string, on func(*v1alpha1.Route) *bool) Setting {
	return Setting{
		Field: field,
		Label: label,
		Text: func(r *v1alpha1.Route) string {
			if *on(r) {
				return meaning
			}
			return ""
		},
		same:      func(a, b *v1alpha1.Route) bool { return *on(a) == *on(b) },
		widens:    func(from, to *v1alpha1.Route) bool { return *on(to) && !*on(from) },
		copy:      func(to, from *v1alpha1.Route) { *on(to) = *on(from) },
		intersect: func(newer, older *v1alpha1.Route) { *on(newer) = *on(newer) && *on(older) },
	}
}

func (s Setting) suggestedBy(annotation string) Setting {
	s.annotations = []string{annotation}
	return s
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

// intersectFilters returns newer if two filters have no item in common.
func intersectFilters(newer, older []string) []string {
	if both := common(newer, older); len(both) > 0 {
		return both
	}
	if len(newer) == 0 {
		return older
	}
	return newer
}

func common[T any](a, b []T) (both []T) {
	for _, item := range a {
		if slices.ContainsFunc(b, func(other T) bool { return reflect.DeepEqual(item, other) }) {
			both = append(both, item)
		}
	}
	return both
}

func union(a, b []string) []string {
	return slices.Compact(slices.Sorted(slices.Values(slices.Concat(a, b))))
}

func never(_, _ *v1alpha1.Route) bool { return false }

// Admits reports whether a route admits a signed-in user with these roles to whatever needs a sign-in.
func Admits(r *v1alpha1.Route, roles []string) bool {
	switch r.Access {
	case "", v1alpha1.AccessSignedIn:
		return true
	case v1alpha1.AccessPublic:
		return len(r.Roles) == 0 || hasAny(roles, r.Roles)
	case v1alpha1.AccessRoles:
		return hasAny(roles, r.Roles)
	}
	return false
}

func hasAny(roles, required []string) bool {
	return slices.ContainsFunc(required, func(role string) bool { return slices.Contains(roles, role) })
}

// PartlyPublic reports whether an isolated route is public except for its sign-in paths, which its roles then guard.
func PartlyPublic(r *v1alpha1.Route) bool {
	return r.Access == v1alpha1.AccessPublic && len(r.SignInPaths) > 0
}

// SameAccess reports whether two routes, either of which may be nil, have the same access rule. A missing rule counts as
// SignedIn, and the roles must be in the same order.
func SameAccess(a, b *v1alpha1.Route) bool {
	if !a.Isolated() || !b.Isolated() {
		return a.Isolated() == b.Isolated()
	}
	if cmp.Or(a.Access, v1alpha1.AccessSignedIn) != cmp.Or(b.Access, v1alpha1.AccessSignedIn) {
		return false
	}
	return slices.Equal(a.Roles, b.Roles)
}

func admitsMore(from, to *v1alpha1.Route) bool {
	publishes := to.Access == v1alpha1.AccessPublic && from.Access != v1alpha1.AccessPublic
	return publishes || filtersLess(from.Roles, to.Roles)
}

func copyAccess(to, from *v1alpha1.Route) {
	to.Access = from.Access
	to.Roles = from.Roles
	if PartlyPublic(from) && len(from.Roles) > 0 && len(to.SignInPaths) == 0 { // the roles would guard nothing
		to.SignInPaths = from.SignInPaths
	}
}

func intersectAccess(newer, older *v1alpha1.Route) {
	bothPublic := newer.Access == v1alpha1.AccessPublic && older.Access == v1alpha1.AccessPublic
	newer.Roles = intersectFilters(newer.Roles, older.Roles)
	switch {
	case len(newer.Roles) > 0 && !bothPublic:
		newer.Access = v1alpha1.AccessRoles
	case older.Access != v1alpha1.AccessPublic:
		newer.Access = older.Access
	}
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
		if !s.same(from, to) || c.Widens {
			changes = append(changes, c)
		}
	}
	return changes
}
