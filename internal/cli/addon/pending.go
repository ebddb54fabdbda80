package addon

import (
	"cmp"
	"context"
	"maps"
	"slices"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/cli/valueflags"
	"zaentrum.io/zae/internal/fault"
)

// checkPending refuses to install a pending change as a side effect. replaced lists the parts of the spec, such as
// apitype.PendingChart, that the command replaces entirely.
func (ch *change) checkPending(ctx context.Context, replaced ...string) error {
	if !ch.wasInstalled() || !ch.before.Suspended {
		return nil
	}
	pending := pendingChange(ch.before)
	if pending == nil || ch.before.KeepSuspended {
		ch.a.Err.Notef("%s is suspended; installing this change resumes it", ch.name)
	}
	if pending == nil {
		return nil
	}
	inherited := slices.ContainsFunc(pending.Changes, func(part string) bool {
		return !slices.Contains(replaced, part) && !ch.overrides(ctx, part)
	})
	refused := ch.before.PlanCurrent() && !pending.Installable // this command probably fixes the refused plan
	switch {
	case !inherited:
		return nil
	case ch.flags.includePending || ch.flags.dryRun || refused:
		ch.a.Err.Notef("the plan includes the pending change (%s)", pending.Summary)
		return nil
	}
	return fault.New(fault.Conflict, "%s has a pending change (%s); %s", ch.name, pending.Summary, valueflags.NothingSent).
		WithHint("pass --include-pending to include it, or discard it first: zae addon discard %s", ch.name)
}

// pendingChange returns the pending change of an installed, suspended addon, or nil. If the server does not report
// pending changes, only a different chart is detected.
func pendingChange(doc *apitype.AddonChart) *apitype.PendingChange {
	deployed := doc.LastAppliedChart
	serverReportsPending := doc.Pending != nil || doc.DeployedVersion != ""
	if serverReportsPending {
		return doc.Pending
	}
	sameVersion := doc.Chart.Version == "" || doc.Chart.Version == deployed.Version
	if doc.Chart.Ref == deployed.Ref && sameVersion {
		return nil
	}
	return &apitype.PendingChange{
		Changes: []string{apitype.PendingChart}, Summary: "chart " + cmp.Or(doc.Chart.Version, chart.DisplayRef(doc.Chart.Ref)),
		Installable: doc.Phase == v1alpha1.PhasePlanned,
	}
}

// overrides reports whether the flags override every pending change to the values or secrets, as when a command is
// repeated without --plan-only.
func (ch *change) overrides(ctx context.Context, part string) bool {
	if part != apitype.PendingValues && part != apitype.PendingSecrets {
		return false
	}
	deployed := ch.deployedRevision(ctx)
	if deployed == nil {
		return false
	}
	if part == apitype.PendingValues {
		return !deployed.ValuesLeftOut && ch.values.Overrides(deployed.Values, ch.before.Values)
	}
	old := withDefaultKeys(deployed.SecretRefs)
	pending := withDefaultKeys(ch.before.SecretRefs)
	if maps.Equal(old, pending) { // the change is in a values source that flags cannot override
		return false
	}
	for _, path := range ch.values.ChangedSecrets() {
		delete(old, path)
		delete(pending, path)
	}
	return maps.Equal(old, pending)
}

// deployedRevision returns the latest revision, or nil if the history is unavailable.
func (ch *change) deployedRevision(ctx context.Context) *apitype.Install {
	if ch.deployed != nil {
		return ch.deployed
	}
	history, err := ch.c.History(ctx, ch.name)
	if err != nil || len(history.Doc.Installs) == 0 {
		return nil
	}
	ch.deployed = &history.Doc.Installs[0]
	return ch.deployed
}
