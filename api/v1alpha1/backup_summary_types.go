package v1alpha1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// TaskFailure describes the consecutive failures of a backup, a check or a sync.
type TaskFailure struct {
	// Since is the time of the first one.
	Since    metav1.Time `json:"since"`
	Attempts int32       `json:"attempts"`
	// Reason is that of the last failed task, such as WrongPassword.
	Reason string `json:"reason"`
	// RetryAt is when the operator tries again. Without it, the work waits for its next scheduled time.
	// +optional
	RetryAt *metav1.Time `json:"retryAt,omitempty"`
	// Transient is true while the cause may be a short outage, which needs no admin.
	// +optional
	Transient bool `json:"transient,omitempty"`
}

// AddonBackups summarizes the backups of an addon.
type AddonBackups struct {
	// Last is the last complete backup.
	// +optional
	Last *Backup `json:"last,omitempty"`
	// Predecessor is the newest known backup of an earlier addon with this name. It is set only while Last is not.
	// +optional
	Predecessor *BackupRef `json:"predecessor,omitempty"`
	// BeforeUpgrade is the backup from before the last upgrade.
	// +optional
	BeforeUpgrade *Backup `json:"beforeUpgrade,omitempty"`
	// DueAt is the first scheduled time that no complete backup has followed.
	// +optional
	DueAt *metav1.Time `json:"dueAt,omitempty"`
	// FailedAt and Error are set if a backup has failed since the last complete one.
	// +optional
	FailedAt *metav1.Time `json:"failedAt,omitempty"`
	// +optional
	Error string `json:"error,omitempty"`
	// Failure describes those failures, unless an earlier release recorded them.
	// +optional
	Failure *TaskFailure `json:"failure,omitempty"`
	// Task names the backup or restore that is in progress.
	// +optional
	Task string `json:"task,omitempty"`
	// TaskAction and TaskPhase describe that task. TaskMessage is set only in the phases Blocked and Unhealthy.
	// +optional
	TaskAction BackupAction `json:"taskAction,omitempty"`
	// +optional
	TaskPhase BackupPhase `json:"taskPhase,omitempty"`
	// +optional
	TaskMessage string `json:"taskMessage,omitempty"`
	// RestoredFrom is the ID of the last backup of another origin that the addon was restored from.
	// +optional
	RestoredFrom string `json:"restoredFrom,omitempty"`
	// LostDataRestored is true if Last lacks the data that a database lost, and a later restore has brought that data back.
	// +optional
	LostDataRestored bool `json:"lostDataRestored,omitempty"`
	// Missing lists the IDs of backups that this status named and that have vanished from the repository, and MissingAt is
	// when that was first found. Both stay until an admin accepts the loss.
	// +optional
	// +listType=atomic
	Missing []string `json:"missing,omitempty"`
	// +optional
	MissingAt *metav1.Time `json:"missingAt,omitempty"`
	// ShrunkFrom is an earlier backup that is more than twice as large as Last, and ShrunkAt the time of the first small one.
	// A backup that is taken a week after that clears both.
	// +optional
	ShrunkFrom *Backup `json:"shrunkFrom,omitempty"`
	// +optional
	ShrunkAt *metav1.Time `json:"shrunkAt,omitempty"`
	// Trial is the last trial restore of the addon's last backup at that time.
	// +optional
	Trial *BackupTrial `json:"trial,omitempty"`
	// RetainedDatabases were replaced by a restore, and stay until an admin deletes them.
	// +optional
	// +listType=atomic
	RetainedDatabases []RetainedDatabase `json:"retainedDatabases,omitempty"`
	// Volumes is the usage of the addon's PVCs at their last backup.
	// +optional
	// +listType=atomic
	Volumes []VolumeUsage `json:"volumes,omitempty"`
	// Databases is the usage of the addon's databases at their last backup.
	// +optional
	// +listType=atomic
	Databases []DatabaseUsage `json:"databases,omitempty"`
	// Repository is the same for all addons of a namespace.
	// +optional
	Repository RepositoryHealth `json:"repository,omitzero"`
}

// RepositoryHealth is what is known about damage to the backup repository.
type RepositoryHealth struct {
	// CheckedAt is when the last check ended, whatever its result.
	// +optional
	CheckedAt *metav1.Time `json:"checkedAt,omitempty"`
	// DamagedAt is when a task found damage. Only a check that reads all data clears it.
	// +optional
	DamagedAt *metav1.Time `json:"damagedAt,omitempty"`
	// LostAt is when the repository was found to be missing, or replaced by another at the same address. It stays until the
	// repository returns or an admin accepts the loss.
	// +optional
	LostAt *metav1.Time `json:"lostAt,omitempty"`
	// SecretMissingAt is when the repository's Secret, or the password in it, was found to be missing.
	// +optional
	SecretMissingAt *metav1.Time `json:"secretMissingAt,omitempty"`
	// Error describes the damage, or else why the last check could not run.
	// +optional
	Error string `json:"error,omitempty"`
	// CheckFailure is set while checks cannot run.
	// +optional
	CheckFailure *TaskFailure `json:"checkFailure,omitempty"`
	// SyncFailure and SyncError are set while changes to the users, the installation's values or the removals are not saved.
	// +optional
	SyncFailure *TaskFailure `json:"syncFailure,omitempty"`
	// +optional
	SyncError string `json:"syncError,omitempty"`
	// UnappliedValues is the ID of a lost installation whose values a restore has recovered, until they are applied.
	// +optional
	UnappliedValues string `json:"unappliedValues,omitempty"`
}

// BackupTrial is the result of a trial restore.
type BackupTrial struct {
	// Backup is the ID of the backup.
	Backup string      `json:"backup"`
	Time   metav1.Time `json:"time"`
	// Reason and Error are empty if the backup passed.
	// +optional
	Reason string `json:"reason,omitempty"`
	// +optional
	Error string `json:"error,omitempty"`
}

// RetainedDatabase is a replaced database that no backup is known to hold.
type RetainedDatabase struct {
	// Service is named as in Backup.Data.
	Service string `json:"service"`
	// Name is the database's name on that service's server.
	Name  string      `json:"name"`
	Since metav1.Time `json:"since"`
}

// VolumeUsage describes the file system of a PVC. With some storage classes, other volumes share it.
type VolumeUsage struct {
	// Name is the name of the PVC.
	Name      string `json:"name"`
	UsedBytes int64  `json:"usedBytes"`
	// TotalBytes excludes the blocks that only root can use.
	TotalBytes int64       `json:"totalBytes"`
	MeasuredAt metav1.Time `json:"measuredAt"`
}

// DatabaseUsage describes the size of a bound database.
type DatabaseUsage struct {
	// Service is named as in Backup.Data.
	Service string `json:"service"`
	// UsedBytes includes the indexes, but not the server's write-ahead log or its other databases.
	UsedBytes int64 `json:"usedBytes"`
	// VolumeBytes is the size of the server's volume, if zae knows it.
	// +optional
	VolumeBytes int64       `json:"volumeBytes,omitempty"`
	MeasuredAt  metav1.Time `json:"measuredAt"`
}
