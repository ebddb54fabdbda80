package template

import (
	"context"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"

	templates "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/apply/ignore"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/render/worker"
)

// Random holds the fields with a random part, by qualified ID. Such a key of a Secret is written once, and then keeps its
// live value. Nothing is recorded, so that also holds for a Secret that an earlier version wrote. It is nil if the
// template calls no random function.
type Random map[manifest.ID]templates.RandomFields

// List returns the entries, sorted by object.
func (r Random) List() (list []templates.RandomFields) {
	for _, id := range slices.SortedFunc(maps.Keys(r), manifest.CompareIDs) {
		fields := r[id]
		list = append(list, *fields.DeepCopy())
	}
	return list
}

// Keeps reports whether an object has a key that keeps its live value.
func (r Random) Keeps(o manifest.Object) bool { return len(r[o.QualifiedID()].Kept) > 0 }

// Preserve copies the kept keys from a live Secret to want, except for those that are missing or empty there.
func (r Random) Preserve(want, live map[string]any) {
	for _, key := range r[manifest.Object{Tree: want}.QualifiedID()].Kept {
		if apply.HasSecretValue(live, key) {
			object.Child(want, "data")[key] = object.Map(live["data"])[key]
		}
	}
}

// findRandom renders an instance again with other random results, and compares that with its prepared objects. It omits
// the fields that ignoreFields keeps anyway.
func (r Renderer) findRandom(ctx context.Context, src Source, spec templates.TemplateSpec, instance *templates.TemplateInstance, params *Parameters, first worker.TemplateResult) (Random, error) {
	if first.Draws == nil {
		return nil, nil
	}
	if spec.Sync == templates.SyncOnce { // every field keeps its live value
		return Random{}, nil
	}
	second, err := r.execute(ctx, spec, instance, params, first.Draws)
	if err != nil {
		return nil, err
	}
	if err := prepare(second.Objects, src, instance.Namespace, params); err != nil {
		return nil, err
	}
	ignored, _ := ignore.Parse(spec.IgnoreFields) // validated by Resolve
	others := StoredByID(second.Objects)
	random := Random{}
	for _, o := range first.Objects {
		id := o.QualifiedID()
		fields := compareDraws(AsStored(o), others[id.Unversioned()], ignored)
		if len(fields.Kept)+len(fields.Unkept) == 0 {
			continue
		}
		fields.Kind = id.Kind
		fields.Namespace = id.Namespace
		fields.Name = id.Name
		random[id] = fields
	}
	return random, nil
}

// StoredByID returns AsStored of each object, by unversioned ID.
func StoredByID(objects manifest.Set) map[manifest.ID]map[string]any {
	trees := make(map[manifest.ID]map[string]any, len(objects))
	for _, o := range objects {
		trees[o.QualifiedID().Unversioned()] = AsStored(o)
	}
	return trees
}

// compareDraws returns the fields that differ between two renders of an object. It modifies other.
func compareDraws(tree, other map[string]any, ignored ignore.Fields) (fields templates.RandomFields) {
	if other == nil {
		return templates.RandomFields{Unkept: []string{"metadata.name"}}
	}
	ignored.Copy(other, tree)
	if object.IsSecret(tree) {
		data := object.Map(tree["data"])
		otherData := object.Map(other["data"])
		for _, key := range slices.Sorted(maps.Keys(data)) {
			if value, isString := otherData[key].(string); isString && value != data[key] {
				fields.Kept = append(fields.Kept, key)
				otherData[key] = data[key]
			}
		}
		fields.Recreate = refusesEmptyKeys(tree)
	}
	fields.Unkept = apply.ChangedFields(tree, other)
	return fields
}

func refusesEmptyKeys(secret map[string]any) bool {
	validated := []corev1.SecretType{corev1.SecretTypeDockercfg, corev1.SecretTypeDockerConfigJson, corev1.SecretTypeSSHAuth}
	secretType, _ := secret["type"].(string)
	return secret["immutable"] == true || slices.Contains(validated, corev1.SecretType(secretType))
}
