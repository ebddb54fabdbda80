// Package restore fills a new PostgreSQL database from an archive. A service is restored only once: a later Cluster must
// not silently start from outdated data.
package restore

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/operator/service/archive"
	"zaentrum.io/zae/internal/operator/service/pending"
	"zaentrum.io/zae/internal/operator/service/upstream"
	"zaentrum.io/zae/internal/service/connection"
	"zaentrum.io/zae/internal/service/serviceplan"
)

// The status shows the time that the restore reached: the requested time, the last commit, or the end of the base backup if
// no commit follows it. If 20 seconds of reading the WAL find none of these, it shows the WAL position. The connection is
// published only after these checks, each listed with the reason of its failure:
//
//   - The archive's last WAL file is readable, and not older than the one recorded: ArchiveUnreadable.
//   - Recovery reaches the requested time, or the last record that the archive had when the restore began: RestoreFailed,
//     while CloudNativePG retries.
//   - The system identifier is the archive's: RestoreFailed.
//   - Without zae.json: the database app has tables, or is the only one: RestoreFailed lists the databases. Pass one to
//     --restore-database and --restore-owner.

const (
	defaultDatabase = "app"
	poll            = 15 * time.Second
)

// Restorer runs the restore of one service.
type Restorer struct{ archive.Manager }

type state struct {
	requested  bool // the spec still has the restore
	inspected  bool // the status has what was read from the archive
	exists     bool // the Cluster
	recovering bool // it bootstraps from the archive
	ready      bool
}

type action int

const (
	actionForget action = iota
	actionInspect
	actionFollow
	actionVerify
	actionAssumeDone
)

// next is the transition function of a restore that has not completed.
func next(s state) action {
	switch {
	case !s.exists && !s.requested:
		return actionForget
	case !s.exists:
		return actionInspect
	case !s.recovering: // the service was recreated without its status, after the restore
		return actionAssumeDone
	case !s.inspected:
		return actionInspect
	case s.ready:
		return actionVerify
	}
	return actionFollow
}

// Advance takes the next step of a restore. cluster is nil until it exists, and ready is its connection once it is ready.
// The connection must not be published while serviceplan.Restoring is true.
func (p Restorer) Advance(ctx context.Context, cluster *unstructured.Unstructured, ready *connection.Connection) error {
	spec := p.Service.Spec.Restore
	status := &p.Service.Status
	switch next(state{
		requested:  spec != nil,
		inspected:  status.Restore != nil,
		exists:     cluster != nil,
		ready:      ready != nil,
		recovering: cluster != nil && upstream.StringAt(cluster.Object, "spec.bootstrap.recovery.source") == Source,
	}) {
	case actionForget:
		status.Restore = nil
	case actionInspect:
		return p.inspect(ctx)
	case actionFollow:
		return p.follow(ctx, cluster)
	case actionVerify:
		return p.verify(ctx, cluster, *ready)
	case actionAssumeDone:
		if status.Restore == nil {
			status.Restore = &servicesv1.RestoreStatus{Archive: spec.Archive, Time: spec.Time}
		}
		status.Restore.CompletedAt = new(cluster.GetCreationTimestamp())
	}
	return nil
}

func failure(archive, format string, args ...any) error {
	return pending.Blocked("RestoreFailed", "cannot restore from archive %s: %s", archive, fmt.Sprintf(format, args...))
}

const startOver = "to start over, delete this service and create it again"

// follow gives the Cluster access to the archive, and returns the failure of its recovery, if any.
func (p Restorer) follow(ctx context.Context, cluster *unstructured.Unstructured) error {
	status := p.Service.Status.Restore
	if spec := p.Service.Spec.Restore; spec != nil {
		store, err := p.ObjectStoreSpec(ctx, spec.ObjectStorage) // without a retention policy, so it deletes nothing
		if err != nil {
			return err
		}
		if _, err := p.Apply(ctx, cluster, serviceplan.KindObjectStore, restoreStoreName(cluster.GetName()), store); err != nil {
			return err
		}
	}

	pods, err := p.ListPods(ctx, labels.Set{upstream.LabelCluster: cluster.GetName()})
	if err != nil {
		return err
	}

	attempt := lastFailure(pods)
	if attempt == nil || upstream.Condition(cluster, "Ready")["status"] == "True" {
		return nil
	}

	p.RequeueWithin(poll)
	cause := p.Diagnose(ctx, "", attempt.pod.Name, attempt.pod.CreationTimestamp.Time, attempt.log, archive.Log{Container: archive.Sidecar})
	if cause == archive.CauseTargetNotReached && status.End != nil {
		cause = "recovery stopped before the end of the archive, because a WAL file is missing or cannot be read"
	}

	permanent := slices.Contains([]string{archive.CauseNoBackup, archive.CauseTargetNotReached, archive.CausePluginCannotRestore}, cause)
	if attempt.retrying && !permanent {
		return pending.Waiting("Restoring", "retrying the restore from archive %s after a failure: %s", status.Archive, cause)
	}
	return failure(status.Archive, "%s; %s", cause, startOver)
}

// verify compares the restored database with the archive's record, and completes the restore.
func (p Restorer) verify(ctx context.Context, cluster *unstructured.Unstructured, c connection.Connection) error {
	status := p.Service.Status.Restore
	restored := upstream.DatabaseOf(cluster)
	source := cmp.Or(status.Database, &servicesv1.Database{})
	// Recovery copies the server's files, so the same identifier implies the same databases, owners and locales.
	if source.SystemID != "" && source.SystemID != restored.SystemID {
		if restored.SystemID != "" {
			return failure(status.Archive, "the server has the system identifier %s instead of %s; %s", restored.SystemID, source.SystemID, startOver)
		}
		if err := p.AwaitSystemID(); err != nil {
			return err
		}
	}

	restored.Locale = source.Locale
	restored.Image = source.Image

	// CloudNativePG creates the database if the archive does not have it. Only one that zae recorded is known to be there.
	recorded := source.Name == restored.Name && source.Encoding != ""
	if !recorded && p.Dial != nil {
		described, err := p.Dial.DescribePostgres(ctx, c)
		switch {
		case err != nil:
			if err := p.Unreadable("check the restored database", err); err != nil {
				return err
			}
		case described.Empty && len(described.Others) > 0 && p.Service.Spec.AcceptDataLoss != servicesv1.AcceptUnverified:
			return failure(status.Archive, "its database %s is absent or empty, and it has %s; delete this service, and create it again with --restore-database and --restore-owner",
				restored.Name, strings.Join(described.Others, ", "))
		default:
			restored.Locale = described.Locale
		}
	}

	status.Database = &restored
	status.CompletedAt = &metav1.Time{Time: p.Now()}
	p.Event(corev1.EventTypeNormal, "Restored", "", "Restored from archive "+serviceplan.DescribeRestore(status))
	return nil
}
