package v1alpha1

import (
	"cmp"
	"reflect"
	"slices"
)

// Annotations in Chart.yaml that declare a manifest and suggest a route. Only the addon's spec decides its route.
const (
	// ChartAnnotationManifest is the manifest as JSON, for an application that does not serve one. Its name, title,
	// description and icon default to the addon's name and the chart's annotations, so {} is enough for one tile.
	ChartAnnotationManifest = "zaentrum.io/manifest"
	// ChartAnnotationMode suggests a RouteMode.
	ChartAnnotationMode = "zaentrum.io/mode"
	// ChartAnnotationAccess suggests an Access.
	ChartAnnotationAccess = "zaentrum.io/access"
	// ChartAnnotationRoles suggests Route.Roles, separated by commas.
	ChartAnnotationRoles = "zaentrum.io/roles"
	// ChartAnnotationPublicPaths suggests public path prefixes, separated by commas.
	ChartAnnotationPublicPaths = "zaentrum.io/public-paths"
	// ChartAnnotationOIDCCallbacks suggests OpenID Connect callbacks, separated by commas.
	ChartAnnotationOIDCCallbacks = "zaentrum.io/oidc-callbacks"
	// ChartAnnotationPassThrough set to "true" suggests that every request reaches the application.
	ChartAnnotationPassThrough = "zaentrum.io/pass-through"
	// ChartAnnotationPasswords suggests Route.Passwords, as "true" or "false".
	ChartAnnotationPasswords = "zaentrum.io/passwords"
	// ChartAnnotationClientHelp explains to a user who creates a password how to connect a client.
	ChartAnnotationClientHelp = "zaentrum.io/client-help"
	// ChartAnnotationRedirectFetches set to "true" answers a page's background requests without a session with a redirect
	// instead of 401. It grants no access, so it needs no field in the route.
	ChartAnnotationRedirectFetches = "zaentrum.io/redirect-fetches"
	// ChartAnnotationSignInPaths suggests path prefixes that need a sign-in, separated by commas.
	ChartAnnotationSignInPaths = "zaentrum.io/sign-in-paths"
	// ChartAnnotationUserHeader names an additional header from which the application reads the user's name. Clients cannot
	// set it, whatever the route says.
	ChartAnnotationUserHeader = "zaentrum.io/user-header"
)

// DefaultUserHeader always carries the user's name. As a route's UserHeader, it asks for no other.
const DefaultUserHeader = "Remote-User"

// RouteMode is where an addon is served.
//
// +kubebuilder:validation:Enum=Isolated;Shared
type RouteMode string

// The modes of a route.
const (
	// RouteIsolated serves the addon on its own host, with an identity that is valid for this addon alone.
	RouteIsolated RouteMode = "Isolated"
	// RouteShared serves the addon on the portal's origin and forwards its users' tokens, so it can act as them.
	RouteShared RouteMode = "Shared"
)

// Access is who may use an isolated addon.
//
// +kubebuilder:validation:Enum=SignedIn;Roles;Public
type Access string

// The access rules.
const (
	AccessSignedIn Access = "SignedIn"
	AccessRoles    Access = "Roles"
	AccessPublic   Access = "Public"
)

// Route is how users and other pods reach an addon.
//
// +kubebuilder:validation:XValidation:rule="!has(self.access) || self.access != 'Roles' || (has(self.roles) && size(self.roles) > 0)",message="the access Roles requires roles"
// +kubebuilder:validation:XValidation:rule="!has(self.roles) || size(self.roles) == 0 || (has(self.access) && (self.access == 'Roles' || (self.access == 'Public' && has(self.signInPaths) && size(self.signInPaths) > 0)))",message="roles require the access Roles, or the access Public with signInPaths"
// +kubebuilder:validation:XValidation:rule="self.mode == 'Isolated' || !has(self.passwords) || !self.passwords",message="passwords require the mode Isolated"
// +kubebuilder:validation:XValidation:rule="self.mode == 'Isolated' || !(has(self.access) || has(self.publicPaths) || has(self.peers))",message="access, publicPaths and peers require the mode Isolated"
// +kubebuilder:validation:XValidation:rule="self.mode == 'Isolated' || !(has(self.oidcCallbacks) || has(self.passThrough))",message="oidcCallbacks and passThrough require the mode Isolated"
// +kubebuilder:validation:XValidation:rule="self.mode == 'Isolated' || !(has(self.signInPaths) || has(self.userHeader) || has(self.groups) || has(self.clients))",message="signInPaths, userHeader, groups and clients require the mode Isolated"
type Route struct {
	// Mode is Isolated for a host of its own behind zae's sign-in, or Shared for a path on the portal's origin.
	Mode RouteMode `json:"mode"`

	// Access is who may use the addon: any signed-in user (the default), users with one of Roles, or anyone. If it is
	// omitted, deployed roles stay in force.
	// +optional
	Access Access `json:"access,omitempty"`

	// Roles are the roles or groups, as in the token's role claim, of which a user needs one. With the access Public, they
	// guard SignInPaths: deployed roles then stay in force if the field is omitted, and an empty list lifts them.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=64
	// +kubebuilder:validation:items:MinLength=1
	// +kubebuilder:validation:items:MaxLength=256
	Roles []string `json:"roles,omitzero"`

	// PublicPaths need no sign-in, and neither do the paths below them. Use them for the application's own API clients.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=64
	// +kubebuilder:validation:items:MaxLength=256
	// +kubebuilder:validation:items:Pattern=`^(/\.?[A-Za-z0-9_~@+-][A-Za-z0-9._~@+-]*)+/?$`
	PublicPaths []string `json:"publicPaths,omitempty"`

	// PassThrough lets every request reach an application that checks its own clients. Access still decides who gets an
	// identity from zae.
	// +optional
	PassThrough bool `json:"passThrough,omitempty"`

	// OIDCCallbacks turn on the addon's OpenID Connect issuer. Each is a redirect URI: a path on the addon's host, or a
	// URI with a native application's own scheme.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=64
	// +kubebuilder:validation:items:MaxLength=256
	// +kubebuilder:validation:items:Pattern=`^([a-z][a-z0-9.+-]*:)?/[A-Za-z0-9._~@+/:?&=-]*$`
	OIDCCallbacks []string `json:"oidcCallbacks,omitzero"`

	// SignInPaths and the paths below them need a sign-in, even if Access or PublicPaths make them public.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=64
	// +kubebuilder:validation:items:MaxLength=256
	// +kubebuilder:validation:items:Pattern=`^(/\.?[A-Za-z0-9_~@+-][A-Za-z0-9._~@+-]*)+/?$`
	SignInPaths []string `json:"signInPaths,omitzero"`

	// Passwords lets admitted users create passwords for clients that cannot follow a browser's sign-in, such as Git.
	// +optional
	Passwords bool `json:"passwords,omitempty"`

	// UserHeader also carries the user's name, for an application that cannot read Remote-User. Clients cannot set it.
	// +optional
	// +kubebuilder:validation:Pattern=`^([Xx]-[A-Za-z0-9-]{1,62}|Remote-User)$`
	UserHeader string `json:"userHeader,omitempty"`

	// Groups limits the user's groups and roles that the addon learns to these and Roles. A final * matches any text. It does
	// not limit who may use the addon, so Access must be set when Groups is first set.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=64
	// +kubebuilder:validation:items:MaxLength=256
	// +kubebuilder:validation:items:MinLength=1
	Groups []string `json:"groups,omitzero"`

	// Clients are the application's own clients at the identity provider. Their tokens reach it unchanged, and identify
	// no user to zae. The tokens of zae's clients never do.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=64
	// +kubebuilder:validation:items:MaxLength=256
	// +kubebuilder:validation:items:MinLength=1
	Clients []string `json:"clients,omitempty"`

	// Peers may connect to the addon's pods, in addition to zae's API server and the addon's own pods. They bypass the
	// sign-in and can claim to be any user.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=32
	Peers []Peer `json:"peers,omitempty"`
}

// Peer selects pods that may connect to an isolated addon.
//
// +kubebuilder:validation:XValidation:rule="has(self.__namespace__) || (has(self.podLabels) && size(self.podLabels) > 0)",message="set namespace, podLabels or both"
type Peer struct {
	// Namespace defaults to the addon's.
	// +optional
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?$`
	Namespace string `json:"namespace,omitempty"`

	// PodLabels selects pods in the namespace. Without it, all of them may connect.
	// +optional
	// +kubebuilder:validation:MaxProperties=16
	PodLabels map[string]string `json:"podLabels,omitempty"`
}

// RouteStatus is a planned or deployed route.
type RouteStatus struct {
	Route `json:",inline"`

	// URL is the origin of an isolated addon, such as https://notes.apps.example.org.
	// +optional
	URL string `json:"url,omitempty"`

	// ClientSecretHash is the SHA-256 hash of the deployed OpenID Connect client's random secret.
	// +optional
	ClientSecretHash string `json:"clientSecretHash,omitempty"`

	// Public is set only in an addon's status.route, for a public addon with roles, whose access is stored as Roles there.
	// An earlier release ignores the roles of a public addon, and would admit every user to its sign-in paths.
	// +optional
	Public bool `json:"public,omitempty"`
}

// ForStatus returns the route, which may be nil, as an addon's status.route stores it.
func (s *RouteStatus) ForStatus() *RouteStatus {
	if s == nil || s.Access != AccessPublic || len(s.Roles) == 0 {
		return s
	}
	stored := *s
	stored.Access = AccessRoles
	stored.Public = true
	return &stored
}

// Effective is the inverse of ForStatus.
func (s *RouteStatus) Effective() *RouteStatus {
	if s == nil || !s.Public {
		return s
	}
	effective := *s
	effective.Access = AccessPublic
	effective.Public = false
	return &effective
}

// Isolated reports whether the route is set and has the mode RouteIsolated.
func (r *Route) Isolated() bool { return r != nil && r.Mode == RouteIsolated }

// HasOIDC reports whether the route, which may be nil, turns on the addon's OpenID Connect issuer.
func (r *Route) HasOIDC() bool { return r.Isolated() && len(r.OIDCCallbacks) > 0 }

// Equal reports whether two routes, either of which may be nil, have the same effect.
func (r *Route) Equal(other *Route) bool {
	if r == nil || other == nil {
		return r == other
	}
	return r.Mode == other.Mode && cmp.Or(r.Access, AccessSignedIn) == cmp.Or(other.Access, AccessSignedIn) &&
		slices.Equal(r.Roles, other.Roles) && slices.Equal(r.PublicPaths, other.PublicPaths) &&
		r.PassThrough == other.PassThrough && slices.Equal(r.OIDCCallbacks, other.OIDCCallbacks) &&
		slices.Equal(r.SignInPaths, other.SignInPaths) && r.Passwords == other.Passwords &&
		cmp.Or(r.UserHeader, DefaultUserHeader) == cmp.Or(other.UserHeader, DefaultUserHeader) &&
		slices.Equal(r.Groups, other.Groups) && slices.Equal(r.Clients, other.Clients) &&
		slices.EqualFunc(r.Peers, other.Peers, func(a, b Peer) bool { return reflect.DeepEqual(a, b) })
}

// DeployedRoute returns the route that the operator last applied, or nil.
func (a *ZaentrumAddon) DeployedRoute() *Route {
	if a.Status.Route == nil {
		return nil
	}
	return &a.Status.Route.Effective().Route
}

// restriction is a part of a route that stays in force when a spec omits it.
// +kubebuilder:object:generate=false
type restriction struct {
	// inherit takes the part from previous if r omits it.
	inherit func(r, previous *Route)
	// lift sets the part to its default if r omits it and could inherit it.
	lift func(r, previous *Route)
}

var restrictions = []restriction{
	{
		inherit: func(r, previous *Route) { r.UserHeader = cmp.Or(r.UserHeader, previous.UserHeader) },
		lift: func(r, previous *Route) {
			if previous.UserHeader != "" {
				r.UserHeader = cmp.Or(r.UserHeader, DefaultUserHeader)
			}
		},
	},
	listRestriction(func(r *Route) *[]string { return &r.SignInPaths }),
	listRestriction(func(r *Route) *[]string { return &r.OIDCCallbacks }),
	listRestriction(func(r *Route) *[]string { return &r.Groups }),
	{inherit: inheritRoles, lift: liftRoles}, // these depend on the sign-in paths above
}

func inheritRoles(r, previous *Route) {
	if len(previous.Roles) == 0 {
		return
	}
	switch {
	case r.Access == "":
		r.Access = AccessRoles
		r.Roles = previous.Roles
	case r.omitsSignInRoles():
		r.Roles = previous.Roles
	}
}

func liftRoles(r, previous *Route) {
	r.Access = cmp.Or(r.Access, AccessSignedIn)
	if r.omitsSignInRoles() && len(previous.Roles) > 0 {
		r.Roles = []string{}
	}
}

// omitsSignInRoles reports whether a public route has sign-in paths, and does not state who can open them.
func (r *Route) omitsSignInRoles() bool {
	return r.Access == AccessPublic && len(r.SignInPaths) > 0 && r.Roles == nil
}

// listRestriction describes a list that is inherited if it is nil, and lifted if it is empty.
func listRestriction(field func(*Route) *[]string) restriction {
	return restriction{
		inherit: func(r, previous *Route) {
			if *field(r) == nil {
				*field(r) = *field(previous)
			}
		},
		lift: func(r, previous *Route) {
			if *field(r) == nil && *field(previous) != nil {
				*field(r) = []string{}
			}
		},
	}
}

// Inherit returns r, which may be nil, with the restrictions that it omits taken from previous: its isolation, roles,
// sign-in paths, user header, groups and callbacks. An omitted field therefore never widens access, and an omitted
// opening, such as a public path, ends.
func (r *Route) Inherit(previous *Route) *Route {
	switch {
	case !previous.Isolated():
		return r
	case r == nil:
		r = &Route{Mode: RouteIsolated}
	case !r.Isolated():
		return r
	}
	r = r.DeepCopy()
	for _, part := range restrictions {
		part.inherit(r, previous)
	}
	return r
}

// Override returns r, which may be nil, with enough of its defaults set that it inherits nothing from previous.
func (r *Route) Override(previous *Route) *Route {
	if r.Inherit(previous).Equal(r) {
		return r
	}
	if r == nil {
		return &Route{Mode: RouteShared}
	}
	r = r.DeepCopy()
	for _, part := range restrictions {
		part.lift(r, previous)
	}
	return r
}

// DesiredRoute returns spec.route with what it inherits from the deployed route, or nil.
func (a *ZaentrumAddon) DesiredRoute() *Route { return a.Spec.Route.Inherit(a.DeployedRoute()) }

// IngressPolicyName is the name of the NetworkPolicy that limits who can connect to an isolated addon.
func IngressPolicyName(addon string) string { return ValuesObjectPrefix(addon) + "ingress" }
