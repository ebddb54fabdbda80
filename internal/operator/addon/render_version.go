package addon

import (
	"slices"

	"zaentrum.io/zae/api/v1alpha1"
)

// renderVersion is recorded in each new revision. Version 1 changed how values are read, and version 2 added the sign-in
// and sign-out URLs.
const renderVersion = 2

// renderVersionOf returns the version with which the addon's spec and this chart archive were first deployed, or else the
// current one. A revision keeps its rules, also after a rollback, so that upgrading zae neither blocks it nor rolls its pods.
func renderVersionOf(a *v1alpha1.ZaentrumAddon, digest string) int32 {
	history := a.Status.History
	if len(history) == 0 && a.Status.LastAppliedChart != nil && a.Status.LastAppliedChart.Digest == digest {
		return 0
	}
	i := slices.IndexFunc(history, func(revision v1alpha1.Installation) bool {
		// An earlier release may have left out the values, or their nulls.
		sameValues := revision.HasValues(a.Spec.Values) || revision.Generation == a.Generation
		return revision.Chart.Digest == digest && slices.Equal(revision.ValuesFrom, a.Spec.ValuesFrom) && sameValues
	})
	if i < 0 {
		return renderVersion
	}
	return history[i].RenderVersion
}

// legacyDigests returns the digests for which renderVersionOf is an earlier version, with that version.
func legacyDigests(a *v1alpha1.ZaentrumAddon) map[string]int32 {
	if deployed := a.Status.LastAppliedChart; deployed != nil && len(a.Status.History) == 0 {
		return map[string]int32{deployed.Digest: 0}
	}
	versions := map[string]int32{}
	for _, revision := range a.Status.History {
		if revision.RenderVersion < renderVersion && renderVersionOf(a, revision.Chart.Digest) == revision.RenderVersion {
			versions[revision.Chart.Digest] = revision.RenderVersion
		}
	}
	return versions
}
