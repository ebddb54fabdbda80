package addon

import (
	"maps"
	"net/url"
	"slices"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/cli/ui"
	"zaentrum.io/zae/internal/cli/valueflags"
)

// Commands that lead back, or to the same again. They are printed only when they can be given as they stand.

// maxCommand bounds a command that is printed: a longer one would be read by nobody, and some terminals cut it.
const maxCommand = 4000

// undo is the command that undoes what was planned, or installed; empty where no one command does.
func (ch *change) undo() string {
	switch {
	case ch.before == nil || ch.before.LastAppliedChart == nil:
		return "zae addon remove " + ch.name
	case ch.before.Suspended: // a plan, and what ran is another thing
		return ch.rollbackCommand(ch.planned)
	default:
		return ch.reverseUpgradeCommand(ch.planned)
	}
}

// rollbackCommand leads from an addon to what ran when it was planned, by what the operator remembers; empty where no one command does.
func (ch *change) rollbackCommand(now *apitype.AddonChart) string {
	switch {
	case ch.deployed == nil || ch.deployed.ValuesLeftOut || now == nil || isDesired(now, *ch.deployed):
		return ""
	case !ch.installed: // it is the last installation yet
		return "zae addon rollback " + ch.name + " --to 1"
	case ch.deployed.Ready:
		return "zae addon rollback " + ch.name
	default: // what was Ready last is older
		return ""
	}
}

// emitEnd tells programs how the change ended. People were told in words.
func (ch *change) emitEnd(how ui.Outcome, undo string) {
	if e := ch.a.Err.Events; e != nil {
		e.End(ch.name, how, undo)
	}
}

// printUndo says how to undo what was installed.
func (ch *change) printUndo() {
	undo := ch.undo()
	switch {
	case undo == "":
	case strings.Contains(undo, " --secret-ref "):
		// The operator keeps a values Secret that nothing refers to for so long.
		ch.a.Err.Printf("to undo it, within ten minutes: %s\n", undo)
	default:
		ch.a.Err.Printf("to undo it: %s\n", undo)
	}
}

// reverseUpgradeCommand leads from what there is now to what was there before; empty where no one command does.
func (ch *change) reverseUpgradeCommand(now *apitype.AddonChart) string {
	if now == nil {
		return ""
	}
	args := []string{ch.name}
	was := ch.before.LastAppliedChart
	if asked := ch.before.Chart; was == nil || ch.before.Suspended { // then it is not what runs that was asked for
		was = &v1alpha1.AppliedChart{Ref: asked.Ref, Version: asked.Version, Digest: asked.Digest}
	}
	if chartChanged(now, was) {
		if hasQuery(was.Ref) && was.Ref != now.Chart.Ref {
			return ""
		}
		args = append(args, pinChartFlags(now.Chart.Ref, was)...)
	}
	if len(valueflags.PlainSecrets(ch.before)) > 0 {
		return ""
	}
	plain, ok := valueflags.Diff(now.Values, ch.before.Values, nil)
	if !ok {
		return ""
	}
	args = append(args, plain...)
	for _, path := range slices.Sorted(maps.Keys(now.SecretRefs)) {
		if _, had := ch.before.SecretRefs[path]; !had {
			args = append(args, "--clear-secret", path)
		}
	}
	for _, path := range slices.Sorted(maps.Keys(ch.before.SecretRefs)) {
		if was := ch.before.SecretRefs[path]; now.SecretRefs[path] != was {
			args = append(args, "--secret-ref", valueflags.FormatRef(path, was))
		}
	}
	if len(args) == 1 || valueflags.AnyUnknown(ch.before, args[1:]) {
		return ""
	}
	if ch.before.Suspended {
		args = append(args, "--plan-only")
	}
	if text := ui.CommandLine("zae addon upgrade", args...); len(text) <= maxCommand {
		return text
	}
	return ""
}

// chartChanged tells whether what was planned is another chart than the one that ran, or other content of it.
func chartChanged(now *apitype.AddonChart, was *v1alpha1.AppliedChart) bool {
	return now.Chart.Ref != was.Ref || now.Chart.Version != was.Version ||
		now.Plan != nil && was.Digest != "" && now.Plan.Chart.Digest != was.Digest
}

// pinChartFlags are the flags that ask for exactly the chart that ran, of an addon whose reference is ref now.
func pinChartFlags(ref string, was *v1alpha1.AppliedChart) []string {
	var args []string
	if was.Ref != ref {
		args = append(args, "--chart", was.Ref)
	}
	if was.Version != "" && strings.HasPrefix(was.Ref, "oci://") {
		args = append(args, "--version", was.Version)
	}
	if was.Digest != "" {
		args = append(args, "--digest", was.Digest)
	}
	return args
}

// hasQuery tells whether a reference has a part that may be a credential, and is never printed.
func hasQuery(ref string) bool {
	u, err := url.Parse(ref)
	return err != nil || u.RawQuery != ""
}
