package identity

import (
	"slices"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/route"
)

// UserHeaders returns the additional headers from which an addon, which may be nil, reads the user's name: those that its
// deployed route and its deployed chart name.
func UserHeaders(addon *v1alpha1.ZaentrumAddon) (names []string) {
	if addon == nil {
		return nil
	}
	if deployed := addon.DeployedRoute(); deployed != nil && deployed.UserHeader != "" {
		names = append(names, deployed.UserHeader)
	}
	if name := ChartUserHeader(addon); name != "" {
		names = append(names, name)
	}
	// While an upgrade waits for its Jobs, the pods of an earlier revision trust that revision's header.
	for _, revision := range v1alpha1.ServingRevisions(addon.Status.History) {
		if revision.UserHeader != "" && !slices.Contains(names, revision.UserHeader) {
			names = append(names, revision.UserHeader)
		}
	}
	return names
}

// ChartUserHeader returns the user header that an addon's deployed chart names, or "". The revision records it, because the
// plan is missing or describes another chart while a pull fails or a change is pending.
func ChartUserHeader(addon *v1alpha1.ZaentrumAddon) string {
	status := &addon.Status
	if len(status.History) > 0 && status.History[0].UserHeader != "" {
		return status.History[0].UserHeader
	}

	// An earlier release recorded none, and the operator does not update the revision of a suspended addon.
	if status.Plan == nil || status.LastAppliedChart == nil || status.Plan.Chart.Digest != status.LastAppliedChart.Digest {
		return ""
	}
	return route.ChartUserHeader(status.Plan.Chart.Annotations)
}
