package service

import (
	"context"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"

	services "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/serviceplan"
)

// recoveryJob is the role of CloudNativePG's restore Job, and the name of its container.
const recoveryJob = "full-recovery"

// chooseRestore returns the restore that a Cluster bootstraps with, or nil. A service is restored only once: a later
// Cluster must not silently start from outdated data.
func (p *pass) chooseRestore(ctx context.Context, live *unstructured.Unstructured) (*services.RestoreStatus, error) {
	if !serviceplan.Restoring(p.svc) {
		return nil, nil
	}
	spec, status := p.svc.Spec.Restore, &p.svc.Status
	if status.Restore == nil {
		status.Restore = &services.RestoreStatus{Archive: spec.Archive, Time: spec.Time}
	}
	switch {
	case live != nil && stringAt(live.Object, "spec.bootstrap.recovery.source") == restoreSource:
		return status.Restore, nil
	case live != nil: // the service was recreated without its status, after the restore
		status.Restore.CompletedAt = new(live.GetCreationTimestamp())
		return nil, nil
	case spec == nil: // removed before it began
		status.Restore = nil
		return nil, nil
	}
	_, err := p.objectStoreSpec(ctx, spec.ObjectStorage)
	return status.Restore, err
}

// followRestore gives the Cluster access to the archive, and replaces result with the state of the restore.
func (p *pass) followRestore(ctx context.Context, cluster *unstructured.Unstructured, result error) error {
	status := p.svc.Status.Restore
	if status == nil {
		return result
	}
	if result == nil {
		status.CompletedAt = &metav1.Time{Time: p.Now()}
		p.event(corev1.EventTypeNormal, "Restored", "", "Restored from archive "+status.Archive)
		p.requeueWithin(batchDelay)
		// The next pass removes the archive from the Cluster's spec, which can restart PostgreSQL.
		return waiting("Restoring", "restored from archive %s; detaching the database from it", status.Archive)
	}
	if spec := p.svc.Spec.Restore; spec != nil {
		store, err := p.objectStoreSpec(ctx, spec.ObjectStorage) // without a retention policy, so it deletes nothing
		if err != nil {
			return err
		}
		if _, err := p.applyBackupObject(ctx, cluster, serviceplan.KindObjectStore, restoreStoreName(cluster.GetName()), store); err != nil {
			return err
		}
	}
	pods, err := p.listPods(ctx, labels.Set{labelCluster: cluster.GetName(), "cnpg.io/jobRole": recoveryJob})
	if err != nil {
		return err
	}
	slices.SortFunc(pods, func(a, b corev1.Pod) int { return b.CreationTimestamp.Compare(a.CreationTimestamp.Time) })
	last := slices.IndexFunc(pods, func(pod corev1.Pod) bool { return pod.Status.Phase == corev1.PodFailed })
	if last < 0 || pods[0].Status.Phase == corev1.PodSucceeded {
		return result
	}
	p.requeueWithin(backupPoll / 4)
	cause := p.diagnoseBackup(ctx, "", pods[last].Name, pods[last].CreationTimestamp.Time, recoveryJob, barmanSidecar)
	if last > 0 && cause != causeNoBackup && cause != causeTargetNotReached {
		return waiting("Restoring", "retrying the restore from archive %s after a failure: %s", status.Archive, cause)
	}
	return blocked("RestoreFailed", "cannot restore from archive %s: %s; to start over, delete this service and create it again", status.Archive, cause)
}

// trustsRestoreSource reports whether a pod mounts the CA of the archive that its Cluster was restored from.
// CloudNativePG replaces such a pod once the Cluster no longer names that archive.
func trustsRestoreSource(pod *corev1.Pod, cluster string) bool {
	ofSource := func(item corev1.KeyToPath) bool { return strings.HasPrefix(item.Path, restoreStoreName(cluster)+"/") }
	return slices.ContainsFunc(pod.Spec.Volumes, func(volume corev1.Volume) bool {
		return volume.Projected != nil && slices.ContainsFunc(volume.Projected.Sources, func(source corev1.VolumeProjection) bool {
			return source.Secret != nil && slices.ContainsFunc(source.Secret.Items, ofSource)
		})
	})
}
