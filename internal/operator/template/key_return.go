package template

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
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
	savedIn    *namespacesByRoot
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

// findSaved returns the saved keys of the desired Secrets, from the namespaces in which a key is missing. It checks the
// others once per render, in case an earlier pass could not settle them. The Secrets must have been read first, because a key
// is saved before it is removed.
func (k *keyStore) findSaved(ctx context.Context, desired *render, secrets map[manifest.ID]manifest.Object) (found []template.SavedKey, _ error) {
	last := k.rendering
	namespaces := sets.New[string]()
	for _, want := range desired.objects {
		id := want.QualifiedID()
		fields := last.random[id]
		unchecked := len(fields.Generated) > 0 && !last.checked.Has(id.Namespace)
		if unchecked || lacksKeys(secrets[id.Unversioned()], fields) {
			namespaces.Insert(id.Namespace)
		}
	}
	for _, namespace := range sets.List(namespaces) {
		saved, err := k.listIn(ctx, namespace)
		if err != nil && !k.namespaces.deletedWith(ctx, scope{namespace: namespace}, err) {
			return nil, err
		}
		last.checked.Insert(namespace)
		for _, key := range saved {
			if !key.Superseded && len(last.random[key.Secret].Generated) > 0 {
				found = append(found, key)
				last.checked.Delete(namespace)
			}
		}
	}
	return found, nil
}

// settle follows an apply. It deletes the saved keys that are live again, and marks those that have another value.
func (k *keyStore) settle(ctx context.Context, saved []template.SavedKey) error {
	var restored, superseded []string
	defer func() {
		k.announce(corev1.EventTypeNormal, "KeyRestored", "restored the saved key ", restored)
		k.announce(corev1.EventTypeWarning, "KeySuperseded", "another value replaces the key ", superseded)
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

		if err := k.supersede(ctx, key); err != nil {
			return err
		}

		superseded = append(superseded, describeSaved(key))
	}

	maps.Copy(k.rendering.checked, settled.Difference(unsettled))
	return nil
}

func secretOf(key template.SavedKey) *corev1.Secret {
	return &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: key.Secret.Namespace, Name: key.Name}}
}

func (k *keyStore) delete(ctx context.Context, key template.SavedKey) error {
	if err := client.IgnoreNotFound(k.client.Delete(ctx, secretOf(key))); err != nil {
		return apply.RequestError(err, "delete %s", key.Location())
	}
	return nil
}

func (k *keyStore) supersede(ctx context.Context, key template.SavedKey) error {
	marked := secretOf(key)
	marked.Annotations = map[string]string{template.AnnotationSuperseded: "true"}
	return patchError(k.client.Patch(ctx, marked, client.MergeFrom(secretOf(key))), key.Location().String())
}

func describeSaved(key template.SavedKey) string {
	return fmt.Sprintf("%s (saved in %s)", key, key.Location())
}

func (k *keyStore) announce(kind, reason, prefix string, keys []string) {
	if len(keys) > 0 {
		k.events.record(kind, reason, prefix+fault.JoinFirst(keys))
	}
}
