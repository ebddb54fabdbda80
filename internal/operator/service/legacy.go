package service

import (
	"context"
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	services "zaentrum.io/zae/api/services/v1alpha1"
	addons "zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/serviceplan"
	"zaentrum.io/zae/internal/values"
)

// removeOwnerReferences removes the references that earlier versions of zae set, through which Kubernetes would delete
// the service's objects without waiting for the finalizer.
func (p *pass) removeOwnerReferences(ctx context.Context) (failure error) {
	for _, o := range append(serviceplan.Owned(p.svc), secretRef(p.svc.Ref().ConnectionSecretName())) {
		if o.Kind == serviceplan.KindRelease {
			continue
		}
		live, err := p.getObject(ctx, o)
		if live != nil && slices.ContainsFunc(live.GetOwnerReferences(), p.isService) {
			live.SetOwnerReferences(slices.DeleteFunc(live.GetOwnerReferences(), p.isService))
			_, err = p.resource(o.Kind).Update(ctx, live, metav1.UpdateOptions{FieldManager: LeaderElectionID})
		}
		if err != nil {
			failure = fmt.Errorf("protect %s from garbage collection: %w", o, err)
		}
	}
	return failure
}

func (p *pass) isService(ref metav1.OwnerReference) bool {
	return ref.APIVersion == p.svc.APIVersion && ref.Kind == string(p.svc.Kind) && ref.Name == p.svc.Name
}

// appliedByEarlierVersion reports whether live is what an earlier version of zae applied for the current spec. Such a
// resource is left alone until the spec changes, because a new field or checksum would restart its pods.
func (p *pass) appliedByEarlierVersion(o services.ObjectReference, in input, live *unstructured.Unstructured) bool {
	in.legacy = true
	earlier := p.newResource(o, in)
	if !isSubset(earlier.Object, live.Object) {
		return false
	}
	unowned := values.Checksum(earlier.Object)
	earlier.SetOwnerReferences([]metav1.OwnerReference{{APIVersion: p.svc.APIVersion, Kind: string(p.svc.Kind), Name: p.svc.Name, UID: p.svc.UID}})
	return slices.Contains([]string{unowned, values.Checksum(earlier.Object)}, live.GetAnnotations()[addons.AnnotationApplied])
}
