package wrap

import (
	"cmp"
	"slices"
	"strings"

	"zaentrum.io/zae/internal/base/lazy"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/render"
	"zaentrum.io/zae/internal/values"
)

func last(path []string) string { return path[len(path)-1] }

func parent(path []string) []string { return path[:len(path)-1] }

func child(path []string, keys ...string) []string { return slices.Concat(path, keys) }

func matching(paths [][]string, matches func([]string) bool) [][]string {
	return slices.DeleteFunc(slices.Clone(paths), func(path []string) bool { return !matches(path) })
}

// withinChart returns a dotted path without the dependency's name, which says nothing about the value.
func withinChart(path []string) string { return values.JoinPath(path[1:]) }

// shallowFirst sorts paths by depth, because the application's own values are nearer the top than those of its parts.
func shallowFirst(paths [][]string) [][]string {
	slices.SortFunc(paths, func(a, b []string) int { return cmp.Or(len(a)-len(b), slices.Compare(a, b)) })
	return slices.CompactFunc(paths, slices.Equal)
}

var valueReference = lazy.Regexp(`\.Values\.(\w+(?:\.\w+)*)`)

// mentionedPaths returns the values that templates refer to directly. Many have no default.
func mentionedPaths(c *chart.Chart) (paths [][]string) {
	for _, source := range render.Sources(c) {
		paths = append(paths, pathsIn(source.Text, source.Values)...)
	}
	return paths
}

func pathsIn(text string, prefix []string) (paths [][]string) {
	for _, match := range valueReference().FindAllStringSubmatch(text, -1) {
		paths = append(paths, child(prefix, strings.Split(match[1], ".")...))
	}
	return paths
}

// isDisabled reports whether a value belongs to a part that is turned off. A part's own switch does not.
func isDisabled(tree map[string]any, path []string) bool {
	for i := 1; i < len(path); i++ {
		partSwitch := child(path[:i], "enabled")
		if values.At[any](tree, partSwitch...) == false && !slices.Equal(partSwitch, path) {
			return true
		}
	}
	return false
}

// isSet reports whether a tree has a value at a path, or one that setting the path would replace.
func isSet(tree map[string]any, path []string) bool {
	for i := 2; i < len(path); i++ {
		value, found := values.Get(tree, path[:i])
		if _, isMap := value.(map[string]any); found && !isMap {
			return true
		}
	}
	_, found := values.Get(tree, path)
	return found
}

func isEmpty(value any) bool { return value == nil || value == "" }
