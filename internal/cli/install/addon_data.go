package install

import (
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/manifest"
)

// findAddonData finds the PVCs that the operator deletes with r.addons, and reports those that it keeps.
func (r *removal) findAddonData(ctx context.Context) error {
	if len(r.addons) == 0 {
		return nil
	}
	pvcs, err := list(ctx, r.Kube, corev1.SchemeGroupVersion.WithKind(kindPVC), client.InNamespace(r.Namespace))
	if err != nil {
		return err
	}
	for _, o := range r.addons {
		var addon v1alpha1.ZaentrumAddon
		if err := runtime.DefaultUnstructuredConverter.FromUnstructured(o.Tree, &addon); err != nil {
			return fmt.Errorf("%s: %w", o.QualifiedID(), err)
		}
		for _, pvc := range pvcs {
			switch {
			case !usesPVC(&addon, pvc):
			case addon.KeepsData():
				r.keep("PVC "+pvc.ID().Name, pvc.QualifiedID().String(), fmt.Sprintf("%s, because addon %s has %s", pvc.QualifiedID(), addon.Name, v1alpha1.AnnotationKeepData))
			default:
				r.indirectData = append(r.indirectData, pvc)
			}
		}
	}
	return nil
}

// usesPVC also checks the owner annotation, because the status omits the PVCs of an unfinished upgrade.
func usesPVC(addon *v1alpha1.ZaentrumAddon, pvc manifest.Object) bool {
	name := pvc.ID().Name
	return slices.Contains(addon.Status.VolumeClaims, name) || pvc.Unstructured().GetAnnotations()[v1alpha1.AnnotationOwner] == string(addon.UID)+"/"+name
}
