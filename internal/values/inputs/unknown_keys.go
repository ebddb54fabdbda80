package inputs

import "zaentrum.io/zae/internal/values"

// UnknownKeys returns the sorted, dotted paths in tree that neither the schema nor the outline of values.yaml declares
// or allows. A chart that declares nothing in either has no unknown keys.
func (s *Schema) UnknownKeys(tree map[string]any) []string {
	var unknown []string
	for _, path := range values.LeafPaths(tree) {
		if s.undeclared(path) && !s.InDefaults(path) && path[0] != "global" {
			unknown = append(unknown, values.JoinPath(path))
		}
	}
	return unknown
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
