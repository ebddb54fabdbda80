package archive

import (
	"cmp"
	"context"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/operator/service/pending"
	"zaentrum.io/zae/internal/operator/service/scope"
	"zaentrum.io/zae/internal/operator/service/upstream"
	"zaentrum.io/zae/internal/service/serviceplan"
)

const (
	// backupGrace is how long after its scheduled time a backup may finish. The alert ZaeBackupOverdue has the same value.
	backupGrace = 6 * time.Hour
	// backupPoll is how often the cause of a failure is checked again.
	backupPoll = time.Minute
)

// Reconcile maintains the objects for the Cluster's archive, and reports its state.
func (p Manager) Reconcile(ctx context.Context, cluster *unstructured.Unstructured, name string, ready bool) error {
	status := cmp.Or(p.Service.Status.Backup, &servicesv1.BackupStatus{})
	if status.Archive != name {
		if err := p.closeReplacedArchive(ctx, status.Archive, cluster.GetName()); err != nil {
			return err
		}
		status = &servicesv1.BackupStatus{Archive: name, Request: status.Request}
	}
	p.Service.Status.Backup = status
	err := p.syncBackups(ctx, cluster, name, ready)
	if pending.IsStale(err) {
		return err
	}
	p.reportBackups(err)
	return nil
}

// syncBackups records the archive even if its objects cannot be applied, so that the status keeps its recovery window.
func (p Manager) syncBackups(ctx context.Context, cluster *unstructured.Unstructured, name string, ready bool) error {
	schedule, applyErr := p.applyBackupObjects(ctx, cluster, name, ready)
	archive, err := p.recordArchive(ctx, cluster, name)
	if err != nil {
		if applyErr != nil {
			return applyErr
		}
		return err
	}
	status := p.Service.Status.Backup
	status.RecoveryWindow = archive.Status.RecoveryWindow
	status.DueAt = nil
	due, err := serviceplan.NextBackup(p.Service.Spec.Backup, *cmp.Or(status.LastSuccessfulAt, &archive.CreationTimestamp))
	if err != nil {
		return pending.Rejected(err)
	}
	status.DueAt = &due
	if applyErr != nil {
		return applyErr
	}
	return p.advance(ctx, cluster, schedule, archive.Status.Backups)
}

// applyBackupObjects returns the ScheduledBackup, or nil while the Cluster's pods do not run the plugin yet.
func (p Manager) applyBackupObjects(ctx context.Context, cluster *unstructured.Unstructured, archive string, ready bool) (*unstructured.Unstructured, error) {
	b := p.Service.Spec.Backup
	// If a new destination could not be applied to the Cluster, the old archive must not move there.
	if !p.archiveMatchesSpec(cluster) {
		return nil, pending.Waiting(servicesv1.ReasonNoBackupYet, "the new backup settings are not in effect yet")
	}
	if err := p.applyStore(ctx, cluster, archive); err != nil {
		return nil, err
	}
	if !ready {
		return p.GetObject(ctx, servicesv1.ObjectReference{Kind: serviceplan.KindScheduledBackup, Name: archive})
	}
	spec := backupSpec(cluster.GetName())
	spec["schedule"] = serviceplan.OperatorSchedule(b)
	spec["backupOwnerReference"] = "self"
	return p.Apply(ctx, cluster, serviceplan.KindScheduledBackup, archive, spec)
}

// applyStore applies the archive's ObjectStore, and warns if that shortens its retention.
func (p Manager) applyStore(ctx context.Context, cluster *unstructured.Unstructured, archive string) error {
	b := p.Service.Spec.Backup
	store, err := p.ObjectStoreSpec(ctx, b.ObjectStorage)
	if err != nil {
		return err
	}
	store["retentionPolicy"] = b.Retention
	before, err := p.GetObject(ctx, servicesv1.ObjectReference{Kind: serviceplan.KindObjectStore, Name: archive})
	if err != nil {
		return err
	}
	if _, err := p.Apply(ctx, cluster, serviceplan.KindObjectStore, archive, store); err != nil {
		return err
	}
	if before == nil {
		return nil
	}
	if loss := serviceplan.RetentionLoss(upstream.StringAt(before.Object, "spec.retentionPolicy"), b.Retention); loss != "" {
		p.Event(corev1.EventTypeWarning, "DataAtRisk", "backup", "The shorter retention "+loss)
	}
	return nil
}

// advance carries out the next action. It returns the reason why the database is not backed up, or nil.
func (p Manager) advance(ctx context.Context, cluster, schedule *unstructured.Unstructured, runs []servicesv1.BackupRun) error {
	message := upstream.StringAt(upstream.Condition(cluster, "ContinuousArchiving"), "message")
	s := state{
		now:            p.Now(),
		status:         p.Service.Status.Backup,
		request:        p.Service.Annotations[servicesv1.AnnotationBackupRequest],
		runs:           runs,
		scheduled:      schedule != nil,
		archivingFails: archivingFails(cluster),
		pluginMissing:  findBackupCause(message) == causeNoPlugin,
	}

	a := next(s)
	if a.wait > 0 {
		p.RequeueWithin(a.wait)
	}

	if a.start != "" {
		run := newDependent(schedule, serviceplan.KindBackup, a.start, backupSpec(cluster.GetName()))
		run.SetLabels(map[string]string{upstream.LabelCluster: cluster.GetName()})
		p.Track(serviceplan.KindBackup, a.start)
		if _, err := p.Resource(serviceplan.KindBackup).Create(ctx, run, metav1.CreateOptions{FieldManager: scope.FieldManager}); client.IgnoreAlreadyExists(err) != nil {
			return err
		}
		s.status.Request = s.request
	}

	switch a.reason {
	case servicesv1.ReasonBackupSucceeded:
		return nil
	case servicesv1.ReasonArchivingFailed:
		a.message += ": " + p.Diagnose(ctx, message, upstream.StringAt(cluster.Object, "status.currentPrimary"), s.now.Add(-5*time.Minute), Log{Container: Sidecar})
	}
	return pending.Blocked(a.reason, "%s", a.message)
}

func (p Manager) reportBackups(problem error) {
	if problem == nil {
		p.SetCondition(servicesv1.ConditionBackedUp, true, servicesv1.ReasonBackupSucceeded, "")
		return
	}
	e := pending.Classify(problem)
	if e.Cause != nil {
		p.RequeueWithin(scope.RolloutPoll)
	}
	if p.SetCondition(servicesv1.ConditionBackedUp, false, e.Reason, e.Message) && e.Reason != servicesv1.ReasonNoBackupYet {
		p.Event(corev1.EventTypeWarning, e.Reason, "backup", e.Message)
	}
}

// PrepareIncoming lets the Cluster that a migration creates start. Its backups begin when the consumers switch to it.
func (p Manager) PrepareIncoming(ctx context.Context, cluster *unstructured.Unstructured) error {
	_, err := p.applyBackupObjects(ctx, cluster, Of(cluster), false)
	return err
}
