package addon

import (
	"context"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/cli/cmdutil"
	"zaentrum.io/zae/internal/cli/valueflags"
	"zaentrum.io/zae/internal/cli/watch"
	"zaentrum.io/zae/internal/client"
)

// change writes a modification of an addon, shows its plan, asks for confirmation and installs it. A write that is not
// installed is reverted, or reported as pending.
type change struct {
	a      *cmdutil.App
	c      *client.Client
	name   string
	flags  changeFlags
	values *valueflags.Values
	// before is the addon before the first write, or nil if it is new.
	before *apitype.AddonChart

	kind kind
	progress
	pinned  bool // the digest was set only to fetch a republished or deleted version
	refused bool // the error lists the problems of the plan, with their fixes
	noop    bool // the change turned out to change nothing
	// serverRestores is set with --atomic if the server can restore the deployed revision.
	serverRestores bool

	// services are bound by zae addon add, and confirmedPreview is the digest of the plan that was confirmed with them.
	services         []*ownService
	confirmedPreview string
	// canCreateServices is set if the command would accept --create-services.
	canCreateServices bool

	// keptStart is set for a new addon until its first plan.
	keptStart *keptStart

	// previewArchive is the local chart of a dry run.
	previewArchive []byte

	certificate watch.CertificateTimer

	planned  *apitype.AddonChart // the latest plan; nil until there is one
	deployed *apitype.Install    // the deployed revision, loaded on demand; may be nil
}

// run completes a change after its first write. err is the result of that write and may be nil.
func (ch *change) run(ctx context.Context, err error) error {
	if err == nil {
		err = ch.reviewPlan(ctx)
	}
	return ch.finish(ctx, err)
}

// newChange validates the flags and credentials. It sends nothing to the server and does not prompt.
func newChange(ctx context.Context, a *cmdutil.App, name string, flags *changeFlags, typed *valueflags.Flags) (*change, error) {
	if err := flags.check(); err != nil {
		return nil, err
	}
	parsed, err := typed.Parse()
	if err != nil {
		return nil, err
	}
	a.StdinTaken = parsed.Stdin
	if err := a.RequireConfirmable(flags.yes || flags.dryRun); err != nil {
		return nil, err
	}
	c, err := a.Connect(ctx)
	if err != nil {
		return nil, err
	}
	ch := &change{a: a, c: c, name: name, flags: *flags}
	if ch.values, err = valueflags.Load(ctx, a, parsed); err != nil {
		return nil, err
	}
	return ch, nil
}

// newChangeToExisting is like newChange, and also reads the addon's current state.
func newChangeToExisting(ctx context.Context, a *cmdutil.App, name string, flags *changeFlags, typed *valueflags.Flags) (*change, error) {
	ch, err := newChange(ctx, a, name, flags, typed)
	if err != nil {
		return nil, err
	}
	got, err := cmdutil.FindAddon(ctx, ch.c, name)
	if err != nil {
		return nil, ch.noteCancelled(err)
	}
	return ch, ch.noteCancelled(ch.start(ctx, &got.Doc))
}

// start bases the change on the addon's current state, which is nil for a new addon.
func (ch *change) start(ctx context.Context, before *apitype.AddonChart) error {
	ch.before = before
	if err := ch.awaitAtomic(ctx); err != nil {
		return err
	}
	ch.values.DefaultsUnknown = len(ch.values.FromFlags) > 0 && ch.c.IsPlatform(ctx)
	switch {
	case ch.flags.dryRun:
	case ch.flags.planOnly:
		cmdutil.WarnManaged(ch.a, before, reapplyWaits+"; --dry-run shows the plan without suspending it")
	default:
		cmdutil.WarnManaged(ch.a, before, reapplyReverts)
	}
	if err := ch.prepareAtomic(ctx); err != nil {
		return err
	}
	return ch.resolveBindings(ctx)
}
