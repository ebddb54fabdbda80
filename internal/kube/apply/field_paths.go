package apply

import (
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/structured-merge-diff/v6/value"

	"zaentrum.io/zae/internal/kube/apply/object"
)

// valueAt returns the value at a path of managed fields, or nil.
func valueAt(node any, path fieldpath.Path) any {
	for _, element := range path {
		node = childOf(node, element)
	}
	return node
}

// setValueAt sets the field at path, and creates the maps that lead to it. It returns false if a list item is missing.
func setValueAt(tree map[string]any, path fieldpath.Path, field any) bool {
	parentPath := path[:len(path)-1]
	name := path[len(path)-1].FieldName
	if name == nil {
		return false
	}
	if parent := object.Map(valueAt(tree, parentPath)); parent != nil {
		parent[*name] = field
		return true
	}
	return setValueAt(tree, parentPath, map[string]any{*name: field})
}

// deleteValueAt deletes the field at path, and the maps that this leaves empty.
func deleteValueAt(tree map[string]any, path fieldpath.Path) {
	parentPath := path[:len(path)-1]
	name := path[len(path)-1].FieldName
	if name == nil {
		return
	}
	parent := object.Map(valueAt(tree, parentPath))
	delete(parent, *name)
	if len(parent) == 0 && len(parentPath) > 0 {
		deleteValueAt(tree, parentPath)
	}
}

// childOf returns the field of a map or the item of a keyed list that element selects, or nil.
func childOf(node any, element fieldpath.PathElement) any {
	if element.FieldName != nil {
		return object.Map(node)[*element.FieldName]
	}
	if element.Key == nil {
		return nil
	}

	var defaulted any // an item that leaves a part of its key to the schema's default
	for _, item := range object.Items(node) {
		equal, omitted := compareKey(item, *element.Key)
		if equal == len(*element.Key) {
			return item
		}
		if equal+omitted == len(*element.Key) {
			defaulted = item
		}
	}
	return defaulted
}

// compareKey counts the fields of a list key that item has with the same value, and those that it omits.
func compareKey(item map[string]any, key value.FieldList) (equal, omitted int) {
	for _, field := range key {
		if item[field.Name] == nil {
			omitted++
		} else if value.Equals(value.NewValueInterface(item[field.Name]), field.Value) {
			equal++
		}
	}
	return equal, omitted
}

// fieldsBelow returns the descendants of path in a set, relative to path.
func fieldsBelow(set *fieldpath.Set, path fieldpath.Path) *fieldpath.Set {
	for _, element := range path {
		set = set.WithPrefix(element)
	}
	return set
}

// hasLeafAncestor reports whether a set has an ancestor of path, but none of that ancestor's descendants.
func hasLeafAncestor(set *fieldpath.Set, path fieldpath.Path) bool {
	for n := 1; n < len(path); n++ {
		if set.Has(path[:n]) && fieldsBelow(set, path[:n]).Empty() {
			return true
		}
	}
	return false
}
