package addons

import (
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
)

// effectOf returns the step of a reviewed change that a write is, for the audit log. It returns "" for any other write,
// such as one that changes a running addon without a plan.
func effectOf(before, after *v1alpha1.ZaentrumAddon) string {
	edited := isEdited(before, after)
	resumed := before.Spec.Suspend && !after.Spec.Suspend
	switch {
	case edited && awaitsInstall(after):
		return apitype.AuditProposed
	case edited && pendingChange(before) != nil && matchesDeployed(after):
		return apitype.AuditWithdrawn
	case !edited && resumed && awaitsInstall(before) && checkInstallable(before) == nil:
		return apitype.AuditInstalled
	}
	return ""
}

// isEdited reports whether a write changes what would be deployed.
func isEdited(before, after *v1alpha1.ZaentrumAddon) bool {
	source := after.Spec.Chart
	if after.RollbackTo() != 0 && !after.Spec.Suspend { // installing a rollback removes its digest; see continueRollback
		source.Digest = before.Spec.Chart.Digest
	}
	sameAdoption := before.Annotations[v1alpha1.AnnotationAdopt] == after.Annotations[v1alpha1.AnnotationAdopt]
	return source != before.Spec.Chart || !sameInputs(before.Spec, after.Spec) || !sameAdoption
}

// awaitsInstall reports whether an addon is suspended with a spec that is not deployed.
func awaitsInstall(a *v1alpha1.ZaentrumAddon) bool {
	isNew := a.Spec.Suspend && a.Status.LastAppliedChart == nil
	return isNew || pendingChange(a) != nil
}

// matchesDeployed reports whether the spec is that of the deployed revision, as far as that is recorded.
func matchesDeployed(a *v1alpha1.ZaentrumAddon) bool {
	if len(a.Status.History) == 0 {
		return false
	}
	return len(differences(a, a.Status.History[0])) == 0 && a.DesiredRoute().Equal(a.DeployedRoute())
}
