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
// +kubebuilder:validation:Enum=Backup;Restore;List;Skip
type BackupAction string

// The actions of a task.
const (
	ActionBackup  BackupAction = "Backup"
	ActionRestore BackupAction = "Restore"
	ActionList    BackupAction = "List"
	// ActionSkip lets the change of chart version that is waiting proceed without a backup.
	ActionSkip BackupAction = "Skip"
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
// +kubebuilder:validation:XValidation:rule="self.action == 'List' || has(self.addon)",message="addon is required unless the action is List"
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

	// Confirmed lets a restore continue after the phase Planned.
	// +optional
	Confirmed bool `json:"confirmed,omitempty"`
}

// BackupPhase is the phase of a task. It is empty before the first reconcile.
type BackupPhase string

// The phases of a task, in order. A restore passes through those of a backup to save the current state.
const (
	BackupReading      BackupPhase = "Reading"      // reads the repository
	BackupPlanned      BackupPhase = "Planned"      // waits for spec.confirmed
	BackupPending      BackupPhase = "Pending"      // waits for other tasks, and for the addon's Jobs
	BackupPreparing    BackupPhase = "Preparing"    // opens or creates the repository
	BackupPrecopying   BackupPhase = "Precopying"   // copies the files while the addon runs
	BackupStopping     BackupPhase = "Stopping"     // waits for the addon's pods to terminate
	BackupSaving       BackupPhase = "Saving"       // copies the changed files and the databases
	BackupRecording    BackupPhase = "Recording"    // stores the resources, which completes the backup
	BackupPruning      BackupPhase = "Pruning"      // deletes expired backups
	BackupProvisioning BackupPhase = "Provisioning" // creates missing services and PVCs
	BackupReplacing    BackupPhase = "Replacing"    // replaces and verifies the files and the databases
	BackupApplying     BackupPhase = "Applying"     // writes the values and the spec
	BackupStarting     BackupPhase = "Starting"     // waits for the operator to apply that spec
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
	// Attempt counts the retries of the phase Replacing.
	// +optional
	Attempt int32 `json:"attempt,omitempty"`

	// AddonUID and Generation identify the addon and its spec when the task began. A restore updates them when it writes
	// the spec.
	// +optional
	AddonUID types.UID `json:"addonUID,omitempty"`
	// +optional
	Generation int64 `json:"generation,omitempty"`
	// StoppedAt is when the addon was asked to stop, and DowntimeSeconds how long that request lasted in a backup.
	// +optional
	StoppedAt *metav1.Time `json:"stoppedAt,omitempty"`
	// +optional
	DowntimeSeconds int32 `json:"downtimeSeconds,omitempty"`

	// Backup is the complete backup that the task took. For a restore, it holds the state that was replaced.
	// +optional
	Backup *Backup `json:"backup,omitempty"`
	// Plan is what a restore does.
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
	// Bytes is the size of the files and dumps, before compression and deduplication.
	// +optional
	Bytes int64 `json:"bytes,omitempty"`
	// Live is true if the addon was not stopped.
	// +optional
	Live bool `json:"live,omitempty"`
	// Data lists the PVCs and databases in the backup, such as pvc/files and postgres/notes.
	// +optional
	// +listType=atomic
	Data []string `json:"data,omitempty"`
	// LeftOut lists what the addon used and the backup does not hold, such as redis/cache.
	// +optional
	// +listType=atomic
	LeftOut []string `json:"leftOut,omitempty"`
}

// RestorePlan is what a restore does. Data is named as in Backup.Data.
type RestorePlan struct {
	Backup Backup `json:"backup"`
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
	// Needs lists what is missing. Unless it is empty, the restore fails without changing anything.
	// +optional
	// +listType=atomic
	Needs []string `json:"needs,omitempty"`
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
	// Task names the backup or restore that is in progress.
	// +optional
	Task string `json:"task,omitempty"`
}
