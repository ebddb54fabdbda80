package archive

import (
	"context"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"zaentrum.io/zae/internal/operator/service/pending"
	"zaentrum.io/zae/internal/operator/service/upstream"
	"zaentrum.io/zae/internal/service/serviceplan"
)

const (
	// hibernation is both the annotation that shuts a Cluster down and the condition that reports it.
	hibernation = "cnpg.io/hibernation"
	// AnnotationStoppedAt records when zae set that annotation.
	AnnotationStoppedAt = "zaentrum.io/stopped-at"
	// shutdownTimeout exceeds the three minutes for which CloudNativePG waits for clients to disconnect.
	shutdownTimeout = 5 * time.Minute
)

// Finish returns an error until an object that is about to be deleted has completed its archive, if it has one.
func (p Manager) Finish(ctx context.Context, live *unstructured.Unstructured) error {
	if live.GetKind() != serviceplan.KindCluster || !serviceplan.HoldsBackupPlugin(p.Service) {
		return nil
	}
	if name := Of(live); name != "" {
		if err := p.archiveLastWAL(ctx, live, name); err != nil {
			return err
		}
	}
	// The garbage collector would do this too, but too late for the plugin to be uninstalled.
	return p.Prune(ctx, live.GetName())
}

// archiveLastWAL shuts a Cluster down, which makes PostgreSQL archive the WAL file that it is writing. Deleting the
// Cluster would revoke its access to the credentials first, and lose the last few minutes of writes.
func (p Manager) archiveLastWAL(ctx context.Context, cluster *unstructured.Unstructured, name string) error {
	archive, err := p.GetArchive(ctx, name)
	if err != nil {
		return err
	}
	if archive.ResourceVersion == "" || archive.Status.ClosedAt != nil {
		return nil
	}

	// Record a backup that has just completed. Keep the record if the Backups are gone, as in a terminating namespace.
	current := archive.DeepCopy()
	if err := p.observeBackups(ctx, current); err != nil {
		return err
	}
	if archive.Status.LastSuccessfulAt == nil && current.Status.LastSuccessfulAt == nil {
		return nil
	}
	if current.Status.LastSuccessfulAt != nil && !current.Status.LastSuccessfulAt.Equal(archive.Status.LastSuccessfulAt) {
		if err := p.Live.Update(ctx, current); err != nil {
			return err
		}
	}

	if !archivingFails(cluster) {
		if upstream.Condition(cluster, hibernation)["status"] == "True" {
			return nil
		}
		if err := p.awaitShutdown(ctx, cluster); err != nil {
			return err
		}
	}

	p.Event(corev1.EventTypeWarning, "ArchiveIncomplete", "backup", "Archive "+name+" may lack the last writes, because Cluster/"+cluster.GetName()+" could not archive them")
	return nil
}

// awaitShutdown stops a Cluster that is still running. It returns nil once the wait has timed out.
func (p Manager) awaitShutdown(ctx context.Context, cluster *unstructured.Unstructured) error {
	stoppedAt, notStopped := time.Parse(time.RFC3339, cluster.GetAnnotations()[AnnotationStoppedAt])
	if notStopped != nil {
		stoppedAt = p.Now()
		upstream.Annotate(cluster, hibernation, "on")
		upstream.Annotate(cluster, AnnotationStoppedAt, stoppedAt.UTC().Format(time.RFC3339))
		if err := p.UpdateObject(ctx, cluster); err != nil {
			return err
		}
	} else if p.Now().Sub(stoppedAt) >= shutdownTimeout {
		return nil
	}
	p.RequeueWithin(shutdownTimeout - p.Now().Sub(stoppedAt))
	return pending.Waiting(pending.ReasonWaitingForDeletion, "waiting for Cluster/%s to shut down and archive its last writes", cluster.GetName())
}

// ClearStop removes the annotations of archiveLastWAL from an object, and reports whether it had them.
func ClearStop(u *unstructured.Unstructured) bool {
	annotations := u.GetAnnotations()
	if annotations[AnnotationStoppedAt] == "" {
		return false
	}
	delete(annotations, AnnotationStoppedAt)
	delete(annotations, hibernation)
	u.SetAnnotations(annotations)
	return true
}
