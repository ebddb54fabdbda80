package wrap

import (
	"fmt"
	"slices"

	"zaentrum.io/zae/internal/render"
	"zaentrum.io/zae/internal/values"
)

// withoutPrefix also accepts values under the chart's name, as the checklist prints them. If the chart has a key of its
// own name, a path is beneath that key, unless it matches the chart's values only without the name.
func (u Upstream) withoutPrefix(own map[string]any) (_ map[string]any, notes []string) {
	own = values.CloneTree(own)
	prefixed := values.At[map[string]any](own, u.Name)
	if prefixed == nil {
		return own, nil
	}
	defaults := render.Defaults(u.Chart)
	known := knownValues{defaults: defaults, paths: slices.Concat(values.LeafPaths(defaults), mentionedPaths(u.Chart))}
	if !known.matches([]string{u.Name}) {
		delete(own, u.Name)
		return values.Overlay(own, prefixed), nil
	}

	moved := map[string]any{}
	for _, path := range values.LeafPaths(prefixed) {
		nested := child([]string{u.Name}, path...)
		if known.matches(nested) {
			continue
		}
		if !known.matches(path) || conflicts(own, path) {
			notes = append(notes, fmt.Sprintf("%s was written beneath the chart's own key %s, where it may have no effect", values.JoinPath(nested), u.Name))
			continue
		}
		value, _ := values.Get(own, nested)
		values.Set(moved, path, value)
		deleteWithEmptyParents(own, nested)
	}
	return values.Overlay(own, moved), notes
}

// knownValues are the paths that a chart's defaults or templates have.
type knownValues struct {
	defaults map[string]any
	paths    [][]string
}

// matches reports whether a path leads to a known value, or into one that may have any keys.
func (k knownValues) matches(path []string) bool {
	return slices.ContainsFunc(k.paths, func(known []string) bool {
		if values.HasPrefix(known, path) {
			return true
		}
		value, _ := values.Get(k.defaults, known)
		_, isMap := value.(map[string]any)
		return values.HasPrefix(path, known) && (isMap || value == nil)
	})
}

// conflicts reports whether setting a path would replace a value in a tree.
func conflicts(tree map[string]any, path []string) bool {
	return slices.ContainsFunc(values.LeafPaths(tree), func(set []string) bool { return values.HasPrefix(set, path) || values.HasPrefix(path, set) })
}

func deleteWithEmptyParents(tree map[string]any, path []string) {
	if len(path) > 1 {
		below, _ := tree[path[0]].(map[string]any)
		deleteWithEmptyParents(below, path[1:])
		if len(below) > 0 {
			return
		}
	}
	delete(tree, path[0])
}
