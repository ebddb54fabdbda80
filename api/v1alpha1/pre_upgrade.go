package v1alpha1

// PreUpgrade is the progress of an upgrade whose Deployments wait for Jobs with the hook pre-upgrade.
type PreUpgrade struct {
	// Change is a digest of the upgrade's chart and values.
	Change string `json:"change"`

	// Immediate names the Deployments that do not wait, because they served no requests when the change arrived.
	// +optional
	// +listType=atomic
	Immediate []string `json:"immediate,omitempty"`

	// Jobs names the Jobs that the upgrade waits for. It is empty until the first objects are applied.
	// +optional
	// +listType=atomic
	Jobs []string `json:"jobs,omitempty"`
}

// AwaitsPreUpgrade reports whether the Deployments of the latest revision wait for a pre-upgrade Job, which may have failed.
func (s *ZaentrumAddonStatus) AwaitsPreUpgrade() bool {
	return len(s.History) > 0 && s.History[0].AwaitsPreUpgrade
}

// ServingRevisions returns the revisions whose pods may be running, newest first: those that wait for a pre-upgrade Job,
// and the last one that was applied in full.
func ServingRevisions(history []Installation) []Installation {
	for i, revision := range history {
		if !revision.AwaitsPreUpgrade {
			return history[:i+1]
		}
	}
	return history
}
