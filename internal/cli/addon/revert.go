package addon

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"maps"
	"reflect"
	"slices"
	"strings"

	"k8s.io/utils/ptr"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/cli/planview"
	"zaentrum.io/zae/internal/cli/ui"
	"zaentrum.io/zae/internal/cli/valueflags"
	"zaentrum.io/zae/internal/client"
	"zaentrum.io/zae/internal/fault"
)

// noteCancelled prints that nothing was sent if the user canceled before the first write. It returns err.
func (ch *change) noteCancelled(err error) error {
	if err != nil && isCancelled(err) {
		ch.a.Err.Printf("nothing was sent; %s is unchanged\n", ch.name)
	}
	return err
}

// isCancelled reports whether the user declined or interrupted the command.
func isCancelled(err error) bool {
	return slices.Contains([]fault.Code{fault.Declined, fault.Interrupted, fault.Terminated}, fault.CodeOf(err))
}

// abort reverts the change if possible and prints the resulting state. It runs even after an interrupt, with a timeout.
func (ch *change) abort(ctx context.Context) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), ch.a.Timing.Revert)
	defer cancel()
	now, err := ch.c.Get(ctx, ch.name)
	if ch.before == nil {
		ch.reportNew(now, err)
		return
	}
	var done bool
	if err == nil {
		done, err = ch.revert(ctx, &now.Doc)
	}
	switch {
	case err != nil:
		undo := ""
		defer func() { ch.emitEnd(ui.EndLeft, undo) }()
		ch.a.Err.Printf("cannot revert %s: %s\n", ch.name, err)
		left := ch.planned
		if now != nil {
			left = &now.Doc
		}
		if left != nil && left.Suspended {
			deployed := "nothing is deployed"
			if left.LastAppliedChart != nil {
				deployed = "the previous version is still running"
			}
			ch.a.Err.Printf("%s is left suspended with desired version %s; %s\n", ch.name, ui.OrDash(left.Chart.Version), deployed)
		}
		ch.printStatusHint()
		if undo = ch.reverseUpgradeCommand(left); undo != "" {
			ch.a.Err.Printf("to revert it manually: %s\n", undo)
		}
	case done:
		ch.a.Err.Printf("%s was reverted to %s; nothing was installed\n", ch.name, beforeText(ch.before))
		if ch.suspendedMeanwhile(&now.Doc) && !ch.before.Suspended {
			ch.a.Err.Printf("%s stays suspended, because another admin suspended it; to resume it: zae addon resume %[1]s\n", ch.name)
		} else {
			ch.printUnchanged()
		}
		ch.emitEnd(ui.EndReverted, "")
	}
}

// reportNew prints the state of a new addon after an aborted change.
func (ch *change) reportNew(now *client.Response[apitype.AddonChart], err error) {
	switch {
	case fault.CodeOf(err) == fault.NotFound:
		ch.a.Err.Printf("%s was not created\n", ch.name)
		ch.emitEnd(ui.EndReverted, "")
	case err != nil:
		ch.leave(ui.EndLeft, ch.undo(), "%s may have been created", ch.name)
	case !now.Doc.Suspended:
		ch.leave(ui.EndInstalled, ch.undo(), "%s is being installed", ch.name)
	default:
		ch.printPending(&now.Doc, ch.values)
		ch.emitEnd(ui.EndPlanned, ch.undo())
	}
}

// printPending prints the state of a suspended addon and the next steps. g may be nil.
func (ch *change) printPending(doc *apitype.AddonChart, g *valueflags.Values) {
	if doc.DeployedVersion != "" && doc.Pending == nil {
		ch.a.Err.Printf("%s is suspended; to resume it: zae addon resume %s\n", ch.name, ch.name)
		return
	}
	if doc.LastAppliedChart == nil {
		ch.a.Err.Printf("%s was created but not installed\n", ch.name)
	} else {
		ch.a.Err.Printf("%s has a pending change; the deployed version is still running\n", ch.name)
	}
	switch fix := ch.fixHint(doc, g); {
	case !doc.PlanCurrent():
		ch.a.Err.Printf("to install it once it is planned: zae addon install %s; %s\n", ch.name, ch.discardHint(doc))
	case fix != "":
		ch.a.Err.Printf("%s; %s\n", fix, ch.discardHint(doc))
	default:
		ch.a.Err.Printf("to install it: zae addon install %s; %s\n", ch.name, ch.discardHint(doc))
	}
}

// fixHint explains how to make a refused plan installable. It is empty if the plan is fine.
func (ch *change) fixHint(doc *apitype.AddonChart, g *valueflags.Values) string {
	v := planview.New(doc, nil, g)
	switch problems := g.UnknownPaths(v.Schema); {
	case len(problems) > 0:
		return "to fix it: " + ui.CommandLine("zae addon upgrade", append([]string{ch.name}, g.Corrections(problems, v.Schema)...)...)
	case g.CheckPlainSecrets(v.Schema, "") != nil:
		var args []string
		for _, path := range v.Schema.PlainSecrets(g.Merged) {
			if in, known := v.Schema.Input(path); known && !in.Unaddressable {
				args = append(args, "--unset", path, "--set-secret", path)
			}
		}
		if len(args) == 0 {
			return "to start over without the secret: zae addon remove " + ch.name
		}
		return "to fix it: " + ui.CommandLine("zae addon upgrade", append([]string{ch.name}, args...)...)
	case v.Refusal() == nil:
		return ""
	case v.OnlyMissing():
		args := []string{ch.name}
		for _, in := range v.MissingInputs() {
			args = append(args, v.FlagFor(in)...)
		}
		return "to set the missing values: " + ui.CommandLine("zae addon upgrade", args...)
	default:
		return "to change it: zae addon upgrade " + ch.name + ", with --version, --chart, --set or another flag"
	}
}

// discardHint explains how to discard a pending plan.
func (ch *change) discardHint(doc *apitype.AddonChart) string {
	deployed, back := doc.LastAppliedChart, ch.rollbackCommand(doc)
	if ch.before != nil && !ch.before.Suspended { // the previous spec is the deployed one
		back = ch.reverseUpgradeCommand(doc)
	}
	switch {
	case deployed == nil:
		return "to discard it: zae addon remove " + ch.name
	case doc.Pending != nil:
		return "to discard it: zae addon discard " + ch.name
	case back != "":
		return "to revert: " + back
	case !chartChanged(doc, deployed):
		return "to change it: zae addon upgrade " + ch.name + ", with --set, --unset or another flag"
	case deployed.Ref != doc.Chart.Ref && hasQuery(deployed.Ref):
		return "to revert: zae addon upgrade " + ch.name + ", with --chart and the previous URL"
	default:
		return "to revert: " + ui.CommandLine("zae addon upgrade", append([]string{ch.name}, pinChartFlags(doc.Chart.Ref, deployed)...)...)
	}
}

func (ch *change) printUnchanged() {
	if ch.before.Suspended {
		ch.printPending(ch.before, nil)
		return
	}
	if deployed := ch.before.LastAppliedChart; deployed != nil && ch.cancelled {
		ch.a.Err.Printf("Upgrade cancelled; %s is still running\n", cmp.Or(deployed.Version, "the previous chart"))
	}
}

func (ch *change) printStatusHint() {
	ch.a.Err.Printf("to check: zae addon status %s\n", ch.name)
}

// revert restores the spec from before the first write, unless another client has changed it. It reports whether it
// wrote.
func (ch *change) revert(ctx context.Context, now *apitype.AddonChart) (bool, error) {
	switch {
	case now.Generation == ch.before.Generation && now.Suspended == ch.before.Suspended && now.Adopt == ch.before.Adopt:
		// Our write did not happen, or changed nothing.
		ch.a.Err.Printf("%s is unchanged (%s); nothing was installed\n", ch.name, beforeText(ch.before))
		ch.printUnchanged()
		ch.emitEnd(ui.EndReverted, "")
		return false, nil
	case ch.installSent && !now.Suspended:
		ch.installed = true
		ch.leave(ui.EndInstalled, ch.undo(), "the install was accepted: %s is being installed", ch.name)
		return false, nil
	case ch.generation == 0 && ch.sent.couldHaveProduced(now):
		// The response was lost, but the state matches our write.
	case now.Generation != ch.generation:
		ch.reportConflict()
		return false, nil
	}
	patch := restorePatch(now, ch.before)
	patch.Generation = &now.Generation
	_, err := ch.c.Patch(ctx, ch.name, patch)
	if fault.CodeOf(err) == fault.Conflict {
		if again, readErr := ch.c.Get(ctx, ch.name); readErr == nil && again.Doc.Generation != now.Generation {
			ch.reportConflict()
			return false, nil
		}
	}
	return err == nil, err
}

// leave reports a state that the command cannot change any more, and how to check it.
func (ch *change) leave(outcome ui.Outcome, undo, format string, args ...any) {
	ch.a.Err.Printf(format+"\n", args...)
	ch.printStatusHint()
	ch.emitEnd(outcome, undo)
}

func (ch *change) reportConflict() {
	ch.leave(ui.EndLeft, "", "%s was modified by another client; not reverting", ch.name)
}

// couldHaveProduced reports whether the current state, now, could be the state just before or after this write. An
// identical write by another client is indistinguishable.
func (s sentWrite) couldHaveProduced(now *apitype.AddonChart) bool {
	previous := s.base
	if previous == nil || !now.Suspended {
		return false
	}
	if now.Generation == previous.Generation {
		return true
	}
	return now.Generation == previous.Generation+1 && (s.resolvedByServer() || s.chart() == now.Chart) && s.valuesMatch(now) && s.secretsMatch(now) &&
		s.routeMatches(now)
}

// routeMatches reports whether now has the route that the write would produce.
func (s sentWrite) routeMatches(now *apitype.AddonChart) bool {
	return cmp.Or(s.patch.Route, s.base.Route).Equal(now.Route)
}

// resolvedByServer reports whether the write left the exact version to the server.
func (s sentWrite) resolvedByServer() bool {
	c := s.chart()
	return s.patch.Repo != "" || chart.IsRange(c.Version) || c.Version == "" && strings.HasPrefix(c.Ref, "oci://")
}

// chart returns the chart after the write. A new reference or version clears the digest unless the write sets one.
func (s sentWrite) chart() apitype.Chart {
	c := s.base.Chart
	c.Ref, c.Version = ptr.Deref(s.patch.Chart, c.Ref), ptr.Deref(s.patch.Version, c.Version)
	if c.Ref != s.base.Chart.Ref || c.Version != s.base.Chart.Version {
		c.Digest = ""
	}
	c.Digest = ptr.Deref(s.patch.Digest, c.Digest)
	return c
}

// valuesMatch reports whether now has the plain values that the write would produce.
func (s sentWrite) valuesMatch(now *apitype.AddonChart) bool {
	if s.patch.ValuesRevision != 0 {
		return true // only the server has those values
	}
	return sameTree(ptr.Deref(s.patch.Values, s.base.Values), now.Values)
}

// sameTree compares values as JSON, so that the Go types of numbers do not matter.
func sameTree(a, b map[string]any) bool {
	if len(a)+len(b) == 0 {
		return true
	}
	one, err := json.Marshal(a)
	if err != nil {
		return false
	}
	other, err := json.Marshal(b)
	return err == nil && bytes.Equal(one, other)
}

// secretsMatch reports whether now has the secret references that the write would produce.
func (s sentWrite) secretsMatch(now *apitype.AddonChart) bool {
	if s.patch.ValuesFrom != nil {
		return slices.Equal(*s.patch.ValuesFrom, now.ValuesFrom)
	}
	want, is := withDefaultKeys(s.base.SecretRefs), withDefaultKeys(now.SecretRefs)
	maps.Copy(want, withDefaultKeys(s.patch.SecretRefs))
	for _, path := range s.patch.ClearSecrets {
		delete(want, path)
	}
	for path := range s.patch.SecretValues {
		ref, found := is[path]
		if previous, had := want[path]; !found || had && previous == ref {
			return false
		}
		want[path] = ref // a new Secret, named by the server
	}
	return maps.Equal(want, is)
}

// withDefaultKeys returns a copy of refs with each empty key set to its path.
func withDefaultKeys(refs map[string]apitype.SecretRef) map[string]apitype.SecretRef {
	all := make(map[string]apitype.SecretRef, len(refs))
	for path, ref := range refs {
		ref.Key = cmp.Or(ref.Key, path)
		all[path] = ref
	}
	return all
}

// restorePatch returns the patch that turns now into before, but keeps a suspension by another admin.
func restorePatch(now, before *apitype.AddonChart) apitype.PatchRequest {
	suspended := before.Suspended
	patch := apitype.PatchRequest{Suspend: &suspended}
	if now.Adopt != before.Adopt {
		patch.Adopt = &before.Adopt
	}
	if !now.Route.Equal(before.Route) {
		patch.Route, patch.ClearRoute = before.Route, before.Route == nil
	}
	if now.Chart != before.Chart {
		c := before.Chart
		patch.Chart, patch.Digest = &c.Ref, &c.Digest
		if c.Version != "" || now.Chart.Version != "" {
			patch.Version = &c.Version
		}
	}
	if len(now.Values)+len(before.Values) > 0 && !reflect.DeepEqual(now.Values, before.Values) {
		tree := before.Values
		if tree == nil {
			tree = map[string]any{}
		}
		patch.Values = &tree
	}
	// The API never updates a values Secret, so restoring a reference restores the value.
	if now.Supports(apitype.FeatureRestore) {
		patch.KeepSuspended = true
		if !slices.Equal(now.ValuesFrom, before.ValuesFrom) {
			patch.ValuesFrom = new(append([]v1alpha1.ValuesSource{}, before.ValuesFrom...))
		}
		return patch
	}
	for _, path := range slices.Sorted(maps.Keys(now.SecretRefs)) {
		if _, ok := before.SecretRefs[path]; !ok {
			patch.ClearSecrets = append(patch.ClearSecrets, path)
		}
	}
	patch.SecretRefs = maps.Clone(before.SecretRefs)
	maps.DeleteFunc(patch.SecretRefs, func(path string, ref apitype.SecretRef) bool { return now.SecretRefs[path] == ref })
	return patch
}

func beforeText(before *apitype.AddonChart) string {
	text := cmp.Or(before.Chart.Version, "the previous chart")
	if before.Suspended {
		text += ", suspended"
	}
	return text
}
