package manifest

import (
	"maps"
	"slices"
	"strconv"
)

// Comparison compares a render with another render of the same chart, usually one with different secrets.
type Comparison struct {
	// Mask and MaskOther, if set, replace the secrets of each render with a placeholder, so that names, keys and strings
	// which differ only by a literal secret are equal.
	Mask, MaskOther func(string) string
	// Join, if set, appends a key to Field.Path.
	Join func(path, key string) string
	// AnyKind also pairs objects that share only their template, because a kind can depend on a secret.
	AnyKind bool
}

func masked(mask func(string) string, text string) string {
	if mask == nil {
		return text
	}
	return mask(text)
}

// Pair returns the counterpart in other of each object in set, and the objects of other that are left. Renamed objects
// are paired in order, by template and kind. A missing counterpart has a nil Tree.
func (c Comparison) Pair(set, other Set) (counterparts, left Set) {
	type key func(o Object, maskedID string) [3]string
	keys := []key{
		func(o Object, id string) [3]string { return [3]string{o.ID().APIVersion, id, o.Source} },
		func(_ Object, id string) [3]string { return [3]string{id} },
		func(o Object, _ string) [3]string { return [3]string{o.ID().Kind, o.Source} },
	}

	if c.AnyKind {
		keys = append(keys, func(o Object, _ string) [3]string { return [3]string{o.Source} })
	}

	counterparts, left = make(Set, len(set)), slices.Clone(other)
	for _, keyOf := range keys {
		candidates := map[[3]string][]int{}
		for j, o := range left {
			k := keyOf(o, masked(c.MaskOther, o.ID().String()))
			candidates[k] = append(candidates[k], j)
		}

		for i, o := range set {
			if counterparts[i].Tree != nil {
				continue
			}
			k := keyOf(o, masked(c.Mask, o.ID().String()))
			if found := candidates[k]; len(found) > 0 {
				counterparts[i], left[found[0]], candidates[k] = left[found[0]], Object{}, found[1:]
			}
		}

		left = slices.DeleteFunc(left, func(o Object) bool { return o.Tree == nil })
	}

	return counterparts, left
}

// Field is a value in one render, and the value in its place in the other.
type Field struct {
	Path         string
	Value, Other any
	// Same reports equal scalars, two maps, or two lists of equal length.
	Same bool
	// Missing reports that the other render does not have Key.
	Missing bool

	// Map and Key locate an entry of a map.
	Map map[string]any
	Key string

	item *any // locates an item of a list
}

// Set replaces the value in its map or list.
func (f Field) Set(v any) {
	if f.item != nil {
		*f.item = v
	} else {
		f.Map[f.Key] = v
	}
}

// Walk visits tree and, where visit returns true, its children: all keys in order, and the items that both lists have.
func (c Comparison) Walk(tree, other map[string]any, visit func(Field) bool) {
	c.walk(Field{Value: tree, Other: other}, visit)
}

func (c Comparison) walk(f Field, visit func(Field) bool) {
	switch v := f.Value.(type) {
	case map[string]any:
		other, ok := f.Other.(map[string]any)
		if f.Same = ok; visit(f) {
			c.walkMap(f.Path, v, other, visit)
		}
	case []any:
		other, ok := f.Other.([]any)
		if f.Same = ok && len(v) == len(other); visit(f) {
			for i := range min(len(v), len(other)) {
				c.walk(Field{Path: f.Path + "[" + strconv.Itoa(i) + "]", Value: v[i], Other: other[i], item: &v[i]}, visit)
			}
		}
	case string:
		other, ok := f.Other.(string)
		f.Same = ok && masked(c.Mask, v) == masked(c.MaskOther, other)
		visit(f)
	default:
		f.Same = !f.Missing && v == f.Other
		visit(f)
	}
}

func (c Comparison) walkMap(path string, tree, other map[string]any, visit func(Field) bool) {
	byKey := other
	if c.MaskOther != nil {
		byKey = make(map[string]any, len(other))
		for key, item := range other {
			byKey[c.MaskOther(key)] = item
		}
	}
	for _, key := range slices.Sorted(maps.Keys(tree)) {
		item, found := byKey[masked(c.Mask, key)]
		f := Field{Value: tree[key], Other: item, Missing: !found, Map: tree, Key: key}
		if c.Join != nil {
			f.Path = c.Join(path, key)
		}
		c.walk(f, visit)
	}
}

// UnsharedKeys returns the sorted keys that only Value has, and those that only Other has. It does not mask them.
func (f Field) UnsharedKeys() (own, other []string) {
	only := func(in, notIn any) (keys []string) {
		a, _ := in.(map[string]any)
		b, _ := notIn.(map[string]any)
		for key := range a {
			if _, found := b[key]; !found {
				keys = append(keys, key)
			}
		}
		slices.Sort(keys)
		return keys
	}
	return only(f.Value, f.Other), only(f.Other, f.Value)
}
