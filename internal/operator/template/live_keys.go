package template

import (
	"context"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/template"
)

// liveKeys are the values that the random fields of a render keep.
type liveKeys struct {
	template.KeyPlan
	saved     []template.SavedKey                 // of the desired Secrets
	returning map[manifest.ID][]template.SavedKey // those of them that are missing, by Secret

	// These are zero unless a field depends on the value of a key.
	resolved *template.Keys
	digest   string
	stable   stableFields
}

// findLive reads the live and the saved keys of the desired Secrets. Unless the instance is suspended, it also withholds
// those of former tenants, before the instance grants any access.
func (k *keyStore) findLive(ctx context.Context, desired *render, observed observation) (liveKeys, error) {
	secrets := map[manifest.ID]manifest.Object{}
	for _, o := range observed.Owned {
		if object.IsSecret(o.Tree) {
			secrets[o.QualifiedID().Unversioned()] = o
		}
	}
	if err := k.read(ctx, secrets); err != nil {
		return liveKeys{}, err
	}
	saved, listed, err := k.findSaved(ctx, desired, secrets)
	if err != nil {
		return liveKeys{}, err
	}

	plan, err := desired.random.PlanKeys(template.KeyInventory{
		Instance: k.instance,
		Rendered: desired.ids,
		Live:     secrets,
		Saved:    saved,
		Claims:   func(namespace string) (manifest.Set, error) { return k.tenants.listClaims(ctx, namespace) },
		Renders: func(instance string, matches func(manifest.ID) bool) (bool, error) {
			return k.tenants.renders(ctx, instance, matches)
		},
		Now: k.now(),
	})
	if err != nil {
		return liveKeys{}, err
	}
	if !k.instance.Spec.Suspend {
		if err := k.tenants.withhold(ctx, plan.Withheld, secrets); err != nil {
			return liveKeys{}, err
		}
	}

	keys := liveKeys{KeyPlan: plan, saved: k.noteUnsettled(saved, listed, plan), returning: map[manifest.ID][]template.SavedKey{}}
	for _, key := range plan.Returning {
		keys.returning[key.Secret] = append(keys.returning[key.Secret], key)
	}
	if desired.random.NeedsLiveKeys() {
		keys.resolved = desired.random.Resolve(k.instance.Key(), keys.Secrets)
		keys.digest = keys.resolved.Digest()
		keys.stable = newStableFields(k.instance, desired, keys.digest)
	}
	return keys, nil
}

// read replaces the cached Secrets, which hold only digests, with those from the API server, if their values are needed
// or a key seems to be missing. The Secret of another owner gets an empty entry, because its keys must not be copied.
func (k *keyStore) read(ctx context.Context, secrets map[manifest.ID]manifest.Object) error {
	random := k.rendering.random
	copiesDeployed := k.store.status.Applied && random.HasFieldsOutsideKeys()
	needsValues := random.NeedsLiveKeys()
	for id, fields := range random {
		needed := (needsValues && fields.HasKeys()) || fields.LacksKeys(secrets[id.Unversioned()])
		if !needed {
			continue
		}
		secret, err := readSecret(ctx, k.live, id)
		_, cached := secrets[id.Unversioned()]
		awaitsGrant := apierrors.IsForbidden(err) && !cached && !copiesDeployed // the same render may grant the permission
		if apierrors.IsNotFound(err) || awaitsGrant {
			delete(secrets, id.Unversioned())
			continue
		}
		if err != nil {
			return apply.RequestError(err, "get %s", id)
		}
		live := secret.Unstructured()
		secrets[id.Unversioned()] = manifest.Object{}
		if k.applier.controls(id, live) || k.applier.ownership.Adopts(k.applier.owner, live) {
			secrets[id.Unversioned()] = secret
		}
	}
	return nil
}

// describe lists the random fields for the status.
func (k *keyStore) describe(ctx context.Context, desired *render, keys liveKeys) []templatesv1.RandomFields {
	list := desired.random.List()
	if keys.resolved != nil {
		list = keys.resolved.List()
	}
	for i, fields := range list {
		if len(fields.Kept) > 0 {
			list[i].InheritedFrom = k.formerOwner(ctx, keys.Secrets[template.SecretOf(fields).Unversioned()])
			list[i].Fixed = keys.Fixed(fields)
		}
	}
	return list
}

// formerOwner returns the other instance that had a Secret first, unless that was this one under another name.
func (k *keyStore) formerOwner(ctx context.Context, secret manifest.Object) string {
	annotations := secret.Unstructured().GetAnnotations()
	former := template.FormerOwner(k.instance.Key(), annotations)
	if former == "" || former == k.instance.Key() {
		return ""
	}

	predecessor := k.instances.get(ctx, former)
	isGone := predecessor == nil || !isActive(predecessor, nil)
	if isGone && template.HasOneTenancy(k.instance, annotations) {
		return ""
	}
	return former
}

// writeTo makes the desired objects agree with the live and the returning keys.
func (k liveKeys) writeTo(instance string, desired *render) {
	if k.resolved != nil {
		k.stable.apply(k.resolved, desired)
	}
	for _, want := range desired.objects {
		k.restoreMissing(instance, want, manifest.Object{})
		if k.Record(want) {
			object.Stamp(want)
		}
	}
}

// restoreMissing writes the returning keys to a desired Secret. A key that has become live meanwhile still wins.
func (k liveKeys) restoreMissing(instance string, want, live manifest.Object) {
	for _, key := range k.returning[want.QualifiedID()] {
		if template.LacksKey(live, key.Field) {
			key.Restore(instance, want)
			object.Stamp(want)
		}
	}
}

// preserver returns the applier's Preserve, or nil if no field keeps its live value.
func (k liveKeys) preserver(instance string, desired *render) func(want, live map[string]any) {
	if len(desired.ignored)+len(desired.random) == 0 {
		return nil
	}
	keepFields := exceptMarks(func(want, live map[string]any) {
		desired.ignored.Preserve(want, live)
		desired.random.Preserve(want, live)
	})
	return func(want, live map[string]any) {
		wantObject := manifest.Object{Tree: want}
		liveObject := k.Preserved(manifest.Object{Tree: live})
		live = liveObject.Tree
		if k.resolved != nil {
			if k.resolved.KeepWithheld(want, live) {
				object.Stamp(wantObject)
			}
			k.stable.preserve(wantObject, liveObject)
		}
		keepFields(want, live)
		k.restoreMissing(instance, wantObject, liveObject)
	}
}

// checkCreates ends the pass if a Secret was deleted after findSaved, which may then have missed its saved keys.
func (k liveKeys) checkCreates(random template.Random, creates []manifest.ID, failed func(manifest.ID) bool) error {
	for _, id := range creates {
		_, existed := k.Live[id.Unversioned()]
		if existed && len(random[id].Generated) > 0 && !failed(id) {
			return fault.New(fault.Conflict, "%s was deleted concurrently", id)
		}
	}
	return nil
}

// checkTakeovers ends the pass if a Secret was left to the instance after findLive, which has then not checked its tenant.
func (k liveKeys) checkTakeovers(random template.Random, observed observation) error {
	for _, o := range observed.Owned {
		id := o.QualifiedID()
		withheld := slices.ContainsFunc(k.Withheld, func(key template.SavedKey) bool { return key.Secret == id })
		if len(random[id].Generated) > 0 && k.Live[id.Unversioned()].Tree == nil && template.HoldsKeys(o) && !withheld {
			return fault.New(fault.Conflict, "%s was modified concurrently", id)
		}
	}
	return nil
}
