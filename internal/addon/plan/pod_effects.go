package plan

import (
	"slices"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/values"
)

// addPodEffects reports the Deployments whose pods all stop.
func addPodEffects(p *v1alpha1.Plan, changes []Change, desired manifest.Set) {
	for _, o := range desired {
		ref := Ref(o.ID())
		hasNoPods := values.At[any](o.Tree, "spec", "replicas") == int64(0) || slices.Contains(p.Changes.Added, ref)
		if ref.Kind != "Deployment" || hasNoPods {
			continue
		}
		id, _ := effectOf(changeOf(changes, ref), o.UsesRecreate())
		if id == v1alpha1.DetailRollout && o.UsesRecreate() {
			AddEffect(p, v1alpha1.DetailPodsStopped, ref, "stops until its new pods are ready (strategy Recreate)")
		}
	}
}

// changeOf returns the zero value if an object does not change.
func changeOf(changes []Change, ref v1alpha1.ObjectRef) Change {
	i := slices.IndexFunc(changes, func(ch Change) bool { return ch.Ref == ref })
	if i < 0 {
		return Change{}
	}
	return changes[i]
}
