package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
)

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

// Reasons of a failed task. The table in docs/reference/backups.md is generated from them.
const (
	BackupNotConfigured    = "NotConfigured"         // No repository is set, or its Secret is missing
	BackupNotFound         = "NotFound"              // The addon, the backup or the repository does not exist
	BackupWrongCredentials = "WrongCredentials"      // The storage rejects the access key
	BackupWrongPassword    = "WrongPassword"         // RESTIC_PASSWORD is not the repository's password
	BackupLocked           = "RepositoryLocked"      // Another restic holds an exclusive lock, which expires 30 minutes after it exits
	BackupFull             = "RepositoryFull"        // The storage is full, or has reached its cap
	BackupDownloadCap      = "DownloadCapExceeded"   // The storage has reached its cap on downloads or requests
	BackupUnreachable      = "RepositoryUnreachable" // The storage has failed for about a minute
	BackupDamaged          = "RepositoryDamaged"     // Data in the repository is missing or has changed
	BackupUnreadableFile   = "UnreadableFile"        // The workload's user cannot read a file
	BackupVolumeFull       = "VolumeFull"            // A volume lacks blocks or inodes
	BackupDatabaseFailed   = "DatabaseFailed"        // A database is down, cannot be dumped, or rejects a dump
	BackupJobFailed        = "JobFailed"             // A pod failed for another reason, which its log shows
	BackupTimedOut         = "TimedOut"              // A deadline passed
	BackupInterrupted      = "Interrupted"           // The addon was started, changed or removed meanwhile, or the node restarted
	BackupUnavailable      = "Unavailable"           // Something else that the task needs is missing, such as the chart, or the storage refuses a deletion
	BackupCanceled         = "Canceled"              // The task was deleted
	BackupNotHealthy       = "NotHealthy"            // The restored addon did not become healthy
	BackupAmbiguous        = "AmbiguousOrigin"       // Several origins have backups; status.backups has the choices
	BackupChoiceNeeded     = "ChoiceNeeded"          // The default backup may lack data or hold damage; status.backups has the choices
	BackupSecretsDiffer    = "SecretsDiffer"         // The addon's secrets differ from the backup's, and spec.keepSecrets is not set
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
	// Concurrent is true while other addons' backups may use the repository together with this one.
	// +optional
	Concurrent bool `json:"concurrent,omitempty"`
	// SinglePod is true if the phase Saving takes the whole backup in one pod. If that fails, the task clears it and starts again.
	// +optional
	SinglePod bool `json:"singlePod,omitempty"`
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
