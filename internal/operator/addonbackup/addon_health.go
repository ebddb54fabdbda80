package addonbackup

import (
	"slices"

	"zaentrum.io/zae/api/v1alpha1"
)

// A trial shows that a backup can be read, but not that its application works on that data. So a backup records its addon's health.

// healthOf returns nil while an addon is stopped or starting. The phase is not enough, since it also describes a pending change.
func healthOf(a *v1alpha1.ZaentrumAddon) *bool {
	components := a.Status.Components
	failing := slices.ContainsFunc(components, func(c v1alpha1.Component) bool { return c.Failing })
	starting := slices.ContainsFunc(components, func(c v1alpha1.Component) bool { return c.Ready < c.Desired })
	switch {
	case a.Stopped():
		return nil
	case a.Status.Phase == v1alpha1.PhaseReady:
		return new(true)
	case failing, a.Status.Phase == v1alpha1.PhaseDegraded:
		return new(false)
	case starting, len(components) == 0:
		return nil
	}
	return new(true)
}

// lastHealthy returns the ID of a better choice than a backup, or "". It has the same origin, or the one that this continues.
func lastHealthy(backups []stored, chosen stored) string {
	if chosen.WasHealthy() {
		return ""
	}
	continued := findBackup(backups, chosen.RestoredFrom)
	for _, b := range backups {
		related := b.AddonUID == chosen.AddonUID || (continued != nil && b.AddonUID == continued.AddonUID)
		usable := b.Cause != v1alpha1.CauseRestore && b.TrialFailedAt == nil
		if related && usable && b.WasHealthy() {
			return b.ID
		}
	}
	return ""
}

// otherBackupHint returns the command that leads to a better backup than the plan's.
func otherBackupHint(plan *v1alpha1.RestorePlan) string {
	if plan.LastHealthy == "" {
		return "to choose another backup: zae addon backups " + plan.Backup.Addon
	}
	return "to restore its last healthy state: zae addon restore " + plan.Backup.Addon + " --backup " + plan.LastHealthy
}

func (t *taskState) warnOfBadBackup(plan *v1alpha1.RestorePlan) {
	switch b := &plan.Backup; {
	case b.WasUnhealthy():
		t.warn("%s was not healthy when backup %s was taken; %s", b.Addon, b.ID, otherBackupHint(plan))
	case b.TrialFailedAt != nil && t.restores():
		t.warn("backup %s of %s failed its last trial restore; %s", b.ID, b.Addon, otherBackupHint(plan))
	}
}
