package service

import (
	"cmp"
	"context"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	services "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/serviceplan"
)

const (
	// backupGrace is how long after its scheduled time a backup may finish. The alert ZaeBackupOverdue has the same value.
	backupGrace = 6 * time.Hour
	// backupPoll is how often the cause of a failure is checked again.
	backupPoll = time.Minute
)

// reconcileBackups runs after the Cluster has been applied and checked, with the result of those steps, and returns the
// new result. A problem with backups only sets the BackedUp condition, unless it keeps the database from starting.
func (p *pass) reconcileBackups(ctx context.Context, result error) error {
	if !serviceplan.BacksUp(p.svc) {
		p.svc.Status.Backup = nil
		meta.RemoveStatusCondition(&p.svc.Status.Conditions, services.ConditionBackedUp)
	}
	if !serviceplan.HoldsBackupPlugin(p.svc) || len(serviceplan.Desired(p.svc)) == 0 || isStale(result) {
		return result
	}
	cluster, err := p.getObject(ctx, serviceplan.Primary(p.svc))
	if cluster == nil || !p.owns(cluster) || cluster.GetDeletionTimestamp() != nil {
		return cmp.Or(result, err)
	}
	if clearStop(cluster) { // its deletion was called off
		err := p.updateObject(ctx, cluster)
		return cmp.Or[error](err, result, waiting("DatastoreNotReady", "restarting Cluster/%s", cluster.GetName()))
	}
	archive := archiveOf(cluster)
	if serviceplan.BacksUp(p.svc) && archive != "" {
		if err := p.backUp(ctx, cluster, archive, result == nil && !serviceplan.Restoring(p.svc)); err != nil {
			return err
		}
	}
	if serviceplan.Restoring(p.svc) {
		return p.followRestore(ctx, cluster, result)
	}
	if result != nil {
		return result
	}
	if err := p.pruneBackupObjects(ctx, cluster.GetName(), archive); err != nil {
		return err
	}
	if record := p.svc.Status.Applied; !serviceplan.BacksUp(p.svc) && len(record.Orphans) == 0 {
		record.Capabilities = slices.DeleteFunc(record.Capabilities, func(id string) bool { return id == serviceplan.BackupPlugin })
	}
	return nil
}

// backUp maintains the objects for the Cluster's archive, and reports its state.
func (p *pass) backUp(ctx context.Context, cluster *unstructured.Unstructured, name string, ready bool) error {
	status := cmp.Or(p.svc.Status.Backup, &services.BackupStatus{})
	if status.Archive != name {
		if err := p.closeReplacedArchive(ctx, status.Archive, cluster.GetName()); err != nil {
			return err
		}
		status = &services.BackupStatus{Archive: name, Request: status.Request}
	}
	p.svc.Status.Backup = status
	schedule, err := p.applyBackupObjects(ctx, cluster, name, ready)
	archive, recordErr := p.recordArchive(ctx, cluster, name)
	if recordErr == nil {
		status.RecoveryWindow = archive.Status.RecoveryWindow
		due, invalid := serviceplan.NextBackup(p.svc.Spec.Backup, *cmp.Or(status.LastSuccessfulAt, &archive.CreationTimestamp))
		if status.DueAt = nil; invalid == nil {
			status.DueAt = &due
		} else {
			err = rejected(invalid)
		}
	}
	if err = cmp.Or(err, recordErr); err == nil && schedule != nil {
		err = p.startBackup(ctx, cluster, schedule, archive.Status.Backups)
	}
	if isStale(err) {
		return err
	}
	if err == nil {
		err = p.checkBackups(ctx, cluster, archive.Status.Backups)
	}
	p.reportBackups(err)
	return nil
}

// applyBackupObjects returns the ScheduledBackup, or nil while the Cluster's pods do not run the plugin yet.
func (p *pass) applyBackupObjects(ctx context.Context, cluster *unstructured.Unstructured, archive string, ready bool) (*unstructured.Unstructured, error) {
	b := p.svc.Spec.Backup
	// If a new destination could not be applied to the Cluster, the old archive must not move there.
	if !p.archiveMatchesSpec(cluster) {
		return nil, waiting(services.ReasonNoBackupYet, "the new backup settings are not in effect yet")
	}
	store, err := p.objectStoreSpec(ctx, b.ObjectStorage)
	if err != nil {
		return nil, err
	}
	store["retentionPolicy"] = b.Retention
	if _, err := p.applyBackupObject(ctx, cluster, serviceplan.KindObjectStore, archive, store); err != nil {
		return nil, err
	}
	if !ready {
		return p.getObject(ctx, services.ObjectReference{Kind: serviceplan.KindScheduledBackup, Name: archive})
	}
	spec := backupSpec(cluster.GetName())
	spec["schedule"], spec["backupOwnerReference"] = serviceplan.OperatorSchedule(b), "self"
	return p.applyBackupObject(ctx, cluster, serviceplan.KindScheduledBackup, archive, spec)
}

// startBackup starts a backup outside the schedule: on request, for a new archive, and to retry a failed one.
func (p *pass) startBackup(ctx context.Context, cluster, schedule *unstructured.Unstructured, runs []services.BackupRun) error {
	status, request := p.svc.Status.Backup, p.svc.Annotations[services.AnnotationBackupRequest]
	name := status.Archive + "-" + p.Now().UTC().Format(compactTime)
	if request != "" && request != status.Request {
		name = serviceplan.RequestedBackup(status.Archive, request)
	} else if at, needed := nextAttempt(runs); !needed || archivingFails(cluster) {
		return nil
	} else if wait := at.Sub(p.Now()); wait > 0 {
		p.requeueWithin(wait)
		return nil
	}
	backup := newDependent(schedule, serviceplan.KindBackup, name, backupSpec(cluster.GetName()))
	backup.SetLabels(map[string]string{labelCluster: cluster.GetName()})
	p.track(serviceplan.KindBackup, name)
	if _, err := p.resource(serviceplan.KindBackup).Create(ctx, backup, metav1.CreateOptions{FieldManager: LeaderElectionID}); client.IgnoreAlreadyExists(err) != nil {
		return err
	}
	status.Request = request
	return nil
}

// nextAttempt returns when to start a backup if there is none or the latest one failed. runs is newest first. The delay
// grows from one minute to about four hours.
func nextAttempt(runs []services.BackupRun) (at time.Time, needed bool) {
	failures := slices.IndexFunc(runs, func(r services.BackupRun) bool { return r.Phase != services.BackupFailed })
	switch {
	case len(runs) == 0:
		return time.Time{}, true
	case failures == 0, slices.ContainsFunc(runs, func(r services.BackupRun) bool { return !finished(r) }):
		return time.Time{}, false
	case failures < 0:
		failures = len(runs)
	}
	failedAt := cmp.Or(runs[0].CompletedAt, &runs[0].StartedAt)
	return failedAt.Add(time.Minute << (2 * (min(failures, keptFailures) - 1))), true
}

func finished(r services.BackupRun) bool {
	return r.Phase == services.BackupCompleted || r.Phase == services.BackupFailed
}

// checkBackups returns the reason why the database is not backed up, or nil.
func (p *pass) checkBackups(ctx context.Context, cluster *unstructured.Unstructured, runs []services.BackupRun) error {
	status := p.svc.Status.Backup
	message := stringAt(upstreamCondition(cluster, "ContinuousArchiving"), "message")
	// When backups are turned on, archiving fails until the pods have been replaced.
	enabling := status.LastSuccessfulAt == nil && findBackupCause(message) == causeNoPlugin
	if archivingFails(cluster) && !enabling {
		p.requeueWithin(backupPoll)
		cause := p.diagnoseBackup(ctx, message, stringAt(cluster.Object, "status.currentPrimary"), p.Now().Add(-5*time.Minute), barmanSidecar)
		return blocked(services.ReasonArchivingFailed, "WAL archiving fails, so WAL accumulates on the volume: %s", cause)
	}
	if i := slices.IndexFunc(runs, finished); i >= 0 && runs[i].Phase == services.BackupFailed {
		return blocked(services.ReasonBackupFailed, "the latest backup failed: %s", runs[i].Message)
	}
	left := status.DueAt.Add(backupGrace).Sub(p.Now())
	if left <= 0 {
		return blocked(services.ReasonBackupOverdue, "the backup that was due at %s has not finished", status.DueAt.UTC().Format(time.RFC3339))
	}
	p.requeueWithin(left)
	if status.LastSuccessfulAt == nil {
		return waiting(services.ReasonNoBackupYet, "the first backup has not finished")
	}
	return nil
}

func (p *pass) reportBackups(problem error) {
	if problem == nil {
		p.setCondition(services.ConditionBackedUp, true, services.ReasonBackupSucceeded, "")
		return
	}
	e := classify(problem)
	if e.cause != nil {
		p.requeueWithin(rolloutPoll)
	}
	if p.setCondition(services.ConditionBackedUp, false, e.reason, e.message) && e.reason != services.ReasonNoBackupYet {
		p.event(corev1.EventTypeWarning, e.reason, "backup", e.message)
	}
}
