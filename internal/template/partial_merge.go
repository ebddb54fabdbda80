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

// merger adds the fields of one instance to an object. It needs no schema, because it treats every list as a set,
// except for a command line.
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
		if items, ok := live.([]any); (ok || live == nil) && !isCommandLine(path) {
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
	for _, item := range want {
		at := itemPath(path, item)
		i, exists := positions[at]
		if !exists {
			i, live = len(live), append(live, nil)
			positions[at], m.result.Appended = i, append(m.result.Appended, path)
		}
		if _, named := nameOf(item); named {
			live[i] = m.merge(at, live[i], item)
			continue
		}
		if live[i] = item; !exists || m.before.Has(at) {
			m.after.Insert(at)
		}
	}
	return live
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
			at := keyPath(path, key)
			if node[key] = removeFields(at, field, paths); paths.Has(at) && (isCommandLine(at) || !hasEntries(node[key])) {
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

// isCommandLine reports whether a list is one value, because the order and repetition of its items matter.
func isCommandLine(path string) bool {
	return strings.HasSuffix(path, ".args") || strings.HasSuffix(path, ".command")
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
