package addon

import (
	"slices"

	"zaentrum.io/zae/api/v1alpha1"
)

// renderVersion is recorded in each new revision. Those of earlier releases have none.
const renderVersion = 1

// isLegacy reports whether an earlier release deployed the addon's spec with this chart archive. Such a revision is
// still rendered by that release's rules, also after a rollback, so that upgrading zae neither blocks it nor rolls its
// pods.
func isLegacy(a *v1alpha1.ZaentrumAddon, digest string) bool {
	history := a.Status.History
	if len(history) == 0 {
		return a.Status.LastAppliedChart != nil && a.Status.LastAppliedChart.Digest == digest
	}
	i := slices.IndexFunc(history, func(revision v1alpha1.Installation) bool {
		// An earlier release may have left out the values, or their nulls.
		sameValues := revision.HasValues(a.Spec.Values) || revision.Generation == a.Generation
		return revision.Chart.Digest == digest && slices.Equal(revision.ValuesFrom, a.Spec.ValuesFrom) && sameValues
	})
	return i >= 0 && history[i].RenderVersion == 0
}

// legacyDigests returns the digests for which isLegacy is true.
func legacyDigests(a *v1alpha1.ZaentrumAddon) (digests []string) {
	if deployed := a.Status.LastAppliedChart; deployed != nil && len(a.Status.History) == 0 {
		return []string{deployed.Digest}
	}
	for _, revision := range a.Status.History {
		if revision.RenderVersion == 0 && isLegacy(a, revision.Chart.Digest) {
			digests = append(digests, revision.Chart.Digest)
		}
	}
	return digests
}
