package template

import (
	"context"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/template"
	"zaentrum.io/zae/internal/template/prune"
)

// A tool such as Flux or Helm deletes a root instance whose file or value is merely missing. That teardown therefore orphans all
// data and saves all keys, so that a revert finds them.

// keptLabel returns the value of LabelKept for an object that is orphaned now, or "". What a revert took back counts as
// adopted, so a later offboarding orphans it. It keeps its label then, and is listed again.
func (p *pruner) keptLabel(family template.Family, d prune.Decision) string {
	mayBeKept := d.Live.IsData() || d.Restricts != ""
	if !mayBeKept || d.HandsOverData {
		return ""
	}
	if family.KeepsData {
		return template.KeptLabel(p.root())
	}
	return d.Live.Unstructured().GetLabels()[templatesv1.LabelKept]
}

// keptRecords maintains the template.KeptRecord of a root instance.
type keptRecords struct {
	client   client.Client
	live     client.Reader
	store    *instanceStore
	instance *templatesv1.TemplateInstance
	root     func() string
}

// record stores the template.KeptRecord of the root when that is pruned or a child is deleted, while the descendants still own
// their objects.
func (k *keptRecords) record(ctx context.Context, observed observation, family template.Family) error {
	isPrunedRoot := family.KeepsData && k.instance.Parent() == ""
	if !isPrunedRoot && !isDeletedChild(family) {
		return nil
	}

	objects := slices.Concat(observed.Owned, family.ObjectsBeneath(observed.Owned...))
	savedKeys := len(k.store.savedKeyNamespaces()) > 0 || slices.ContainsFunc(objects, template.HoldsKeys)
	if !savedKeys && !slices.ContainsFunc(objects, manifest.Object.IsData) {
		return nil
	}

	err := k.extend(ctx, objects, savedKeys)
	if err != nil && !apierrors.IsForbidden(err) { // the record only serves zae template list, and must not block the teardown
		return apply.RequestError(err, "record the kept data")
	}
	return nil
}

// extend adds objects to the record. It replaces a stored one, whose content is immutable.
func (k *keptRecords) extend(ctx context.Context, objects manifest.Set, savedKeys bool) error {
	stored, err := k.get(ctx)
	if client.IgnoreNotFound(err) != nil {
		return err
	}

	exists := err == nil
	previous := template.DecodeKeptRecord(stored)
	record := previous.Add(objects)
	root := parseKey(k.root())
	record.Instance = root.Name
	record.SavedKeys = previous.SavedKeys || savedKeys
	if equality.Semantic.DeepEqual(record, previous) {
		return nil
	}
	if exists {
		unchanged := client.Preconditions{UID: &stored.UID} // another child may have replaced it
		if err := k.client.Delete(ctx, stored, unchanged); client.IgnoreNotFound(err) != nil {
			return err
		}
	}
	return k.client.Create(ctx, record.Encode(root.Namespace))
}

func (k *keptRecords) get(ctx context.Context) (*appsv1.ControllerRevision, error) {
	root := parseKey(k.root())
	key := client.ObjectKeyFromObject(template.KeptRecord{Instance: root.Name}.Encode(root.Namespace))
	stored := &appsv1.ControllerRevision{}
	return stored, k.live.Get(ctx, key, stored)
}

// deleteUnused deletes the record of an earlier prune, if the root's teardown has left nothing that it lists. Until
// then the root needs it, because an offboarding orphans the data that the revert took back.
func (k *keptRecords) deleteUnused(ctx context.Context, family template.Family) error {
	if k.instance.Parent() != "" || family.KeepsData {
		return nil
	}

	stored, err := k.get(ctx)
	if apierrors.IsNotFound(err) || apierrors.IsForbidden(err) {
		return nil
	}
	if err != nil {
		return apply.RequestError(err, "read the record of the kept data")
	}

	if k.mayListAnything(ctx, template.DecodeKeptRecord(stored)) {
		return nil
	}
	err = k.client.Delete(ctx, stored)
	if client.IgnoreNotFound(err) != nil && !apierrors.IsForbidden(err) {
		return apply.RequestError(err, "delete the record of the kept data")
	}
	return nil
}

func (k *keptRecords) mayListAnything(ctx context.Context, record template.KeptRecord) bool {
	savedKeys := client.MatchingLabels{templatesv1.LabelSavedKey: template.SavedKeyLabel(k.root())}
	if record.SavedKeys && k.mayExist(ctx, "Secret", savedKeys) {
		return true
	}

	kept := client.MatchingLabels{templatesv1.LabelKept: template.KeptLabel(k.root())}
	return slices.ContainsFunc(slices.Concat(record.Data, record.Protections), func(kind string) bool { return k.mayExist(ctx, kind, kept) })
}

// mayExist reports whether any namespace has an object of a Kind.group with these labels, or cannot be checked.
func (k *keptRecords) mayExist(ctx context.Context, kind string, labels client.MatchingLabels) bool {
	mapping, err := k.client.RESTMapper().RESTMapping(schema.ParseGroupKind(kind))
	if err != nil {
		return !meta.IsNoMatchError(err)
	}

	var list metav1.PartialObjectMetadataList
	list.SetGroupVersionKind(mapping.GroupVersionKind)
	err = k.live.List(ctx, &list, labels)
	return err != nil || len(list.Items) > 0
}
