package addon

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/cli/addonargs"
	"zaentrum.io/zae/internal/cli/ui"
	"zaentrum.io/zae/internal/cli/valueflags"
)

// undo returns the command that undoes the change, or "" if no single command can.
func (ch *change) undo() string {
	switch {
	case ch.planned != nil && (ch.planned.Adopt != "" || ch.planned.Plan != nil && len(ch.planned.Plan.Changes.Adopted) > 0):
		// Removal would delete the adopted objects.
		return ""
	case ch.reached(stageInstalled) && ch.planned != nil && ch.planned.Plan != nil && len(ch.planned.Plan.DeletesData) > 0:
		// No command brings that data back, and the reverse change would delete what replaces it.
		return ""
	case ch.before == nil || ch.before.LastAppliedChart == nil:
		return "zae addon remove " + ch.name
	}
	rollback := ch.rollbackCommand(ch.planned)
	if ch.before.Suspended || (ch.reached(stageInstalled) && rollback != "") { // a suspended spec was never deployed
		return rollback
	}
	return reverseUpgradeCommand(ch.before, ch.planned)
}

// rollbackCommand returns the command that rolls back to the revision that was deployed at planning time, or "".
func (ch *change) rollbackCommand(now *apitype.AddonChart) string {
	switch {
	case now != nil && !now.Route.Equal(now.Deployed()): // a rollback keeps the route
		return ""
	case ch.deployed == nil || ch.deployed.ValuesLeftOut || now == nil || !differsFrom(now, ch.deployed):
		return ""
	case !ch.reached(stageInstalled): // the deployed revision is still the latest one
		return "zae addon rollback " + ch.name + " --to 1"
	case ch.flags.rollback && ch.deployed.Revision != 0: // repeating the command would read as going back further
		return fmt.Sprintf("zae addon rollback %s --revision %d", ch.name, ch.deployed.Revision)
	case ch.deployed.Ready:
		return "zae addon rollback " + ch.name
	default: // rollback would select an older revision
		return ""
	}
}

// differsFrom reports whether there is anything to undo between a revision and the addon's spec.
func differsFrom(now *apitype.AddonChart, revision *apitype.Install) bool {
	chart := v1alpha1.AppliedChart(now.Chart)
	if now.Plan != nil && now.PlanCurrent() {
		chart.Digest = cmp.Or(chart.Digest, now.Plan.Chart.Digest)
	}
	chart.Digest = cmp.Or(chart.Digest, revision.Chart.Digest)
	return !chart.SameArchive(revision.Chart) || !sameTree(now.Values, revision.Values) ||
		!maps.Equal(now.SecretRefs, revision.SecretRefs) || !slices.Equal(now.ValuesFrom, revision.ValuesFrom)
}

// otherSources returns the valuesFrom entries that no flag can set.
func otherSources(doc *apitype.AddonChart) []v1alpha1.ValuesSource {
	return slices.DeleteFunc(slices.Clone(doc.ValuesFrom), func(s v1alpha1.ValuesSource) bool {
		return s.Kind == v1alpha1.ValuesFromSecret && s.TargetPath != ""
	})
}

// emitEnd emits the outcome if --events is set.
func (ch *change) emitEnd(result ui.Outcome, undo string) {
	if e := ch.a.Err.Events; e != nil {
		e.End(ch.name, result, undo)
	}
}

func (ch *change) printUndo() {
	neverReady := ch.deployed != nil && !ch.deployed.Ready && ch.before != nil && ch.before.Phase != v1alpha1.PhaseReady
	if neverReady {
		return // undoing would deploy that revision again
	}
	undo := ch.undo()
	switch {
	case undo == "":
	case strings.Contains(undo, " --secret-ref "):
		// The operator deletes an unreferenced values Secret after ten minutes.
		ch.a.Err.Printf("to undo it, within ten minutes: %s\n", undo)
	default:
		ch.a.Err.Printf("to undo it: %s\n", undo)
	}
	if upgraded := ch.reached(stageInstalled) && !ch.flags.rollback; undo != "" && upgraded && backsUpFirst(ch.planned) {
		ch.a.Err.Printf("to restore the data too: zae addon rollback %s --with-data\n", ch.name)
	}
}

// backsUpFirst reports whether a plan runs another version on an addon that is backed up.
func backsUpFirst(planned *apitype.AddonChart) bool {
	if planned == nil || planned.DeployedVersion == "" || planned.DeployedVersion == planned.DesiredVersion {
		return false
	}
	return planned.Backups != nil
}

// reverseUpgradeCommand returns the upgrade that restores the previous spec, or "" if flags cannot express it.
func reverseUpgradeCommand(before, now *apitype.AddonChart) string {
	if now == nil || !slices.Equal(otherSources(now), otherSources(before)) {
		return ""
	}
	args := []string{before.Name}
	previous := before.LastAppliedChart
	if parsed := before.Chart; previous == nil || before.Suspended { // the previous spec was never deployed
		previous = &v1alpha1.AppliedChart{Ref: parsed.Ref, Version: parsed.Version, Digest: parsed.Digest}
	}
	if chartChanged(now, previous) {
		if addonargs.HasQuery(previous.Ref) && previous.Ref != now.Chart.Ref {
			return ""
		}
		args = append(args, addonargs.PinChart(now.Chart.Ref, previous)...)
	}
	if len(valueflags.PlainSecrets(before)) > 0 {
		return ""
	}
	plain, ok := valueflags.Diff(now.Values, before.Values, nil)
	if !ok {
		return ""
	}
	args = slices.Concat(args, plain, addonargs.Route(now.Route, before.Route))
	for _, path := range slices.Sorted(maps.Keys(now.SecretRefs)) {
		if _, had := before.SecretRefs[path]; !had {
			args = append(args, "--clear-secret", path)
		}
	}
	for _, path := range slices.Sorted(maps.Keys(before.SecretRefs)) {
		if previous := before.SecretRefs[path]; now.SecretRefs[path] != previous {
			args = append(args, valueflags.RefArgs(before.Name, path, previous)...)
		}
	}
	if len(args) == 1 || valueflags.AnyUnknown(before, args[1:]) {
		return ""
	}
	if before.Suspended {
		args = append(args, "--plan-only")
	}
	if before.Pending != nil {
		args = append(args, "--include-pending")
	}
	if text := ui.CommandLine("zae addon upgrade", args...); len(text) <= addonargs.MaxCommand {
		return text
	}
	return ""
}

// chartChanged reports whether the planned chart differs from the deployed one in reference, version or digest.
func chartChanged(now *apitype.AddonChart, previous *v1alpha1.AppliedChart) bool {
	return now.Chart.Ref != previous.Ref || now.Chart.Version != previous.Version ||
		now.Plan != nil && previous.Digest != "" && now.Plan.Chart.Digest != previous.Digest
}
