package template

import (
	"context"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/template"
)

// tenantKeys keeps the keys of a namespace's former tenant from its next one.
type tenantKeys struct {
	client     client.Client
	live       client.Reader
	instances  instanceCache
	namespaces *namespaceReader
	withheld   *withheldKeys
	events     *eventLog
	rendering  *rendering

	claims map[string]manifest.Set // by namespace
}

// listClaims implements KeyInventory.Claims.
func (t *tenantKeys) listClaims(ctx context.Context, namespace string) (manifest.Set, error) {
	if claims, listed := t.claims[namespace]; listed {
		return claims, nil
	}
	if _, err := t.withheld.list(ctx); err != nil {
		return nil, err
	}
	if t.withheld.unusable != nil {
		t.rendering.keysStay = t.withheld.unusable
		return nil, template.ErrKeysStay
	}

	var list unstructured.UnstructuredList
	list.SetGroupVersionKind(corev1.SchemeGroupVersion.WithKind("PersistentVolumeClaimList"))
	if err := t.live.List(ctx, &list, client.InNamespace(namespace)); err != nil {
		failure := apply.RequestError(err, "list the PVCs in namespace %s", namespace)
		if !apierrors.IsForbidden(err) {
			return nil, failure
		}
		t.rendering.keysStay = failure
		return nil, template.ErrKeysStay
	}

	var claims manifest.Set
	for _, u := range list.Items {
		claims = append(claims, manifest.Object{Tree: u.Object})
	}
	t.claims[namespace] = claims
	return claims, nil
}

// renders implements KeyInventory.Renders. An instance that cannot prune still has its objects.
func (t *tenantKeys) renders(ctx context.Context, key string, matches func(manifest.ID) bool) (bool, error) {
	instance := t.instances.get(ctx, key)
	if instance == nil || !isActive(instance, nil) {
		return false, nil
	}

	result := t.instances.results.get(instance)
	if result.uid == "" {
		return false, loadingError{waitingError("waiting for instance " + key + " to render")}
	}
	return !result.prunes || slices.ContainsFunc(result.ids, matches), nil
}

// findWithheld returns the withheld keys that may return to the instance with this key.
func (t *tenantKeys) findWithheld(ctx context.Context, instance string) ([]template.SavedKey, error) {
	keys, err := t.withheld.list(ctx)
	if err != nil {
		return nil, err
	}
	return template.WithheldFor(instance, keys, func(namespace string) (types.UID, error) { return t.uidOf(ctx, namespace) })
}

func (t *tenantKeys) uidOf(ctx context.Context, name string) (types.UID, error) {
	namespace, err := t.namespaces.get(ctx, name)
	if client.IgnoreNotFound(err) != nil {
		return "", apply.RequestError(err, "get Namespace %s", name)
	}
	return namespace.UID, nil
}

// withhold stores keys, and then deletes the Secrets that have them. live holds the Secrets of those that are not saved yet.
func (t *tenantKeys) withhold(ctx context.Context, keys []template.SavedKey, live map[manifest.ID]manifest.Object) error {
	if len(keys) == 0 {
		return nil
	}

	stored := slices.Clone(keys)
	for i, key := range keys {
		uid, err := t.uidOf(ctx, key.Secret.Namespace)
		if err != nil {
			return err
		}
		stored[i].WithheldFrom = uid
		if key.IsLive() {
			stored[i].Root = template.SavedKeyLabel(t.rootOf(ctx, key.Instance))
			stored[i].Shared = key.Shared && t.owns(ctx, key.Instance, live[key.Secret.Unversioned()])
		}
	}
	if err := t.withheld.add(ctx, stored...); err != nil {
		return err
	}

	deleted := sets.New[manifest.ID]()
	var moved []string
	for _, key := range keys {
		moved = append(moved, key.String())
		if deleted.Has(key.Location()) {
			continue
		}
		if err := t.deleteSecret(ctx, key, live); err != nil {
			return err
		}
		deleted.Insert(key.Location())
	}
	t.events.announceKeys(corev1.EventTypeNormal, "KeyWithheld", "moved the former tenant's key to Secret "+template.WithheldKeysSecret+": ", moved)
	return nil
}

// owns reports whether a Secret has the UID of the instance with this key. A tenant can forge its name, but does not know that.
func (t *tenantKeys) owns(ctx context.Context, key string, secret manifest.Object) bool {
	instance := t.instances.get(ctx, key)
	return instance != nil && string(instance.UID) == ownerUID(secret.Unstructured())
}

// rootOf returns the key of an instance's root, or its own if it no longer exists.
func (t *tenantKeys) rootOf(ctx context.Context, key string) string {
	if instance := t.instances.get(ctx, key); instance != nil {
		return t.instances.lineage(ctx, instance)[0]
	}
	return key
}

// deleteSecret deletes a live Secret only in the version whose keys are stored.
func (t *tenantKeys) deleteSecret(ctx context.Context, key template.SavedKey, live map[manifest.ID]manifest.Object) error {
	var preconditions client.Preconditions
	if key.IsLive() {
		secret := live[key.Secret.Unversioned()].Unstructured()
		preconditions.UID = new(secret.GetUID())
		preconditions.ResourceVersion = new(secret.GetResourceVersion())
	}
	if err := client.IgnoreNotFound(t.client.Delete(ctx, secretOf(key), preconditions)); err != nil {
		return apply.RequestError(err, "delete %s", key.Location())
	}
	return nil
}
