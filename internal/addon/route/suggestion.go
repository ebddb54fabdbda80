package route

import (
	"maps"
	"slices"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/base/display"
)

// InvalidSuggestion is a chart annotation that Suggested ignored.
type InvalidSuggestion struct{ Annotation, Reason string }

// String returns the warning for a plan.
func (s InvalidSuggestion) String() string {
	return "annotation " + s.Annotation + " is ignored: " + s.Reason
}

// maxSuggestionBytes is below the length at which a worker truncates annotations.
const maxSuggestionBytes = 4096

const rolesHint = "list 1 to 64 role names, separated by commas"

var (
	modes       = map[string]v1alpha1.RouteMode{"isolated": v1alpha1.RouteIsolated, "shared": v1alpha1.RouteShared}
	accessRules = map[string]v1alpha1.Access{
		"signedin":  v1alpha1.AccessSignedIn,
		"signed-in": v1alpha1.AccessSignedIn,
		"roles":     v1alpha1.AccessRoles,
		"public":    v1alpha1.AccessPublic,
	}
)

func keyword(text string) string { return strings.ToLower(strings.TrimSpace(text)) }

// ParseMode returns the mode with this name in any case, or "".
func ParseMode(name string) v1alpha1.RouteMode { return modes[keyword(name)] }

// Suggested returns the route that a chart's annotations suggest. By default it is isolated and admits any signed-in
// user. An invalid annotation is ignored, and the others still apply; ForNewAddon decides whether that is safe.
func Suggested(annotations map[string]string) (*v1alpha1.Route, []InvalidSuggestion) {
	s := suggester{annotations: annotations, route: v1alpha1.Route{Mode: v1alpha1.RouteIsolated, Access: v1alpha1.AccessSignedIn}}
	mode := ParseMode(annotations[v1alpha1.ChartAnnotationMode])
	if s.check(v1alpha1.ChartAnnotationMode, mode != "", "use isolated or shared") && mode == v1alpha1.RouteShared {
		for _, key := range slices.Sorted(maps.Keys(annotations)) {
			s.check(key, key == v1alpha1.ChartAnnotationMode || !Annotations[key].Suggests(), "it needs the mode isolated")
		}
		return &v1alpha1.Route{Mode: mode}, s.ignored
	}
	const paths = "list 1 to 64 path prefixes such as /api, separated by commas; /, " + ReservedPrefix + " and wildcards are not allowed"
	s.readAccess()
	s.readList(v1alpha1.ChartAnnotationPublicPaths, &s.route.PublicPaths, paths)
	s.readList(v1alpha1.ChartAnnotationSignInPaths, &s.route.SignInPaths, paths)
	s.readSignInRoles()
	s.readList(v1alpha1.ChartAnnotationOIDCCallbacks, &s.route.OIDCCallbacks, "list 1 to 64 callbacks, separated by commas; "+CallbackHint)
	s.route.PassThrough = !ForbidsPassThrough(annotations) && s.enabled(v1alpha1.ChartAnnotationPassThrough)
	s.route.Passwords = s.enabled(v1alpha1.ChartAnnotationPasswords)
	s.check(v1alpha1.ChartAnnotationUserHeader, ChartUserHeader(annotations) != "", "name a header that starts with X-, such as X-Remote-User")
	return &s.route, s.ignored
}

// suggester builds a route that is valid after every step.
type suggester struct {
	annotations map[string]string
	route       v1alpha1.Route
	ignored     []InvalidSuggestion
}

// check reports whether an annotation is set and valid.
func (s *suggester) check(key string, valid bool, reason string) bool {
	_, set := s.annotations[key]
	if set && !valid {
		s.ignored = append(s.ignored, InvalidSuggestion{key, reason})
	}
	return set && valid
}

func (s *suggester) readAccess() {
	access := accessRules[keyword(s.annotations[v1alpha1.ChartAnnotationAccess])]
	s.check(v1alpha1.ChartAnnotationAccess, access != "", "use signed-in, roles or public")
	roles := splitList(s.annotations[v1alpha1.ChartAnnotationRoles])
	switch {
	case access == v1alpha1.AccessPublic: // see readSignInRoles
		s.route.Access = access
	case access == v1alpha1.AccessSignedIn:
		s.check(v1alpha1.ChartAnnotationRoles, false, "it needs the access roles")
	case s.check(v1alpha1.ChartAnnotationRoles, roles != nil, rolesHint):
		s.route.Access, s.route.Roles = v1alpha1.AccessRoles, roles
	case access == v1alpha1.AccessRoles:
		s.check(v1alpha1.ChartAnnotationAccess, false, "it needs valid roles in "+v1alpha1.ChartAnnotationRoles)
	}
}

// readSignInRoles reads the roles of a public route, once its sign-in paths are known.
func (s *suggester) readSignInRoles() {
	switch {
	case PartlyPublic(&s.route):
		s.readList(v1alpha1.ChartAnnotationRoles, &s.route.Roles, rolesHint)
	case s.route.Access == v1alpha1.AccessPublic:
		s.check(v1alpha1.ChartAnnotationRoles, false, "it needs the access roles, or sign-in paths")
	}
}

// readList sets a field of the route, unless the API would refuse the result.
func (s *suggester) readList(key string, field *[]string, reason string) {
	*field = splitList(s.annotations[key])
	if !s.check(key, *field != nil && Validate(&s.route) == nil, reason) {
		*field = nil
	}
}

func (s *suggester) enabled(key string) bool {
	value := keyword(s.annotations[key])
	s.check(key, value == "true" || value == "false", `use "true" or "false"`)
	return value == "true"
}

// splitList splits text at commas. It returns nil for a list that is empty, or that could not be stored in a status.
func splitList(text string) (items []string) {
	for item := range strings.SplitSeq(text, ",") {
		switch item = strings.TrimSpace(item); {
		case len(item) > maxItemLength, display.Visible(item) != item:
			return nil
		case item != "":
			items = append(items, item)
		}
	}
	if len(text) > maxSuggestionBytes || len(items) > maxItems {
		return nil
	}
	return items
}
