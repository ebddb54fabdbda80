package inputs

import "zaentrum.io/zae/internal/values"

// UnknownKeys returns the sorted, dotted paths in tree that neither the schema nor the outline of values.yaml declares
// or allows. A chart that declares nothing in either has no unknown keys.
func (s *Schema) UnknownKeys(tree map[string]any) []string {
	var unknown []string
	for _, path := range values.LeafPaths(tree) {
		if s.isUnknown(path) {
			unknown = append(unknown, values.JoinPath(path))
		}
	}
	return unknown
}

// UnknownKeysByRoot returns the result of UnknownKeys by the dotted path of each one's topmost unknown key.
func (s *Schema) UnknownKeysByRoot(tree map[string]any) map[string][]string {
	groups := map[string][]string{}
	for _, path := range values.LeafPaths(tree) {
		if !s.isUnknown(path) {
			continue
		}
		depth := len(path)
		for depth > 1 && s.isUnknown(path[:depth-1]) {
			depth--
		}
		root := values.JoinPath(path[:depth])
		groups[root] = append(groups[root], values.JoinPath(path))
	}
	return groups
}

func (s *Schema) isUnknown(path []string) bool {
	return s.undeclared(path) && !s.InDefaults(path) && path[0] != "global"
}

func (s *Schema) undeclared(path []string) bool {
	return s.PathKind(path) == PathUndeclared || (len(s.Outline()) > 0 && len(s.inputs) == 0)
}

// InDefaults reports whether values.yaml has the path, or one of its parents as an empty placeholder such as
// "podAnnotations: {}". A placeholder does not count if the schema lists its keys.
func (s *Schema) InDefaults(path []string) bool {
	for n := len(path); n > 0; n-- {
		if v, exists := values.Get(s.Outline(), path[:n]); exists {
			object, isObject := v.(map[string]any)
			return n == len(path) || ((v == nil || (isObject && len(object) == 0)) && s.PathKind(path[:n]) != PathGroup)
		}
	}
	return false
}
