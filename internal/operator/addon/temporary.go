package addon

import (
	"context"
	"errors"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/operator/addon/charts"
	"zaentrum.io/zae/internal/operator/addon/kept"
	"zaentrum.io/zae/internal/operator/addon/resources"
)

const reasonTemporaryRefused = "TemporaryRefused"

// temporaryAddon keeps an addon with spec.temporary away from data that existed before it, and deletes all that it has
// created. It bypasses the cache.
type temporaryAddon struct {
	addon  *v1alpha1.ZaentrumAddon
	owner  apply.Owner
	live   client.Reader
	writer client.Writer
}

func (r *planner) temporary(a *v1alpha1.ZaentrumAddon) temporaryAddon {
	return temporaryAddon{addon: a, owner: owner(a), live: r.live, writer: r.client}
}

// check refuses a temporary addon that would take over existing data.
func (t temporaryAddon) check(ctx context.Context) error {
	if !t.addon.Spec.Temporary {
		return nil
	}
	if t.addon.Annotations[v1alpha1.AnnotationAdopt] != "" {
		err := errors.New("a temporary addon cannot adopt objects; remove the annotation " + v1alpha1.AnnotationAdopt)
		return &preconditionError{reasonTemporaryRefused, err}
	}

	onKeptData, err := t.isOnKeptData(ctx)
	if err != nil {
		return err
	}
	if onKeptData {
		err := fmt.Errorf("%s cannot be temporary, because an earlier addon of that name has left data; "+
			"choose another name, or first delete that addon's databases and what zae addon list --kept shows", t.addon.Name)
		return &preconditionError{reasonTemporaryRefused, err}
	}
	return nil
}

// isOnKeptData reports whether an earlier addon of the same name has left PVCs, values or datastores. Such an addon is never
// installed.
func (t temporaryAddon) isOnKeptData(ctx context.Context) (bool, error) {
	if t.addon.Status.LastAppliedChart != nil {
		return false, nil
	}

	key := client.ObjectKeyFromObject(t.addon)
	record, err := kept.Find(ctx, t.live, key)
	if _, invalid := errors.AsType[*kept.InvalidError](err); invalid {
		return true, nil
	}
	if err != nil {
		return false, err
	}
	if record != nil && record.AddonUID != t.addon.UID {
		return true, nil
	}

	// The record may have been deleted.
	objects, err := resources.ListLive(ctx, t.live, key, append(resources.DataKinds(), resources.SecretKind)...)
	if err != nil {
		return false, err
	}
	return slices.ContainsFunc(objects, t.isKeptData), nil
}

func (t temporaryAddon) isKeptData(object *metav1.PartialObjectMetadata) bool {
	if object.DeletionTimestamp != nil {
		return false
	}
	if id := resources.IDOf(object); id.IsDataKind() {
		return !t.owner.Controls(id, object)
	}
	isGenerated := object.Name == v1alpha1.GeneratedSecretName(t.addon.Name)
	return isGenerated && (resources.IsKept(object) || resources.IsHeldByRecord(object))
}

// purges reports whether the deletion of the addon may delete everything that was created under its name.
func (t temporaryAddon) purges(ctx context.Context) (bool, error) {
	if !t.addon.LeavesNothing() {
		return false, nil
	}
	onKeptData, err := t.isOnKeptData(ctx)
	if err != nil {
		return false, err
	}
	return !onKeptData, nil
}

// purge deletes what garbage collection does not: the PVCs, the values Secrets, the stored charts and any record.
func (t temporaryAddon) purge(ctx context.Context) error {
	kinds := append(resources.DataKinds(), resources.SecretKind, corev1.SchemeGroupVersion.WithKind("ConfigMap"))
	objects, err := resources.ListLive(ctx, t.live, client.ObjectKeyFromObject(t.addon), kinds...)
	if err != nil {
		return err
	}

	for _, object := range objects {
		if !t.isLeftover(object) {
			continue
		}
		kind := object.Kind
		unmodified := client.Preconditions{UID: &object.UID, ResourceVersion: &object.ResourceVersion}
		if err := t.writer.Delete(ctx, object, unmodified); client.IgnoreNotFound(err) != nil {
			return fmt.Errorf("delete a %s: %w", kind, err)
		}
	}
	return nil
}

func (t temporaryAddon) isLeftover(object *metav1.PartialObjectMetadata) bool {
	hasOtherOwner := len(withoutOwner(object.OwnerReferences, t.addon)) > 0 // such as the service of a binding
	if object.DeletionTimestamp != nil || hasOtherOwner || resources.IsKept(object) {
		return false
	}

	id := resources.IDOf(object)
	switch {
	case id.IsDataKind():
		return t.owner.Controls(id, object) || resources.IsRecoveredData(object)
	case object.GroupVersionKind() == resources.SecretKind:
		return resources.IsValuesSecret(object, t.addon.Name)
	}
	return charts.IsStored(object) || object.Name == v1alpha1.RecordName(t.addon.Name)
}
