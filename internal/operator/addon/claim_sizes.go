package addon

import (
	"slices"

	"zaentrum.io/zae/api/v1alpha1"
)

// keepsClaimSize decides whether a PVC that is larger than rendered stays as it is, instead of blocking the plan. It
// does if the spec returns to a recorded revision, and from then on while the rendered size stays the same. Any other
// attempt to shrink a PVC is refused, because it is probably a mistake.
func keepsClaimSize(a *v1alpha1.ZaentrumAddon) func(name, rendered string) bool {
	history := a.Status.History
	if len(history) == 0 {
		return nil
	}
	returnsTo := func(revision v1alpha1.Installation) bool {
		return revision.Generation != a.Generation && revision.Chart.SameArchive(*chartAt(a, revision.Chart.Digest)) &&
			(revision.HasValues(a.Spec.Values) || !revision.ValuesKnown())
	}
	return func(name, rendered string) bool {
		return slices.Contains(history[0].KeptClaims, name+"="+rendered) || slices.ContainsFunc(history, returnsTo)
	}
}
