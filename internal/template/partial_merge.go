package template

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/structured-merge-diff/v6/value"

	"zaentrum.io/zae/internal/apply/object"
)

// merger adds the fields of one instance to an object. It needs no schema: a list of scalars is one value, and the
// items of any other list are merged one by one.
type merger struct {
	before, after sets.Set[string] // the paths that the instance owns
	rivals        map[string]FieldOwner
	adopt         bool
	result        Merged
}

// merge returns the new value at path. It modifies live, which is nil if the field is absent.
func (m *merger) merge(path string, live, want any) any {
	if live == nil || m.before.Has(path) {
		m.after.Insert(path)
	}
	switch want := want.(type) {
	case map[string]any:
		if fields, ok := live.(map[string]any); ok || live == nil {
			return m.mergeMap(path, fields, want)
		}
	case []any:
		if items, ok := live.([]any); (ok || live == nil) && !isScalarList(slices.Concat(items, want)) {
			return m.mergeList(path, items, want)
		}
	}
	if live == nil || value.Equals(value.NewValueInterface(live), value.NewValueInterface(want)) { // 1 equals 1.0
		return want
	}
	if rival := m.rivals[path]; rival != "" || (!m.adopt && !m.before.Has(path)) {
		m.result.Conflicts, m.result.Rival = append(m.result.Conflicts, path), cmp.Or(m.result.Rival, rival)
		return live
	}
	m.after.Insert(path)
	return want
}

func (m *merger) mergeMap(path string, live, want map[string]any) map[string]any {
	if live == nil {
		live = map[string]any{}
	}
	for _, key := range slices.Sorted(maps.Keys(want)) {
		live[key] = m.merge(keyPath(path, key), live[key], want[key])
	}
	return live
}

func (m *merger) mergeList(path string, live, want []any) []any {
	if live == nil {
		live = []any{}
	}
	positions := map[string]int{}
	for i, item := range live {
		positions[itemPath(path, item)] = i
	}
	var owned []int // the positions of the instance's own items, in rendered order
	for _, item := range want {
		at := itemPath(path, item)
		i, exists := positions[at]
		if !exists {
			i, live = len(live), append(live, nil)
			positions[at], m.result.Appended = i, append(m.result.Appended, path)
		}
		if _, named := nameOf(item); named {
			live[i] = m.merge(at, live[i], item)
		} else if !exists || m.before.Has(at) {
			live[i] = item
			m.after.Insert(at)
		}
		if m.after.Has(at) && !slices.Contains(owned, i) {
			owned = append(owned, i)
		}
	}
	// Order can matter, so the instance's items take their positions in rendered order. Other items do not move.
	ordered := slices.Clone(live)
	for n, position := range slices.Sorted(slices.Values(owned)) {
		ordered[position] = live[owned[n]]
	}
	return ordered
}

// removeFields removes the paths beneath node and returns its new value. A map or list stays if it holds the entries of
// others.
func removeFields(path string, node any, paths sets.Set[string]) any {
	if len(paths) == 0 {
		return node
	}
	switch node := node.(type) {
	case map[string]any:
		for key, field := range node {
			at, whole := keyPath(path, key), isScalarList(field)
			if node[key] = removeFields(at, field, paths); paths.Has(at) && (whole || !hasEntries(node[key])) {
				delete(node, key)
			}
		}
	case []any:
		kept := node[:0]
		for _, item := range node {
			if at := itemPath(path, item); !paths.Has(at) {
				kept = append(kept, removeFields(at, item, paths))
			}
		}
		return kept
	}
	return node
}

// isScalarList reports whether v is a list with items, none of which is an object. Such a list is one value, as it is by
// default in Kubernetes, because the order and repetition of its items can matter.
func isScalarList(v any) bool {
	items, _ := v.([]any)
	return len(items) > 0 && len(object.Items(items)) == 0
}

func hasEntries(v any) bool {
	items, _ := v.([]any)
	return len(items)+len(object.Map(v)) > 0
}

// keyPath returns a path such as spec.replicas or metadata.labels["example.com/tier"].
func keyPath(path, key string) string {
	switch {
	case key == "" || strings.ContainsAny(key, `.["`):
		return path + "[" + strconv.Quote(key) + "]"
	case path == "":
		return key
	default:
		return path + "." + key
	}
}

// itemPath identifies a list item by its name, or else by a digest of its value.
func itemPath(path string, item any) string {
	if name, named := nameOf(item); named {
		return path + "[name=" + strconv.Quote(name) + "]"
	}
	return path + "[#" + object.Hash(item)[:16] + "]"
}

func nameOf(item any) (string, bool) {
	name, ok := object.Map(item)["name"].(string)
	return name, ok
}
