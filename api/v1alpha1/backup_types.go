package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
)

const (
	// KindZaentrumBackupTask is the kind of a backup task.
	KindZaentrumBackupTask = "ZaentrumBackupTask"
	// AnnotationLiveBackup with the value "true" on a ZaentrumAddon keeps it running during its backups.
	AnnotationLiveBackup = "zaentrum.io/live-backup"
	// LabelBackupTask holds the ID of the task that a Job, pod, Secret or restored PVC was created for.
	LabelBackupTask = "zaentrum.io/backup-task"
	// FinalizerBackupTask lets a deleted task start its addon again, after undoing a restore that has begun.
	FinalizerBackupTask = "zaentrum.io/backup-task"
	// ReasonWaitingForBackup is the reason of ConditionReady while a change of chart version waits for a backup.
	ReasonWaitingForBackup = "WaitingForBackup"
	// ReasonBackupFailed is the reason of ConditionReady while that change waits although the backup has failed.
	ReasonBackupFailed = "BackupFailed"
)

// ZaentrumBackupTask asks the operator to back up or restore an addon, or to list backups. Deleting a task cancels it,
// and never deletes a backup. The operator deletes a task some time after it has finished.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:shortName=zbackup
// +kubebuilder:printcolumn:name="Action",type=string,JSONPath=`.spec.action`
// +kubebuilder:printcolumn:name="Addon",type=string,JSONPath=`.spec.addon`
// +kubebuilder:printcolumn:name="Phase",type=string,JSONPath=`.status.phase`
// +kubebuilder:printcolumn:name="Message",type=string,JSONPath=`.status.message`
// +kubebuilder:printcolumn:name="Age",type=date,JSONPath=`.metadata.creationTimestamp`
type ZaentrumBackupTask struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	Spec   BackupTaskSpec   `json:"spec"`
	Status BackupTaskStatus `json:"status,omitempty"`
}

// ZaentrumBackupTaskList is a list of ZaentrumBackupTask.
//
// +kubebuilder:object:root=true
type ZaentrumBackupTaskList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []ZaentrumBackupTask `json:"items"`
}

// BackupAction is what a task does.
//
// +kubebuilder:validation:Enum=Backup;Restore;List;Skip;Check;Verify;Sync;Delete
type BackupAction string

// The actions of a task.
const (
	ActionBackup  BackupAction = "Backup"
	ActionRestore BackupAction = "Restore"
	ActionList    BackupAction = "List"
	// ActionSkip lets the change of chart version that is waiting proceed without a backup.
	ActionSkip BackupAction = "Skip"
	// ActionCheck checks the repository for damage.
	ActionCheck BackupAction = "Check"
	// ActionVerify reads a backup's files and loads its dumps into a temporary server. It does not affect the addon.
	ActionVerify BackupAction = "Verify"
	// ActionSync saves the installation's users, values and removed addons. The operator starts it when they change.
	ActionSync BackupAction = "Sync"
	// ActionDelete deletes the backup in spec.backup, or the retained database in spec.database.
	ActionDelete BackupAction = "Delete"
)

// BackupCause is why a backup was taken.
//
// +kubebuilder:validation:Enum=Request;Schedule;Upgrade;Downgrade;Restore
type BackupCause string

// The causes of a backup. The last three are taken before the change that they name.
const (
	CauseRequest   BackupCause = "Request"
	CauseSchedule  BackupCause = "Schedule"
	CauseUpgrade   BackupCause = "Upgrade"
	CauseDowngrade BackupCause = "Downgrade"
	CauseRestore   BackupCause = "Restore"
)

// BackupTaskSpec is the request of a task.
//
// +kubebuilder:validation:XValidation:rule="self.action in ['List', 'Check', 'Sync'] || has(self.addon)",message="addon is required unless the action is List, Check or Sync"
// +kubebuilder:validation:XValidation:rule="self.action == oldSelf.action && has(self.addon) == has(oldSelf.addon) && (!has(self.addon) || self.addon == oldSelf.addon)",message="action and addon cannot be changed"
type BackupTaskSpec struct {
	Action BackupAction `json:"action"`

	// Addon is the name of the addon, which need not exist for Restore and List. Without it, List lists all addons.
	// +optional
	// +kubebuilder:validation:MaxLength=40
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?$`
	Addon string `json:"addon,omitempty"`

	// Cause is recorded with a backup. The default is Request.
	// +optional
	Cause BackupCause `json:"cause,omitempty"`

	// Live keeps the addon running during a backup, so its files and rows may not agree.
	// +optional
	Live bool `json:"live,omitempty"`

	// Backup is the ID of the backup to restore. The default is the newest one that was not taken before a restore.
	// +optional
	// +kubebuilder:validation:Pattern=`^[0-9a-f]{8}$`
	Backup string `json:"backup,omitempty"`

	// BeforeUpgrade restores the backup from before the addon's last upgrade instead.
	// +optional
	BeforeUpgrade bool `json:"beforeUpgrade,omitempty"`

	// Revision restores the newest backup of that revision of the addon instead.
	// +optional
	// +kubebuilder:validation:Minimum=1
	Revision int64 `json:"revision,omitempty"`

	// Origin limits the default backup to those of one installation, or of the addon whose UID starts with it.
	// +optional
	// +kubebuilder:validation:Pattern=`^[0-9a-f]{8}$`
	Origin string `json:"origin,omitempty"`

	// InPlace deletes the current data before it restores the backup's, for volumes that have no room for both.
	// +optional
	InPlace bool `json:"inPlace,omitempty"`

	// AllowUnsaved lets a restore replace current data that cannot be backed up. What can be read is still saved.
	// +optional
	AllowUnsaved bool `json:"allowUnsaved,omitempty"`

	// Shared is what a restore leaves to another addon's restore, which it waits for.
	// +optional
	Shared *SharedData `json:"shared,omitempty"`

	// GiveUp ends a restore in the phase Blocked, and starts the addon on its data as it is.
	// +optional
	GiveUp bool `json:"giveUp,omitempty"`

	// Accept lets a restore in the phase Unhealthy finish, and delete the previous data. For a check, it accepts the loss of
	// a repository or of backups, which is then no longer reported.
	// +optional
	Accept bool `json:"accept,omitempty"`

	// EndJobs lets a backup delete the addon's running Jobs instead of waiting for them. A restore always does.
	// +optional
	EndJobs bool `json:"endJobs,omitempty"`

	// Database is the retained database to delete.
	// +optional
	// +kubebuilder:validation:Pattern=`^zae_replaced_[0-9a-f]{8}$`
	Database string `json:"database,omitempty"`

	// ReadPercent is the share of the data that a check reads. The default is 100.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=100
	ReadPercent int32 `json:"readPercent,omitempty"`

	// Confirmed lets a restore continue after the phase Planned.
	// +optional
	Confirmed bool `json:"confirmed,omitempty"`
}

// SharedData is data that several addons use.
type SharedData struct {
	// Databases are named as in Backup.Data.
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=64
	Databases []string `json:"databases"`
}

// BackupPhase is the phase of a task. It is empty before the first reconcile.
type BackupPhase string

// The phases of a task, in order. A restore passes through those of a backup to save the current state.
const (
	BackupReading      BackupPhase = "Reading"      // reads the repository
	BackupPlanned      BackupPhase = "Planned"      // waits for spec.confirmed
	BackupPending      BackupPhase = "Pending"      // waits for other tasks, and for the addon's Jobs
	BackupChecking     BackupPhase = "Checking"     // checks the repository, or verifies a backup
	BackupSyncing      BackupPhase = "Syncing"      // saves the users and the removals
	BackupProvisioning BackupPhase = "Provisioning" // creates missing services and PVCs
	BackupStaging      BackupPhase = "Staging"      // restores and verifies the data beside the current data
	BackupPreparing    BackupPhase = "Preparing"    // opens or creates the repository
	BackupPrecopying   BackupPhase = "Precopying"   // copies the files while the addon runs
	BackupStopping     BackupPhase = "Stopping"     // waits for the addon's pods to terminate
	BackupSaving       BackupPhase = "Saving"       // copies the changed files and the databases
	BackupRecording    BackupPhase = "Recording"    // stores the resources, which completes the backup
	BackupPruning      BackupPhase = "Pruning"      // deletes expired backups
	BackupProving      BackupPhase = "Proving"      // tries the safety backup before its source is overwritten or dropped
	BackupReplacing    BackupPhase = "Replacing"    // switches to the restored data
	BackupApplying     BackupPhase = "Applying"     // writes the values and the spec
	BackupReverting    BackupPhase = "Reverting"    // switches back after a failure
	BackupBlocked      BackupPhase = "Blocked"      // cannot switch back; waits for a retry, spec.giveUp or another restore
	BackupStarting     BackupPhase = "Starting"     // waits until that spec is applied and the addon is healthy
	BackupUnhealthy    BackupPhase = "Unhealthy"    // keeps the previous data; waits for health, spec.accept or a cancellation
	BackupDeleting     BackupPhase = "Deleting"     // deletes a backup or a retained database on request
	BackupCleaning     BackupPhase = "Cleaning"     // deletes the copy of the data that is not in use
	BackupSucceeded    BackupPhase = "Succeeded"
	BackupFailed       BackupPhase = "Failed"
)

// Finished reports whether the phase is final.
func (p BackupPhase) Finished() bool { return p == BackupSucceeded || p == BackupFailed }

// Reasons of a failed task.
const (
	BackupNotConfigured    = "NotConfigured"
	BackupNotFound         = "NotFound" // the addon, the backup or the repository
	BackupWrongCredentials = "WrongCredentials"
	BackupWrongPassword    = "WrongPassword"
	BackupLocked           = "RepositoryLocked"
	BackupFull             = "RepositoryFull"
	BackupUnreachable      = "RepositoryUnreachable"
	BackupUnreadableFile   = "UnreadableFile"
	BackupDatabaseFailed   = "DatabaseFailed"
	BackupJobFailed        = "JobFailed"
	BackupTimedOut         = "TimedOut"
	BackupInterrupted      = "Interrupted" // the addon was started, changed or removed meanwhile
	BackupUnavailable      = "Unavailable" // something else that the task needs, such as the chart
	BackupCanceled         = "Canceled"
	BackupDamaged          = "RepositoryDamaged"
	BackupVolumeFull       = "VolumeFull"
	BackupNotHealthy       = "NotHealthy"      // the restored addon
	BackupAmbiguous        = "AmbiguousOrigin" // status.backups has the newest backup of each origin
)

// BackupTaskStatus is the progress and the result of a task.
type BackupTaskStatus struct {
	// +optional
	Phase BackupPhase `json:"phase,omitempty"`
	// Since is when the phase began.
	// +optional
	Since metav1.Time `json:"since,omitzero"`
	// Message describes the current step with its progress, or the result.
	// +optional
	Message string `json:"message,omitempty"`
	// Reason and Error are set once the task has failed. Until the phase is Failed, a restore is being undone.
	// +optional
	Reason string `json:"reason,omitempty"`
	// +optional
	Error string `json:"error,omitempty"`
	// Attempt numbers the task's Jobs. It increases after each failure.
	// +optional
	Attempt int32 `json:"attempt,omitempty"`
	// Restore is the progress of a restore.
	// +optional
	Restore *RestoreProgress `json:"restore,omitempty"`

	// AddonUID and Generation identify the addon and its spec when the task began. A restore updates them when it writes
	// the spec.
	// +optional
	AddonUID types.UID `json:"addonUID,omitempty"`
	// +optional
	Generation int64 `json:"generation,omitempty"`
	// StoppedAt is when the addon was asked to stop, and DowntimeSeconds how long that request lasted.
	// +optional
	StoppedAt *metav1.Time `json:"stoppedAt,omitempty"`
	// +optional
	DowntimeSeconds int32 `json:"downtimeSeconds,omitempty"`

	// Backup is the complete backup that the task took. For a restore, it holds the state that was replaced.
	// +optional
	Backup *Backup `json:"backup,omitempty"`
	// Expired lists the IDs of the backups that the task deletes.
	// +optional
	// +listType=atomic
	Expired []string `json:"expired,omitempty"`
	// Volumes is the usage of the PVCs that the task saved.
	// +optional
	// +listType=atomic
	Volumes []VolumeUsage `json:"volumes,omitempty"`
	// Databases is the usage of the databases that the task saved.
	// +optional
	// +listType=atomic
	Databases []DatabaseUsage `json:"databases,omitempty"`
	// Plan is what a restore does. For Verify, it only names the backup.
	// +optional
	Plan *RestorePlan `json:"plan,omitempty"`
	// Backups answers List, newest first.
	// +optional
	// +listType=atomic
	Backups []Backup `json:"backups,omitempty"`
	// +optional
	// +listType=atomic
	Warnings []string `json:"warnings,omitempty"`
}

// RestoreProgress is what a restore needs to continue after a failure.
type RestoreProgress struct {
	// Failures counts the failures of the current phase, and LastError describes the last one.
	// +optional
	Failures int32 `json:"failures,omitempty"`
	// +optional
	LastError string `json:"lastError,omitempty"`
	// Aborted is true once the restore has failed, and is returning to the previous state.
	// +optional
	Aborted bool `json:"aborted,omitempty"`
	// Overwritten lists the data that may have been changed in place.
	// +optional
	// +listType=atomic
	Overwritten []string `json:"overwritten,omitempty"`
	// Unsaved and PartlySaved list the current data that spec.allowUnsaved has applied to.
	// +optional
	// +listType=atomic
	Unsaved []string `json:"unsaved,omitempty"`
	// +optional
	// +listType=atomic
	PartlySaved []string `json:"partlySaved,omitempty"`
	// Fits lists the PVCs that were measured to have room for the backup once their current files are deleted.
	// +optional
	// +listType=atomic
	Fits []string `json:"fits,omitempty"`
	// Recoverable lists the databases whose safety dump has loaded, and the PVCs that have room for their safety backup.
	// +optional
	// +listType=atomic
	Recoverable []string `json:"recoverable,omitempty"`
	// ValuesStored is true once the commands in plan.recovery can be run.
	// +optional
	ValuesStored bool `json:"valuesStored,omitempty"`
	// Started is true once the addon may have run on the restored data.
	// +optional
	Started bool `json:"started,omitempty"`
	// Accepted is true once the restored addon has been healthy, or an admin has accepted it.
	// +optional
	Accepted bool `json:"accepted,omitempty"`
}

// Backup describes a complete backup in the repository.
type Backup struct {
	ID    string      `json:"id"`
	Addon string      `json:"addon"`
	Time  metav1.Time `json:"time"`
	// +optional
	Cause BackupCause `json:"cause,omitempty"`
	// Version and Revision are the chart version and the revision that were deployed.
	// +optional
	Version string `json:"version,omitempty"`
	// +optional
	Revision int64 `json:"revision,omitempty"`
	// Sequence orders the backups of one addon even if the clock was wrong. Older backups have none.
	// +optional
	Sequence int64 `json:"sequence,omitempty"`
	// Bytes is the size of the files and dumps, before compression and deduplication.
	// +optional
	Bytes int64 `json:"bytes,omitempty"`
	// Live is true if the addon was not stopped.
	// +optional
	Live bool `json:"live,omitempty"`
	// Healthy is whether the addon's workloads were healthy when the backup began. It is unset in older backups, and if the
	// addon was starting.
	// +optional
	Healthy *bool `json:"healthy,omitempty"`
	// Data lists the PVCs and databases in the backup, such as pvc/files and postgres/notes.
	// +optional
	// +listType=atomic
	Data []string `json:"data,omitempty"`
	// LeftOut lists what the addon used and the backup does not hold, such as redis/cache.
	// +optional
	// +listType=atomic
	LeftOut []string `json:"leftOut,omitempty"`
	// Installation is the start of the UID of the namespace in which the backup was taken. Older backups have none.
	// +optional
	Installation string `json:"installation,omitempty"`
	// AddonUID distinguishes addons that had the same name.
	// +optional
	AddonUID types.UID `json:"addonUID,omitempty"`
	// RestoredFrom is the ID of the backup of another origin that this addon was restored from.
	// +optional
	RestoredFrom string `json:"restoredFrom,omitempty"`
	// Foreign is true if another installation took the backup.
	// +optional
	Foreign bool `json:"foreign,omitempty"`
	// Removed is true if that addon has been removed since.
	// +optional
	Removed bool `json:"removed,omitempty"`
	// Candidate is true in a list if a restore that names no backup could mean this one.
	// +optional
	Candidate bool `json:"candidate,omitempty"`
	// VerifiedAt is when the backup last passed a trial restore in this installation.
	// +optional
	VerifiedAt *metav1.Time `json:"verifiedAt,omitempty"`
	// TrialFailedAt is set instead if its last trial restore failed.
	// +optional
	TrialFailedAt *metav1.Time `json:"trialFailedAt,omitempty"`
	// Extensions lists the PostgreSQL extensions of its databases.
	// +optional
	// +listType=atomic
	Extensions []string `json:"extensions,omitempty"`
}

// WasHealthy reports whether the addon is known to have been healthy.
func (b *Backup) WasHealthy() bool { return b.Healthy != nil && *b.Healthy }

// WasUnhealthy reports whether the addon is known to have been failing.
func (b *Backup) WasUnhealthy() bool { return b.Healthy != nil && !*b.Healthy }

// RestorePlan is what a restore does. Data is named as in Backup.Data.
type RestorePlan struct {
	Backup Backup `json:"backup"`
	// LastHealthy is the ID of the newest backup that was taken while the addon was healthy. It is empty if Backup was.
	// +optional
	LastHealthy string `json:"lastHealthy,omitempty"`
	// Recovery is set if another installation took the backup.
	// +optional
	Recovery *Recovery `json:"recovery,omitempty"`
	// DeployedVersion is the version that is replaced. It is empty if the addon is not installed.
	// +optional
	DeployedVersion string `json:"deployedVersion,omitempty"`
	// Replaces lists the existing data that is backed up and then replaced.
	// +optional
	// +listType=atomic
	Replaces []string `json:"replaces,omitempty"`
	// Deletes lists the PVCs that are backed up and then deleted, because the restored chart does not render them.
	// +optional
	// +listType=atomic
	Deletes []string `json:"deletes,omitempty"`
	// Creates lists the data that does not exist now.
	// +optional
	// +listType=atomic
	Creates []string `json:"creates,omitempty"`
	// InPlace lists the data that is overwritten, because it cannot be restored beside the current data.
	// +optional
	// +listType=atomic
	InPlace []string `json:"inPlace,omitempty"`
	// Route is the route of an addon that is not installed.
	// +optional
	Route *Route `json:"route,omitempty"`
	// Needs lists what is missing. Unless it is empty, the restore fails without changing anything.
	// +optional
	// +listType=atomic
	Needs []string `json:"needs,omitempty"`
}

// Recovery is what a restore brings back of another installation, besides the addon.
type Recovery struct {
	// UsersSavedAt is when its users and blocks were last saved. It is unset if the repository has none.
	// +optional
	UsersSavedAt *metav1.Time `json:"usersSavedAt,omitempty"`
	// Values lists the paths of its values that this installation does not set, and Commands apply them after the restore.
	// +optional
	// +listType=atomic
	Values []string `json:"values,omitempty"`
	// +optional
	// +listType=atomic
	Commands []string `json:"commands,omitempty"`
	// SkippedValues lists the paths of its values that this installation sets differently, or that depend on the cluster.
	// +optional
	// +listType=atomic
	SkippedValues []string `json:"skippedValues,omitempty"`
	// Secrets lists the missing Secrets that the restore creates.
	// +optional
	// +listType=atomic
	Secrets []string `json:"secrets,omitempty"`
	// LeftOut describes what the repository does not hold.
	// +optional
	// +listType=atomic
	LeftOut []string `json:"leftOut,omitempty"`
}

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
