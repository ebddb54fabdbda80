package template

import (
	"context"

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
	secrets   map[manifest.ID]manifest.Object     // the live ones, by unversioned ID
	restored  map[manifest.ID]manifest.Object     // the same, with the returning keys
	saved     []template.SavedKey                 // of the desired Secrets
	returning map[manifest.ID][]template.SavedKey // those of them that are missing, by Secret

	// These are zero unless a field depends on the value of a key.
	resolved *template.Keys
	digest   string
	stable   stableFields
}

// findLive reads the live and the saved keys of the desired Secrets.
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
	saved, err := k.findSaved(ctx, desired, secrets)
	if err != nil {
		return liveKeys{}, err
	}

	instance := k.instance.Key()
	returning := desired.random.ReturningKeys(instance, secrets, saved, k.now())
	keys := liveKeys{
		secrets:   secrets,
		restored:  template.WithKeys(instance, secrets, returning),
		saved:     saved,
		returning: map[manifest.ID][]template.SavedKey{},
	}
	for _, key := range returning {
		keys.returning[key.Secret] = append(keys.returning[key.Secret], key)
	}
	if desired.random.NeedsLiveKeys() {
		keys.resolved = desired.random.Resolve(instance, keys.restored)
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
		needed := (needsValues && fields.HasKeys()) || lacksKeys(secrets[id.Unversioned()], fields)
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

// list describes the random fields for the status.
func (k liveKeys) list(instance string, random template.Random) []templatesv1.RandomFields {
	if k.resolved == nil {
		return withFormerOwners(instance, random.List(), k.restored)
	}
	return withFormerOwners(instance, k.resolved.List(), k.restored)
}

// writeTo makes the desired objects agree with the live and the returning keys.
func (k liveKeys) writeTo(instance string, desired *render) {
	if k.resolved != nil {
		k.stable.apply(k.resolved, desired)
	}
	for _, want := range desired.objects {
		k.restoreMissing(instance, want, manifest.Object{})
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
		liveObject := manifest.Object{Tree: live}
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
		_, existed := k.secrets[id.Unversioned()]
		if existed && len(random[id].Generated) > 0 && !failed(id) {
			return fault.New(fault.Conflict, "%s was deleted concurrently", id)
		}
	}
	return nil
}
