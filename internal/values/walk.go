package values

import (
	"iter"
	"maps"
	"slices"
)

// All yields v and all its descendants in any order, each with its key, or with "" if it is not in a map.
func All(v any) iter.Seq2[string, any] {
	return func(yield func(string, any) bool) { walk("", v, yield) }
}

func walk(key string, v any, yield func(string, any) bool) bool {
	if !yield(key, v) {
		return false
	}
	switch v := v.(type) {
	case map[string]any:
		for key, item := range v {
			if !walk(key, item, yield) {
				return false
			}
		}
	case []any:
		return !slices.ContainsFunc(v, func(item any) bool { return !walk("", item, yield) })
	}
	return true
}

// Strings returns the string values in a tree, in any order.
func Strings(tree any) (found []string) {
	for _, v := range All(tree) {
		if text, ok := v.(string); ok {
			found = append(found, text)
		}
	}
	return found
}

// LeafPaths returns the sorted paths of all values that are not objects, and of empty objects.
func LeafPaths(tree map[string]any) (paths [][]string) {
	for _, key := range slices.Sorted(maps.Keys(tree)) {
		below, _ := tree[key].(map[string]any)
		if len(below) == 0 {
			paths = append(paths, []string{key})
		}
		for _, path := range LeafPaths(below) {
			paths = append(paths, slices.Concat([]string{key}, path))
		}
	}
	return paths
}
