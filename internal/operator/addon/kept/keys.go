package kept

import (
	"context"
	"fmt"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/operator"
	"zaentrum.io/zae/internal/operator/addon/resources"
)

// A datastore's rows may be encrypted with the generated values of a removed addon. The record then owns their Secret, so
// both are garbage collected with the last datastore, and Retain prolongs both. The Secret gets no keep label, which would
// make it data that prolongs the record.

// HoldKeys makes the record own the generated values of a deleted addon if one of its datastores may exist. addon is the
// UID of that addon, whose owner reference is replaced. It bypasses the cache.
func (s Store) HoldKeys(ctx context.Context, addon types.UID) error {
	object, err := getConfigMap(ctx, s.Live, s.Addon)
	if err != nil || object == nil {
		return err
	}
	needed, err := s.mayHaveDatastores(ctx, object)
	if err != nil || !needed {
		return err
	}
	secret, err := s.unheldKeys(ctx, addon)
	if err != nil || secret == nil {
		return err
	}

	before := operator.OptimisticPatch(secret)
	secret.OwnerReferences = []metav1.OwnerReference{{APIVersion: "v1", Kind: configMapKind.Kind, Name: object.GetName(), UID: object.GetUID()}}
	delete(secret.Annotations, v1alpha1.AnnotationUnreferencedSince)
	if err := s.Client.Patch(ctx, secret, before); client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("keep Secret %s: %w", s.keysKey().Name, err)
	}
	return nil
}

// holdOrphanedKeys is HoldKeys for an addon that was deleted without its finalizer. It sends no request if the cache
// shows nothing to do.
func (s Store) holdOrphanedKeys(ctx context.Context) error {
	secret := resources.New(resources.SecretKind)
	if err := s.Client.Get(ctx, s.keysKey(), secret); err != nil {
		return client.IgnoreNotFound(err)
	}
	if !s.canHold(secret, "") {
		return nil
	}
	return resources.IgnoreStale(s.HoldKeys(ctx, ""))
}

func (s Store) keysKey() client.ObjectKey {
	return client.ObjectKey{Namespace: s.Addon.Namespace, Name: v1alpha1.GeneratedSecretName(s.Addon.Name)}
}

// unheldKeys returns the Secret with the generated values, or nil if it is empty or its lifetime is already decided.
func (s Store) unheldKeys(ctx context.Context, addon types.UID) (*metav1.PartialObjectMetadata, error) {
	// The metadata is checked first, so that the data of a foreign Secret is never read.
	metadata := resources.Metadata(resources.SecretKind)
	if err := s.Live.Get(ctx, s.keysKey(), metadata); err != nil {
		return nil, client.IgnoreNotFound(err)
	}
	if !s.canHold(metadata, addon) {
		return nil, nil
	}

	secret := resources.New(resources.SecretKind)
	if err := s.Live.Get(ctx, s.keysKey(), secret); err != nil {
		return nil, client.IgnoreNotFound(err)
	}
	if data, _ := secret.Object["data"].(map[string]any); len(data) == 0 { // a restore writes the Secret for every addon
		return nil, nil
	}
	metadata.SetGroupVersionKind(resources.SecretKind)
	return metadata, nil
}

func (s Store) canHold(secret client.Object, addon types.UID) bool {
	if !resources.IsValuesSecret(secret, s.Addon.Name) || resources.IsKept(secret) || secret.GetDeletionTimestamp() != nil {
		return false
	}
	return !slices.ContainsFunc(secret.GetOwnerReferences(), func(owner metav1.OwnerReference) bool { return owner.UID != addon })
}

func (s Store) mayHaveDatastores(ctx context.Context, object *unstructured.Unstructured) (bool, error) {
	record, err := recordIn(object)
	if err != nil {
		return true, nil //nolint:nilerr // its datastores are unknown, and the next plan reports the error
	}
	datastores, err := record.datastores(ctx, s.Live, s.Addon.Namespace)
	return len(datastores) > 0, err
}

// DatastoreNames returns the services in an addon's record that exist, as KIND/NAME. Without any, it returns the
// datastores that have outlived their services.
func DatastoreNames(ctx context.Context, live client.Reader, addon client.ObjectKey) ([]string, error) {
	object, err := getConfigMap(ctx, live, addon)
	if err != nil || object == nil {
		return nil, err
	}
	record, err := recordIn(object)
	if err != nil {
		return nil, nil //nolint:nilerr // the next plan reports the error
	}

	var names []string
	for _, service := range record.Services {
		ref, _ := servicesv1.ParseRef(service) // decode has checked it
		_, err := getConnection(ctx, live, addon.Namespace, ref)
		if apierrors.IsNotFound(err) {
			continue
		}
		if err != nil {
			return nil, err
		}
		names = append(names, service)
	}
	if len(names) > 0 {
		return names, nil
	}

	for _, datastore := range record.Retained {
		names = append(names, datastore.Kind+"/"+datastore.Name)
	}
	return names, nil
}
