package install

import (
	"context"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/internal/portal/store"
)

// volumeState describes whether two pods can use the SQLite volume at once.
type volumeState int

const (
	volumeExclusive volumeState = iota // they cannot, or that is unknown
	volumeUnbound
	volumePinned // they can, and both would run on one node
)

func (in *installation) sqliteVolume(ctx context.Context) (volumeState, error) {
	var claim corev1.PersistentVolumeClaim
	if err := in.getLocal(ctx, store.SQLiteClaim, &claim); err != nil {
		return volumeExclusive, ignoreForbidden(err)
	}
	if claim.Status.Phase != corev1.ClaimBound {
		return volumeUnbound, nil
	}
	if slices.Contains(claim.Spec.AccessModes, corev1.ReadWriteOncePod) {
		return volumeExclusive, nil
	}

	var volume corev1.PersistentVolume
	if err := in.Kube.Get(ctx, client.ObjectKey{Name: claim.Spec.VolumeName}, &volume); err != nil {
		return volumeExclusive, ignoreForbidden(ignoreAbsent(err))
	}
	if !namesOneHost(volume.Spec.NodeAffinity) {
		return volumeExclusive, nil
	}

	if err := in.tryReadingRoom(ctx); err != nil {
		return volumeExclusive, ignoreForbidden(err)
	}
	return volumePinned, nil
}

// tryReadingRoom tries the reads of blockedByOldPod. Without them, a rollout that has no room would never finish.
func (in *installation) tryReadingRoom(ctx context.Context) error {
	for _, into := range []client.ObjectList{&corev1.PodList{}, &corev1.ResourceQuotaList{}} {
		if err := in.Kube.List(ctx, into, client.InNamespace(in.Namespace), client.Limit(1)); err != nil {
			return err
		}
	}

	anyNode := client.ObjectKey{Name: apiName} // authorization precedes the lookup
	return client.IgnoreNotFound(in.Kube.Get(ctx, anyNode, &corev1.Node{}))
}

// namesOneHost reports whether all terms, which are alternatives, require the same hostname.
func namesOneHost(affinity *corev1.VolumeNodeAffinity) bool {
	if affinity == nil || affinity.Required == nil {
		return false
	}

	hosts := sets.New[string]()
	for _, term := range affinity.Required.NodeSelectorTerms {
		i := slices.IndexFunc(term.MatchExpressions, func(r corev1.NodeSelectorRequirement) bool {
			return r.Key == corev1.LabelHostname && r.Operator == corev1.NodeSelectorOpIn
		})
		if i < 0 {
			return false
		}
		hosts.Insert(term.MatchExpressions[i].Values...)
	}
	return hosts.Len() == 1
}
