package v1alpha1

import "k8s.io/apimachinery/pkg/api/meta"

// A service stops its addons while it copies its data. The request is on the binding Secret instead of the addon, where
// a GitOps sync could remove it.
const (
	// AnnotationStop on a values Secret makes the operator scale the addon to zero and apply nothing. The value is
	// <requester>:<request ID>.
	AnnotationStop = "zaentrum.io/stop"
	// AnnotationStopped on that Secret repeats the request once the operator has scaled the Deployments down.
	AnnotationStopped = "zaentrum.io/stopped"
	// AnnotationResume on a stopped Deployment records what is needed to start it again.
	AnnotationResume = "zaentrum.io/resume"
	// AnnotationRevision on a binding Secret changes with its data.
	AnnotationRevision = "zaentrum.io/revision"
)

// ReasonStopped is the reason of ConditionReady while a copy, a backup or a restore has stopped the addon.
const ReasonStopped = "Stopped"

// Stopped reports whether a copy, a backup or a restore has stopped the addon. Changes to its spec take effect afterwards.
func (a *ZaentrumAddon) Stopped() bool {
	ready := meta.FindStatusCondition(a.Status.Conditions, ConditionReady)
	return ready != nil && ready.Reason == ReasonStopped
}

// BackupWait returns ReasonWaitingForBackup or ReasonBackupFailed while a change of chart version waits for a backup, or "".
func (a *ZaentrumAddon) BackupWait() string {
	ready := meta.FindStatusCondition(a.Status.Conditions, ConditionReady)
	if ready == nil || (ready.Reason != ReasonWaitingForBackup && ready.Reason != ReasonBackupFailed) {
		return ""
	}
	return ready.Reason
}
