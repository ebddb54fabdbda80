package plan

import (
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/values"
)

const kindClaim = "PersistentVolumeClaim"

// volumes returns the sizes of the rendered PVCs. It skips a size that is not a string, because only strings are redacted.
func volumes(desired manifest.Set) (all []v1alpha1.PlanVolume) {
	for _, o := range desired {
		size, isString := values.At[any](o.Tree, "spec", "resources", "requests", "storage").(string)
		if isString && o.ID().Kind == kindClaim {
			all = append(all, v1alpha1.PlanVolume{Name: o.ID().Name, Size: size})
		}
	}
	return all
}

// volumeText is empty unless o is a PVC of known size.
func volumeText(all []v1alpha1.PlanVolume, o v1alpha1.ObjectRef) string {
	for _, volume := range all {
		if o.Kind == kindClaim && o.Name == volume.Name {
			return "size " + volume.Size
		}
	}
	return ""
}
