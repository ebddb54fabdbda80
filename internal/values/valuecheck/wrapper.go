package valuecheck

import (
	"fmt"
	"reflect"
	"slices"

	"zaentrum.io/zae/internal/values"
	"zaentrum.io/zae/internal/values/inputs"
)

// unprefixedKeys finds the values for a wrapper whose first key only the wrapped chart has, unless they are also set with
// the prefix. It returns one problem for each such key.
func (in Input) unprefixedKeys(schema *inputs.Schema) (problems []Problem) {
	wrapped := values.WrappedKey(schema.Outline())
	if wrapped == "" {
		return nil
	}
	has := func(path ...string) bool {
		_, inDefaults := values.Get(schema.Outline(), path)
		kind := schema.PathKind(path)
		return inDefaults || kind == inputs.PathInput || kind == inputs.PathGroup
	}

	passed := in.passed()
	skipped := map[string]bool{"global": true, "tags": true} // Helm reads both at the top level
	for _, path := range values.LeafPaths(passed) {
		first := path[0]
		if skipped[first] || has(first) || !has(wrapped, first) || isAnchorFor(passed[first], passed[wrapped]) {
			skipped[first] = true
			continue
		}
		prefixed := slices.Concat([]string{wrapped}, path)
		if _, isAlsoPrefixed := values.Get(passed, prefixed); isAlsoPrefixed || repeats(in.Values, in.Stored, path) {
			continue
		}
		skipped[first] = true
		problems = append(problems, Problem{
			Path:    values.PathOf(path),
			Message: fmt.Sprintf("%s has no effect, because this chart wraps %s", values.PathOf(path), wrapped),
			Hint:    fmt.Sprintf("nest it under the key %s; in a flag, its path is %s", wrapped, values.PathOf(prefixed)),
		})
	}
	return problems
}

// isAnchorFor reports whether a map is repeated in a tree, as a YAML alias repeats it.
func isAnchorFor(anchor, tree any) bool {
	if _, isMap := anchor.(map[string]any); !isMap {
		return false
	}
	for _, value := range values.All(tree) {
		if reflect.DeepEqual(value, anchor) {
			return true
		}
	}
	return false
}
