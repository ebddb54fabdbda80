package template

import (
	"context"
	"encoding/json"
	"maps"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"
	controllerevent "sigs.k8s.io/controller-runtime/pkg/event"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/operator"
	"zaentrum.io/zae/internal/template"
)

// maxCheckpointNamespaces keeps the checkpoint below the size limit for annotations. Only the status lists any further
// namespaces of Secrets.
const maxCheckpointNamespaces = 2000

// saveCheckpoint stores what a teardown needs in the instance's metadata, and adds the finalizer. It sends no request
// if both are up to date. objects are the desired and the live ones, if they are known.
func (s *instanceStore) saveCheckpoint(ctx context.Context, scopes inventory, objects ...manifest.Set) error {
	if err := s.createCascadeMarker(ctx, scopes, objects); err != nil {
		return err
	}
	s.checkpoint.Kinds = statusKinds(scopes)
	for i, kind := range s.checkpoint.Kinds {
		s.checkpoint.Kinds[i].Namespaces = first(kind.Namespaces, maxCheckpointNamespaces)
	}
	s.checkpoint.SavedKeysIn = first(s.savedKeyNamespaces(), maxCheckpointNamespaces)
	return s.writeCheckpoint(ctx)
}

// writeCheckpoint is the part of saveCheckpoint that also works during a teardown, when no finalizer can be added.
func (s *instanceStore) writeCheckpoint(ctx context.Context) error {
	s.checkpoint.DataLeftIn = s.listLeftData()
	text, err := json.Marshal(s.checkpoint)
	if err != nil {
		return err
	}
	if s.instance.Annotations[templatesv1.AnnotationCheckpoint] == string(text) && slices.Contains(s.instance.Finalizers, finalizerTeardown) {
		return nil
	}
	updated := s.instance.DeepCopy()
	metav1.SetMetaDataAnnotation(&updated.ObjectMeta, templatesv1.AnnotationCheckpoint, string(text))
	if updated.DeletionTimestamp == nil {
		controllerutil.AddFinalizer(updated, finalizerTeardown)
	}
	if err := s.client.Patch(ctx, updated, operator.OptimisticPatch(s.instance)); err != nil {
		return patchError(err, "the checkpoint")
	}
	s.noteWritten(updated)
	return nil
}

// savedKeyNamespaces returns those in which a root instance and its descendants are known to have saved keys. A crash just
// after a key was saved can lose an entry.
func (s *instanceStore) savedKeyNamespaces() []string {
	return sets.List(s.savedIn.get(s.instance.Key()).Insert(s.checkpoint.SavedKeysIn...))
}

// listLeftData returns the value of Checkpoint.DataLeftIn.
func (s *instanceStore) listLeftData() []string {
	namespaces := s.dataLeftIn.get(s.instance.Key()).Insert(s.checkpoint.DataLeftIn...)
	if len(namespaces) > maxLeftNamespaces || namespaces.Has(template.AnyNamespace) {
		return []string{template.AnyNamespace}
	}
	return sets.List(namespaces)
}

// rememberApplied keeps an instance with sync: once from applying again if its status is lost.
func (s *instanceStore) rememberApplied(ctx context.Context, mode templatesv1.SyncMode, scopes inventory) error {
	s.checkpoint.AppliedOnce = nil
	if mode == templatesv1.SyncOnce && s.status.Applied {
		s.checkpoint.AppliedOnce = new(s.status.Objects)
	}
	return s.saveCheckpoint(ctx, scopes)
}

// restoreStatus recovers what a pass cannot compute again, in case the status was lost.
func (p *pass) restoreStatus() {
	if p.status.Phase == "" {
		p.state.brake.DeepCopyInto(&p.status.Brake)
		p.state.dataBrake.DeepCopyInto(&p.status.DataBrake)
		p.state.childBrake.DeepCopyInto(&p.status.ChildBrake)
	}
	if objects := p.store.checkpoint.AppliedOnce; objects != nil && !p.status.Applied {
		p.status.Applied = true
		p.status.Objects = *objects
	}
}

// needsReconcile accepts the updates that do not change an instance's generation or labels, but still need a pass: a
// lost status or checkpoint, and any other annotation.
func needsReconcile(e controllerevent.UpdateEvent) bool {
	before := e.ObjectOld.(*templatesv1.TemplateInstance)
	after := e.ObjectNew.(*templatesv1.TemplateInstance)
	statusLost := (before.Status.Phase != "" && after.Status.Phase == "") || len(after.Status.Kinds) < len(before.Status.Kinds)
	checkpointLost := before.Annotations[templatesv1.AnnotationCheckpoint] != "" && after.Annotations[templatesv1.AnnotationCheckpoint] == ""
	return statusLost || checkpointLost || !maps.Equal(userAnnotations(before), userAnnotations(after))
}

func userAnnotations(instance client.Object) map[string]string {
	annotations := maps.Clone(instance.GetAnnotations())
	delete(annotations, templatesv1.AnnotationCheckpoint)
	return annotations
}
