package problem

import (
	"fmt"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/operation"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/portal/api/addons"
)

// maxBackup is how long after its scheduled time a backup may still be running.
const maxBackup = 6 * time.Hour

func eachBackup(examine func(*Input, *v1alpha1.AddonBackups) *finding) finder {
	return eachAddon(func(in *Input, addon *v1alpha1.ZaentrumAddon) *finding {
		if addon.Status.Backups == nil {
			return nil
		}
		return examine(in, addon.Status.Backups)
	})
}

// theRepository reports a finding once, although every addon's status has a copy of the repository's health.
func theRepository(examine func(v1alpha1.RepositoryHealth) *finding) finder {
	return finder{Addons, "zae", func(in *Input, report func(string, *finding)) {
		for _, addon := range in.Addons {
			if addon.Status.Backups == nil {
				continue
			}
			if f := examine(addon.Status.Backups.Repository); f != nil {
				report("repository", f)
				return
			}
		}
	}}
}

// foundAt returns a finding if since is set.
func foundAt(since *metav1.Time, detail string) *finding {
	if since == nil {
		return nil
	}
	return &finding{since: since.Time, detail: detail}
}

func timeOf(t *metav1.Time) time.Time {
	if t == nil {
		return time.Time{}
	}
	return t.Time
}

func taskRunning(backups *v1alpha1.AddonBackups) bool {
	return backups != nil && backups.TaskAction == v1alpha1.ActionBackup && backups.TaskPhase != v1alpha1.BackupPending
}

func noBackup(in *Input, addon *v1alpha1.ZaentrumAddon) *finding {
	if addon.Status.LastAppliedChart == nil || !addons.LacksBackup(addon) {
		return nil
	}
	if len(addon.Status.VolumeClaims) == 0 && !slices.ContainsFunc(addons.Databases(addon), in.lacksOwnBackups) {
		return nil
	}
	f := &finding{since: addon.CreationTimestamp.Time}
	backups := addon.Status.Backups
	switch {
	case backups == nil:
		f.reason = "BackupsOff"
		f.detail = "backups are off; if none is needed: zae problem silence ID --forever"
		f.next = step("Create the Secret zae-backups, and turn on backups", "zae install -n NAMESPACE --set addonBackups.repository=REPOSITORY", "")
	case backups.DueAt == nil:
		f.reason = "NotScheduled"
		f.detail = "no backup is scheduled"
	default: // other rules report a backup that fails or is late
		f.severity = apitype.SeverityInfo
		f.detail = "the first backup is due at " + backups.DueAt.UTC().Format(time.RFC3339)
	}
	if backups != nil && backups.Predecessor != nil {
		f.detail += "; backup " + backups.Predecessor.ID + " is of an earlier addon with this name"
	}
	return f
}

func (in *Input) lacksOwnBackups(database servicesv1.Ref) bool {
	return !slices.ContainsFunc(in.Services, func(s *servicesv1.Service) bool { return s.Ref() == database && s.Status.Backup != nil })
}

// repairs has the correction for each reason of a failed task that has only one. Messages omit the task's error.
var repairs = map[string]string{
	v1alpha1.BackupWrongPassword:    "Correct RESTIC_PASSWORD in the repository's Secret",
	v1alpha1.BackupWrongCredentials: "Correct the storage's credentials in the repository's Secret",
	v1alpha1.BackupUnreachable:      "Restore the connection to the repository's storage",
	v1alpha1.BackupFull:             "Enlarge the repository's storage or raise its cap",
	v1alpha1.BackupDownloadCap:      "Raise the download cap of the repository's storage",
}

// failedWork describes work that the operator retries. It returns nil while the cause may be a short outage. An earlier
// release recorded only the time of the last attempt.
func failedWork(failure *v1alpha1.TaskFailure, last *metav1.Time, detail string) *finding {
	if failure == nil {
		return &finding{since: timeOf(last), detail: detail}
	}
	if failure.Transient {
		return nil
	}
	f := &finding{since: failure.Since.Time, reason: failure.Reason, detail: detail}
	if repair, known := repairs[failure.Reason]; known {
		f.nextText = repair + ", and try again"
	}
	if failure.Reason == v1alpha1.BackupInterrupted {
		f.nextText = "Try again"
	}
	return f
}

// retrying reports whether failedWork hides the failure of an addon's backup, or of the repository's check.
func (in *Input) retrying(kind, name string) bool {
	transient := func(failure *v1alpha1.TaskFailure) bool { return failure != nil && failure.Transient }
	return slices.ContainsFunc(in.Addons, func(addon *v1alpha1.ZaentrumAddon) bool {
		backups := addon.Status.Backups
		if backups == nil {
			return false
		}
		if kind == kindCheckFailed {
			return transient(backups.Repository.CheckFailure)
		}
		return addon.Name == name && transient(backups.Failure)
	})
}

func failedBackup(backups *v1alpha1.AddonBackups) *finding {
	if backups == nil || backups.FailedAt == nil {
		return nil
	}
	return failedWork(backups.Failure, backups.FailedAt, backups.Error)
}

func backupFailed(in *Input, addon *v1alpha1.ZaentrumAddon) *finding {
	f := failedBackup(addon.Status.Backups)
	if f != nil && f.reason == v1alpha1.BackupDatabaseFailed {
		in.explainByServices(f, addon)
	}
	return f
}

func backupOverdue(in *Input, backups *v1alpha1.AddonBackups) *finding {
	grace := apitype.BackupGrace
	if backups.Task != "" {
		grace = maxBackup
	}
	if failedBackup(backups) != nil || !in.older(timeOf(backups.DueAt), grace) {
		return nil
	}
	return foundAt(backups.DueAt, "")
}

func backupMissing(_ *Input, backups *v1alpha1.AddonBackups) *finding {
	if backups.Repository.LostAt != nil {
		return nil // reported once for all addons
	}
	return foundAt(backups.MissingAt, fault.JoinFirst(backups.Missing))
}

func backupShrunk(_ *Input, backups *v1alpha1.AddonBackups) *finding {
	earlier, last := backups.ShrunkFrom, backups.Last
	if earlier == nil || last == nil || last.BeforeLoss != "" { // see dataUnrestored
		return nil
	}
	detail := fmt.Sprintf("backup %s has %d%% of the size of backup %s", last.ID, 100*last.Bytes/max(earlier.Bytes, 1), earlier.ID)
	return &finding{since: timeOf(backups.ShrunkAt), detail: detail}
}

func dataUnrestored(_ *Input, backups *v1alpha1.AddonBackups) *finding {
	last := backups.Last
	if last == nil || last.BeforeLoss == "" {
		return nil
	}
	if backups.LostDataRestored {
		return &finding{detail: "that data has been restored since", impact: impactUnsaved, next: backUpNow}
	}
	return &finding{
		detail: "backup " + last.BeforeLoss + " has that data; if it is not needed: zae problem silence ID --forever",
		next:   step("Restore the earlier backup", operation.RestoreCommand("NAME", last.BeforeLoss), viewStatus),
	}
}

func valuesUnapplied(health v1alpha1.RepositoryHealth) *finding {
	if health.UnappliedValues == "" {
		return nil
	}
	commands := operation.ApplyValuesCommands("NAMESPACE", health.UnappliedValues)
	return &finding{next: step("Apply them", strings.Join(commands, " && "), "")}
}

func trialFailed(_ *Input, backups *v1alpha1.AddonBackups) *finding {
	if trial := backups.Trial; trial != nil && trial.Error != "" {
		return &finding{since: trial.Time.Time, reason: trial.Reason, detail: "backup " + trial.Backup + ": " + trial.Error}
	}
	return nil
}

func restoreWaiting(_ *Input, backups *v1alpha1.AddonBackups) *finding {
	if backups.TaskPhase == v1alpha1.BackupBlocked || backups.TaskPhase == v1alpha1.BackupUnhealthy {
		return &finding{detail: backups.TaskMessage}
	}
	return nil
}

func databaseRetained(_ *Input, backups *v1alpha1.AddonBackups) *finding {
	if len(backups.RetainedDatabases) == 0 {
		return nil
	}
	database := backups.RetainedDatabases[0]
	return &finding{
		since:  database.Since.Time,
		detail: database.Name + " in " + database.Service,
		next:   step("Delete it once you no longer need its rows", "zae addon backups NAME --delete-database "+database.Name, ""),
	}
}

// unusable reports whether another problem already explains why no task can use the repository.
func unusable(health v1alpha1.RepositoryHealth) bool {
	return health.LostAt != nil || health.SecretMissingAt != nil
}

func peopleUnsaved(health v1alpha1.RepositoryHealth) *finding {
	if health.SyncFailure == nil || unusable(health) {
		return nil
	}
	return failedWork(health.SyncFailure, nil, health.SyncError)
}

func checkFailed(health v1alpha1.RepositoryHealth) *finding {
	switch {
	case health.DamagedAt != nil:
		return &finding{since: health.DamagedAt.Time, reason: v1alpha1.BackupDamaged, detail: "damage was found: " + health.Error}
	case health.Error != "" && !unusable(health):
		return failedWork(health.CheckFailure, health.CheckedAt, "the repository cannot be checked: "+health.Error)
	}
	return nil
}

func repositoryLost(health v1alpha1.RepositoryHealth) *finding { return foundAt(health.LostAt, "") }

func secretMissing(health v1alpha1.RepositoryHealth) *finding {
	return foundAt(health.SecretMissingAt, "")
}
