package addon

import (
	"context"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/cli/shared/cmdutil"
	"zaentrum.io/zae/internal/cli/shared/ui"
	"zaentrum.io/zae/internal/cli/shared/watch"
	"zaentrum.io/zae/internal/client"
	"zaentrum.io/zae/internal/fault"
)

// addonClient connects a command to one addon on a server, and to the terminal. It never changes, so each part of a change
// has its own copy.
type addonClient struct {
	a    *cmdutil.App
	c    *client.Client
	name string
}

// connect sends nothing to the server. It fails if the command needs a confirmation, and cannot prompt for one.
func connect(ctx context.Context, a *cmdutil.App, name string, confirmed bool) (addonClient, error) {
	if err := a.RequireConfirmable(confirmed); err != nil {
		return addonClient{}, err
	}
	c, err := a.Connect(ctx)
	if err != nil {
		return addonClient{}, err
	}
	return addonClient{a: a, c: c, name: name}, nil
}

// checkUnmodified fails if another client has changed the addon since the command read it. The write's precondition is not
// enough: an addon that was removed and added again can have the same generation.
func (addon addonClient) checkUnmodified(ctx context.Context, before *apitype.AddonChart) error {
	if before == nil {
		return nil
	}

	now, err := addon.c.Get(ctx, addon.name)
	if err != nil {
		return err
	}

	const hint = "run the command again to review a new plan"
	if now.Doc.Generation != before.Generation {
		return fault.From(watch.ConflictError(addon.name, now.Doc.Generation, before.Generation)).WithHint(hint)
	}
	if !sameSpec(&now.Doc, before) {
		return fault.New(fault.Conflict, "addon %s was replaced by another client", addon.name).WithHint(hint)
	}
	return nil
}

// explainConflict rewrites a conflict error if another client changed the addon.
func (addon addonClient) explainConflict(ctx context.Context, err error, expected int64) error {
	if fault.CodeOf(err) != fault.Conflict {
		return err
	}
	now, readErr := addon.c.Get(ctx, addon.name)
	if readErr != nil || now.Doc.Generation == expected {
		return err
	}
	if expected == 0 {
		return fault.New(fault.Conflict, "addon %s was just created by another client; leaving it unchanged", addon.name).
			WithHint("see: zae addon status %s", addon.name)
	}
	return watch.ConflictError(addon.name, now.Doc.Generation, expected)
}

// modifiedSince reports whether the addon is known to have another generation.
func (addon addonClient) modifiedSince(ctx context.Context, generation int64) bool {
	now, err := addon.c.Get(ctx, addon.name)
	return err == nil && now.Doc.Generation != generation
}

// printAddon prints the addon's current state in the -o format.
func (addon addonClient) printAddon(ctx context.Context, format cmdutil.Format) error {
	got, err := addon.c.Get(ctx, addon.name)
	if err != nil {
		return err
	}
	return addon.a.Print(format, got.Raw, []string{got.Doc.Name}, func() {})
}

// noteCancelled prints that nothing was sent if the user canceled before the first write. It returns err.
func (addon addonClient) noteCancelled(err error) error {
	if isCancelled(err) {
		addon.printNothingSent()
	}
	return err
}

func (addon addonClient) printNothingSent() {
	addon.a.Err.Printf("nothing was sent; %s is unchanged\n", addon.name)
}

func (addon addonClient) printStatusHint() {
	addon.a.Err.Printf("to check: zae addon status %s\n", addon.name)
}

// leave reports a state that the command cannot change any more, and how to check it.
func (addon addonClient) leave(outcome ui.Outcome, undo, format string, args ...any) {
	addon.a.Err.Printf(format+"\n", args...)
	addon.printStatusHint()
	addon.emitEnd(outcome, undo)
}

// emitEnd emits the outcome if --events is set.
func (addon addonClient) emitEnd(result ui.Outcome, undo string) {
	if e := addon.a.Err.Events; e != nil {
		e.End(addon.name, result, undo)
	}
}
