package addonbackup

import (
	"zaentrum.io/zae/api/v1alpha1"
)

// maxAttempts limits how often a restore tries to replace the data before it is undone. Undoing has no limit, because the
// addon must not start on a mixture.
const maxAttempts = 3

// state is a task whose current step has ended.
type state struct {
	action v1alpha1.BackupAction
	phase  v1alpha1.BackupPhase
	failed bool // the step failed, timed out or was canceled

	stops    bool // the backup stops the addon
	hasState bool // something exists that a restore must back up first
	attempts int  // how often Replacing has begun
	canceled bool
	canUndo  bool // the replaced state was backed up
	undoing  bool // the restore has failed, and is restoring that backup
}

// next is the transition function of a task. It returns the next phase, and whether the restore is undone from there on.
func next(s state) (_ v1alpha1.BackupPhase, undo bool) {
	if !s.failed {
		return afterSuccess(s), s.undoing
	}
	switch {
	case s.phase == v1alpha1.BackupPruning: // the backup is complete
		return v1alpha1.BackupSucceeded, false
	case s.attempts == 0, s.undoing && s.phase == v1alpha1.BackupStarting:
		return v1alpha1.BackupFailed, false
	case s.undoing:
		return v1alpha1.BackupProvisioning, true
	case s.phase == v1alpha1.BackupReplacing && s.attempts < maxAttempts && !s.canceled:
		return v1alpha1.BackupProvisioning, false
	case s.canUndo:
		return v1alpha1.BackupProvisioning, true
	}
	return v1alpha1.BackupFailed, false
}

func afterSuccess(s state) v1alpha1.BackupPhase {
	restore := s.action == v1alpha1.ActionRestore
	either := func(condition bool, then, otherwise v1alpha1.BackupPhase) v1alpha1.BackupPhase {
		if condition {
			return then
		}
		return otherwise
	}
	switch s.phase {
	case "":
		if s.action == v1alpha1.ActionSkip {
			return v1alpha1.BackupSucceeded
		}
		return either(s.action == v1alpha1.ActionBackup, v1alpha1.BackupPending, v1alpha1.BackupReading)
	case v1alpha1.BackupReading:
		return either(restore, v1alpha1.BackupPlanned, v1alpha1.BackupSucceeded)
	case v1alpha1.BackupPlanned:
		return v1alpha1.BackupPending
	case v1alpha1.BackupPending:
		return either(restore && !s.hasState, v1alpha1.BackupProvisioning, v1alpha1.BackupPreparing)
	case v1alpha1.BackupPreparing:
		return either(s.stops, v1alpha1.BackupPrecopying, v1alpha1.BackupSaving)
	case v1alpha1.BackupPrecopying:
		return v1alpha1.BackupStopping
	case v1alpha1.BackupStopping:
		return v1alpha1.BackupSaving
	case v1alpha1.BackupSaving:
		return v1alpha1.BackupRecording
	case v1alpha1.BackupRecording:
		return either(restore, v1alpha1.BackupProvisioning, v1alpha1.BackupPruning)
	case v1alpha1.BackupProvisioning:
		return v1alpha1.BackupReplacing
	case v1alpha1.BackupReplacing:
		return v1alpha1.BackupApplying
	case v1alpha1.BackupApplying:
		return v1alpha1.BackupStarting
	}
	return either(s.undoing, v1alpha1.BackupFailed, v1alpha1.BackupSucceeded)
}
