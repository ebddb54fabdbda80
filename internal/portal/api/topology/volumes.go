package topology

import (
	"slices"

	corev1 "k8s.io/api/core/v1"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/plan"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/portal/api/logs"
)

// volumes returns an addon's PVCs, sorted by name. The API server may not read PVCs, so their states follow from the
// status and the pods.
func volumes(addon *v1alpha1.ZaentrumAddon, pods []logs.ControlledPod, podsKnown bool) []apitype.TopologyVolume {
	kept := claimNames(plan.UnusedClaims(addon))
	pruned := claimNames(addon.Status.PendingPrune)
	names := slices.Concat(addon.Status.VolumeClaims, kept, pruned)
	slices.Sort(names)

	all := []apitype.TopologyVolume{}
	for _, name := range slices.Compact(names) {
		volume := usageOf(name, pods)
		switch {
		case slices.Contains(kept, name):
			volume.State = apitype.VolumeKept
		case slices.Contains(pruned, name):
			volume.State = apitype.VolumePendingDeletion
		case !podsKnown:
			volume.State = apitype.VolumeDeployed
		}
		all = append(all, volume)
	}
	return all
}

func claimNames(objects []v1alpha1.ObjectRef) []string {
	var names []string
	for _, o := range objects {
		if o.Kind == "PersistentVolumeClaim" {
			names = append(names, o.Name)
		}
	}
	return names
}

// usageOf describes a PVC by the pods that mount it.
func usageOf(claim string, pods []logs.ControlledPod) apitype.TopologyVolume {
	volume := apitype.TopologyVolume{Name: claim, State: apitype.VolumeUnused}
	isClaim := func(v corev1.Volume) bool {
		return v.PersistentVolumeClaim != nil && v.PersistentVolumeClaim.ClaimName == claim
	}
	for _, p := range pods {
		if object.HasExited(p.Pod) || !slices.ContainsFunc(p.Spec.Volumes, isClaim) {
			continue
		}
		volume.UsedBy = append(volume.UsedBy, p.Workload)
		if p.Status.Phase == corev1.PodRunning {
			volume.State = apitype.VolumeInUse
		} else if volume.State == apitype.VolumeUnused {
			volume.State = apitype.VolumeWaiting
		}
	}
	slices.Sort(volume.UsedBy)
	volume.UsedBy = slices.Compact(volume.UsedBy)
	return volume
}
