package route

import (
	"slices"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/values"
)

// InvalidSuggestion is a chart annotation that Suggested ignored.
type InvalidSuggestion struct{ Annotation, Reason string }

// String returns the warning for a plan.
func (s InvalidSuggestion) String() string {
	return "annotation " + s.Annotation + " is ignored: " + s.Reason
}

// The CRD's limits on a route. A suggestion that exceeded them could not be stored in the status.
const maxSuggestedItems, maxSuggestedLength = 64, 256

// maxSuggestionBytes is below the length at which a worker truncates annotations.
const maxSuggestionBytes = 4096

var (
	publicPath = lazy.Regexp(`^(/\.?[A-Za-z0-9_~@+-][A-Za-z0-9._~@+-]*)+/?$`)
	userHeader = lazy.Regexp(`^[Xx]-[A-Za-z0-9-]{1,62}$`)

	modes       = map[string]v1alpha1.RouteMode{"isolated": v1alpha1.RouteIsolated, "shared": v1alpha1.RouteShared}
	accessRules = map[string]v1alpha1.Access{
		"signedin": v1alpha1.AccessSignedIn, "signed-in": v1alpha1.AccessSignedIn, "roles": v1alpha1.AccessRoles, "public": v1alpha1.AccessPublic,
	}
)

// ParseMode returns the mode with this name in any case, or "".
func ParseMode(name string) v1alpha1.RouteMode {
	return modes[strings.ToLower(strings.TrimSpace(name))]
}

// Suggested returns the route that a chart's annotations suggest. By default it is isolated and admits any
// signed-in user. An invalid annotation is ignored, and the others still apply.
func Suggested(annotations map[string]string) (*v1alpha1.Route, []InvalidSuggestion) {
	var invalid []InvalidSuggestion
	// check reports whether an annotation is set and valid.
	check := func(annotation string, valid bool, reason string) bool {
		_, set := annotations[annotation]
		if set && !valid {
			invalid = append(invalid, InvalidSuggestion{annotation, reason})
		}
		return set && valid
	}
	mode := ParseMode(annotations[v1alpha1.ChartAnnotationMode])
	if check(v1alpha1.ChartAnnotationMode, mode != "", "use isolated or shared") && mode == v1alpha1.RouteShared {
		for _, annotation := range []string{
			v1alpha1.ChartAnnotationAccess, v1alpha1.ChartAnnotationRoles, v1alpha1.ChartAnnotationPublicPaths,
			v1alpha1.ChartAnnotationOIDCCallbacks, v1alpha1.ChartAnnotationPassThrough,
			v1alpha1.ChartAnnotationSignInPaths, v1alpha1.ChartAnnotationUserHeader, v1alpha1.ChartAnnotationPasswords,
		} {
			check(annotation, false, "it needs the mode isolated")
		}
		return &v1alpha1.Route{Mode: mode}, invalid
	}
	route := &v1alpha1.Route{Mode: v1alpha1.RouteIsolated, Access: v1alpha1.AccessSignedIn}
	access := accessRules[strings.ToLower(strings.TrimSpace(annotations[v1alpha1.ChartAnnotationAccess]))]
	check(v1alpha1.ChartAnnotationAccess, access != "", "use signed-in, roles or public")

	roles, valid := splitList(annotations[v1alpha1.ChartAnnotationRoles], func(role string) bool { return display.Visible(role) == role })
	switch {
	case access == v1alpha1.AccessSignedIn || access == v1alpha1.AccessPublic:
		check(v1alpha1.ChartAnnotationRoles, false, "it needs the access roles")
		route.Access = access
	case check(v1alpha1.ChartAnnotationRoles, valid, "list 1 to 64 role names, separated by commas"):
		route.Access, route.Roles = v1alpha1.AccessRoles, roles
	case access == v1alpha1.AccessRoles:
		check(v1alpha1.ChartAnnotationAccess, false, "it needs valid roles in "+v1alpha1.ChartAnnotationRoles)
	}
	paths := func(annotation string) []string {
		paths, valid := splitList(annotations[annotation], publicPath().MatchString)
		if !check(annotation, valid, "list 1 to 64 path prefixes such as /api, separated by commas; / and wildcards are not allowed") {
			return nil
		}
		return paths
	}
	route.PublicPaths = paths(v1alpha1.ChartAnnotationPublicPaths)
	route.SignInPaths = paths(v1alpha1.ChartAnnotationSignInPaths)
	callbacks, valid := splitList(annotations[v1alpha1.ChartAnnotationOIDCCallbacks], values.ValidCallback)
	if check(v1alpha1.ChartAnnotationOIDCCallbacks, valid, "list 1 to 64 callbacks, separated by commas; "+values.CallbackHint) {
		route.OIDCCallbacks = callbacks
	}
	enabled := func(key string) bool {
		value := strings.ToLower(strings.TrimSpace(annotations[key]))
		check(key, value == "true" || value == "false", `use "true" or "false"`)
		return value == "true"
	}
	route.PassThrough = enabled(v1alpha1.ChartAnnotationPassThrough)
	route.Passwords = enabled(v1alpha1.ChartAnnotationPasswords)
	header := strings.TrimSpace(annotations[v1alpha1.ChartAnnotationUserHeader])
	if check(v1alpha1.ChartAnnotationUserHeader, userHeader().MatchString(header), "name a header that starts with X-, such as X-Remote-User") {
		route.UserHeader = header
	}
	return route, invalid
}

// splitList splits text at commas, and reports whether it is a non-empty list of valid items.
func splitList(text string, valid func(string) bool) (items []string, ok bool) {
	for item := range strings.SplitSeq(text, ",") {
		if item = strings.TrimSpace(item); item != "" {
			items = append(items, item)
		}
	}
	return items, len(text) <= maxSuggestionBytes && len(items) > 0 && len(items) <= maxSuggestedItems &&
		!slices.ContainsFunc(items, func(item string) bool { return len(item) > maxSuggestedLength || !valid(item) })
}
