package service

import (
	"context"
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/operator/service/scope"
	"zaentrum.io/zae/internal/operator/service/upstream"
	"zaentrum.io/zae/internal/service/serviceplan"
	"zaentrum.io/zae/internal/values"
)

// removeOwnerReferences removes the references that earlier versions of zae set, through which Kubernetes would delete
// the service's objects without waiting for the finalizer.
func (p *pass) removeOwnerReferences(ctx context.Context) (failure error) {
	for _, o := range append(serviceplan.Owned(p.Service), scope.SecretRef(p.Service.Ref().ConnectionSecretName())) {
		if !p.mayHaveOwnerReference(ctx, o) {
			continue
		}
		if err := p.removeOwnerReference(ctx, o); err != nil {
			failure = fmt.Errorf("protect %s from garbage collection: %w", o, err)
		}
	}
	return failure
}

func (p *pass) removeOwnerReference(ctx context.Context, o servicesv1.ObjectReference) error {
	live, err := p.GetObject(ctx, o)
	if err != nil {
		return err
	}
	if live == nil || !slices.ContainsFunc(live.GetOwnerReferences(), p.isService) {
		return nil
	}
	live.SetOwnerReferences(slices.DeleteFunc(live.GetOwnerReferences(), p.isService))
	return p.UpdateObject(ctx, live)
}

// mayHaveOwnerReference saves the request for a Secret that has no reference in the cache. A deletion cannot rely on that.
func (p *pass) mayHaveOwnerReference(ctx context.Context, o servicesv1.ObjectReference) bool {
	if o.Kind != serviceplan.KindSecret || p.Service.DeletionTimestamp != nil {
		return o.Kind != serviceplan.KindRelease
	}
	cached := metadataOnly("v1", o.Kind)
	if err := p.shard.Cache.Get(ctx, p.Track(o.Kind, o.Name), cached); client.IgnoreNotFound(err) != nil {
		return true
	}
	return slices.ContainsFunc(cached.GetOwnerReferences(), p.isService)
}

func (p *pass) isService(ref metav1.OwnerReference) bool {
	return ref.APIVersion == p.Service.APIVersion && ref.Kind == string(p.Service.Kind) && ref.Name == p.Service.Name
}

// appliedByEarlierVersion reports whether live is what an earlier version of zae applied for the current spec. Such a
// resource is left alone until the spec changes, because a new field or checksum would restart its pods.
func (p *pass) appliedByEarlierVersion(o servicesv1.ObjectReference, in input, live *unstructured.Unstructured) bool {
	in.legacy = true
	earlier := p.newResource(o, in)
	if !upstream.IsSubset(earlier.Object, live.Object) {
		return false
	}
	unowned := values.Checksum(earlier.Object)
	earlier.SetOwnerReferences([]metav1.OwnerReference{{APIVersion: p.Service.APIVersion, Kind: string(p.Service.Kind), Name: p.Service.Name, UID: p.Service.UID}})
	return slices.Contains([]string{unowned, values.Checksum(earlier.Object)}, live.GetAnnotations()[v1alpha1.AnnotationApplied])
}
