package template

import (
	"context"
	"fmt"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/template"
)

// keyStore saves the keys that one pass retires, and restores those that it renders again. It reads from the API server,
// because another instance may have only just saved a key.
type keyStore struct {
	pass *pass

	existing  sets.Set[manifest.ID] // the unversioned IDs of the Secrets that findReturning was given
	saved     []template.SavedKey   // of the desired Secrets
	returning []template.SavedKey
	copies    *template.LiveCopies // see findLiveCopy
	unsaved   error                // the first failure to save a key of a desired Secret

	besideOrphans sets.Set[string] // see noteOrphans
}

func (k *keyStore) list(ctx context.Context, options ...client.ListOption) ([]template.SavedKey, error) {
	var list corev1.SecretList
	if err := k.pass.live.List(ctx, &list, options...); err != nil {
		return nil, apply.RequestError(err, "list the saved keys")
	}
	return template.SavedKeys(list.Items), nil
}

func (k *keyStore) listIn(ctx context.Context, namespace string) ([]template.SavedKey, error) {
	return k.list(ctx, client.InNamespace(namespace), client.HasLabels{templatesv1.LabelSavedKey})
}

// findReturning looks up the saved keys of the namespaces in which a key is missing. It checks the others once per render,
// in case an earlier pass could not settle them. The Secrets must have been read first, because a key is saved before it
// is removed.
func (k *keyStore) findReturning(ctx context.Context, secrets map[manifest.ID]manifest.Object) error {
	p := k.pass
	last := &p.state.rendered
	k.existing = sets.KeySet(secrets)
	namespaces := sets.New[string]()
	for _, want := range p.desired {
		id := want.QualifiedID()
		fields := last.random[id]
		unchecked := len(fields.Generated) > 0 && !last.checked.Has(id.Namespace)
		if unchecked || lacksKeys(secrets[id.Unversioned()], fields) {
			namespaces.Insert(id.Namespace)
		}
	}
	for _, namespace := range sets.List(namespaces) {
		saved, err := k.listIn(ctx, namespace)
		if err != nil && !p.deletedWithNamespace(ctx, scope{namespace: namespace}, err) {
			return err
		}
		last.checked.Insert(namespace)
		for _, key := range saved {
			if !key.Superseded && len(last.random[key.Secret].Generated) > 0 {
				k.saved = append(k.saved, key)
				last.checked.Delete(namespace)
			}
		}
	}
	k.returning = last.random.ReturningKeys(p.instance.Key(), secrets, k.saved, p.Now())
	return nil
}

// restore writes the returning keys to the desired Secrets. A key that has become live meanwhile still wins.
func (k *keyStore) restore() {
	if len(k.returning) == 0 {
		return
	}
	p := k.pass
	instance := p.instance.Key()
	bySecret := map[manifest.ID][]template.SavedKey{}
	for _, key := range k.returning {
		bySecret[key.Secret] = append(bySecret[key.Secret], key)
	}
	restoreMissing := func(want, live manifest.Object) {
		for _, key := range bySecret[want.QualifiedID()] {
			if template.LacksKey(live, key.Field) {
				key.Restore(instance, want)
				object.Stamp(want)
			}
		}
	}
	for _, want := range p.desired {
		restoreMissing(want, manifest.Object{})
	}
	preserveOthers := p.cluster.Preserve
	p.cluster.Preserve = func(want, live map[string]any) {
		preserveOthers(want, live)
		restoreMissing(manifest.Object{Tree: want}, manifest.Object{Tree: live})
	}
}

// checkCreates ends the pass if a Secret was deleted after findReturning, which may then have missed its saved keys.
func (k *keyStore) checkCreates(ids []manifest.ID) error {
	for _, id := range ids {
		hasKeys := len(k.pass.state.rendered.random[id].Generated) > 0
		if hasKeys && k.existing.Has(id.Unversioned()) && !k.pass.failed(id) {
			return fault.New(fault.Conflict, "%s was deleted concurrently", id)
		}
	}
	return nil
}

// settle follows an apply. It deletes the saved keys that are live again, and marks those that have another value.
func (k *keyStore) settle(ctx context.Context) error {
	p := k.pass
	var restored, superseded []string
	defer func() {
		k.announce(corev1.EventTypeNormal, "KeyRestored", "restored the saved key ", restored)
		k.announce(corev1.EventTypeWarning, "KeySuperseded", "another value replaces the key ", superseded)
	}()

	settled := sets.New[string]()
	unsettled := sets.New[string]()
	for _, key := range k.saved {
		live, err := p.readSecret(ctx, key.Secret)
		if client.IgnoreNotFound(err) != nil {
			return apply.RequestError(err, "get %s", key.Secret)
		}
		if err != nil || !p.takeover.Controls(p.owner, key.Secret, live.Unstructured()) {
			unsettled.Insert(key.Secret.Namespace)
			continue
		}

		settled.Insert(key.Secret.Namespace)
		rendered := slices.Contains(p.state.rendered.random[key.Secret].Generated, key.Field)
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

		if err := k.supersede(ctx, key); err != nil {
			return err
		}

		superseded = append(superseded, describeSaved(key))
	}

	maps.Copy(p.state.rendered.checked, settled.Difference(unsettled))
	return nil
}

func secretOf(key template.SavedKey) *corev1.Secret {
	return &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: key.Secret.Namespace, Name: key.Name}}
}

func (k *keyStore) delete(ctx context.Context, key template.SavedKey) error {
	if err := client.IgnoreNotFound(k.pass.client.Delete(ctx, secretOf(key))); err != nil {
		return apply.RequestError(err, "delete %s", key.Location())
	}
	return nil
}

func (k *keyStore) supersede(ctx context.Context, key template.SavedKey) error {
	marked := secretOf(key)
	marked.Annotations = map[string]string{template.AnnotationSuperseded: "true"}
	return patchError(k.pass.client.Patch(ctx, marked, client.MergeFrom(secretOf(key))), key.Location().String())
}

func describeSaved(key template.SavedKey) string {
	return fmt.Sprintf("%s (saved in %s)", key, key.Location())
}

func (k *keyStore) announce(kind, reason, prefix string, keys []string) {
	if len(keys) > 0 {
		k.pass.event(kind, reason, prefix+fault.JoinFirst(keys))
	}
}
