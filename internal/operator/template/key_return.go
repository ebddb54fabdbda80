package template

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/template"
)

// keyStore saves the keys that one pass retires, and finds those that it renders again. It reads from the API server,
// because another instance may have only just saved a key.
type keyStore struct {
	client     client.Client
	live       client.Reader
	applier    applier
	namespaces *namespaceReader
	schedule   scheduler
	events     *eventLog
	store      *instanceStore
	failures   *failureSet
	access     *accessRevoker
	left       *leftData
	instances  instanceCache
	tenants    *tenantKeys
	withheld   *withheldKeys
	savedIn    *sharedSets
	readers    *sharedSets
	rendering  *rendering

	instance *templatesv1.TemplateInstance
	root     func() string
	now      func() time.Time

	copies        *template.LiveCopies // see findLiveCopy
	besideOrphans sets.Set[string]     // see noteOrphans
}

func (k *keyStore) list(ctx context.Context, options ...client.ListOption) ([]template.SavedKey, error) {
	var list corev1.SecretList
	if err := k.live.List(ctx, &list, options...); err != nil {
		return nil, apply.RequestError(err, "list the saved keys")
	}
	return template.SavedKeys(list.Items), nil
}

func (k *keyStore) listIn(ctx context.Context, namespace string) ([]template.SavedKey, error) {
	return k.list(ctx, client.InNamespace(namespace), client.HasLabels{templatesv1.LabelSavedKey})
}

// findSaved returns the saved keys of the namespaces in which a key is missing, and then also those of the instance that are
// stored elsewhere. It checks the other namespaces once per render, and after a key was saved there. The Secrets must have been
// read first, because a key is saved before it is removed.
func (k *keyStore) findSaved(ctx context.Context, desired *render, secrets map[manifest.ID]manifest.Object) (found []template.SavedKey, listed sets.Set[string], _ error) {
	last := k.rendering
	namespaces := sets.New[string]()
	anyMissing := false
	for _, id := range template.QualifiedIDs(desired.objects) {
		fields := last.random[id]
		if len(fields.Generated) == 0 {
			continue
		}
		if k.readers.add(id.Namespace, k.instance.Key()) {
			last.checked.Delete(id.Namespace)
		}
		missing := fields.MayNeedSavedKeys(k.instance.Key(), secrets[id.Unversioned()])
		if missing || !last.checked.Has(id.Namespace) {
			namespaces.Insert(id.Namespace)
		}
		anyMissing = anyMissing || missing
	}

	for _, namespace := range sets.List(namespaces) {
		saved, err := k.listIn(ctx, namespace)
		if err != nil && !k.namespaces.deletedWith(ctx, scope{namespace: namespace}, err) {
			return nil, nil, err
		}
		found = append(found, saved...)
	}
	if !anyMissing {
		return found, namespaces, k.checkSeals(ctx, found)
	}

	shared, err := k.findShared(ctx, namespaces)
	if err != nil {
		return nil, nil, err
	}
	withheld, err := k.tenants.findWithheld(ctx, k.instance.Key()) // last, because a key is withheld before it is deleted
	if err != nil {
		return nil, nil, err
	}
	found = append(found, shared...)
	if err := k.checkSeals(ctx, found); err != nil {
		return nil, nil, err
	}
	return append(found, withheld...), namespaces, nil
}

func (k *keyStore) checkSeals(ctx context.Context, keys []template.SavedKey) error {
	if !slices.ContainsFunc(keys, func(key template.SavedKey) bool { return key.Shared }) {
		return nil
	}
	salt, err := k.withheld.salt(ctx)
	template.CheckSeals(keys, salt)
	return err
}

// findShared returns the shared keys that the instance has saved outside the listed namespaces.
func (k *keyStore) findShared(ctx context.Context, listed sets.Set[string]) (found []template.SavedKey, _ error) {
	namespaces := k.savedIn.get(k.root())
	if root := k.instances.get(ctx, k.root()); root != nil {
		namespaces.Insert(template.CheckpointOf(root).SavedKeysIn...)
	}
	namespaces = namespaces.Difference(listed)
	if len(namespaces) == 0 {
		return nil, nil
	}

	searched, err := k.widen(ctx, sets.List(namespaces))
	if err != nil {
		return nil, err
	}
	own := client.MatchingLabels{template.LabelSharedBy: template.SavedKeyLabel(k.instance.Key())}
	for _, namespace := range searched {
		saved, err := k.list(ctx, client.InNamespace(namespace), own)
		if err != nil && !apierrors.IsForbidden(err) { // the permission may have ended with the tenant
			return nil, err
		}
		found = append(found, saved...)
	}
	return slices.DeleteFunc(found, func(key template.SavedKey) bool { return listed.Has(key.Secret.Namespace) }), nil
}

// noteUnsettled returns the saved keys that settle must check. The listed namespaces without any need no further list.
func (k *keyStore) noteUnsettled(saved []template.SavedKey, listed sets.Set[string], plan template.KeyPlan) (unsettled []template.SavedKey) {
	last := k.rendering
	maps.Copy(last.checked, listed)
	for _, key := range saved {
		rendered := len(last.random[key.Secret].Generated) > 0
		if rendered && !key.Superseded && !slices.Contains(plan.Withheld, key) {
			unsettled = append(unsettled, key)
			last.checked.Delete(key.Secret.Namespace)
		}
	}
	return unsettled
}

// settle follows an apply. It deletes the saved keys that are live again, and marks those that have another value.
func (k *keyStore) settle(ctx context.Context, saved []template.SavedKey) error {
	var restored, superseded []string
	defer func() {
		k.events.announceKeys(corev1.EventTypeNormal, "KeyRestored", "restored the saved key ", restored)
		k.events.announceKeys(corev1.EventTypeWarning, "KeySuperseded", "another value replaces the key ", superseded)
	}()

	settled := sets.New[string]()
	unsettled := sets.New[string]()
	for _, key := range saved {
		live, err := readSecret(ctx, k.live, key.Secret)
		if client.IgnoreNotFound(err) != nil {
			return apply.RequestError(err, "get %s", key.Secret)
		}
		if err != nil || !k.applier.controls(key.Secret, live.Unstructured()) {
			unsettled.Insert(key.Secret.Namespace)
			continue
		}

		settled.Insert(key.Secret.Namespace)
		rendered := slices.Contains(k.rendering.random[key.Secret].Generated, key.Field)
		if !rendered || template.LacksKey(live, key.Field) {
			continue
		}

		if key.IsIn(live) {
			if err := k.delete(ctx, key); err != nil {
				return err
			}
			restored = append(restored, key.String())
			continue
		}

		key.Superseded = true
		if err := k.update(ctx, key); err != nil {
			return err
		}

		superseded = append(superseded, describeSaved(key))
	}

	maps.Copy(k.rendering.checked, settled.Difference(unsettled))
	return nil
}

// unshare follows an apply. A shared key that is live again must not return once more, after the user has replaced it.
func (k *keyStore) unshare(ctx context.Context, resumed []template.SavedKey) error {
	for _, key := range resumed {
		key.Shared = false
		if err := k.update(ctx, key); err != nil {
			return err
		}
	}
	return nil
}

func secretOf(key template.SavedKey) *corev1.Secret {
	return &corev1.Secret{Namespace: key.Secret.Namespace, Name: key.Name}
}

func (k *keyStore) delete(ctx context.Context, key template.SavedKey) error {
	if key.IsWithheld() {
		return k.withheld.delete(ctx, key)
	}
	if err := client.IgnoreNotFound(k.client.Delete(ctx, secretOf(key))); err != nil {
		return apply.RequestError(err, "delete %s", key.Location())
	}
	return nil
}

// update stores that a key is superseded, or no longer shared.
func (k *keyStore) update(ctx context.Context, key template.SavedKey) error {
	if key.IsWithheld() {
		return k.withheld.add(ctx, key)
	}

	before := secretOf(key)
	after := secretOf(key)
	if key.Superseded {
		after.Annotations = map[string]string{template.AnnotationSuperseded: "true"}
	}
	if !key.Shared {
		before.Labels = map[string]string{templatesv1.LabelSavedKey: key.Root, template.LabelSharedBy: ""}
		after.Labels = map[string]string{templatesv1.LabelSavedKey: key.Root}
	}
	return patchError(k.client.Patch(ctx, after, client.MergeFrom(before)), key.Location().String())
}

func describeSaved(key template.SavedKey) string {
	return fmt.Sprintf("%s (saved in %s)", key, key.Location())
}

func (e *eventLog) announceKeys(kind, reason, prefix string, keys []string) {
	if len(keys) > 0 {
		e.record(kind, reason, prefix+fault.JoinFirst(keys))
	}
}
