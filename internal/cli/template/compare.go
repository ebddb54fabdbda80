package template

import (
	"errors"
	"fmt"
	"maps"
	"slices"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/apply/ignore"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/template"
)

// compare plans the creates and updates from an instance's live objects to the objects rendered after an edit, and
// returns the obsolete objects. Where possible, it finds updates by comparing the renders before and after the edit,
// because live objects also hold defaults and other writers' fields. restored is KeyPlan.Secrets.
func compare(live, restored, adoptable map[manifest.ID]manifest.Object, before, after template.Result, ignoreFields []string) (plan templatesv1.Plan, obsolete manifest.Set, err error) {
	add := func(action templatesv1.Action, o manifest.Object, fields []string) {
		plan.Add(change(action, o, redactAll(fields, after, before)))
	}
	ignored, _ := ignore.Parse(ignoreFields) // validated before the render
	deployed := withLiveKeys(before, live)
	edited := withLiveKeys(after, restored)
	stale := maps.Clone(live)
	whole, _ := template.SplitPartial(after.Objects)
	for _, o := range whole {
		id := o.QualifiedID().Unversioned()
		if _, exists := live[id]; !exists {
			if existing, found := adoptable[id]; found {
				var fields []string
				if template.IsRBAC(o.ID()) { // the new owner may grant other access
					desired := manifest.Object{Tree: edited[id]}.Clone().Tree
					current := apply.Project(existing.Tree, desired)
					ignored.Copy(desired, current)
					fields = apply.ChangedFields(current, desired)
				}
				fields = append(fields, replacedKeys(after.Random[o.QualifiedID()], existing, restored[id])...)
				add(templatesv1.ActionUpdate, o, append(fields, "metadata.annotations."+templatesv1.AnnotationOwner))
			} else {
				add(templatesv1.ActionCreate, o, nil)
			}
			continue
		}

		delete(stale, id)
		current := deployed[id]
		desired := manifest.Object{Tree: edited[id]}.Clone().Tree
		if current == nil {
			current = apply.Project(live[id].Tree, desired)
		}
		ignored.Copy(desired, current)

		if after.Random.Keeps(o) {
			after.Random.Preserve(current, live[id].Tree)
			after.Random.Preserve(desired, restored[id].Tree)
		}
		if random := after.Random[o.QualifiedID()]; random.Inputs == before.Random[o.QualifiedID()].Inputs {
			random.CopyUnkept(desired, current)
		}

		fields := apply.ChangedFields(current, desired)
		replaceable := func() bool { return !after.Random.Keeps(o) && template.Replaceable(o, live[id], ignoreFields) }
		switch immutable := template.ImmutableChanges(live[id], fields); {
		case len(immutable) > 0 && (object.IsJob(o) || replaceable()):
			add(templatesv1.ActionReplace, o, fields)
		case len(immutable) > 0:
			message := fmt.Sprintf("%s: %s cannot be changed, and the object is not replaced because it may hold data", id, immutable[0])
			return plan, nil, errors.New(before.Parameters.Redact(after.Parameters.Redact(message)))
		case len(fields) > 0:
			add(templatesv1.ActionUpdate, o, fields)
		default:
			plan.Unchanged++
		}
	}

	return plan, sortedObjects(stale), nil
}

// replacedKeys returns the paths of the kept keys whose live value an apply does not preserve.
func replacedKeys(random template.RandomObject, live, preserved manifest.Object) (paths []string) {
	for _, key := range random.Kept {
		if object.Map(live.Tree["data"])[key] != object.Map(preserved.Tree["data"])[key] {
			paths = append(paths, "data."+key)
		}
	}
	return paths
}

func change(action templatesv1.Action, o manifest.Object, fields []string) templatesv1.Change {
	id := o.QualifiedID()
	return templatesv1.Change{Action: action, APIVersion: id.APIVersion, Kind: id.Kind, Namespace: id.Namespace, Name: id.Name, Fields: fields}
}

// changeID returns the unversioned ID of a changed object.
func changeID(c templatesv1.Change) manifest.ID {
	return manifest.ID{APIVersion: c.APIVersion, Kind: c.Kind, Namespace: c.Namespace, Name: c.Name}.Unversioned()
}

func sortedObjects(objects map[manifest.ID]manifest.Object) (set manifest.Set) {
	for _, id := range slices.SortedFunc(maps.Keys(objects), manifest.CompareIDs) {
		set = append(set, objects[id])
	}
	return set
}
