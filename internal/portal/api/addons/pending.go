package addons

import (
	"cmp"
	"slices"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
)

// desiredVersion returns the chart version that the spec selects. For an archive URL it prefers the plan's version,
// because the version in the spec does not affect what is fetched.
func desiredVersion(a *v1alpha1.ZaentrumAddon) string {
	if plan := currentPlan(a); plan != nil && !isOCI(a.Spec.Chart.Ref) {
		return cmp.Or(plan.Chart.Version, a.Spec.Chart.Version)
	}
	return a.Spec.Chart.Version
}

// currentPlan returns the plan if it is for the current generation, or nil.
func currentPlan(a *v1alpha1.ZaentrumAddon) *v1alpha1.Plan {
	if a.Status.ObservedGeneration < a.Generation {
		return nil
	}
	return a.Status.Plan
}

// pendingChange describes what resuming an installed addon would apply. It returns nil if there is nothing.
func pendingChange(a *v1alpha1.ZaentrumAddon) *apitype.PendingChange {
	if !a.Spec.Suspend || a.Status.LastAppliedChart == nil {
		return nil
	}
	var changes []string
	sameRoute := *a
	sameRoute.Spec.Route = a.DeployedRoute()
	if sameRoute.HasPendingChange() {
		deployed := v1alpha1.Installation{Chart: *a.Status.LastAppliedChart, ValuesLeftOut: true, ValuesFrom: a.Spec.ValuesFrom}
		if len(a.Status.History) > 0 {
			deployed = a.Status.History[0]
		}
		changes = differences(a, deployed)
		if len(changes) == 0 {
			changes = []string{apitype.PendingValues} // the only part that may be unrecorded
		}
	}
	if !a.DesiredRoute().Equal(a.DeployedRoute()) {
		changes = append(changes, apitype.PendingRoute)
	}
	if adopts(a) {
		changes = append(changes, apitype.PendingAdoption)
	}
	if len(changes) == 0 {
		return nil
	}
	summary := slices.Clone(changes)
	from := a.DeployedVersion()
	to := desiredVersion(a)
	changesVersion := from != "" && to != "" && from != to
	if changes[0] == apitype.PendingChart && changesVersion {
		summary[0] = "version " + from + " to " + to
	}
	return &apitype.PendingChange{Changes: changes, Summary: strings.Join(summary, ", "), Installable: checkInstallable(a) == nil}
}

// differences lists the parts of the spec that are known to differ from a revision.
func differences(a *v1alpha1.ZaentrumAddon, revision v1alpha1.Installation) (parts []string) {
	desired := v1alpha1.AppliedChart(a.Spec.Chart)
	if plan := currentPlan(a); plan != nil { // the spec may have a manifest digest, but a plan has the archive's
		desired.Digest = cmp.Or(plan.Chart.Digest, desired.Digest)
	}
	desired.Digest = cmp.Or(desired.Digest, revision.Chart.Digest)
	if !desired.SameArchive(revision.Chart) {
		parts = append(parts, apitype.PendingChart)
	}
	if revision.ValuesKnown() && !revision.HasValues(a.Spec.Values) {
		parts = append(parts, apitype.PendingValues)
	}
	if !slices.Equal(a.Spec.ValuesFrom, revision.ValuesFrom) {
		parts = append(parts, apitype.PendingSecrets)
	}
	return parts
}
