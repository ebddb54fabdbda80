package kept

import (
	"context"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/operator"
	"zaentrum.io/zae/internal/operator/addon/resources"
)

// A record lasts as long as the addon's data: its own objects (PVCs and kept values Secrets) and its datastores. A
// datastore is represented by its connection Secret, which the services controller deletes last. Before that, it calls
// Retain for a datastore that stays.

// Find returns the record of an addon name, or nil if none of its data exists.
func Find(ctx context.Context, live client.Reader, addon client.ObjectKey) (*Record, error) {
	own, err := ownData(ctx, live, addon)
	if err != nil {
		return nil, err
	}
	object, err := getConfigMap(ctx, live, addon)
	if err != nil {
		return nil, err
	}
	if object == nil {
		return FindLegacy(ctx, live, addon, own)
	}
	record, err := recordIn(object)
	if err != nil {
		return nil, err
	}
	if len(own) > 0 {
		return record, nil
	}
	datastores, err := record.datastores(ctx, live, addon.Namespace)
	if err != nil {
		return nil, err
	}
	if len(datastores) == 0 {
		return nil, nil
	}
	return record, nil
}

// OnlySecretsRemain reports whether no PVC or datastore of an addon name exists. The record is the one that Find returned.
func (r *Record) OnlySecretsRemain(ctx context.Context, live client.Reader, addon client.ObjectKey) (bool, error) {
	if r.AddonUID == "" { // a legacy record does not list the datastores
		return false, nil
	}

	own, err := ownData(ctx, live, addon)
	if err != nil {
		return false, err
	}
	isClaim := func(o *metav1.PartialObjectMetadata) bool { return o.GroupVersionKind() != resources.SecretKind }
	if slices.ContainsFunc(own, isClaim) {
		return false, nil
	}

	datastores, err := r.datastores(ctx, live, addon.Namespace)
	if err != nil {
		return false, err
	}
	return len(datastores) == 0, nil
}

// AnyCached reports whether the cache has the record or any of the addon's own data.
func (s Store) AnyCached(ctx context.Context) (bool, error) {
	object, err := s.Cached(ctx)
	if err != nil {
		return false, err
	}
	if object != nil {
		return true, nil
	}
	return s.hasCachedData(ctx)
}

// Release is HoldKeys and ReleaseLive, but sends no request if the cache shows nothing to do.
func (s Store) Release(ctx context.Context) error {
	object, err := s.Cached(ctx)
	if err != nil {
		return err
	}
	if object == nil {
		return nil
	}
	if err := s.holdOrphanedKeys(ctx); err != nil {
		return err
	}
	hasData, err := s.hasCachedData(ctx)
	if err != nil {
		return err
	}
	ownerless := len(object.GetOwnerReferences()) == 0
	if hasData == ownerless {
		return nil
	}
	return s.ReleaseLive(ctx)
}

// ReleaseLive deletes the record of a removed addon if none of its data exists. The operator does not watch datastores.
// If only they remain, they become the record's owners, so that it is garbage collected with the last one.
func (s Store) ReleaseLive(ctx context.Context) error {
	object, err := getConfigMap(ctx, s.Live, s.Addon)
	if err != nil {
		return err
	}
	if object == nil {
		return nil
	}
	record, err := recordIn(object)
	if err != nil {
		return nil //nolint:nilerr // its datastores are unknown, and the next plan reports the error
	}
	own, err := ownData(ctx, s.Live, s.Addon)
	if err != nil {
		return err
	}
	metadata := resources.MetadataOf(object)
	if len(own) > 0 {
		return s.setOwners(ctx, metadata, nil)
	}
	datastores, err := record.datastores(ctx, s.Live, s.Addon.Namespace)
	if err != nil {
		return err
	}
	if len(datastores) > 0 {
		return s.setOwners(ctx, metadata, datastores)
	}
	return resources.IgnoreStale(s.Client.Delete(ctx, metadata, client.Preconditions{ResourceVersion: &metadata.ResourceVersion}))
}

func (s Store) setOwners(ctx context.Context, record *metav1.PartialObjectMetadata, owners []metav1.OwnerReference) error {
	if slices.Equal(record.OwnerReferences, owners) {
		return nil
	}
	before := operator.OptimisticPatch(record)
	record.OwnerReferences = owners
	return resources.IgnoreStale(s.Client.Patch(ctx, record, before))
}

var ownDataKinds = append(resources.DataKinds(), resources.SecretKind)

func isOwnData(o client.Object, addon string) bool {
	if o.GetDeletionTimestamp() != nil {
		return false
	}
	if o.GetObjectKind().GroupVersionKind() == resources.SecretKind {
		return resources.IsValuesSecret(o, addon) && resources.IsKept(o)
	}
	return true
}

func ownData(ctx context.Context, live client.Reader, addon client.ObjectKey) ([]*metav1.PartialObjectMetadata, error) {
	objects, err := resources.ListLive(ctx, live, addon, ownDataKinds...)
	if err != nil {
		return nil, err
	}
	return slices.DeleteFunc(objects, func(o *metav1.PartialObjectMetadata) bool { return !isOwnData(o, addon.Name) }), nil
}

func (s Store) hasCachedData(ctx context.Context) (bool, error) {
	for _, kind := range ownDataKinds {
		objects, err := resources.ListCached(ctx, s.Client, s.Addon, kind, client.UnsafeDisableDeepCopy)
		if err != nil {
			return false, err
		}
		for i := range objects {
			if isOwnData(&objects[i], s.Addon.Name) {
				return true, nil
			}
		}
	}
	return false, nil
}

// datastores returns a reference to the connection Secret of each recorded service that exists, and to each retained
// datastore. The operator may not read those, so the garbage collector decides whether they exist.
func (r *Record) datastores(ctx context.Context, live client.Reader, namespace string) ([]metav1.OwnerReference, error) {
	found := slices.Clone(r.Retained)
	for _, service := range r.Services {
		ref, _ := servicesv1.ParseRef(service) // decode has checked it
		secret, err := getConnection(ctx, live, namespace, ref)
		if apierrors.IsNotFound(err) {
			continue
		}
		if err != nil {
			return nil, err
		}
		found = append(found, metav1.OwnerReference{APIVersion: "v1", Kind: "Secret", Name: secret.Name, UID: secret.UID})
	}
	return found, nil
}

func getConnection(ctx context.Context, live client.Reader, namespace string, ref servicesv1.Ref) (*metav1.PartialObjectMetadata, error) {
	secret := resources.Metadata(resources.SecretKind)
	err := live.Get(ctx, client.ObjectKey{Namespace: namespace, Name: ref.ConnectionSecretName()}, secret)
	return secret, err
}
