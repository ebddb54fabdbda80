package addon

import (
	"context"

	"zaentrum.io/zae/internal/cli/cmdutil"
	"zaentrum.io/zae/internal/cli/ui"
	"zaentrum.io/zae/internal/fault"
)

// finish reports the outcome, and reverts the change if err is not nil.
func (ch *change) finish(ctx context.Context, err error) error {
	switch {
	case err == nil && ch.noop:
		return ch.finishNoop(ctx)
	case err == nil && ch.flags.planOnly:
		return ch.leavePlanned(ctx)
	case err == nil:
		return ch.afterInstall(ctx)
	case !ch.reached(stageWritten):
		return ch.noteCancelled(err)
	default:
		ch.abort(ctx)
		return err
	}
}

// afterInstall waits if --wait is set, and prints the result.
func (ch *change) afterInstall(ctx context.Context) error {
	undo, installed := ch.undo(), ch.generation
	err := ch.clearTemporary(ctx)
	if ch.atomicOnServer() {
		if fault.CodeOf(err) == fault.NotReady {
			err = nil // the server decides that
		}
		if failure := ch.followAtomic(ctx, installed); failure != nil {
			return failure
		}
	} else if err == nil && ch.flags.wait {
		err = ch.waitReady(ctx)
	}
	if ch.flags.atomic && !ch.reached(stageHealthy) && fault.CodeOf(err) == fault.NotReady {
		return ch.undoFailed(ctx, err)
	}
	if fault.CodeOf(err) == fault.Conflict { // the undo command would revert another client's change
		ch.emitEnd(ui.EndInstalled, "")
		return err
	}
	result := ui.EndInstalled
	if ch.flags.wait && err == nil {
		result = ui.EndReady
	}
	defer ch.emitEnd(result, undo)
	switch {
	case ch.flags.output != cmdutil.FormatTable:
	case ch.flags.wait: // the plan was installed even if the wait failed
		ch.printUndo()
	case err == nil:
		ch.a.Out.Printf("%s\n", ch.inProgress())
		ch.a.Err.Printf("to check progress: zae addon status %s\n", ch.name)
		ch.printUndo()
	}
	return ch.printResult(ctx, err)
}

// afterNoop is afterInstall for an addon that needed no change.
func (ch *change) afterNoop(ctx context.Context) (err error) {
	defer ch.emitEnd(ui.EndUnchanged, "")
	if ch.flags.wait {
		err = ch.waitReady(ctx)
	} else if ch.flags.output == cmdutil.FormatTable {
		ch.printStatusHint()
	}
	return ch.printResult(ctx, err)
}

// printResult prints the addon in the -o format unless err is set, and returns the command's error.
func (ch *change) printResult(ctx context.Context, err error) error {
	switch {
	case err != nil:
		return err
	case ch.flags.output != cmdutil.FormatTable:
		return ch.withContinueHint(ctx, ch.printAddon(ctx))
	}
	return context.Cause(ctx)
}

// inProgress describes a change that the server has accepted.
func (ch *change) inProgress() string {
	if ch.before != nil && ch.before.LastAppliedChart != nil {
		return "the change to " + ch.name + " is being applied"
	}
	return ch.name + " is being installed"
}

// withContinueHint adds a hint that the install continues in the background, if the command was interrupted.
func (ch *change) withContinueHint(ctx context.Context, err error) error {
	if err == nil || ctx.Err() == nil {
		return err
	}
	return fault.From(err).WithHint("the install continues in the background; to check: zae addon status %s", ch.name)
}

func (ch *change) finishNoop(ctx context.Context) error {
	if ch.generation == 0 {
		ch.generation = ch.before.Generation
	}
	to := ch.a.Out
	if ch.flags.output != "" {
		to = ch.a.Err
	}
	to.Printf("%s is up to date (%s)\n", ch.name, beforeText(ch.before))
	return ch.afterNoop(ctx)
}

// leavePlanned finishes a --plan-only change.
func (ch *change) leavePlanned(ctx context.Context) error {
	defer ch.emitEnd(ui.EndPlanned, ch.undo())
	if ch.flags.output != "" {
		return ch.printAddon(ctx)
	}
	ch.a.Out.Printf("%s is planned\n", ch.name)
	ch.printStatusHint()
	ch.printPending(ch.planned, ch.values)
	return nil
}

// printAddon prints the addon's current state in the -o format.
func (ch *change) printAddon(ctx context.Context) error {
	if ch.flags.bulk {
		return nil
	}
	got, err := ch.c.Get(ctx, ch.name)
	if err != nil {
		return err
	}
	return ch.a.Print(ch.flags.output, got.Raw, []string{got.Doc.Name}, func() {})
}
