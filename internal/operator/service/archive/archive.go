package archive

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/operator/service/upstream"
	"zaentrum.io/zae/internal/service/serviceplan"
)

const (
	maxListedBackups = 100
	// keptFailures is the number of failed Backups that are kept. The plugin only deletes completed ones.
	keptFailures = 5
)

var backupPhases = map[string]servicesv1.BackupPhase{
	"started":                   servicesv1.BackupRunning,
	"running":                   servicesv1.BackupRunning,
	"finalizing":                servicesv1.BackupRunning,
	"completed":                 servicesv1.BackupCompleted,
	"failed":                    servicesv1.BackupFailed,
	"walArchivingFailing":       servicesv1.BackupFailed,
	"invalid backup definition": servicesv1.BackupFailed,
}

// GetArchive returns an archive without a resourceVersion if it does not exist.
func (p Manager) GetArchive(ctx context.Context, name string) (*servicesv1.PostgresArchive, error) {
	archive := &servicesv1.PostgresArchive{Namespace: p.Service.Namespace, Name: name}
	return archive, client.IgnoreNotFound(p.Live.Get(ctx, client.ObjectKeyFromObject(archive), archive))
}

// recordArchive updates the PostgresArchive from the Cluster and its Backups.
func (p Manager) recordArchive(ctx context.Context, cluster *unstructured.Unstructured, name string) (*servicesv1.PostgresArchive, error) {
	archive, err := p.GetArchive(ctx, name)
	if err != nil {
		return nil, err
	}

	before := archive.DeepCopy()
	if p.archiveMatchesSpec(cluster) {
		archive.Spec = servicesv1.ArchiveSpec{
			ObjectStorage: p.Service.Spec.Backup.ObjectStorage,
			Service:       p.Service.Name,
			Cluster:       cluster.GetName(),
			Version:       upstream.ImageVersion(upstream.StringAt(cluster.Object, "spec.imageName")),
			Storage:       upstream.StringAt(cluster.Object, "spec.storage.size"),
			Database:      new(upstream.DatabaseOf(cluster)),
		}

		if upstream.OverridesImage(p.Service) {
			archive.Spec.Database.Image = upstream.StringAt(cluster.Object, "spec.imageName")
		}
		if before.Spec.Database != nil { // CloudNativePG does not report it while the database is down
			archive.Spec.Database.SystemID = cmp.Or(archive.Spec.Database.SystemID, before.Spec.Database.SystemID)
		}
	}

	archive.Status.ClosedAt = nil
	if err := p.observeBackups(ctx, archive); err != nil {
		return nil, err
	}

	p.writeManifest(ctx, archive)
	if archive.ResourceVersion == "" {
		err = p.Live.Create(ctx, archive)
	} else if !equality.Semantic.DeepEqual(before, archive) {
		err = p.Live.Update(ctx, archive)
	}
	return archive, err
}

// closeArchive records that nothing writes to an archive any more, if it exists.
func (p Manager) closeArchive(ctx context.Context, name string) error {
	archive, err := p.GetArchive(ctx, name)
	if err != nil {
		return err
	}
	if archive.ResourceVersion == "" || archive.Status.ClosedAt != nil {
		return nil
	}
	archive.Status.ClosedAt = &metav1.Time{Time: p.Now()}
	p.writeManifest(ctx, archive)
	for i, run := range archive.Status.Backups {
		if !finished(run) {
			archive.Status.Backups[i].Phase = servicesv1.BackupFailed
			archive.Status.Backups[i].Message = "the archive was closed"
		}
	}
	return p.Live.Update(ctx, archive)
}

// closeReplacedArchive closes a service's previous archive, unless it belongs to another Cluster, which keeps writing to
// it until its migration has finished.
func (p Manager) closeReplacedArchive(ctx context.Context, name, cluster string) error {
	if name == "" {
		return nil
	}
	archive, err := p.GetArchive(ctx, name)
	if err != nil {
		return err
	}
	if archive.Spec.Cluster != cluster {
		return nil
	}
	return p.closeArchive(ctx, name)
}

// observeBackups lists an archive's Backups in its status, and deletes the older failed ones. The plugin deletes a
// Backup when its files are no longer in the object store.
func (p Manager) observeBackups(ctx context.Context, archive *servicesv1.PostgresArchive) error {
	list, err := p.Resource(serviceplan.KindBackup).List(ctx, metav1.ListOptions{LabelSelector: upstream.LabelCluster + "=" + archive.Spec.Cluster})
	if err != nil {
		return err
	}

	backups := slices.DeleteFunc(list.Items, func(b unstructured.Unstructured) bool { return !strings.HasPrefix(b.GetName(), archive.Name+"-") })
	slices.SortFunc(backups, func(a, b unstructured.Unstructured) int {
		return cmp.Or(b.GetCreationTimestamp().Compare(a.GetCreationTimestamp().Time), cmp.Compare(b.GetName(), a.GetName()))
	})

	var runs []servicesv1.BackupRun
	failures := 0
	for _, backup := range backups {
		// A new Backup needs no tracking, because it changes the Cluster's conditions when it starts.
		p.Track(serviceplan.KindBackup, backup.GetName())
		run := servicesv1.BackupRun{
			Name:      backup.GetName(),
			Phase:     cmp.Or(backupPhases[upstream.StringAt(backup.Object, "status.phase")], servicesv1.BackupPending),
			StartedAt: backup.GetCreationTimestamp(),
		}

		if stopped, err := time.Parse(time.RFC3339, upstream.StringAt(backup.Object, "status.stoppedAt")); err == nil { // unset while it runs
			run.CompletedAt = &metav1.Time{Time: stopped}
		}

		if run.Phase == servicesv1.BackupFailed {
			if failures++; failures > keptFailures {
				if err := p.Resource(serviceplan.KindBackup).Delete(ctx, run.Name, metav1.DeleteOptions{}); client.IgnoreNotFound(err) != nil {
					return err
				}
				continue
			}
			run.Message = p.backupFailure(ctx, &backup, archive.Status.Backups)
		}

		runs = append(runs, run)
	}

	window := recoveryWindow(runs)
	if last := window.LastSuccessfulAt; last != nil && archive.Status.LastSuccessfulAt == nil {
		p.Event(corev1.EventTypeNormal, servicesv1.ReasonBackupSucceeded, "backup", "Completed the first backup in archive "+archive.Name)
	}
	archive.Status.RecoveryWindow = window
	archive.Status.Backups = runs[:min(len(runs), maxListedBackups)]
	return nil
}

// backupFailure returns the cause of a failed backup. It is determined only once, because logs do not last.
func (p Manager) backupFailure(ctx context.Context, backup *unstructured.Unstructured, known []servicesv1.BackupRun) string {
	for _, run := range known {
		if run.Name == backup.GetName() && run.Message != "" {
			return run.Message
		}
	}
	pod := upstream.StringAt(backup.Object, "status.instanceID.podName")
	return p.Diagnose(ctx, upstream.StringAt(backup.Object, "status.error"), pod, backup.GetCreationTimestamp().Time, Log{Container: Sidecar})
}

// recoveryWindow summarizes runs, which are newest first.
func recoveryWindow(runs []servicesv1.BackupRun) (w servicesv1.RecoveryWindow) {
	for _, run := range runs {
		if run.Phase == servicesv1.BackupCompleted && run.CompletedAt != nil {
			w.LastSuccessfulAt = cmp.Or(w.LastSuccessfulAt, run.CompletedAt)
			w.FirstRecoverableAt = &metav1.Time{Time: run.CompletedAt.Add(time.Second)} // CompletedAt is rounded down
		}
	}
	return w
}
