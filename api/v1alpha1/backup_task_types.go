package v1alpha1

import (
	"cmp"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

const (
	// KindZaentrumBackupTask is the kind of a backup task.
	KindZaentrumBackupTask = "ZaentrumBackupTask"
	// AnnotationLiveBackup with the value "true" on a ZaentrumAddon keeps it running during its backups.
	AnnotationLiveBackup = "zaentrum.io/live-backup"
	// AnnotationConfirmedBy on a ZaentrumBackupTask names the user who confirmed the restore through the API.
	AnnotationConfirmedBy = "zaentrum.io/confirmed-by"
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
// +kubebuilder:metadata:annotations={"argocd.argoproj.io/sync-options=Prune=false,Delete=false","kustomize.toolkit.fluxcd.io/prune=disabled"}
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

// BackupTaskSpec is the request of a task.
//
// +kubebuilder:validation:XValidation:rule="self.action in ['List', 'Check', 'Sync'] || has(self.addon)",message="addon is required unless the action is List, Check or Sync"
// +kubebuilder:validation:XValidation:rule="self.action == oldSelf.action && has(self.addon) == has(oldSelf.addon) && (!has(self.addon) || self.addon == oldSelf.addon)",message="action and addon cannot be changed"
// +kubebuilder:validation:XValidation:rule="(has(self.dataOnly) && self.dataOnly) == (has(oldSelf.dataOnly) && oldSelf.dataOnly)",message="dataOnly cannot be changed"
// +kubebuilder:validation:XValidation:rule="has(self.from) == has(oldSelf.from) && (!has(self.from) || self.from == oldSelf.from)",message="from cannot be changed"
// +kubebuilder:validation:XValidation:rule="!has(self.from) || (self.action == 'Restore' && has(self.dataOnly) && self.dataOnly && has(self.addon) && self.from != self.addon)",message="from requires the action Restore, dataOnly and another addon"
// +kubebuilder:validation:XValidation:rule="!has(self.from) || !(has(self.revision) || (has(self.beforeUpgrade) && self.beforeUpgrade) || has(self.shared))",message="from cannot be combined with revision, beforeUpgrade or shared"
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

	// DataOnly restores the files, databases and generated values into the installed addon, and leaves its spec as it is. The
	// addon's Jobs run again.
	// +optional
	DataOnly bool `json:"dataOnly,omitempty"`

	// From names another addon of the same chart, whose backup is copied into this one. It requires DataOnly.
	// +optional
	// +kubebuilder:validation:MaxLength=40
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?$`
	From string `json:"from,omitempty"`

	// KeepSecrets decides between an installed addon's secret inputs (true) and the backup's (false). With From, it decides
	// between their generated values instead. If they differ, a restore without it fails.
	// +optional
	KeepSecrets *bool `json:"keepSecrets,omitempty"`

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

// SourceAddon returns the addon whose backups the task reads.
func (s BackupTaskSpec) SourceAddon() string { return cmp.Or(s.From, s.Addon) }

// SharedData is data that several addons use.
type SharedData struct {
	// Databases are named as in Backup.Data.
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=64
	Databases []string `json:"databases"`
}
