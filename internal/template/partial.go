package template

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"

	templates "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/apply"
	"zaentrum.io/zae/internal/apply/ignore"
	"zaentrum.io/zae/internal/apply/object"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/manifest"
)

// IsPartial reports whether a rendered object stands for some fields of an existing object.
func IsPartial(o manifest.Object) bool {
	return object.Map(object.Map(o.Tree["metadata"])["annotations"])[templates.AnnotationOwnership] == templates.OwnershipFields
}

// SplitPartial separates the objects that an instance owns from those of which it owns only fields.
func SplitPartial(objects manifest.Set) (whole, partial manifest.Set) {
	for _, o := range objects {
		if IsPartial(o) {
			partial = append(partial, o)
		} else {
			whole = append(whole, o)
		}
	}
	return whole, partial
}

func checkOwnership(o manifest.Object) error {
	kind, metadata := o.ID().GVK(), object.Map(o.Tree["metadata"])
	switch object.Map(metadata["annotations"])[templates.AnnotationOwnership] {
	case nil, templates.OwnershipObject:
		return nil
	case templates.OwnershipFields:
	default:
		return fmt.Errorf("annotation %s must be Object or Fields", templates.AnnotationOwnership)
	}
	switch {
	case kind == secretKind, kind.Group == templates.GroupVersion.Group:
		return fmt.Errorf("a %s does not support ownership: Fields", kind.Kind)
	case metadata["ownerReferences"] != nil, metadata["finalizers"] != nil:
		return errors.New("ownership: Fields cannot set ownerReferences or finalizers, which control the object's deletion")
	}
	return nil
}

// FieldOwner is the namespace/name of an instance that owns fields of existing objects.
//
// Server-side apply cannot track them, because it replaces an atomic list such as imagePullSecrets as a whole. Instead,
// an annotation on the object records the paths that the instance added, and a label with the same key finds the object.
type FieldOwner string

// fieldRecord is the value of that annotation. It holds no values, except for the names of list items.
type fieldRecord struct {
	Instance FieldOwner `json:"instance"`
	// Object is the object's own ID, because controllers copy annotations to the objects that they create.
	Object string   `json:"object"`
	Fields []string `json:"fields,omitempty"`
	Orphan bool     `json:"orphan,omitempty"`
	// FormerOwner is true if the instance once owned the whole object. It replaces AnnotationOwner.
	FormerOwner bool `json:"formerOwner,omitempty"`
}

// Key returns the key of the label and of the annotation.
func (f FieldOwner) Key() string { return templates.PrefixFields + object.Hash(f)[:20] }

// recordsOf returns the valid records of a live object.
func recordsOf(live manifest.Object) map[FieldOwner]fieldRecord {
	records := map[FieldOwner]fieldRecord{}
	for key, text := range live.Unstructured().GetAnnotations() {
		var r fieldRecord
		if strings.HasPrefix(key, templates.PrefixFields) && json.Unmarshal([]byte(text), &r) == nil &&
			key == r.Instance.Key() && r.Object == live.QualifiedID().String() {
			records[r.Instance] = r
		}
	}
	return records
}

// IsFormerOwner reports whether the instance owns fields of an object that it once owned as a whole.
func (f FieldOwner) IsFormerOwner(annotations map[string]string) bool {
	var r fieldRecord
	return json.Unmarshal([]byte(annotations[f.Key()]), &r) == nil && r.FormerOwner
}

// Merged is a live object with the fields of an instance.
type Merged struct {
	manifest.Object
	// Conflicts are the paths that have another value and that the instance does not own. If there are any, Object must
	// not be written.
	Conflicts []string
	// Rival is an instance that owns one of the Conflicts, or "".
	Rival FieldOwner
	// Appended are the paths of the lists that gained an item.
	Appended []string
}

// Describe explains the Conflicts of an instance.
func (m Merged) Describe(instance FieldOwner) string {
	text := fmt.Sprintf("%s: %s already has another value", m.QualifiedID(), fault.JoinFirst(m.Conflicts))
	if m.Rival != "" {
		return fmt.Sprintf("%s from instance %s", text, m.Rival)
	}
	return fmt.Sprintf("%s; to overwrite it, annotate the object with %s=%s (the value is not restored later)", text, templates.AnnotationAdopt, instance)
}

// Merge returns a copy of live with the fields of want. A field that already has the desired value stays with its owner.
// One with another value is a conflict, unless the object allows the instance to adopt it. Fields that the instance added
// earlier and want no longer sets are removed, unless keepObsolete is set.
func (f FieldOwner) Merge(live, want manifest.Object, keepObsolete bool) Merged {
	records, annotations := recordsOf(live), live.Unstructured().GetAnnotations()
	formerOwner := records[f].FormerOwner || annotations[templates.AnnotationOwner] == string(f)
	m := merger{
		before: sets.New(records[f].Fields...), after: sets.New[string](), rivals: map[string]FieldOwner{},
		adopt: annotations[templates.AnnotationAdopt] == string(f) || formerOwner,
	}
	delete(records, f)
	for other, r := range records {
		for _, path := range r.Fields {
			m.rivals[path] = other
		}
	}
	tree := live.Clone().Tree
	m.merge("", tree, fieldsOf(want))
	if keepObsolete {
		m.after = m.after.Union(m.before)
	}
	removeFields("", tree, m.before.Difference(m.after))

	orphan, _ := Orphaned(want.Unstructured().GetAnnotations())                                                     // validated by the renderer
	record, _ := json.Marshal(fieldRecord{f, live.QualifiedID().String(), sets.List(m.after), orphan, formerOwner}) // cannot fail
	object.Child(tree, "metadata", "labels")[f.Key()] = "true"
	object.Child(tree, "metadata", "annotations")[f.Key()] = string(record)
	m.result.Object = manifest.Object{Tree: tree}
	return m.result
}

// WithIgnored returns want with the live values of the ignored fields, once the instance has patched the object.
func (f FieldOwner) WithIgnored(want, live manifest.Object, ignored ignore.Fields) manifest.Object {
	if _, patched := live.Unstructured().GetAnnotations()[f.Key()]; !patched || len(ignored) == 0 {
		return want
	}
	want = want.Clone()
	ignored.Preserve(want.Tree, live.Tree)
	return want
}

// Release returns a copy of live without the instance's label and annotation. It also removes the fields that the
// instance added, unless keep is set or they were rendered with the deletion policy Orphan.
func (f FieldOwner) Release(live manifest.Object, keep bool) manifest.Object {
	out := live.Clone()
	if r := recordsOf(live)[f]; !keep && !r.Orphan {
		removeFields("", out.Tree, sets.New(r.Fields...))
	}
	metadata := object.Map(out.Tree["metadata"])
	for _, field := range []string{"labels", "annotations"} {
		entries := object.Map(metadata[field])
		if delete(entries, f.Key()); len(entries) == 0 {
			delete(metadata, field)
		}
	}
	return out
}

// Changed returns the paths at which Merge or Release changed an object, apart from the instance's label and annotation.
func (f FieldOwner) Changed(live, next manifest.Object) []string {
	return apply.ChangedFields(f.Release(live, true).Tree, f.Release(next, true).Tree)
}

// fieldsOf returns the fields that a partial object sets. zae's own labels and annotations are not among them.
func fieldsOf(want manifest.Object) map[string]any {
	want = want.Clone()
	object.Normalize(want)
	metadata := map[string]any{}
	for _, field := range []string{"labels", "annotations"} {
		entries := object.Map(object.Map(want.Tree["metadata"])[field])
		maps.DeleteFunc(entries, func(key string, _ any) bool {
			return strings.HasPrefix(key, templates.GroupVersion.Group+"/") || strings.HasPrefix(key, templates.PrefixFields) ||
				key == templates.AnnotationDeletionPolicyCompat
		})
		if len(entries) > 0 {
			metadata[field] = entries
		}
	}
	want.Tree["metadata"] = metadata
	for _, field := range []string{"apiVersion", "kind", "status"} {
		delete(want.Tree, field)
	}
	return want.Tree
}
