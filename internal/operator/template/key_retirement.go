package template

import (
	"context"
	"fmt"
	"iter"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/template"
	"zaentrum.io/zae/internal/template/prune"
)

// save stores the keys of a Secret that a render removes, and returns the version of the Secret that it has read. want is
// empty if the Secret is to be deleted. It saves nothing if the Secret has meanwhile changed its owner.
func (k *keyStore) save(ctx context.Context, desired *render, observed observation, cached, want manifest.Object) (manifest.Object, error) {
	id := cached.QualifiedID()
	live, err := readSecret(ctx, k.live, id)
	if apierrors.IsNotFound(err) {
		return cached, nil
	}
	if err != nil {
		return cached, apply.RequestError(err, "get %s to save its keys", id)
	}
	if ownerUID(live.Unstructured()) != ownerUID(cached.Unstructured()) {
		return cached, nil
	}

	saved, err := k.listIn(ctx, id.Namespace)
	if err != nil {
		return cached, err
	}

	var retired []string
	defer func() {
		k.events.announceKeys(corev1.EventTypeNormal, "KeyRetired", "removed the obsolete key ", retired)
	}()

	for _, field := range k.rendering.random.RetiredKeys(live, want) {
		isSaved := slices.ContainsFunc(saved, func(key template.SavedKey) bool {
			return key.Secret == id && key.Field == field && key.IsIn(live) && key.MayReturn(k.now())
		})
		if isSaved {
			continue
		}

		key := template.NewSavedKey(live, field, k.now())
		if holder, found := k.findLiveCopy(ctx, desired, observed, key); found {
			retired = append(retired, fmt.Sprintf("%s (not saved, because %s has its value)", key, holder))
			continue
		}

		key.Shared = key.Shared && !desired.random.RendersElsewhere(key)
		key, err := k.create(ctx, key)
		if apierrors.HasStatusCause(err, corev1.NamespaceTerminatingCause) { // that deletes the keys anyway
			break
		}
		if err != nil {
			return cached, err
		}
		retired = append(retired, describeSaved(key))
	}

	return live, nil
}

// create stores a key in its namespace, and returns it with its name.
func (k *keyStore) create(ctx context.Context, key template.SavedKey) (template.SavedKey, error) {
	if key.Shared {
		salt, err := k.withheld.salt(ctx)
		if err != nil {
			return key, err
		}
		key = key.Sealed(salt)
	}

	namespace := key.Secret.Namespace
	secret := key.Encode(k.root())
	err := k.client.Create(ctx, secret, client.FieldOwner(Name))
	if quota := apply.ExceededQuota(err); quota != "" {
		return key, fault.New(fault.Cluster, "cannot save the obsolete key %s: ResourceQuota %s is full", key, quota).
			WithHint("raise that quota, or delete another Secret in namespace %s", namespace)
	}
	if err != nil {
		return key, apply.RequestError(err, "create the Secret that saves the obsolete key %s", key)
	}

	if k.savedIn.add(k.root(), namespace) {
		k.schedule.wake(k.root())
	}
	k.wakeReaders(namespace)
	key.Name = secret.Name
	return key, nil
}

// wakeReaders lets a namespace's next tenant withhold a key that was saved after its arrival. A few suffice where many
// tenants share the namespace.
func (k *keyStore) wakeReaders(namespace string) {
	const maxWoken = 5
	readers := k.readers.forget(namespace).Delete(k.instance.Key())
	for _, reader := range first(readers.UnsortedList(), maxWoken) {
		k.schedule.wake(reader)
	}
}

// saveReplaced saves a fixed value before a random one replaces it.
func (k *keyStore) saveReplaced(ctx context.Context, key template.SavedKey) error {
	saved, err := k.listIn(ctx, key.Secret.Namespace)
	if err != nil {
		return err
	}
	isSaved := slices.ContainsFunc(saved, func(other template.SavedKey) bool {
		return other.String() == key.String() && other.Value == key.Value
	})
	if isSaved {
		return nil
	}

	key, err = k.create(ctx, key)
	if err == nil {
		k.events.record(corev1.EventTypeNormal, "FixedValueReplaced", "a random value replaces the fixed "+describeSaved(key))
	}
	return err
}

// noteOrphans finds the namespaces in which even a shared key is saved. It stores them before their data is orphaned,
// because a later pass may prune the key, and no longer sees that data.
func (k *keyStore) noteOrphans(ctx context.Context, observed observation, pruned pruning, mode prune.Mode) error {
	stored := sets.New(k.store.checkpoint.KeysBesideOrphans...)
	k.besideOrphans = pruned.OrphansDataIn().Union(stored)
	if len(k.besideOrphans) == 0 || mode != prune.Applied || pruned.Incomplete() {
		return nil
	}

	withKeys := sets.New[string]()
	for _, o := range observed.Owned {
		if template.HoldsKeys(o) {
			withKeys.Insert(o.QualifiedID().Namespace)
		}
	}

	orphaned := stored.Clone()
	for _, d := range pruned.Decisions {
		if d.Removes() {
			orphaned.Insert(d.OrphansDataIn...)
		}
		if template.HoldsKeys(d.Live) { // an overflow lasts only while keys are obsolete
			withKeys.Insert(template.AnyNamespace)
		}
	}

	namespaces := sets.List(orphaned.Intersection(withKeys))
	if len(namespaces) > maxLeftNamespaces {
		namespaces = append(namespaces[:maxLeftNamespaces], template.AnyNamespace)
	}
	k.store.checkpoint.KeysBesideOrphans = namespaces
	if stored.HasAll(namespaces...) {
		return nil
	}
	return k.store.writeCheckpoint(ctx)
}

// findLiveCopy returns the Secret that makes it unnecessary to save a key, if the API server confirms it.
func (k *keyStore) findLiveCopy(ctx context.Context, desired *render, observed observation, key template.SavedKey) (manifest.ID, bool) {
	if k.besideOrphans.HasAny(key.Secret.Namespace, template.AnyNamespace) {
		return manifest.ID{}, false
	}

	if k.copies == nil {
		rendered := slices.Concat(desired.ids, template.QualifiedIDs(desired.partial))
		k.copies = new(k.rendering.random.LiveCopies(k.instance.Key(), rendered, observed.Owned))
	}
	return k.copies.Find(key, func(id manifest.ID) bool {
		secret, err := readSecret(ctx, k.live, id)
		return err == nil && k.copies.Holds(secret, key) && !k.namespaces.inDeleted(ctx, id)
	})
}

// saveBeforeDeletion is save for any obsolete object.
func (k *keyStore) saveBeforeDeletion(ctx context.Context, desired *render, observed observation, pruned pruning, o manifest.Object) (manifest.Object, error) {
	if !template.HoldsKeys(o) || k.discards(ctx, pruned, o.QualifiedID().Namespace) {
		return o, nil
	}
	return k.save(ctx, desired, observed, o, manifest.Object{})
}

// losingKeys yields the live and the desired version of each Secret that is still rendered, but without some of its keys.
func (k *keyStore) losingKeys(desired *render, observed observation) iter.Seq2[manifest.Object, manifest.Object] {
	return func(yield func(live, want manifest.Object) bool) {
		withKeys := slices.DeleteFunc(slices.Clone(observed.Owned), func(o manifest.Object) bool { return !template.HoldsKeys(o) })
		if len(withKeys) == 0 {
			return
		}
		secrets := byUnversionedID(withKeys)
		for _, want := range desired.objects {
			live := secrets[want.QualifiedID().Unversioned()]
			if len(k.rendering.random.RetiredKeys(live, want)) > 0 && !yield(live, want) {
				return
			}
		}
	}
}

// saveBeforeApply saves the keys and fixed values that applying the desired Secrets removes. If that fails for a Secret, it withholds the
// Secret, and returns the first such error. This is not an object failure, which would postpone other pruning.
func (k *keyStore) saveBeforeApply(ctx context.Context, desired *render, observed observation, keys liveKeys) (firstErr error) {
	skipped := sets.New[manifest.ID]()
	skip := func(id manifest.ID, err error) {
		if firstErr == nil {
			firstErr = because("PruneFailed", err)
		}
		skipped.Insert(id)
	}

	for live, want := range k.losingKeys(desired, observed) {
		if k.failures.has(want.QualifiedID()) {
			continue
		}
		if _, err := k.save(ctx, desired, observed, live, want); err != nil {
			skip(want.QualifiedID(), err)
			k.access.noteRemaining(live)
		}
	}
	for _, key := range keys.Replaced {
		if k.failures.has(key.Secret) {
			continue
		}
		if err := k.saveReplaced(ctx, key); err != nil {
			skip(key.Secret, err)
		}
	}

	if firstErr != nil {
		desired.withhold(func(o manifest.Object) bool { return skipped.Has(o.QualifiedID()) })
	}
	return firstErr
}

// revoke removes the retired keys from the Secrets that a failure has kept from being applied.
func (k *keyStore) revoke(ctx context.Context, desired *render, observed observation) {
	for live, want := range k.losingKeys(desired, observed) {
		if k.failures.has(want.QualifiedID()) || !k.removeKeys(ctx, desired, observed, live, want) {
			k.access.noteRemaining(live)
		}
	}
}

func (k *keyStore) removeKeys(ctx context.Context, desired *render, observed observation, cached, want manifest.Object) (removed bool) {
	live, err := k.save(ctx, desired, observed, cached, want)
	if err != nil { // the status reports the failure of the apply
		return false
	}
	reduced := live.Clone()
	for _, field := range k.rendering.random.RetiredKeys(live, want) {
		delete(object.Map(reduced.Tree["data"]), field)
	}
	_, refusal, err := k.applier.patch(ctx, live, reduced)
	if isConflict(err) { // a watch event triggers the next pass
		return true
	}
	return err == nil && refusal == nil
}
