package template

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"strings"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/apply/ignore"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
)

// IsPartial reports whether a rendered object stands for some fields of an existing object.
func IsPartial(o manifest.Object) bool {
	return object.Map(object.Map(o.Tree["metadata"])["annotations"])[templatesv1.AnnotationOwnership] == templatesv1.OwnershipFields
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
	switch object.Map(metadata["annotations"])[templatesv1.AnnotationOwnership] {
	case nil, templatesv1.OwnershipObject:
		return nil
	case templatesv1.OwnershipFields:
	default:
		return fmt.Errorf("annotation %s must be Object or Fields", templatesv1.AnnotationOwnership)
	}
	switch {
	case kind == secretKind, kind.Group == templatesv1.GroupVersion.Group:
		return fmt.Errorf("a %s does not support ownership: Fields", kind.Kind)
	case metadata["ownerReferences"] != nil, metadata["finalizers"] != nil:
		return errors.New("ownership: Fields cannot set ownerReferences or finalizers, which control the object's deletion")
	}
	return nil
}

// FieldOwner is the namespace/name of an instance that owns fields of existing objects.
//
// Server-side apply cannot track them, because it replaces an atomic list such as imagePullSecrets as a whole, and removes
// a field that it has overwritten. Instead, an annotation on the object holds a fieldRecord, and a label with the same key
// finds the object.
type FieldOwner string

// Key returns the key of the label and of the annotation.
func (f FieldOwner) Key() string { return templatesv1.PrefixFields + object.Hash(f)[:20] }

// IsFormerOwner reports whether the instance owns fields of an object that it once owned as a whole.
func (f FieldOwner) IsFormerOwner(annotations map[string]string) bool {
	var r fieldRecord
	return json.Unmarshal([]byte(annotations[f.Key()]), &r) == nil && r.FormerOwner
}

// MergeOptions are the optional inputs of Merge.
type MergeOptions struct {
	Schemas *Schemas
	// Ignored fields keep their live values once the instance has patched the object.
	Ignored ignore.Fields
	// KeepObsolete keeps the fields that are no longer rendered.
	KeepObsolete bool
	// LastRecord is the last known value of the instance's annotation, in case the object has lost it.
	LastRecord string

	stored map[string]any // by path, the rendered values that the API server changes
}

// Merged is a live object with the fields of an instance.
type Merged struct {
	manifest.Object
	// Removes is true if the instance no longer renders a field that it added.
	Removes bool

	record fieldRecord
}

// ConflictError reports fields that have another value, which the instance must not change.
type ConflictError struct {
	ID    manifest.ID
	Paths []string
	// Rival is the instance that sets the value, or "" if Instance could be allowed to overwrite it.
	Instance, Rival FieldOwner
}

func (e *ConflictError) Error() string {
	text := fmt.Sprintf("%s: %s already has another value", e.ID, fault.JoinFirst(e.Paths))
	if e.Rival != "" {
		return fmt.Sprintf("%s from instance %s", text, e.Rival)
	}
	return fmt.Sprintf(`%s; to overwrite it, render the object with %s: "true", or annotate it with %s=%s (the value is not restored later)`,
		text, templatesv1.AnnotationOverwrite, templatesv1.AnnotationAdopt, e.Instance)
}

// Merge returns a copy of live with the fields of want, and without those that the instance added and no longer renders.
// A field with another value is a ConflictError, unless the instance owns it already or may overwrite it.
func (f FieldOwner) Merge(live, want manifest.Object, o MergeOptions) (Merged, error) {
	out, key := live.Clone(), f.Key()
	marks := object.Child(out.Tree, "metadata", "annotations")
	if marks[key] == nil && o.LastRecord != "" {
		marks[key] = o.LastRecord
	}
	if marks[key] != nil {
		want = withIgnored(want, live, o.Ignored)
	}

	before, rivals := f.records(out)
	rendered := want.Unstructured().GetAnnotations()
	orphan, _ := Orphaned(rendered) // validated by the renderer
	after := fieldRecord{
		Instance:    f,
		Object:      live.QualifiedID().String(),
		Paths:       map[string]claim{},
		Keys:        map[string][]string{},
		Orphan:      orphan,
		FormerOwner: before.FormerOwner || marks[templatesv1.AnnotationOwner] == string(f),
	}

	m := merger{
		MergeOptions: o,
		id:           live.QualifiedID(),
		before:       before,
		after:        after,
		rivals:       rivals,
		overwrite:    after.FormerOwner || marks[templatesv1.AnnotationAdopt] == string(f) || rendered[templatesv1.AnnotationOverwrite] == "true",
	}

	if m.merge("", nil, out.Tree, fieldsOf(want)); m.err != nil {
		return Merged{}, fmt.Errorf("%s: %w", m.id, m.err)
	}
	if len(m.conflict.Paths) > 0 {
		m.conflict.ID, m.conflict.Instance = m.id, f
		return Merged{}, &m.conflict
	}

	maps.DeleteFunc(before.Paths, func(path string, _ claim) bool { return after.claims(path) })
	if o.KeepObsolete {
		maps.Copy(after.Paths, before.Paths)
		maps.Copy(after.Keys, before.Keys)
		clear(before.Paths)
	}

	removes := before.removeAdded(out, rivals)
	text, err := json.Marshal(after)
	object.Child(out.Tree, "metadata", "labels")[key] = "true"
	object.Child(out.Tree, "metadata", "annotations")[key] = string(text)
	return Merged{out, removes, after}, err
}

// AsStored returns options with which Merge uses the values that the API server stored for a merged object, such as a
// list item with its defaults. Otherwise, the record would not match them. It returns false if there is no difference.
func (o MergeOptions) AsStored(sent Merged, stored manifest.Object) (MergeOptions, bool) {
	o.stored = map[string]any{}
	sent.record.findChanged("", sent.Tree, stored.Tree, o.stored)
	return o, len(o.stored) > 0
}

// withIgnored returns want with the live values of the ignored fields that it renders.
func withIgnored(want, live manifest.Object, ignored ignore.Fields) manifest.Object {
	if len(ignored) == 0 {
		return want
	}
	out := want.Clone()
	ignored.Preserve(out.Tree, live.Tree)
	dropUnrendered(out.Tree, want.Tree)
	return out
}

func dropUnrendered(node, rendered any) {
	fields, renderedItems := object.Map(node), object.Items(rendered)
	for key, field := range fields {
		if value, ok := object.Map(rendered)[key]; ok {
			dropUnrendered(field, value)
		} else {
			delete(fields, key)
		}
	}
	for i, item := range object.Items(node) {
		if name, named := item["name"].(string); named && i < len(renderedItems) && renderedItems[i]["name"] == name {
			dropUnrendered(item, renderedItems[i])
		}
	}
}

// Release returns a copy of live without the instance's label and annotation. It also removes the fields that the
// instance added, unless keep is set or they were rendered with the deletion policy Orphan.
func (f FieldOwner) Release(live manifest.Object, keep bool) manifest.Object {
	out := live.Clone()
	if r, rivals := f.records(live); !keep && !r.Orphan {
		r.removeAdded(out, rivals)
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

// Removes reports whether releasing an object removes a field.
func (f FieldOwner) Removes(live manifest.Object) bool {
	return len(f.Changed(live, f.Release(live, false))) > 0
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
			return strings.HasPrefix(key, templatesv1.GroupVersion.Group+"/") || strings.HasPrefix(key, templatesv1.PrefixFields) ||
				key == templatesv1.AnnotationDeletionPolicyCompat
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
