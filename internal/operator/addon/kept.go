package addon

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/route"
	"zaentrum.io/zae/internal/operator/addon/kept"
	"zaentrum.io/zae/internal/operator/addon/redaction"
	"zaentrum.io/zae/internal/operator/addon/resources"
)

// listKept answers a preview with spec.listKept. The operator does this because the API server may not read Secrets.
func (r *reconciler) listKept(ctx context.Context, namespace string) (v1alpha1.PreviewStatus, error) {
	status := v1alpha1.PreviewStatus{Phase: v1alpha1.PhasePlanned}
	snapshot := resources.NewSnapshot(r.live, r.client, namespace)
	candidates, err := r.listKeptCandidates(ctx, namespace)
	if err != nil {
		return status, err
	}
	for i := range candidates {
		object, err := r.describeKept(ctx, snapshot, &candidates[i])
		if err != nil {
			return status, err
		}
		if object != nil {
			status.Kept = append(status.Kept, *object)
		}
	}
	slices.SortStableFunc(status.Kept, func(a, b v1alpha1.KeptObject) int { return cmp.Compare(a.Addon, b.Addon) })
	err = addRecorded(ctx, snapshot, namespace, status.Kept)
	return status, err
}

// listKeptCandidates returns the PVCs of all addons, and the metadata of the Secrets that outlive theirs. It reads from
// the API server, so that the list reflects a removal that has just finished.
func (r *reconciler) listKeptCandidates(ctx context.Context, namespace string) (found []unstructured.Unstructured, _ error) {
	selector := []client.ListOption{client.InNamespace(namespace), client.HasLabels{v1alpha1.LabelAddon}}
	for _, gvk := range resources.DataKinds() {
		var list unstructured.UnstructuredList
		list.SetGroupVersionKind(gvk.GroupVersion().WithKind(gvk.Kind + "List"))
		if err := r.live.List(ctx, &list, selector...); err != nil {
			return nil, err
		}
		found = append(found, list.Items...)
	}

	var secrets metav1.PartialObjectMetadataList
	secrets.SetGroupVersionKind(resources.SecretKind.GroupVersion().WithKind("SecretList"))
	if err := r.live.List(ctx, &secrets, selector...); err != nil {
		return nil, err
	}
	for i := range secrets.Items {
		metadata := &secrets.Items[i]
		if !resources.IsKept(metadata) && !resources.IsHeldByRecord(metadata) {
			continue
		}
		tree, err := runtime.DefaultUnstructuredConverter.ToUnstructured(metadata)
		if err != nil {
			return nil, err
		}
		secret := unstructured.Unstructured{Object: tree}
		secret.SetGroupVersionKind(resources.SecretKind)
		found = append(found, secret)
	}
	return found, nil
}

// addonOrName returns an addon with only a name if it does not exist.
func addonOrName(ctx context.Context, from client.Reader, key client.ObjectKey) (*v1alpha1.ZaentrumAddon, error) {
	addon := &v1alpha1.ZaentrumAddon{}
	err := from.Get(ctx, key, addon)
	if apierrors.IsNotFound(err) {
		return &v1alpha1.ZaentrumAddon{Namespace: key.Namespace, Name: key.Name}, nil
	}
	return addon, err
}

// addRecorded adds what their addons' records know to kept objects, which are sorted by addon.
func addRecorded(ctx context.Context, snapshot client.Reader, namespace string, objects []v1alpha1.KeptObject) (err error) {
	var recorded v1alpha1.KeptObject
	for i := range objects {
		object := &objects[i]
		if i == 0 || objects[i-1].Addon != object.Addon {
			recorded, err = describeRecord(ctx, snapshot, client.ObjectKey{Namespace: namespace, Name: object.Addon})
			if err != nil {
				return err
			}
		}
		object.Access = recorded.Access
		object.ChartName = recorded.ChartName
		object.Version = recorded.Version
		object.OnlySecrets = recorded.OnlySecrets
	}
	return nil
}

// describeRecord returns the fields that all kept objects of an addon share.
func describeRecord(ctx context.Context, snapshot client.Reader, addon client.ObjectKey) (out v1alpha1.KeptObject, _ error) {
	record, err := kept.Find(ctx, snapshot, addon)
	_, invalid := errors.AsType[*kept.InvalidError](err) // the next plan reports that
	if err != nil && !invalid {
		return out, err
	}
	if record == nil {
		return out, nil
	}

	if record.Route.Isolated() {
		out.Access = route.DescribeAccess(record.Route) + route.DescribeOpenings(record.Route)
	}
	if record.Revision != nil {
		out.ChartName = record.Revision.ChartName
	}
	if record.Revision != nil && !record.Revision.ValuesLeftOut {
		out.Version = record.Revision.Version
	}

	current, err := addonOrName(ctx, snapshot, addon)
	if err != nil {
		return out, err
	}
	if current.UID != "" {
		return out, nil
	}
	out.OnlySecrets, err = record.OnlySecretsRemain(ctx, snapshot, addon)
	return out, err
}

// describeKept returns nil unless a removed addon left the object, and no addon uses it again.
func (r *reconciler) describeKept(ctx context.Context, snapshot client.Reader, u *unstructured.Unstructured) (*v1alpha1.KeptObject, error) {
	key := client.ObjectKey{Namespace: u.GetNamespace(), Name: u.GetLabels()[v1alpha1.LabelAddon]}
	if key.Name == "" || u.GetDeletionTimestamp() != nil {
		return nil, nil
	}

	a, err := addonOrName(ctx, snapshot, key)
	if err != nil {
		return nil, err
	}

	id := resources.IDOf(resources.MetadataOf(u))
	origin := owner(a).OriginOf(id, u)
	leftData := id.IsDataKind() && (origin.Kept || origin.Restored)
	leftValues := !id.IsDataKind() && resources.IsValuesSecret(u, a.Name) && (a.UID == "" || !references(a, id.Name))
	if !leftData && !leftValues {
		return nil, nil
	}

	known := redaction.For(a, redaction.Derived{})
	if err := known.AddValuesSecrets(ctx, r.client, key); err != nil {
		return nil, err
	}

	size, _, _ := unstructured.NestedString(u.Object, "spec", "resources", "requests", "storage")
	var inputs []string
	_ = json.Unmarshal([]byte(u.GetAnnotations()[v1alpha1.AnnotationKeptInputs]), &inputs) // only a hint

	var keptFor []string
	if resources.IsHeldByRecord(u) && !resources.IsKept(u) {
		keptFor, err = kept.DatastoreNames(ctx, snapshot, key)
		if err != nil {
			return nil, err
		}
	}

	return &v1alpha1.KeptObject{
		Addon:         a.Name,
		Kind:          id.Kind,
		Name:          known.Redactor().Line(id.Name),
		Namespace:     key.Namespace,
		Size:          size,
		Inputs:        inputs,
		NeedsAdoption: leftData && origin.Restored,
		KeptFor:       keptFor,
		Installed:     a.Status.LastAppliedChart != nil && a.DeletionTimestamp == nil,
		CreatedAt:     u.GetCreationTimestamp(),
	}, nil
}

// deployedInputs returns the value of AnnotationKeptInputs for a values Secret, or "" if the deployed revision reads
// no input from it.
func deployedInputs(a *v1alpha1.ZaentrumAddon, secret string) string {
	sources := a.Spec.ValuesFrom
	if len(a.Status.History) > 0 {
		sources = a.Status.History[0].ValuesFrom
	}
	var paths []string
	for _, src := range sources {
		isInput := src.TargetPath != "" && src.ValuesKey == src.TargetPath
		if isInput && src.Kind == v1alpha1.ValuesFromSecret && src.Name == secret {
			paths = append(paths, src.TargetPath)
		}
	}
	if len(paths) == 0 {
		return ""
	}
	encoded, _ := json.Marshal(paths) // cannot fail
	return string(encoded)
}
