package template

import (
	"maps"
	"slices"

	"zaentrum.io/zae/internal/kube/apply/object"
)

// scalarPath leads to a scalar. Its elements are map keys and listItems.
type scalarPath []any

// listItem has the item's name, if any, because other writers can insert items.
type listItem struct {
	index int
	name  string
}

func itemName(item any) string {
	name, _ := object.Map(item)["name"].(string)
	return name
}

// indexIn returns -1 if the list lacks the item.
func (l listItem) indexIn(items []any) int {
	if l.index < len(items) && itemName(items[l.index]) == l.name {
		return l.index
	}
	if l.name == "" {
		return -1
	}
	return slices.IndexFunc(items, func(item any) bool { return itemName(item) == l.name })
}

// get returns nil if the field is not set.
func (p scalarPath) get(node any) any {
	for _, element := range p {
		switch element := element.(type) {
		case string:
			node = object.Map(node)[element]
		case listItem:
			items, _ := node.([]any)
			i := element.indexIn(items)
			if i < 0 {
				return nil
			}
			node = items[i]
		}
	}
	return node
}

// replace changes a field if it is set.
func (p scalarPath) replace(tree map[string]any, value any) {
	if p.get(tree) == nil {
		return
	}
	parent := p[:len(p)-1].get(tree)
	switch last := p[len(p)-1].(type) {
	case string:
		object.Map(parent)[last] = value
	case listItem:
		items := parent.([]any)
		items[last.indexIn(items)] = value
	}
}

// differences returns the scalars below p that are set in both a and b, and differ. Their order is stable.
func (p scalarPath) differences(a, b any) (paths []scalarPath) {
	below := func(element any) scalarPath { return append(slices.Clip(p), element) }
	switch a := a.(type) {
	case map[string]any:
		for _, key := range slices.Sorted(maps.Keys(a)) {
			paths = append(paths, below(key).differences(a[key], object.Map(b)[key])...)
		}
	case []any:
		others, _ := b.([]any)
		for i, item := range a {
			element := listItem{i, itemName(item)}
			if j := element.indexIn(others); j >= 0 {
				paths = append(paths, below(element).differences(item, others[j])...)
			}
		}
	default:
		if a != nil && b != nil && a != b {
			paths = append(paths, p)
		}
	}
	return paths
}
