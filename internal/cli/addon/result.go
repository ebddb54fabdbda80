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
	case !ch.wrote:
		return ch.noteCancelled(err)
	default:
		ch.cancelled = isCancelled(err)
		ch.abort(ctx)
		return err
	}
}

// afterInstall waits if --wait is set, and prints the result.
func (ch *change) afterInstall(ctx context.Context) (err error) {
	result, undo, installed := ui.EndUnchanged, "", ch.generation
	if !ch.noop {
		result, undo = ui.EndInstalled, ch.undo()
		err = ch.clearTemporary(ctx)
	}
	if !ch.noop && ch.atomicOnServer() {
		if fault.CodeOf(err) == fault.NotReady {
			err = nil // the server decides that
		}
		if failure := ch.followAtomic(ctx, installed); failure != nil {
			return failure
		}
	} else if err == nil && ch.flags.wait {
		err = ch.waitReady(ctx)
	}
	if ch.flags.atomic && !ch.noop && !ch.healthy && fault.CodeOf(err) == fault.NotReady {
		return ch.undoFailed(ctx, err)
	}
	if ch.flags.wait && !ch.noop {
		if err == nil {
			result = ui.EndReady
		}
		if ch.flags.output == cmdutil.FormatTable { // the plan was installed even if the wait failed
			ch.printUndo()
		}
	}
	defer ch.emitEnd(result, undo)
	switch {
	case err != nil:
		return err
	case ch.flags.output != "":
		return ch.withContinueHint(ctx, ch.printAddon(ctx))
	case ch.flags.wait:
	case ch.noop:
		ch.printStatusHint()
	default:
		ch.a.Out.Printf("%s\n", ch.inProgress())
		ch.a.Err.Printf("to check progress: zae addon status %s\n", ch.name)
		ch.printUndo()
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
	return ch.afterInstall(ctx)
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
