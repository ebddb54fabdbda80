package addons

import (
	"k8s.io/apimachinery/pkg/api/meta"

	"zaentrum.io/zae/api/v1alpha1"
)

// backupWait returns the reason of the Ready condition while a change of chart version waits for a backup, or "".
func backupWait(a *v1alpha1.ZaentrumAddon) string {
	ready := meta.FindStatusCondition(a.Status.Conditions, v1alpha1.ConditionReady)
	if ready == nil || (ready.Reason != v1alpha1.ReasonWaitingForBackup && ready.Reason != v1alpha1.ReasonBackupFailed) {
		return ""
	}
	return ready.Reason
}
