package addon

import (
	"cmp"
	"context"
	"maps"
	"reflect"
	"slices"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/cli/ui"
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
		if undo = reverseUpgradeCommand(ch.before, left); undo != "" {
			ch.a.Err.Printf("to revert it manually: %s\n", undo)
		}
	case done:
		ch.printReverted()
		if ch.suspendedMeanwhile(&now.Doc) && !ch.before.Suspended {
			ch.a.Err.Printf("%s stays suspended, because another admin suspended it; to resume it: zae addon resume %[1]s\n", ch.name)
		} else {
			ch.printEarlierPending()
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
		ch.leave(ui.EndInstalled, ch.undo(), "%s", ch.inProgress())
	default:
		ch.printPending(&now.Doc, ch.values)
		ch.emitEnd(ui.EndPlanned, ch.undo())
	}
}

func (ch *change) printReverted() {
	if ch.before.LastAppliedChart == nil && ch.before.Phase == v1alpha1.PhasePlanFailed { // its version may not even exist
		if !ch.isRefusedAdd() {
			ch.a.Err.Printf("the change to %s was reverted\n", ch.name)
		}
		return
	}
	ch.a.Err.Printf("%s stays at %s; nothing was installed\n", ch.name, beforeText(ch.before))
}

func (ch *change) printEarlierPending() {
	if ch.before.Suspended {
		ch.printPending(ch.before, nil)
	}
}

func (ch *change) printStatusHint() {
	ch.a.Err.Printf("to check: zae addon status %s\n", ch.name)
}

// revert restores the spec from before the first write, unless another client has changed it. It reports whether it
// wrote.
func (ch *change) revert(ctx context.Context, now *apitype.AddonChart) (bool, error) {
	switch ch.recovery(ch.before, now) {
	case recoverUnchanged:
		if !ch.isRefusedAdd() {
			ch.a.Err.Printf("%s is unchanged (%s); nothing was installed\n", ch.name, beforeText(ch.before))
		}
		ch.printEarlierPending()
		ch.emitEnd(ui.EndReverted, "")
		return false, nil
	case recoverInstalled:
		ch.stage = stageInstalled
		ch.leave(ui.EndInstalled, ch.undo(), "the install was accepted: %s", ch.inProgress())
		return false, nil
	case recoverConflict:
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
