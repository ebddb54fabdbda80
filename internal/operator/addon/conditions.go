package addon

import (
	"cmp"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
)

// setConditions writes the outcome's conditions to the next status, following kstatus: Ready is true only if the spec
// is deployed and healthy, and its Jobs have finished.
func setConditions(s *v1alpha1.ZaentrumAddonStatus, a *v1alpha1.ZaentrumAddon, o *outcome, now metav1.Time) {
	ready := readyCondition(s, a, o)
	restartAfterJobWait(s, a, ready, now)
	setCondition(s, a, v1alpha1.ConditionPlanned, o.planned, now)
	setCondition(s, a, v1alpha1.ConditionReady, ready, now)

	cause := ready
	if o.planned.status == metav1.ConditionFalse {
		cause = o.planned
	}
	setAbnormalConditions(s, a, cause, now)
}

// readyCondition is the outcome's, unless a deployed addon is suspended with a plan that failed or is pending.
func readyCondition(s *v1alpha1.ZaentrumAddonStatus, a *v1alpha1.ZaentrumAddon, o *outcome) condition {
	if !a.Spec.Suspend || s.LastAppliedChart == nil || s.Plan == nil {
		return o.ready
	}
	if o.planned.status == metav1.ConditionFalse {
		return condition{metav1.ConditionFalse, reasonNotPlanned, o.planned.message}
	}
	next := *a
	next.Status = *s
	if !next.HasPendingChange() && s.Plan.Changes.Empty() {
		return o.ready
	}
	deployed := cmp.Or(next.DeployedVersion(), "the previous revision")
	message := "the addon is suspended and its plan is not applied; " + deployed + " is deployed: " + o.ready.message
	return condition{metav1.ConditionFalse, v1alpha1.ReasonPlanPending, message}
}

// restartAfterJobWait resets the transition times when an addon that only waited for a Job enters another state. Problems
// are timed by them, so a stop or a rollout would otherwise seem to have lasted as long as the Job.
func restartAfterJobWait(s *v1alpha1.ZaentrumAddonStatus, a *v1alpha1.ZaentrumAddon, ready condition, now metav1.Time) {
	before := meta.FindStatusCondition(a.Status.Conditions, v1alpha1.ConditionReady)
	if before == nil || before.Reason != reasonProgressing {
		return
	}

	waitedForJob := a.Status.Phase != v1alpha1.PhaseInstalling && !v1alpha1.JobsFinished(a.Status.Jobs)
	stateChanged := s.Phase != a.Status.Phase || ready.reason != before.Reason
	if !waitedForJob || !stateChanged {
		return
	}

	for _, conditionType := range []string{v1alpha1.ConditionReady, v1alpha1.ConditionReconciling} {
		if c := meta.FindStatusCondition(s.Conditions, conditionType); c != nil {
			c.LastTransitionTime = now
		}
	}
}

func setCondition(s *v1alpha1.ZaentrumAddonStatus, a *v1alpha1.ZaentrumAddon, conditionType string, c condition, now metav1.Time) {
	meta.SetStatusCondition(&s.Conditions, metav1.Condition{
		Type:               conditionType,
		Status:             c.status,
		Reason:             c.reason,
		Message:            c.message,
		ObservedGeneration: a.Generation,
		LastTransitionTime: now,
	})
}

func setAbnormalConditions(s *v1alpha1.ZaentrumAddonStatus, a *v1alpha1.ZaentrumAddon, cause condition, now metav1.Time) {
	for _, conditionType := range []string{v1alpha1.ConditionReconciling, v1alpha1.ConditionStalled} {
		if conditionType == abnormalCondition(cause.reason) {
			setCondition(s, a, conditionType, condition{metav1.ConditionTrue, cause.reason, cause.message}, now)
		} else {
			meta.RemoveStatusCondition(&s.Conditions, conditionType)
		}
	}
}

// abnormalCondition returns the kstatus condition that a reason sets, or "". GitOps tools stop waiting when they see
// Stalled, so an outage that the operator retries sets Reconciling instead.
func abnormalCondition(reason string) string {
	switch reason {
	case reasonReady, reasonNotApplied, v1alpha1.ReasonPlanPending:
		return ""
	case reasonProgressing, reasonCluster, v1alpha1.ReasonRegistry, v1alpha1.ReasonStopped, v1alpha1.ReasonWaitingForBackup:
		return v1alpha1.ConditionReconciling
	}
	return v1alpha1.ConditionStalled
}
