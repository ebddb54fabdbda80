package template

import (
	"context"

	"sigs.k8s.io/controller-runtime/pkg/client"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/template"
)

// Only its parent deletes a child's data, because only that deletion has passed the grace period and the brakes. The parent
// marks the child first. Any other deletion of a child keeps its data, unless the root is being deleted.

// annotationDeletedByParent holds the child's own UID, so that a copy of the annotation has no effect.
const annotationDeletedByParent = "templates.zaentrum.io/deleted-by-parent"

// teardownKeepsData reports whether a deleted instance orphans all its data and saves all its keys.
func (c instanceCache) teardownKeepsData(ctx context.Context, instance *templatesv1.TemplateInstance) bool {
	if root := c.get(ctx, c.lineage(ctx, instance)[0]); root != nil && root.DeletionTimestamp != nil {
		return v1alpha1.DeletionKeepsData(root)
	}
	return instance.Annotations[annotationDeletedByParent] != string(instance.UID)
}

// markBeforeDeletion lets an obsolete child delete its data, and returns its new version. A teardown that no parent has started
// marks no children: they keep their data too, or follow the root. Other objects are returned unchanged.
func markBeforeDeletion(ctx context.Context, writer client.Writer, family template.Family, live manifest.Object) (manifest.Object, error) {
	if !template.IsInstance(live.ID()) {
		return live, nil
	}
	uid := string(live.Unstructured().GetUID())
	if family.DeletedExternally() {
		uid = ""
	}
	return annotateChild(ctx, writer, live, map[string]string{annotationDeletedByParent: uid})
}

// isDeletedChild reports whether a teardown keeps data although the root stays.
func isDeletedChild(family template.Family) bool { return family.KeepsData && !family.RootDeleted }
