package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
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
	// AppVersion is the application's version in that revision. Older backups have none.
	// +optional
	AppVersion string `json:"appVersion,omitempty"`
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
	// BeforeLoss is set if one of its databases had lost its data, and had not been restored since. It is the ID of the last
	// backup before that loss.
	// +optional
	BeforeLoss string `json:"beforeLoss,omitempty"`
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

// Flaw returns what speaks against restoring the backup, or "". It completes a sentence that starts with the backup's ID.
func (b *Backup) Flaw() string {
	switch {
	case b.BeforeLoss != "":
		return "was taken after a database lost its data"
	case b.WasUnhealthy():
		return "was taken while the addon was not healthy"
	case b.TrialFailedAt != nil:
		return "failed its last trial restore"
	}
	return ""
}

// BackupRef identifies a backup in the repository.
type BackupRef struct {
	ID   string      `json:"id"`
	Time metav1.Time `json:"time"`
}
