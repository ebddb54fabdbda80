package template

import (
	"encoding/json"
	"maps"
	"slices"
	"strconv"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/fieldset"
	"zaentrum.io/zae/internal/kube/manifest"
)

// fieldRecord describes the fields that one instance owns. It holds no values, except for the keys of list items.
type fieldRecord struct {
	Instance FieldOwner `json:"instance"`
	// Object is the object's own ID, because controllers copy annotations to the objects that they create.
	Object string           `json:"object"`
	Paths  map[string]claim `json:"paths,omitempty"`
	// Keys holds the key fields of each list that has any, so that a release needs no schema.
	Keys   map[string][]string `json:"keys,omitempty"`
	Orphan bool                `json:"orphan,omitempty"`
	// FormerOwner is true if the instance once owned the whole object. It replaces AnnotationOwner.
	FormerOwner bool `json:"formerOwner,omitempty"`
	// LegacyFields are the paths that an earlier version added or overwrote. It keyed every list by name.
	LegacyFields []string `json:"fields,omitempty"`
}

// claim is the ownership of one path. The instance enforces every claim, and removes only what it added.
type claim struct {
	Origin string `json:"origin"`
	Digest string `json:"digest,omitempty"` // of a value; empty for a map, a list or an item
}

const (
	originAdded       = "added"
	originOverwritten = "overwritten"
	originEqual       = "equal"
)

func (r fieldRecord) claims(path string) bool { return r.Paths[path].Origin != "" }

// records returns the valid records of a live object: that of the instance, which may be empty, and those of others.
func (f FieldOwner) records(live manifest.Object) (own fieldRecord, rivals []fieldRecord) {
	annotations := live.Unstructured().GetAnnotations()
	for _, key := range slices.Sorted(maps.Keys(annotations)) {
		var r fieldRecord
		if !strings.HasPrefix(key, templatesv1.PrefixFields) || json.Unmarshal([]byte(annotations[key]), &r) != nil ||
			key != r.Instance.Key() || r.Object != live.QualifiedID().String() {
			continue
		}
		if len(r.LegacyFields) > 0 {
			r.convertLegacy(r.FormerOwner || annotations[templatesv1.AnnotationAdopt] == string(r.Instance))
		}
		if r.Instance == f {
			own = r
		} else {
			rivals = append(rivals, r)
		}
	}
	return own, rivals
}

// convertLegacy fills in Paths and Keys. If the instance could overwrite values, only list items and the maps and lists
// that it created, with their contents, are known to be added.
func (r *fieldRecord) convertLegacy(couldOverwrite bool) {
	r.Paths, r.Keys = map[string]claim{}, map[string][]string{}
	for _, path := range r.LegacyFields {
		item := false
		for i := range path {
			if rest := path[i:]; strings.HasPrefix(rest, `[name="`) || strings.HasPrefix(rest, "[#") {
				if item = strings.HasSuffix(rest, "]") && strings.Count(rest, "[") == 1; rest[1] != '#' {
					r.Keys[path[:i]] = []string{"name"}
				}
			}
		}
		nested := func(other string) bool { return other != path && (within(other, path) || within(path, other)) }
		r.Paths[path] = claim{Origin: originAdded}
		if couldOverwrite && !item && !slices.ContainsFunc(r.LegacyFields, nested) {
			r.Paths[path] = claim{Origin: originOverwritten}
		}
	}
}

// removeAdded removes the fields that the record added from o, and reports whether there were any. It keeps those that
// another writer has changed, that another instance claims, or that a server-side applier manages.
func (r fieldRecord) removeAdded(o manifest.Object, rivals []fieldRecord) bool {
	r.Paths = maps.Clone(r.Paths)
	maps.DeleteFunc(r.Paths, func(path string, c claim) bool {
		return c.Origin != originAdded || slices.ContainsFunc(rivals, func(rival fieldRecord) bool { return rival.claims(path) })
	})
	if len(r.Paths) > 0 {
		r.remove("", o.Tree, AppliedPaths(o, ""))
		return true
	}
	return false
}

// remove returns the new value of node, or nil if it is removed. A map or list stays if it holds the entries of others.
func (r fieldRecord) remove(path string, node any, applied sets.Set[string]) any {
	empty := true
	switch value := node.(type) {
	case map[string]any:
		for key, field := range value {
			if value[key] = r.remove(keyPath(path, key), field, applied); value[key] == nil && field != nil {
				delete(value, key)
			}
		}
		empty = len(value) == 0
	case []any:
		if isScalarList(value) || (applied.Has(path) && r.Keys[path] == nil) {
			break
		}
		for i, v := range slices.Backward(value) {
			if at := r.itemPath(path, v); r.claims(at) && !applied.Has(at) {
				value = slices.Delete(value, i, i+1)
				delete(r.Paths, at) // a duplicate belongs to another writer
			} else {
				r.remove(at, v, applied)
			}
		}
		node, empty = value, len(value) == 0
	}
	c, recorded := r.Paths[path]
	if !recorded || applied.Has(path) {
		return node
	}
	stillEmpty := c.Digest == "" && empty
	unchanged := c.Digest != "" && c.Digest == digestOf(node)
	if stillEmpty || unchanged {
		return nil
	}
	return node
}

// AppliedPaths returns the paths that a field manager has set by server-side apply. If manager is "", it returns those
// of all managers.
func AppliedPaths(o manifest.Object, manager string) sets.Set[string] {
	paths := sets.New[string]()
	for _, entry := range o.Unstructured().GetManagedFields() {
		if entry.Operation != metav1.ManagedFieldsOperationApply || (manager != "" && entry.Manager != manager) {
			continue
		}
		set, _ := fieldset.Of(entry).Set() // an unreadable entry manages nothing
		for elements := range set.All() {
			path := ""
			for _, e := range elements {
				if e.FieldName != nil {
					path = keyPath(path, *e.FieldName)
				} else if e.Key != nil {
					var pairs []string
					for _, field := range *e.Key { // sorted
						pairs = append(pairs, keyPair(field.Name, field.Value.Unstructured()))
					}
					path += "[" + strings.Join(pairs, ",") + "]"
				}
			}
			paths.Insert(path)
		}
	}
	return paths
}

// findChanged adds the claimed values and items that differ between sent and stored to out.
func (r fieldRecord) findChanged(path string, sent, stored any, out map[string]any) {
	if r.Paths[path].Digest != "" {
		if stored != nil && !equal(sent, stored) {
			out[path] = stored
		}
		return
	}
	for key, field := range object.Map(sent) {
		r.findChanged(keyPath(path, key), field, object.Map(stored)[key], out)
	}
	sentItems, _ := sent.([]any)
	storedItems, _ := stored.([]any)
	if len(sentItems) != len(storedItems) {
		return
	}
	for i, item := range sentItems {
		switch at, storedAt := r.itemPath(path, item), r.itemPath(path, storedItems[i]); {
		case !r.claims(at):
		case at == storedAt:
			r.findChanged(at, item, storedItems[i], out)
		case r.Keys[path] == nil && !slices.ContainsFunc(storedItems, func(other any) bool { return equal(other, item) }): // not just moved
			out[at] = storedItems[i]
		}
	}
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

// itemPath identifies a list item by its keys, or else by a digest of its value.
func (r fieldRecord) itemPath(list string, item any) string {
	var pairs []string
	for _, key := range r.Keys[list] {
		if value := object.Map(item)[key]; value != nil {
			pairs = append(pairs, keyPair(key, value))
		}
	}
	if len(pairs) == 0 {
		return list + "[#" + digestOf(item) + "]"
	}
	return list + "[" + strings.Join(pairs, ",") + "]"
}

func keyPair(key string, value any) string {
	if text, ok := value.(string); ok {
		return key + "=" + strconv.Quote(text)
	}
	return key + "=" + toText(value)
}

func digestOf(value any) string { return object.Hash(value)[:16] }
