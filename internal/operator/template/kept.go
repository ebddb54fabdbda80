package template

import (
	"context"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/template"
	"zaentrum.io/zae/internal/template/prune"
)

// A GitOps tool deletes a root instance whose file is merely missing from a commit. That teardown therefore orphans all data
// and saves all keys, so that a revert finds them.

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
	key := client.ObjectKeyFromObject(template.KeptRecord{Instance: p.instance.Name}.Encode(p.instance.Namespace))
	stored := &appsv1.ControllerRevision{}
	err := p.live.Get(ctx, key, stored)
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
