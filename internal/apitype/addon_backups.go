package apitype

import (
	"time"

	"zaentrum.io/zae/api/v1alpha1"
)

// Paths of the endpoints that back up and restore addons.
const (
	PathAddonBackups = "/api/portal/addon-backups"
	PathBackupTasks  = PathAddonBackups + "/tasks"
)

// AddonBackupRequest is the body of POST /api/portal/addon-backups/backup.
type AddonBackupRequest struct {
	Addon string `json:"addon"`
	// Keeps the addon running, so its files and rows may not agree.
	Live bool `json:"live,omitempty"`
	// Deletes the addon's running Jobs instead of waiting for them.
	EndJobs bool `json:"endJobs,omitempty"`
}

// AddonSelector is the body of POST /api/portal/addon-backups/list and skip.
type AddonSelector struct {
	// Required for skip. Without it, list covers all addons.
	Addon string `json:"addon,omitempty"`
	// For list: only backups of this origin are marked as candidates.
	Origin string `json:"origin,omitempty"`
}

// RestoreRequest is the body of POST /api/portal/addon-backups/restore. At most one field selects the backup. The default
// is the newest one that was not taken before a restore.
type RestoreRequest struct {
	// The addon need not be installed.
	Addon string `json:"addon"`
	// Selects the backup with this ID.
	Backup string `json:"backup,omitempty"`
	// Selects the backup from before the addon's last upgrade.
	BeforeUpgrade bool `json:"beforeUpgrade,omitempty"`
	// Selects the newest backup of this revision.
	Revision int64 `json:"revision,omitempty"`
	// Selects the newest backup of this installation, or of the addon whose UID starts with these 8 digits.
	Origin string `json:"origin,omitempty"`
	// Deletes the current data first, for volumes that have no room for two copies.
	InPlace bool `json:"inPlace,omitempty"`
	// Continues even if the current data cannot be backed up completely.
	AllowUnsaved bool `json:"allowUnsaved,omitempty"`
	// Restores only the files, databases and generated values of an installed addon, and runs its Jobs again.
	DataOnly bool `json:"dataOnly,omitempty"`
	// Copies the data from a backup of this other addon, which has the same chart and is not changed. It implies dataOnly, and
	// cannot be combined with beforeUpgrade, revision or shared. An API token must cover both addons.
	From string `json:"from,omitempty"`
	// Keeps an installed addon's secret inputs if true, and restores the backup's if false. With from, it decides about the
	// generated values instead. It is required if they differ, which the plan shows as the secretsChoice Undecided.
	KeepSecrets *bool `json:"keepSecrets,omitempty"`
	// Databases that the restore of another addon fills, such as postgres/main.
	Shared []string `json:"shared,omitempty"`
}

// VerifyBackupRequest is the body of POST /api/portal/addon-backups/verify.
type VerifyBackupRequest struct {
	Addon string `json:"addon"`
	// The default is the backup that a restore would select.
	Backup string `json:"backup,omitempty"`
}

// CheckRepositoryRequest is the body of POST /api/portal/addon-backups/check.
type CheckRepositoryRequest struct {
	// The share of the data to read, from 1 to 100. The default is 100.
	ReadPercent int32 `json:"readPercent,omitempty"`
	// Stops reporting a repository or backups that have vanished.
	AcceptLoss bool `json:"acceptLoss,omitempty"`
}

// DeleteBackupRequest is the body of POST /api/portal/addon-backups/delete. It names either a backup or a database.
type DeleteBackupRequest struct {
	Addon string `json:"addon"`
	// The ID of a backup.
	Backup string `json:"backup,omitempty"`
	// The name of a database that a restore has retained.
	Database string `json:"database,omitempty"`
}

// BackupTask is a backup, a restore or another task that the operator carries out.
type BackupTask struct {
	Name string `json:"name"`
	// Whether the task is being canceled. It is deleted once the addon has been started again.
	Deleting bool                      `json:"deleting,omitempty"`
	Spec     v1alpha1.BackupTaskSpec   `json:"spec"`
	Status   v1alpha1.BackupTaskStatus `json:"status"`
}

// BackupGrace is how long after its scheduled time a backup may complete without being overdue.
const BackupGrace = time.Hour

// KindValuesUnapplied is the kind of problem whose next step applies the values that a restore has recovered.
const KindValuesUnapplied = "values-unapplied"
