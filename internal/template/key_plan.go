package template

import (
	"maps"
	"slices"
	"strings"
	"time"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
)

// A key stays with the data that it opens, and otherwise with its tenant. The controller and zae template diff both
// decide that with PlanKeys.

// KeyInventory is what the cluster has of the keys that an instance renders.
type KeyInventory struct {
	Instance *templatesv1.TemplateInstance
	Rendered []manifest.ID

	// Live holds the Secrets that the instance owns or may take over, by unversioned ID. An empty entry stands for a Secret
	// that it may not. A Secret that lacks a key must have its values, and so must all if Random.NeedsLiveKeys.
	Live map[manifest.ID]manifest.Object
	// Saved are the saved keys in the namespaces of those Secrets, and the instance's own from elsewhere.
	Saved []SavedKey

	// Claims returns the PVCs of a namespace, or ErrKeysStay.
	Claims func(namespace string) (manifest.Set, error)
	// Renders reports whether the instance with this key still renders a matching object.
	Renders func(instance string, matches func(manifest.ID) bool) (bool, error)

	Now time.Time
}

// KeyPlan holds the keys that do not simply keep their live value.
type KeyPlan struct {
	// Withheld are the live and the saved keys of other tenants, which must leave their namespace.
	Withheld []SavedKey
	// Returning are the saved keys that the instance renders again.
	Returning []SavedKey
	// Replaced are the fixed values that random ones replace. They must be saved first.
	Replaced []SavedKey
	// Resumed are the shared keys that were saved in other namespaces, and that the instance renders again.
	Resumed []SavedKey

	// Live is KeyInventory.Live without the Secrets whose keys are withheld.
	Live map[manifest.ID]manifest.Object
	// Secrets is Live with the values that an apply preserves. A field that gets a new value is missing.
	Secrets map[manifest.ID]manifest.Object

	edits  map[manifest.ID][]keyEdit
	fixed  map[manifest.ID][]string // see AnnotationFixedKeys
	shared map[manifest.ID][]string // see AnnotationSharedKeys
}

// keyEdit replaces a live value. It removes the field if to is empty.
type keyEdit struct{ field, from, to string }

// PlanKeys decides which live and saved values the random keys of a render keep.
func (r Random) PlanKeys(in KeyInventory) (KeyPlan, error) {
	instance := in.Instance.Key()
	plan := KeyPlan{Live: maps.Clone(in.Live), edits: map[manifest.ID][]keyEdit{}}
	if err := plan.withhold(r, in); err != nil {
		return KeyPlan{}, err
	}

	saved := slices.DeleteFunc(slices.Clone(in.Saved), func(key SavedKey) bool { return slices.Contains(plan.Withheld, key) })
	shared := r.sharedFields()
	plan.Resumed = shared.resumed(instance, saved)
	saved = append(saved, shared.offer(instance, saved, in.Now)...)
	plan.Returning = r.ReturningKeys(instance, plan.Live, saved, in.Now)
	plan.Secrets = WithKeys(instance, plan.Live, plan.Returning)
	plan.shared = shared.record(instance, plan.Live, plan.Returning)

	if err := plan.replaceFixed(r, in); err != nil {
		return KeyPlan{}, err
	}
	plan.updateComposed(r, instance)
	return plan, nil
}

// edit changes a field in Secrets, and records that for Preserve.
func (p *KeyPlan) edit(id manifest.ID, field, to string) {
	secret := p.Secrets[id.Unversioned()].Clone()
	change := keyEdit{field: field, from: decodedKey(secret.Tree, field), to: to}
	change.apply(secret.Tree)
	p.Secrets[id.Unversioned()] = secret
	p.edits[id] = append(p.edits[id], change)
}

func (e keyEdit) apply(secret map[string]any) {
	if decodedKey(secret, e.field) != e.from { // it has changed since the plan was made
		return
	}
	data := object.Child(secret, "data")
	delete(data, e.field)
	if e.to != "" {
		data[e.field] = base64Of(e.to)
	}
}

// Preserved returns a live object with the values that an apply preserves. It does not modify its argument.
func (p KeyPlan) Preserved(live manifest.Object) manifest.Object {
	edits := p.edits[live.QualifiedID()]
	if len(edits) == 0 {
		return live
	}
	live = live.Clone()
	for _, edit := range edits {
		edit.apply(live.Tree)
	}
	return live
}

// Record sets the annotations that describe the keys of a desired Secret, and reports whether there are any.
func (p KeyPlan) Record(want manifest.Object) (recorded bool) {
	id := want.QualifiedID()
	for annotation, fields := range map[string][]string{AnnotationFixedKeys: p.fixed[id], AnnotationSharedKeys: p.shared[id]} {
		if len(fields) > 0 {
			object.Child(want.Tree, "metadata", "annotations")[annotation] = strings.Join(fields, " ")
			recorded = true
		}
	}
	return recorded
}

// isRecorded reports whether an annotation of a Secret lists a field.
func isRecorded(secret manifest.Object, annotation, field string) bool {
	fields, _ := annotationsOf(secret)[annotation].(string)
	return slices.Contains(strings.Fields(fields), field)
}

func isKeyOf(secret manifest.ID, field string) func(SavedKey) bool {
	return func(key SavedKey) bool { return key.Secret == secret && key.Field == field }
}
