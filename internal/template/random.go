package template

import (
	"context"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/apply/ignore"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/render/worker"
)

// Random holds the fields with a random part, by qualified ID. Such a key of a Secret is written once, and then keeps its
// live value, unless its only random parts are the salts of hashes, or PlanKeys decides otherwise. That needs no record, so it
// also holds for a Secret that an earlier version wrote. It is nil if the template calls no random function.
type Random map[manifest.ID]RandomObject

// RandomObject holds the random fields of one object.
type RandomObject struct {
	templatesv1.RandomFields
	// Inputs is a digest of the template and of everything that it reads. It must not be stored without a salt.
	Inputs string
	// Generated are the Kept keys, and the random ones that keep their live value through ignoreFields or sync: once.
	Generated []string

	keys   []randomKey   // of a Secret, sorted by name
	hashes *saltedHashes // of the whole render
	copies []scalarPath  // their only random parts are kept keys
	unkept []scalarPath  // the scalars in Unkept
}

// HasKeys reports whether the object is a Secret with kept keys or salted hashes.
func (o RandomObject) HasKeys() bool { return len(o.keys) > 0 }

// isListed reports whether the object has a random field that the Template does not keep in another way.
func (o RandomObject) isListed() bool { return len(o.keys)+len(o.Unkept)+len(o.copies) > 0 }

// CopyUnkept copies the unkept fields that both objects have.
func (o RandomObject) CopyUnkept(dst, src map[string]any) {
	for _, path := range o.unkept {
		if value := path.get(src); value != nil {
			path.replace(dst, value)
		}
	}
}

// DigestUnkept returns a digest of the inputs and of an object's unkept fields, or "" if there are none. It is stored, so
// a change to its computation rolls pods.
func (o RandomObject) DigestUnkept(tree map[string]any, salt string) string {
	if len(o.unkept) == 0 {
		return ""
	}
	parts := []any{salt, o.Inputs}
	for _, path := range o.unkept {
		parts = append(parts, path.get(tree))
	}
	return object.Hash(parts)
}

// HasFieldsOutsideKeys reports whether any value other than a kept key has a random part.
func (r Random) HasFieldsOutsideKeys() bool {
	for _, o := range r {
		if len(o.copies)+len(o.unkept) > 0 {
			return true
		}
	}
	return false
}

// NeedsLiveKeys reports whether any desired value depends on a live key in a way that Preserve does not cover.
func (r Random) NeedsLiveKeys() bool {
	seen := sets.New[string]()
	for _, o := range r {
		for _, key := range o.keys {
			if key.isHash || seen.HasAny(key.parts...) {
				return true
			}
			seen.Insert(key.parts...)
		}
	}
	return r.HasFieldsOutsideKeys()
}

// sortedIDs returns the listed objects.
func (r Random) sortedIDs() []manifest.ID {
	ids := slices.SortedFunc(maps.Keys(r), manifest.CompareIDs)
	return slices.DeleteFunc(ids, func(id manifest.ID) bool { return !r[id].isListed() })
}

// List returns the entries, sorted by object.
func (r Random) List() (list []templatesv1.RandomFields) {
	for _, id := range r.sortedIDs() {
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
func (r Renderer) findRandom(ctx context.Context, src Source, spec templatesv1.TemplateSpec, instance *templatesv1.TemplateInstance, params *Parameters, first worker.TemplateResult) (Random, error) {
	if first.Draws == nil {
		return nil, nil
	}
	second, err := r.execute(ctx, spec, instance, params, first.Draws)
	if err != nil {
		return nil, err
	}
	if err := prepare(second.Objects, src, instance.Namespace, params); err != nil {
		return nil, err
	}
	generated := generatedKeys(first.Objects, second.Objects)
	if spec.Sync == templatesv1.SyncOnce { // every field keeps its live value
		return Random{}.withGenerated(generated), nil
	}
	inputs, err := r.digestInputs(ctx, spec, instance, params)
	if err != nil {
		return nil, err
	}
	ignored, _ := ignore.Parse(spec.IgnoreFields) // validated by Resolve
	return compareDraws(first, second, ignored, inputs).withGenerated(generated), nil
}

// generatedKeys returns the keys that differ between two renders in more than their hashes, by Secret.
func generatedKeys(first, second manifest.Set) map[manifest.ID][]string {
	secrets := func(objects manifest.Set) manifest.Set {
		return slices.DeleteFunc(slices.Clone(objects), func(o manifest.Object) bool { return !object.IsSecret(o.Tree) })
	}
	others := StoredByID(secrets(second))
	generated := map[manifest.ID][]string{}
	for _, o := range secrets(first) {
		id := o.QualifiedID()
		for _, key := range randomKeysOf(AsStored(o), others[id.Unversioned()]) {
			if !differsOnlyInHashes(&key) {
				generated[id] = append(generated[id], key.name)
			}
		}
	}
	return generated
}

// withGenerated sets Generated, and returns r.
func (r Random) withGenerated(generated map[manifest.ID][]string) Random {
	for id := range sets.KeySet(r).Union(sets.KeySet(generated)) {
		o := r[id]
		o.Generated = sets.List(sets.New(generated[id]...).Insert(o.Kept...))
		r[id] = o
	}
	return r
}

func (r Renderer) digestInputs(ctx context.Context, spec templatesv1.TemplateSpec, instance *templatesv1.TemplateInstance, params *Parameters) (string, error) {
	inputs := []any{spec.GoTemplate, UserLabels(instance), params.Lossless()}
	if h := spec.Helm; h != nil {
		repo := h.Chart.Repository
		archive, err := r.Charts.FetchFromRepository(ctx, repo.URL, repo.Name, repo.Version, "") // cached by the render
		if err != nil {
			return "", err
		}
		inputs = append(inputs, h.ValuesTemplate, h.ReleaseName, archive.Digest)
	}
	return object.Hash(inputs), nil
}

// StoredByID returns AsStored of each object, by unversioned ID.
func StoredByID(objects manifest.Set) map[manifest.ID]map[string]any {
	trees := make(map[manifest.ID]map[string]any, len(objects))
	for _, o := range objects {
		trees[o.QualifiedID().Unversioned()] = AsStored(o)
	}
	return trees
}

// compareDraws returns the fields that differ between two renders. It modifies second.
func compareDraws(first, second worker.TemplateResult, ignored ignore.Fields, inputs string) Random {
	trees := StoredByID(first.Objects)
	others := StoredByID(second.Objects)
	random := Random{}
	for _, o := range first.Objects {
		id := o.QualifiedID()
		tree := trees[id.Unversioned()]
		other := others[id.Unversioned()]
		fields := RandomObject{Kind: id.Kind, Namespace: id.Namespace, Name: id.Name, Inputs: inputs}
		if other != nil {
			ignored.Copy(other, tree)
		}
		if other != nil && object.IsSecret(tree) {
			fields.keys = randomKeysOf(tree, other)
			fields.Recreate = refusesEmptyKeys(tree)
		}

		random[id] = fields
	}

	keys := random.allKeys()
	hashes := classifyKeys(keys, pairCalls(first.Draws, second.Draws))
	redrawn := substitution{}
	for _, key := range keys {
		redrawn.addCopyable(key.rendered, key.redrawn)
	}

	replacer := redrawn.replacer()
	for id, o := range random {
		o.hashes = hashes
		o.Kept = keptNames(o.keys)
		o.findOtherFields(trees[id.Unversioned()], others[id.Unversioned()], replacer)
		random[id] = o
	}

	maps.DeleteFunc(random, func(_ manifest.ID, o RandomObject) bool { return !o.isListed() })
	random.numberGroups()
	return random
}

// findOtherFields classifies the differences apart from a Secret's keys. A field is a copy if substituting the keys of the other
// render yields that render's value. It modifies other.
func (o *RandomObject) findOtherFields(tree, other map[string]any, redrawn *strings.Replacer) {
	if other == nil {
		o.Unkept = []string{"metadata.name"}
		return
	}
	for _, key := range o.keys {
		object.Map(other["data"])[key.name] = object.Map(tree["data"])[key.name]
	}
	for _, path := range (scalarPath{}).differences(tree, other) {
		value, isString := path.get(tree).(string)
		if isString && redrawn.Replace(value) == path.get(other) {
			o.copies = append(o.copies, path)
			path.replace(other, value)
		} else {
			o.unkept = append(o.unkept, path)
		}
	}
	o.Unkept = apply.ChangedFields(tree, other)
}

func refusesEmptyKeys(secret map[string]any) bool {
	validated := []corev1.SecretType{corev1.SecretTypeDockercfg, corev1.SecretTypeDockerConfigJson, corev1.SecretTypeSSHAuth}
	secretType, _ := secret["type"].(string)
	return isImmutable(secret) || slices.Contains(validated, corev1.SecretType(secretType))
}
