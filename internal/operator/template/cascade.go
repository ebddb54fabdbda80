package template

import (
	"context"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/template"
)

// An instance's objects have no owner references, so kubectl delete --cascade=orphan does nothing to them, and the
// garbage collector removes its finalizer before the controller is sure to see it. An instance that can have data
// therefore owns one empty ControllerRevision, the cascade marker. An orphaning deletion leaves the marker without an
// owner; any other deletes it.

func (s *instanceStore) cascadeMarker() *appsv1.ControllerRevision {
	return &appsv1.ControllerRevision{Namespace: s.instance.Namespace, Name: Name + "-" + string(s.instance.UID)}
}

func (s *instanceStore) createCascadeMarker(ctx context.Context, scopes inventory, objects []manifest.Set) error {
	if s.checkpoint.CascadeMarker {
		return nil
	}
	isRoot := s.instance.Parent() == "" // a child that a user deletes keeps its data anyway
	dataKind := slices.ContainsFunc(scopes.UnsortedList(), func(s scope) bool {
		return s.owned && (s.id().IsData() || s.kind == instanceKind || (isRoot && template.MayOwnVolume(s.id())))
	})
	dataObject := slices.ContainsFunc(objects, func(set manifest.Set) bool { return slices.ContainsFunc(set, template.MayHoldData) })
	if !dataKind && !dataObject {
		return nil
	}
	marker := s.cascadeMarker()
	marker.Data = runtime.RawExtension{Raw: []byte("{}")}
	marker.OwnerReferences = []metav1.OwnerReference{{
		APIVersion: templatesv1.GroupVersion.String(),
		Kind:       templatesv1.KindTemplateInstance,
		Name:       s.instance.Name,
		UID:        s.instance.UID,
	}}
	err := client.IgnoreAlreadyExists(s.client.Create(ctx, marker))
	if apierrors.IsForbidden(err) { // the role of an earlier version lacks this permission; the runtime reports that
		return nil
	}
	if err != nil {
		return apply.RequestError(err, "create the cascade marker")
	}
	s.checkpoint.CascadeMarker = true
	return nil
}

// deletedAsOrphan reports whether the instance was deleted with the propagation policy Orphan.
func (s *instanceStore) deletedAsOrphan(ctx context.Context) (bool, error) {
	if slices.Contains(s.instance.Finalizers, metav1.FinalizerOrphanDependents) {
		return true, nil
	}
	if !s.checkpoint.CascadeMarker {
		return false, nil
	}
	marker := s.cascadeMarker()
	err := s.live.Get(ctx, client.ObjectKeyFromObject(marker), marker)
	if apierrors.IsNotFound(err) {
		return false, nil
	}
	if err != nil {
		return false, apply.RequestError(err, "get the cascade marker")
	}
	return len(marker.OwnerReferences) == 0, nil
}

func (s *instanceStore) deleteCascadeMarker(ctx context.Context) error {
	if !s.checkpoint.CascadeMarker {
		return nil
	}
	if err := client.IgnoreNotFound(s.client.Delete(ctx, s.cascadeMarker())); err != nil {
		return apply.RequestError(err, "delete the cascade marker")
	}
	return nil
}
