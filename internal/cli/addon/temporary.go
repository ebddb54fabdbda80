package addon

import (
	"context"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/cli/addon/remove"
	"zaentrum.io/zae/internal/cli/shared/ui"
	"zaentrum.io/zae/internal/client"
	"zaentrum.io/zae/internal/fault"
)

// A command that creates a temporary addon stores nothing, not even its chart, before a preview has passed. If the stored plan
// is refused all the same, the command removes the addon.

// requireTemporarySupport fails for a server that would ignore --temporary.
func requireTemporarySupport(ctx context.Context, c *client.Client) error {
	server, err := availability(ctx, c)
	if err != nil {
		return err
	}
	if !server.Supports(apitype.FeatureTemporary) {
		return fault.New(fault.Unavailable, "this server does not support --temporary; nothing was changed").
			WithHint("upgrade zae in the cluster")
	}
	return nil
}

// leftUninstalled reports whether the command has created a temporary addon, and has not installed it.
func (ch *change) leftUninstalled() bool {
	return ch.createsTemporary && ch.stage == stageWritten && ch.generation != 0
}

// discardTemporary removes that addon with its services. It runs even after an interrupt, with a timeout.
func (ch *change) discardTemporary(ctx context.Context) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), ch.a.Timing.Revert)
	defer cancel()

	if _, err := ch.c.Remove(ctx, ch.name, client.RemoveOptions{Generation: ch.generation}); err != nil {
		ch.leave(ui.EndLeft, ch.undo(), "%s was not installed, and could not be removed: %s", ch.name, err)
		return
	}
	if err := remove.WaitDeleted(ctx, ch.a, ch.c, ch.name, ch.a.Timing.Revert); err != nil {
		ch.leave(ui.EndReverted, "", "%s was not installed, and is still being removed", ch.name)
		return
	}
	ch.a.Err.Printf("%s was not installed, and was removed because it is temporary\n", ch.name)
	ch.emitEnd(ui.EndReverted, "")
}
