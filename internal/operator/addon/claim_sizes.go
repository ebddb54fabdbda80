package addon

import (
	"slices"

	"zaentrum.io/zae/api/v1alpha1"
)

// A PVC that is larger than rendered stays as it is if the spec returns to a recorded revision or a backup, and from then on
// while the rendered size stays the same. Any other attempt to shrink a PVC is refused, because it is probably a mistake.

// reverts reports whether the spec returns to a recorded revision.
func reverts(a *v1alpha1.ZaentrumAddon) bool {
	return slices.ContainsFunc(a.Status.History, func(revision v1alpha1.Installation) bool {
		if revision.Generation == a.Generation {
			return false
		}
		sameChart := selectsChart(a, revision.Chart.Digest, revision.Chart)
		return sameChart && (revision.HasValues(a.Spec.Values) || !revision.ValuesKnown())
	})
}

// keptClaims returns the PVCs that the deployed revision left larger than rendered.
func keptClaims(a *v1alpha1.ZaentrumAddon) []string {
	if len(a.Status.History) == 0 {
		return nil
	}
	return a.Status.History[0].KeptClaims
}
