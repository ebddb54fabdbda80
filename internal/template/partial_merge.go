package template

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"sigs.k8s.io/structured-merge-diff/v6/value"

	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
)

// merger adds the fields of one instance to an object. A list of scalars is one value. The items of any other list are
// matched by the keys in its schema, or else by value.
type merger struct {
	MergeOptions
	id            manifest.ID
	before, after fieldRecord
	rivals        []fieldRecord
	overwrite     bool
	conflict      ConflictError
	err           error
}

// merge returns the new value at path, which consists of fields and list items. It modifies live, which is nil if absent.
func (m *merger) merge(path string, fields []string, live, want any) any {
	switch want := want.(type) {
	case nil:
		return live
	case map[string]any:
		if entries, ok := live.(map[string]any); ok || live == nil {
			if m.claimContainer(path, live == nil); entries == nil {
				entries = map[string]any{}
			}
			for _, key := range slices.Sorted(maps.Keys(want)) {
				if merged := m.merge(keyPath(path, key), append(fields, key), entries[key], want[key]); merged != nil {
					entries[key] = merged
				}
			}
			return entries
		}
	case []any:
		if items, ok := live.([]any); (ok || live == nil) && !isScalarList(slices.Concat(items, want)) {
			m.claimContainer(path, live == nil)
			return m.mergeList(path, fields, append([]any{}, items...), want)
		}
	}
	return m.mergeValue(path, live, m.asStored(path, want))
}

func (m *merger) asStored(path string, want any) any {
	if stored, ok := m.stored[path]; ok {
		return stored
	}
	return want
}

// origin returns how the instance came to own a path that is absent or has the rendered value. What another instance added
// counts as added by both, so that the last one removes it.
func (m *merger) origin(path string, absent bool) string {
	switch {
	case m.before.claims(path):
		return m.before.Paths[path].Origin
	case absent, slices.ContainsFunc(m.rivals, func(r fieldRecord) bool { return r.Paths[path].Origin == originAdded && !r.Orphan }):
		return originAdded
	default:
		return originEqual
	}
}

func (m *merger) claimContainer(path string, absent bool) {
	if m.origin(path, absent) == originAdded {
		m.after.Paths[path] = claim{Origin: originAdded}
	}
}

func (m *merger) mergeValue(path string, live, want any) any {
	next := claim{m.origin(path, live == nil), digestOf(want)}
	if live != nil && !equal(live, want) {
		owned, current := m.before.claims(path), digestOf(live)
		// Of two instances that shared a value, the one that changes it first keeps the field.
		rival := slices.IndexFunc(m.rivals, func(r fieldRecord) bool {
			theirs := r.Paths[path].Digest
			return r.claims(path) && theirs != next.Digest && (!owned || (theirs == current && m.before.Paths[path].Digest != current))
		})
		if rival >= 0 {
			m.conflict.Rival = m.rivals[rival].Instance
		}
		if rival >= 0 || (!owned && !m.overwrite) {
			m.conflict.Paths = append(m.conflict.Paths, path)
		}
		if next.Origin == originEqual {
			next.Origin = originOverwritten
		}
	}
	m.after.Paths[path] = next
	return want
}

func (m *merger) mergeList(path string, fields []string, live, want []any) []any {
	if len(want) == 0 {
		return live
	}

	keys := m.listKeys(path, fields, live)
	positions := map[string][]int{}
	for i, item := range live {
		at := m.after.itemPath(path, item)
		positions[at] = append(positions[at], i)
	}

	var added []int // the positions of the instance's own items, in rendered order
	for _, item := range want {
		for key, fallback := range keys {
			if entries := object.Map(item); entries != nil && entries[key] == nil {
				if entries[key] = fallback; fallback == nil {
					m.refuse("an item of %s has no %s, which identifies it", path, key)
				}
			}
		}

		item = m.asStored(m.after.itemPath(path, item), item)
		at := m.after.itemPath(path, item)
		keyed, found := !strings.HasPrefix(at[len(path):], "[#"), positions[at]
		if keyed && (m.after.claims(at) || len(found) > 1) {
			m.refuse("%s is ambiguous, because several items have that key", at)
		}
		if m.after.claims(at) {
			continue
		}

		origin := m.origin(at, false)
		if len(found) == 0 {
			if !keyed {
				m.checkName(path, item, live)
			}
			origin, found, live = originAdded, []int{len(live)}, append(live, nil)
		}

		i := found[len(found)-1]
		if keyed {
			item = m.merge(at, fields, live[i], item)
		}
		if live[i], m.after.Paths[at] = item, (claim{Origin: origin}); origin == originAdded {
			added = append(added, i)
		}
	}

	// Order can matter, so the instance's items take their positions in rendered order. Other items do not move.
	ordered := slices.Clone(live)
	for n, position := range slices.Sorted(slices.Values(added)) {
		ordered[position] = live[added[n]]
	}
	return ordered
}

// checkName refuses a new item of a custom resource that has the name of another writer's item. Many CRDs omit the keys of
// their lists, so it could be meant either to change that item or to be a second one.
func (m *merger) checkName(path string, item any, live []any) {
	name, named := object.Map(item)["name"].(string)
	if named && !m.builtIn() && slices.ContainsFunc(live, func(other any) bool {
		at := m.after.itemPath(path, other)
		return object.Map(other)["name"] == name && m.before.Paths[at].Origin != originAdded && !m.after.claims(at)
	}) {
		m.refuse("%s already has another item named %q, and its schema has no list keys that would identify it", path, name)
	}
}

func (m *merger) builtIn() bool { return clientgoscheme.Scheme.Recognizes(m.id.GVK()) }

func (m *merger) refuse(format string, args ...any) {
	m.err = cmp.Or(m.err, fmt.Errorf(format, args...))
}

// listKeys records the keys of a list, and returns those that an item must have, with their defaults. A list keeps the
// keys that it was recorded with, unless its claims can be converted.
func (m *merger) listKeys(path string, fields []string, live []any) map[string]any {
	defaults, err := m.Schemas.listKeys(m.id.GVK(), fields)
	m.err = cmp.Or(m.err, err)
	if len(defaults) > 0 {
		m.after.Keys[path] = slices.Sorted(maps.Keys(defaults))
	}
	recorded := m.before.Keys[path]
	if recorded == nil || slices.Equal(recorded, m.after.Keys[path]) || (m.builtIn() && m.convertClaims(path, live)) {
		return defaults
	}
	m.after.Keys[path] = recorded
	return nil
}

// convertClaims moves the claims on a list from the recorded keys to those of the schema. That is possible only if the
// instance added every item in which it claims a field.
func (m *merger) convertClaims(list string, live []any) bool {
	moved := map[string]string{}
	for _, item := range live {
		if at := m.before.itemPath(list, item); m.before.claims(at) {
			moved[at] = m.after.itemPath(list, item)
		}
	}
	converted := map[string]claim{}
	for path, c := range m.before.Paths {
		if !strings.HasPrefix(path, list+"[") {
			converted[path] = c
			continue
		}
		item := path[:len(list)+strings.Index(path[len(list):], "]")+1]
		if m.before.Paths[item].Origin != originAdded {
			return false
		}
		if moved[item] != "" && (path == item || m.after.Keys[list] != nil) {
			converted[moved[item]+path[len(item):]] = c
		}
	}
	clear(m.before.Paths)
	maps.Copy(m.before.Paths, converted)
	if m.before.Keys[list] = m.after.Keys[list]; m.after.Keys[list] == nil {
		delete(m.before.Keys, list)
	}
	return true
}

// isScalarList reports whether v is a list with items, none of which is an object. Such a list is one value, as it is by
// default in Kubernetes, because the order and repetition of its items can matter.
func isScalarList(v any) bool {
	items, _ := v.([]any)
	return len(items) > 0 && len(object.Items(items)) == 0
}

// equal treats 1 and 1.0 as equal.
func equal(a, b any) bool {
	return value.Equals(value.NewValueInterface(a), value.NewValueInterface(b))
}
