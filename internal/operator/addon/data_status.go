package addon

import (
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/engine"
	"zaentrum.io/zae/internal/addon/plan"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/manifest"
)

// setOwned records the PVCs among objects, except those that await adoption, and which of the objects that were pending
// deletion still exist.
func (o *outcome) setOwned(a *v1alpha1.ZaentrumAddon, objects manifest.Set) {
	o.claims = []string{}
	var pending []manifest.ID
	for _, obj := range objects {
		id := obj.ID()
		if id.IsDataKind() && owner(a).Controls(id, obj.Unstructured()) {
			o.claims = append(o.claims, id.Name)
		}
		if slices.Contains(a.Status.PendingPrune, plan.Ref(id)) && !slices.Contains(pending, id) {
			pending = append(pending, id)
		}
	}
	slices.Sort(o.claims)
	o.claims = slices.Compact(o.claims)
	o.pendingPrune = dataFirst(pending)
}

// setKept records the PVCs that are kept data of the addon's name. It follows setOwned, because an apply takes some back.
// released are those that this reconcile has turned into kept data.
func (o *outcome) setKept(a *v1alpha1.ZaentrumAddon, observed *apply.Observation, released []manifest.ID) {
	kept := slices.Concat(observed.UnusedKept, released)
	for _, obj := range observed.Owned {
		if id := obj.ID(); owner(a).OriginOf(id, obj.Unstructured()).Kept && !slices.Contains(o.claims, id.Name) {
			kept = append(kept, id)
		}
	}

	o.keptData = nil
	for _, id := range kept {
		o.keptData = append(o.keptData, id.Name)
	}
	slices.Sort(o.keptData)
	o.keptData = slices.Compact(o.keptData)
	o.claims = slices.DeleteFunc(o.claims, func(name string) bool { return slices.Contains(o.keptData, name) })
}

// setObjects writes the PVCs and the objects that are pending deletion to the status, if the reconcile observed them.
func (o *outcome) setObjects(s *v1alpha1.ZaentrumAddonStatus) {
	if o.claims != nil {
		s.VolumeClaims = o.claims
		s.KeptVolumeClaims = o.keptData
		s.PendingPrune = o.pendingPrune
	}
}

func dataFirst(ids []manifest.ID) []v1alpha1.ObjectRef {
	var data, others []v1alpha1.ObjectRef
	for _, id := range ids {
		if id.IsDataKind() {
			data = append(data, plan.Ref(id))
		} else {
			others = append(others, plan.Ref(id))
		}
	}
	return append(data, others...)
}

// pendingPruneNote names the obsolete objects that await deletion, and then the PVCs that are kept instead.
func (o *outcome) pendingPruneNote(a *v1alpha1.ZaentrumAddon) (note string) {
	protected := plan.ProtectedAmong(a, o.pendingPrune)
	var names []string
	for _, ref := range o.pendingPrune {
		if !slices.Contains(protected, ref) {
			names = append(names, ref.String())
		}
	}

	if len(names) > 0 {
		note += "; pending deletion: " + fault.JoinFirst(names)
	}
	if unused := slices.Concat(protected, plan.ClaimRefs(o.keptData)); len(unused) > 0 {
		note += "; " + plan.DescribeProtected(a.Namespace, unused)
	}
	return note
}

// terminatingData describes the first desired PVC that is being deleted and how to save its volume, or returns "".
// Kubernetes cannot cancel a deletion, and only delays it while a pod uses the PVC.
func terminatingData(p *engine.Previewed) string {
	for _, id := range p.Observed.Terminating {
		if _, desired := p.Objects.Find(id); !desired || !id.IsDataKind() {
			continue
		}
		message := id.String() + " is being deleted, and is replaced by an empty one as soon as no pod uses it"
		claim, _ := p.Observed.Owned.Find(id)
		if volume, _, _ := unstructured.NestedString(claim.Tree, "spec", "volumeName"); volume != "" {
			message += fmt.Sprintf(`; to save the volume, do not restart the pods until you have copied the data or run: `+
				`kubectl patch pv %s -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'`, volume)
		}
		return message
	}
	return ""
}
