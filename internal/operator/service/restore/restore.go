// Package restore fills a new PostgreSQL database from an archive.
package restore

import (
	"context"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"

	services "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/operator/service/backup"
	"zaentrum.io/zae/internal/operator/service/pending"
	"zaentrum.io/zae/internal/operator/service/scope"
	"zaentrum.io/zae/internal/operator/service/upstream"
	"zaentrum.io/zae/internal/serviceplan"
)

// Restorer runs the restore of one service.
type Restorer struct{ backup.Manager }

// recoveryJob is the role of CloudNativePG's restore Job, and the name of its container.
const recoveryJob = "full-recovery"

// Choose returns the restore that a Cluster bootstraps with, or nil. A service is restored only once: a later
// Cluster must not silently start from outdated data.
func (p Restorer) Choose(ctx context.Context, live *unstructured.Unstructured) (*services.RestoreStatus, error) {
	if !serviceplan.Restoring(p.Service) {
		return nil, nil
	}
	spec, status := p.Service.Spec.Restore, &p.Service.Status
	if status.Restore == nil {
		status.Restore = &services.RestoreStatus{Archive: spec.Archive, Time: spec.Time}
	}
	switch {
	case live != nil && upstream.StringAt(live.Object, "spec.bootstrap.recovery.source") == Source:
		return status.Restore, nil
	case live != nil: // the service was recreated without its status, after the restore
		status.Restore.CompletedAt = new(live.GetCreationTimestamp())
		return nil, nil
	case spec == nil: // removed before it began
		status.Restore = nil
		return nil, nil
	}
	_, err := p.ObjectStoreSpec(ctx, spec.ObjectStorage)
	return status.Restore, err
}

// Follow gives the Cluster access to the archive, and replaces result with the state of the restore.
func (p Restorer) Follow(ctx context.Context, cluster *unstructured.Unstructured, result error) error {
	status := p.Service.Status.Restore
	if status == nil {
		return result
	}
	if result == nil {
		status.CompletedAt = &metav1.Time{Time: p.Now()}
		p.Event(corev1.EventTypeNormal, "Restored", "", "Restored from archive "+status.Archive)
		p.RequeueWithin(scope.BatchDelay)
		// The next pass removes the archive from the Cluster's spec, which can restart PostgreSQL.
		return pending.Waiting("Restoring", "restored from archive %s; detaching the database from it", status.Archive)
	}
	if spec := p.Service.Spec.Restore; spec != nil {
		store, err := p.ObjectStoreSpec(ctx, spec.ObjectStorage) // without a retention policy, so it deletes nothing
		if err != nil {
			return err
		}
		if _, err := p.Apply(ctx, cluster, serviceplan.KindObjectStore, restoreStoreName(cluster.GetName()), store); err != nil {
			return err
		}
	}
	pods, err := p.ListPods(ctx, labels.Set{upstream.LabelCluster: cluster.GetName(), "cnpg.io/jobRole": recoveryJob})
	if err != nil {
		return err
	}
	slices.SortFunc(pods, func(a, b corev1.Pod) int { return b.CreationTimestamp.Compare(a.CreationTimestamp.Time) })
	last := slices.IndexFunc(pods, func(pod corev1.Pod) bool { return pod.Status.Phase == corev1.PodFailed })
	if last < 0 || pods[0].Status.Phase == corev1.PodSucceeded {
		return result
	}
	p.RequeueWithin(15 * time.Second)
	cause := p.Diagnose(ctx, "", pods[last].Name, pods[last].CreationTimestamp.Time, recoveryJob, backup.Sidecar)
	if last > 0 && cause != backup.CauseNoBackup && cause != backup.CauseTargetNotReached {
		return pending.Waiting("Restoring", "retrying the restore from archive %s after a failure: %s", status.Archive, cause)
	}
	return pending.Blocked("RestoreFailed", "cannot restore from archive %s: %s; to start over, delete this service and create it again", status.Archive, cause)
}
