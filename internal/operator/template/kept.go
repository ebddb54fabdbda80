package template

import (
	"context"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/template"
	"zaentrum.io/zae/internal/template/prune"
)

// A tool such as Flux or Helm deletes a root instance whose file or value is merely missing. That teardown therefore orphans all
// data and saves all keys, so that a revert finds them.

// rootIsPruned reports whether the instance's root is deleted, and the data outlives it.
func (p *pass) rootIsPruned(ctx context.Context) bool {
	root := p.cachedInstance(ctx, p.root())
	return root != nil && root.DeletionTimestamp != nil && v1alpha1.DeletionKeepsData(root)
}

// listBesidesDeletedData is listLive for the teardown of a pruned root. That must not wait for the finalizers of data that was
// deleted earlier, because no revert takes effect until the root is gone.
func (p *pass) listBesidesDeletedData(ctx context.Context, s scope) ([]unstructured.Unstructured, error) {
	items, err := p.listLive(ctx, s)
	return slices.DeleteFunc(items, func(u unstructured.Unstructured) bool {
		return u.GetDeletionTimestamp() != nil && manifest.Object{Tree: u.Object}.IsData()
	}), err
}

// keptLabel returns the value of LabelKept for an object that is orphaned now, or "". What a revert took back counts as
// adopted, so a later offboarding orphans it. It keeps its label then, and is listed again.
func (p *pass) keptLabel(d prune.Decision) string {
	mayBeKept := d.Live.IsData() || d.Restricts != ""
	if !mayBeKept || d.HandsOverData {
		return ""
	}
	if p.family.KeepsData {
		return template.KeptLabel(p.root())
	}
	return d.Live.Unstructured().GetLabels()[templatesv1.LabelKept]
}

// recordKept stores the template.KeptRecord of a pruned root, while its descendants still own their objects.
func (p *pass) recordKept(ctx context.Context) error {
	if !p.family.KeepsData || p.instance.Parent() != "" {
		return nil
	}

	objects := slices.Concat(p.observed.Owned, p.family.ObjectsBeneath(p.observed.Owned...))
	savedKeys := len(p.keys.namespaces()) > 0 || slices.ContainsFunc(objects, template.HoldsKeys)
	if !savedKeys && !slices.ContainsFunc(objects, manifest.Object.IsData) {
		return nil
	}

	err := p.extendKeptRecord(ctx, objects, savedKeys)
	if err != nil && !apierrors.IsForbidden(err) { // the record only serves zae template list, and must not block the teardown
		return apply.RequestError(err, "record the kept data")
	}
	return nil
}

// extendKeptRecord adds objects to the record. It replaces a stored one, whose content is immutable.
func (p *pass) extendKeptRecord(ctx context.Context, objects manifest.Set, savedKeys bool) error {
	stored, err := p.getKeptRecord(ctx)
	if client.IgnoreNotFound(err) != nil {
		return err
	}

	exists := err == nil
	previous := template.DecodeKeptRecord(stored)
	record := previous.Add(objects)
	record.Instance = p.instance.Name
	record.SavedKeys = previous.SavedKeys || savedKeys
	if equality.Semantic.DeepEqual(record, previous) {
		return nil
	}
	if exists {
		if err := p.client.Delete(ctx, stored); client.IgnoreNotFound(err) != nil {
			return err
		}
	}
	return p.client.Create(ctx, record.Encode(p.instance.Namespace))
}

func (p *pass) getKeptRecord(ctx context.Context) (*appsv1.ControllerRevision, error) {
	key := client.ObjectKeyFromObject(template.KeptRecord{Instance: p.instance.Name}.Encode(p.instance.Namespace))
	stored := &appsv1.ControllerRevision{}
	return stored, p.live.Get(ctx, key, stored)
}

// deleteUnusedKeptRecord deletes the record of an earlier prune, if the root's teardown has left nothing that it lists. Until
// then the root needs it, because an offboarding orphans the data that the revert took back.
func (p *pass) deleteUnusedKeptRecord(ctx context.Context) error {
	if p.instance.Parent() != "" || p.family.KeepsData {
		return nil
	}

	stored, err := p.getKeptRecord(ctx)
	if apierrors.IsNotFound(err) || apierrors.IsForbidden(err) {
		return nil
	}
	if err != nil {
		return apply.RequestError(err, "read the record of the kept data")
	}

	if p.mayListAnything(ctx, template.DecodeKeptRecord(stored)) {
		return nil
	}
	err = p.client.Delete(ctx, stored)
	if client.IgnoreNotFound(err) != nil && !apierrors.IsForbidden(err) {
		return apply.RequestError(err, "delete the record of the kept data")
	}
	return nil
}

func (p *pass) mayListAnything(ctx context.Context, record template.KeptRecord) bool {
	savedKeys := client.MatchingLabels{templatesv1.LabelSavedKey: template.SavedKeyLabel(p.root())}
	if record.SavedKeys && p.mayExist(ctx, "Secret", savedKeys) {
		return true
	}

	kept := client.MatchingLabels{templatesv1.LabelKept: template.KeptLabel(p.root())}
	return slices.ContainsFunc(slices.Concat(record.Data, record.Protections), func(kind string) bool { return p.mayExist(ctx, kind, kept) })
}

// mayExist reports whether any namespace has an object of a Kind.group with these labels, or cannot be checked.
func (p *pass) mayExist(ctx context.Context, kind string, labels client.MatchingLabels) bool {
	mapping, err := p.client.RESTMapper().RESTMapping(schema.ParseGroupKind(kind))
	if err != nil {
		return !meta.IsNoMatchError(err)
	}

	var list metav1.PartialObjectMetadataList
	list.SetGroupVersionKind(mapping.GroupVersionKind)
	err = p.live.List(ctx, &list, labels)
	return err != nil || len(list.Items) > 0
}
