package addon

import (
	"bytes"
	"context"
	"encoding/json"
	"maps"
	"reflect"
	"slices"
	"strings"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/cli/planview"
	"zaentrum.io/zae/internal/cli/ui"
	"zaentrum.io/zae/internal/cli/valueflags"
	"zaentrum.io/zae/internal/client"
	"zaentrum.io/zae/internal/fault"
)

// Whatever ends a command early, the person is told what there is now and how to go on, or how to be rid of it.

// noteCancelled is for an end before anything was sent: a prompt that was given up, an interruption.
func (ch *change) noteCancelled(err error) error {
	if err != nil && isCancelled(err) {
		ch.a.Err.Printf("nothing was sent, and nothing of %s is changed\n", ch.name)
	}
	return err
}

// isCancelled tells whether it was the person who ended it.
func isCancelled(err error) bool {
	switch fault.CodeOf(err) {
	case fault.Declined, fault.Interrupted, fault.Terminated:
		return true
	default:
		return false
	}
}

// abort leaves things as they were before, as far as that can be done, and says what it did. It works
// on after an interruption, for a bounded time.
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
		ch.a.Err.Printf("could not put %s back: %s\n", ch.name, err)
		left := ch.planned
		if now != nil {
			left = &now.Doc
		}
		if left != nil {
			runs := "nothing of it runs"
			if left.LastAppliedChart != nil {
				runs = "what ran before keeps running"
			}
			if left.Suspended {
				ch.a.Err.Printf("%s is left suspended, asking for %s; %s\n", ch.name, ui.OrDash(left.Chart.Version), runs)
			}
		}
		ch.printStatusHint()
		if undo = ch.reverseUpgradeCommand(left); undo != "" {
			ch.a.Err.Printf("to put it back by hand: %s\n", undo)
		}
	case done:
		ch.a.Err.Printf("%s was put back to %s; nothing was installed\n", ch.name, beforeText(ch.before))
		ch.printUnchanged()
		ch.emitEnd(ui.EndReverted, "")
	}
}

// reportNew says what became of an addon that was new.
func (ch *change) reportNew(now *client.Answer[apitype.AddonChart], err error) {
	switch {
	case fault.CodeOf(err) == fault.NotFound:
		ch.a.Err.Printf("%s was not created\n", ch.name)
		ch.emitEnd(ui.EndReverted, "")
	case err != nil:
		ch.a.Err.Printf("%s may have been created\n", ch.name)
		ch.printStatusHint()
		ch.emitEnd(ui.EndLeft, ch.undo())
	case !now.Doc.Suspended:
		ch.a.Err.Printf("%s is being installed\n", ch.name)
		ch.printStatusHint()
		ch.emitEnd(ui.EndInstalled, ch.undo())
	default:
		ch.printPending(&now.Doc, ch.values)
		ch.emitEnd(ui.EndPlanned, ch.undo())
	}
}

// printPending says what there is of an addon that is suspended, and how to go on. g is what was given for it just now,
// nil for nothing.
func (ch *change) printPending(doc *apitype.AddonChart, g *valueflags.Values) {
	runs := "nothing of it runs"
	if doc.LastAppliedChart != nil {
		runs = "what runs keeps running"
	}
	switch amends := ch.fixHint(doc, g); {
	case !doc.PlanCurrent():
		ch.a.Err.Printf("%s is there and not planned yet, and %s\n", ch.name, runs)
		ch.a.Err.Printf("to install it once it is planned: zae addon install %s; %s\n", ch.name, ch.discardHint(doc))
	case amends != "":
		ch.a.Err.Printf("%s stays as it was asked for, and %s\n", ch.name, runs)
		ch.a.Err.Printf("%s; %s\n", amends, ch.discardHint(doc))
	default:
		ch.a.Err.Printf("%s stays planned, and %s\n", ch.name, runs)
		ch.a.Err.Printf("to install it: zae addon install %s; %s\n", ch.name, ch.discardHint(doc))
	}
}

// fixHint is how to make a plan that can be installed of one that cannot; empty when it can.
func (ch *change) fixHint(doc *apitype.AddonChart, g *valueflags.Values) string {
	v := planview.New(doc, nil, g)
	switch wrong := g.UnknownPaths(v.Schema); {
	case len(wrong) > 0:
		return "to put it right: " + ui.CommandLine("zae addon upgrade", append([]string{ch.name}, g.Corrections(wrong, v.Schema)...)...)
	case g.CheckPlainSecrets(v.Schema, "") != nil:
		var args []string
		for _, path := range v.Schema.PlainSecrets(g.Merged) {
			if in, known := v.Schema.Input(path); known && !in.Unaddressable {
				args = append(args, "--unset", path, "--set-secret", path)
			}
		}
		if len(args) == 0 {
			return "to drop it, and give it without: zae addon remove " + ch.name
		}
		return "to put it right: " + ui.CommandLine("zae addon upgrade", append([]string{ch.name}, args...)...)
	case v.Refusal() == nil:
		return ""
	case v.OnlyMissing():
		args := []string{ch.name}
		for _, in := range v.MissingInputs() {
			args = append(args, v.FlagFor(in)...)
		}
		return "to give what is missing: " + ui.CommandLine("zae addon upgrade", args...)
	default:
		return "to change it: zae addon upgrade " + ch.name + ", with --version, --chart, --set or another flag"
	}
}

// discardHint is how to be rid of what is planned.
func (ch *change) discardHint(doc *apitype.AddonChart) string {
	runs, back := doc.LastAppliedChart, ch.rollbackCommand(doc)
	if ch.before != nil && !ch.before.Suspended { // what was there before is what runs
		back = ch.reverseUpgradeCommand(doc)
	}
	switch {
	case runs == nil:
		return "to drop it: zae addon remove " + ch.name
	case back != "":
		return "to go back to what runs: " + back
	case !chartChanged(doc, runs):
		return "to ask for something else: zae addon upgrade " + ch.name + ", with --set, --unset or another flag"
	case runs.Ref != doc.Chart.Ref && hasQuery(runs.Ref):
		return "to go back to what runs: zae addon upgrade " + ch.name + ", with --chart and the link it had"
	default:
		return "to go back to what runs: " + ui.CommandLine("zae addon upgrade", append([]string{ch.name}, pinChartFlags(doc.Chart.Ref, runs)...)...)
	}
}

// printUnchanged says how to go on with an addon that is as it was before the command.
func (ch *change) printUnchanged() {
	if ch.before.Suspended {
		ch.printPending(ch.before, nil)
		return
	}
	ch.a.Err.Printf("it goes on as before; to try again, give the command again\n")
}

func (ch *change) printStatusHint() {
	ch.a.Err.Printf("to see what there is: zae addon status %s\n", ch.name)
}

// revert restores chart, values, secret references and suspension as they were read before the first write, unless somebody
// else changed the addon since. It tells whether it wrote.
func (ch *change) revert(ctx context.Context, now *apitype.AddonChart) (bool, error) {
	switch {
	case now.Generation == ch.before.Generation && now.Suspended == ch.before.Suspended:
		// Our write did not happen, or changed nothing.
		ch.a.Err.Printf("%s is as it was, %s; nothing was installed\n", ch.name, beforeText(ch.before))
		ch.printUnchanged()
		ch.emitEnd(ui.EndReverted, "")
		return false, nil
	case ch.installSent && !now.Suspended:
		ch.installed = true
		ch.a.Err.Printf("the install was accepted: %s is being installed\n", ch.name)
		ch.printStatusHint()
		ch.emitEnd(ui.EndInstalled, ch.undo())
		return false, nil
	case ch.generation == 0 && ch.sent.couldHaveProduced(now):
		// Not known to be ours, but what our writes would have left.
	case now.Generation != ch.generation:
		ch.reportConflict()
		return false, nil
	}
	patch := restorePatch(now, ch.before)
	patch.Generation = &now.Generation
	_, err := ch.c.Patch(ctx, ch.name, patch)
	if fault.CodeOf(err) == fault.Conflict {
		if again, failed := ch.c.Get(ctx, ch.name); failed == nil && again.Doc.Generation != now.Generation {
			ch.reportConflict()
			return false, nil
		}
	}
	return err == nil, err
}

func (ch *change) reportConflict() {
	ch.a.Err.Printf("%s was changed by somebody else meanwhile, and is left as it is\n", ch.name)
	ch.printStatusHint()
	ch.emitEnd(ui.EndLeft, "")
}

// couldHaveProduced tells whether an addon is what a write left whose answer was lost, or what it found. Something of somebody else that
// is the same in all is the same.
func (s sentWrite) couldHaveProduced(now *apitype.AddonChart) bool {
	was := s.base
	if was == nil || !now.Suspended {
		return false
	}
	if now.Generation == was.Generation {
		return true
	}
	return now.Generation == was.Generation+1 && s.chart() == now.Chart && s.valuesMatch(now) && s.secretsMatch(now)
}

// chart is the chart after the write: a new reference or version drops the digest unless the write has one.
func (s sentWrite) chart() apitype.Chart {
	c := s.base.Chart
	if s.patch.Chart != nil {
		c.Ref = *s.patch.Chart
	}
	if s.patch.Version != nil {
		c.Version = *s.patch.Version
	}
	if c.Ref != s.base.Chart.Ref || c.Version != s.base.Chart.Version {
		c.Digest = ""
	}
	if s.patch.Digest != nil {
		c.Digest = *s.patch.Digest
	}
	return c
}

// valuesMatch tells whether an addon has the plain values after the write.
func (s sentWrite) valuesMatch(now *apitype.AddonChart) bool {
	tree := s.base.Values
	if s.patch.Values != nil {
		tree = *s.patch.Values
	}
	return sameTree(tree, now.Values)
}

// sameTree tells whether two trees of values are the same as JSON: a number is, whatever type it was read into.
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

// secretsMatch tells whether an addon reads the secret inputs after the write from where it would.
func (s sentWrite) secretsMatch(now *apitype.AddonChart) bool {
	want, is := withDefaultKeys(s.base.SecretRefs), withDefaultKeys(now.SecretRefs)
	maps.Copy(want, withDefaultKeys(s.patch.SecretRefs))
	for _, path := range s.patch.ClearSecrets {
		delete(want, path)
	}
	for path := range s.patch.SecretValues {
		ref, there := is[path]
		if was, had := want[path]; !there || had && was == ref {
			return false
		}
		want[path] = ref // a new Secret, of a name that only the instance knows
	}
	return maps.Equal(want, is)
}

// withDefaultKeys is a copy of references, each with its key.
func withDefaultKeys(refs map[string]apitype.SecretRef) map[string]apitype.SecretRef {
	all := make(map[string]apitype.SecretRef, len(refs))
	for path, ref := range refs {
		if ref.Key == "" {
			ref.Key = path
		}
		all[path] = ref
	}
	return all
}

// restorePatch is the patch that leads from what is now to what was before.
func restorePatch(now, before *apitype.AddonChart) apitype.PatchRequest {
	suspended := before.Suspended
	patch := apitype.PatchRequest{Suspend: &suspended}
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
	// Secret inputs go back by reference: no write ever changes a values Secret, so the one that was read before
	// still holds what it held.
	for _, path := range slices.Sorted(maps.Keys(now.SecretRefs)) {
		was, ok := before.SecretRefs[path]
		switch {
		case !ok:
			patch.ClearSecrets = append(patch.ClearSecrets, path)
		case was != now.SecretRefs[path]:
			patch.SecretRefs = with(patch.SecretRefs, path, was)
		}
	}
	for path, was := range before.SecretRefs {
		if _, ok := now.SecretRefs[path]; !ok {
			patch.SecretRefs = with(patch.SecretRefs, path, was)
		}
	}
	return patch
}

func with(refs map[string]apitype.SecretRef, path string, ref apitype.SecretRef) map[string]apitype.SecretRef {
	if refs == nil {
		refs = map[string]apitype.SecretRef{}
	}
	refs[path] = ref
	return refs
}

func beforeText(before *apitype.AddonChart) string {
	text := strings.Join(ui.NonEmpty(before.Chart.Version), " ")
	if text == "" {
		text = "the chart it had"
	}
	if before.Suspended {
		text += ", suspended"
	}
	return text
}
