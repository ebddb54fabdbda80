package serviceplan

import (
	"cmp"
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/robfig/cron"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
)

// The kinds of object that back up a Cluster. All but the archive are deleted with it.
const (
	KindObjectStore     = "ObjectStore"
	KindScheduledBackup = "ScheduledBackup"
	KindBackup          = "Backup"
	KindArchive         = "PostgresArchive"
)

// BackupPlugin is the capability through which CloudNativePG backs up and restores.
const BackupPlugin = "plugin-barman-cloud"

// BacksUp reports whether the spec selects a datastore with backups.
func BacksUp(s *servicesv1.Service) bool { return s.Spec.Backup != nil && len(Desired(s)) > 0 }

// BackedUpCluster returns the name of the Cluster whose backups the service reports, or "". During a migration, that is
// the one that the consumers use.
func BackedUpCluster(s *servicesv1.Service) string {
	used := Applied(s).Target
	name, isCluster := strings.CutPrefix(used.Ref, KindCluster+"/")
	switch {
	case s.Spec.Backup == nil || s.DeletionTimestamp != nil:
		return ""
	case isCluster && used.Mode == servicesv1.ModeManaged:
		return name
	case BacksUp(s):
		return Primary(s).Name
	}
	return ""
}

// DescribeRestore returns the archive of a completed restore, and the time that it reached.
func DescribeRestore(r *servicesv1.RestoreStatus) string {
	switch {
	case r.Reached != "" || r.Time != "":
		return r.Archive + ", up to " + cmp.Or(r.Reached, r.Time)
	case r.End != nil:
		return r.Archive + ", up to its end at WAL position " + r.End.LSN
	}
	return r.Archive + "; whether it reached the end of the archive was not checked"
}

// Restoring reports whether the service's datastore has yet to be restored from an archive.
func Restoring(s *servicesv1.Service) bool {
	pending := s.Spec.Restore != nil
	if s.Status.Restore != nil {
		pending = s.Status.Restore.CompletedAt == nil
	}
	return pending && len(Desired(s)) > 0
}

// WantsBackupPlugin reports whether the spec needs the backup plugin.
func WantsBackupPlugin(s *servicesv1.Service) bool { return BacksUp(s) || Restoring(s) }

// HoldsBackupPlugin reports whether s has requested the backup plugin and not yet released it.
func HoldsBackupPlugin(s *servicesv1.Service) bool {
	return slices.Contains(Applied(s).Capabilities, BackupPlugin)
}

// UsedCapabilities returns the capabilities of which s is a direct consumer.
func UsedCapabilities(s *servicesv1.Service) []string {
	switch {
	case !NeedsCapability(s):
		return nil
	case WantsBackupPlugin(s), HoldsBackupPlugin(s):
		return []string{Capability(s.Kind), BackupPlugin}
	}
	return []string{Capability(s.Kind)}
}

// OperatorSchedule converts a schedule to CloudNativePG's format, which starts with seconds.
func OperatorSchedule(b *servicesv1.Backup) string { return "0 " + b.Schedule }

// NextBackup returns the first scheduled time after a given one. It uses the same parser as CloudNativePG.
func NextBackup(b *servicesv1.Backup, after metav1.Time) (metav1.Time, error) {
	schedule, err := cron.Parse(OperatorSchedule(b))
	if err != nil {
		return metav1.Time{}, fmt.Errorf("invalid backup schedule: %w", err)
	}
	next := metav1.NewTime(schedule.Next(after.UTC()))
	if next.IsZero() {
		return next, errors.New("invalid backup schedule: it matches no date")
	}
	return next, nil
}

// RequestedBackup returns the name of the backup for a value of servicesv1.AnnotationBackupRequest.
func RequestedBackup(archive, request string) string {
	return fmt.Sprintf("%s-%.4x", archive, sha256.Sum256([]byte(request)))
}

var backupPlugin = servicesv1.ObjectReference{Kind: KindCapability, Name: BackupPlugin}
