package template

import (
	"context"
	"encoding/json"
	"maps"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"
	controllerevent "sigs.k8s.io/controller-runtime/pkg/event"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/lastwrite"
	"zaentrum.io/zae/internal/operator"
)

// maxCheckpointNamespaces keeps the checkpoint below the size limit for annotations. Only the status lists any further
// namespaces of Secrets.
const maxCheckpointNamespaces = 2000

// saveCheckpoint stores what a teardown needs in the instance's metadata, and adds the finalizer. It sends no request
// if both are up to date.
func (p *pass) saveCheckpoint(ctx context.Context, scopes inventory) error {
	if err := p.createCascadeMarker(ctx, scopes); err != nil {
		return err
	}
	p.checkpoint.Kinds = statusKinds(scopes)
	for i, kind := range p.checkpoint.Kinds {
		p.checkpoint.Kinds[i].Namespaces = first(kind.Namespaces, maxCheckpointNamespaces)
	}
	p.checkpoint.SavedKeysIn = first(p.keys.namespaces(), maxCheckpointNamespaces)
	return p.writeCheckpoint(ctx)
}

// writeCheckpoint is the part of saveCheckpoint that also works during a teardown, when no finalizer can be added.
func (p *pass) writeCheckpoint(ctx context.Context) error {
	p.checkpoint.DataLeftIn = p.listLeftData()
	text, err := json.Marshal(p.checkpoint)
	if err != nil {
		return err
	}
	if p.instance.Annotations[templatesv1.AnnotationCheckpoint] == string(text) && slices.Contains(p.instance.Finalizers, finalizerTeardown) {
		return nil
	}
	updated := p.instance.DeepCopy()
	metav1.SetMetaDataAnnotation(&updated.ObjectMeta, templatesv1.AnnotationCheckpoint, string(text))
	if updated.DeletionTimestamp == nil {
		controllerutil.AddFinalizer(updated, finalizerTeardown)
	}
	if err := p.client.Patch(ctx, updated, operator.OptimisticPatch(p.instance)); err != nil {
		return patchError(err, "the checkpoint")
	}
	p.instance = updated
	p.state.lastWrite = lastwrite.Of(updated)
	return nil
}

// rememberApplied keeps an instance with sync: once from applying again if its status is lost.
func (p *pass) rememberApplied(ctx context.Context, scopes inventory) error {
	p.checkpoint.AppliedOnce = nil
	if p.template.Spec.Sync == templatesv1.SyncOnce && p.status.Applied {
		p.checkpoint.AppliedOnce = new(p.status.Objects)
	}
	return p.saveCheckpoint(ctx, scopes)
}

// restoreStatus recovers what a pass cannot compute again, in case the status was lost.
func (p *pass) restoreStatus() {
	if p.status.Phase == "" {
		p.state.brake.DeepCopyInto(&p.status.Brake)
		p.state.dataBrake.DeepCopyInto(&p.status.DataBrake)
		p.state.childBrake.DeepCopyInto(&p.status.ChildBrake)
	}
	if objects := p.checkpoint.AppliedOnce; objects != nil && !p.status.Applied {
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
