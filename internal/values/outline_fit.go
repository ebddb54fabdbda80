package values

import (
	"maps"
	"slices"
	"strings"
)

// Limits on an outline in bytes, since it is stored in the addon's status.
const (
	// maxOutline is the size up to which an outline has defaults that no check needs.
	maxOutline = 32 << 10
	// maxNeededOutline is the size up to which it has those that the checks of the addon's values need.
	maxNeededOutline = 192 << 10
)

// FittedOutline is an outline of limited size.
type FittedOutline struct {
	// JSON is "" if even the top level is too large.
	JSON string
	// Cut is set if some maps or lists were emptied.
	Cut bool
	// Unchecked are the maps and lists that were emptied although a value is set in them. The top level has no keys.
	Unchecked [][]string
}

// FitOutline is like Outline, but empties maps and lists to fit the status. It keeps those that lead to a path in set,
// because the checks of a value need its default and the keys beside it. The others follow by depth, as far as they fit.
func FitOutline(defaults map[string]any, set [][]string) FittedOutline {
	whole, _ := placeholder(defaults).(map[string]any)
	if text := encodeOutline(whole); len(text) <= maxOutline {
		return FittedOutline{JSON: text}
	}

	root := outlineLevel{whole: whole, kept: topLevel(whole)}
	f := outlineFitter{size: len(encodeOutline(root.kept))}
	if f.size > maxNeededOutline {
		return FittedOutline{Cut: true, Unchecked: [][]string{nil}}
	}
	f.keepNeeded(root, newPathTree(set), nil)
	f.fill(root)
	return FittedOutline{JSON: encodeOutline(root.kept), Cut: true, Unchecked: f.unchecked}
}

// pathTree holds paths by their common prefixes.
type pathTree map[string]pathTree

// newPathTree also adds each key with dots as nested keys, which the user may have meant.
func newPathTree(paths [][]string) pathTree {
	tree := pathTree{}
	for _, path := range paths {
		tree.add(path)
		tree.add(strings.Split(strings.Join(path, "."), "."))
	}
	return tree
}

func (t pathTree) add(path []string) {
	for _, key := range path {
		if t[key] == nil {
			t[key] = pathTree{}
		}
		t = t[key]
	}
}

// outlineLevel is one map of an outline, and what is kept of it so far.
type outlineLevel struct{ whole, kept map[string]any }

func (l outlineLevel) child(key string) outlineLevel {
	return outlineLevel{whole: At[map[string]any](l.whole, key), kept: At[map[string]any](l.kept, key)}
}

// topLevel returns a copy of a map in which each map and list is empty.
func topLevel(tree map[string]any) map[string]any {
	level := maps.Clone(tree)
	for key, item := range tree {
		switch item.(type) {
		case map[string]any:
			level[key] = map[string]any{}
		case []any:
			level[key] = []any{}
		}
	}
	return level
}

// entryCount returns the length of a map or a list, and 0 for any other value.
func entryCount(v any) int {
	switch v := v.(type) {
	case map[string]any:
		return len(v)
	case []any:
		return len(v)
	}
	return 0
}

type outlineFitter struct {
	size      int
	unchecked [][]string
}

// keep restores a list, or the top level of a map. It reports false if that would exceed the limit.
func (f *outlineFitter) keep(level outlineLevel, key string, limit int) bool {
	item := level.whole[key]
	if entryCount(item) == entryCount(level.kept[key]) {
		return true
	}
	if tree, isMap := item.(map[string]any); isMap {
		item = topLevel(tree)
	}
	size := f.size + len(encodeOutline(item)) - len("{}")
	if size > limit {
		return false
	}
	f.size = size
	level.kept[key] = item
	return true
}

func (f *outlineFitter) keepNeeded(level outlineLevel, needed pathTree, parent []string) {
	for _, key := range slices.Sorted(maps.Keys(needed)) {
		if entryCount(level.whole[key]) == 0 {
			continue
		}
		path := append(slices.Clip(parent), key)
		if f.keep(level, key, maxNeededOutline) {
			f.keepNeeded(level.child(key), needed[key], path)
		} else {
			f.unchecked = append(f.unchecked, path)
		}
	}
}

func (f *outlineFitter) fill(root outlineLevel) {
	for queue := []outlineLevel{root}; len(queue) > 0 && f.size < maxOutline; queue = queue[1:] {
		level := queue[0]
		for _, key := range slices.Sorted(maps.Keys(level.whole)) {
			if entryCount(level.whole[key]) > 0 && f.keep(level, key, maxOutline) {
				queue = append(queue, level.child(key))
			}
		}
	}
}
