package addon

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"

	"github.com/spf13/cobra"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/cli/addonview"
	"zaentrum.io/zae/internal/cli/cmdutil"
	"zaentrum.io/zae/internal/cli/ui"
	"zaentrum.io/zae/internal/cli/valueflags"
	"zaentrum.io/zae/internal/fault"
)

type rollbackOptions struct {
	changeFlags
	list         bool
	to, revision int
}

func newRollback(a *cmdutil.App) *cobra.Command {
	var o rollbackOptions
	cmd := &cobra.Command{
		Use:        "rollback NAME",
		SuggestFor: []string{"undo", "revert"},
		Short:      "roll back an addon to a previous revision",
		Long: `Roll back to the previous healthy revision: its chart (by digest), plain values and secret inputs.
zae shows the plan and installs it when you confirm. The addon's data is not rolled back.

Secret inputs are restored only if their Secrets still exist; an unused Secret is deleted after ten
minutes. The operator keeps the last 5 revisions: list them with zae addon history and select one with
--revision. --to instead takes a position in --list, where 1 is always the newest.`,
		Example: `  zae addon rollback example
  zae addon rollback example --dry-run
  zae addon rollback example --revision 3 --yes --wait`,
		Args:    cmdutil.ExactArgs("NAME"),
		PreRunE: checkNameArg,
	}
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if cmd.Flags().Changed("to") && o.to < 1 {
			return fault.New(fault.Usage, "--to must be at least 1").WithHint("to list revisions: zae addon rollback %s --list", ui.Printable(args[0]))
		}
		if cmd.Flags().Changed("revision") && (o.revision < 1 || o.to != 0 || o.list) {
			return fault.New(fault.Usage, "--revision must be at least 1 and cannot be combined with --to or --list")
		}
		return runRollback(cmd.Context(), a, args[0], &o)
	}
	flags := cmd.Flags()
	flags.BoolVar(&o.list, "list", false, "list revisions")
	flags.IntVar(&o.to, "to", 0, "roll back to position `NUMBER`, as shown by --list")
	flags.IntVar(&o.revision, "revision", 0, "roll back to revision `NUMBER`, as shown by zae addon history")
	o.register(flags, true)
	o.registerModes(flags)
	return cmd
}

func runRollback(ctx context.Context, a *cmdutil.App, name string, o *rollbackOptions) error {
	switch {
	case o.list && o.to != 0:
		return fault.New(fault.Usage, "--list and --to are mutually exclusive")
	case o.list:
		return addonview.ListHistory(ctx, a, name, o.output, true)
	}
	ch, err := newChangeToExisting(ctx, a, name, &o.changeFlags, &valueflags.Flags{})
	if err != nil {
		return err
	}
	history, err := ch.c.History(ctx, name)
	if err != nil {
		return ch.noteCancelled(err)
	}
	target, err := o.target(ch.before, history.Doc.Installs)
	if err != nil {
		return err
	}
	replaced := []string{apitype.PendingChart, apitype.PendingSecrets}
	if !target.ValuesLeftOut {
		replaced = append(replaced, apitype.PendingValues)
	}
	if err := ch.checkPending(ctx, replaced...); err != nil {
		return err
	}
	patch, err := ch.rollbackPatch(ctx, target)
	if err != nil {
		return ch.noteCancelled(err)
	}
	a.Err.Printf("rolling back to %s\n", cmdutil.RevisionText(target))
	if o.dryRun {
		return ch.dryRun(ctx, apitype.PreviewRequest{Name: name, Patch: &patch})
	}
	return ch.run(ctx, ch.sendRollback(ctx, patch, target.Chart.Digest, ch.before.Chart.Digest != ""))
}

// sendRollback writes a rollback to the archive that digest identifies. Unless keepPin is set, the digest is pinned
// only if the version no longer resolves to it, because a leftover pin would block a later version change made by
// applying a manifest.
func (ch *change) sendRollback(ctx context.Context, patch apitype.PatchRequest, digest string, keepPin bool) error {
	if keepPin || digest == "" {
		return ch.patch(ctx, patch)
	}
	patch.Digest = new("")
	if err := ch.patch(ctx, patch); err != nil {
		return err
	}
	got, err := ch.waitForPlan(ctx)
	if err != nil || got.Doc.Plan != nil && got.Doc.Plan.Chart.Digest == digest {
		return err
	}
	ch.planned, ch.pinned = &got.Doc, true
	if ch.flags.planOnly {
		ch.a.Err.Printf("note: the registry no longer serves this revision's archive, so spec.chart.digest pins it\n")
	}
	return ch.patch(ctx, apitype.PatchRequest{Digest: &digest})
}

// target returns the revision that the flags select.
func (o *rollbackOptions) target(doc *apitype.AddonChart, installs []apitype.Install) (apitype.Install, error) {
	i, flag := o.to-1, fmt.Sprintf("--to %d", o.to)
	switch {
	case o.revision > 0:
		flag = fmt.Sprintf("--revision %d", o.revision)
		if i = slices.IndexFunc(installs, func(r apitype.Install) bool { return r.Revision == int64(o.revision) }); i < 0 {
			return apitype.Install{}, fault.New(fault.Usage, "%s: not in the history of %s; %s", flag, doc.Name, valueflags.NothingSent).
				WithHint("to list revisions: zae addon history %s", doc.Name)
		}
	case o.to == 0:
		return previousHealthy(doc, installs)
	case o.to > len(installs):
		return apitype.Install{}, fault.New(fault.Usage, "%s: %s has only %s; %s", flag, doc.Name, ui.Count(len(installs), "revision"), valueflags.NothingSent).
			WithHint("to list revisions: zae addon rollback %s --list", doc.Name)
	}
	if addonview.IsDesired(doc, installs[i]) && !doc.Suspended {
		return apitype.Install{}, fault.New(fault.Usage, "%s: %s is already at that revision; %s", flag, doc.Name, valueflags.NothingSent)
	}
	return installs[i], nil
}

// previousHealthy returns the latest Ready revision that differs from the spec.
func previousHealthy(doc *apitype.AddonChart, installs []apitype.Install) (apitype.Install, error) {
	for _, revision := range installs {
		if revision.Ready && (!addonview.IsDesired(doc, revision) || doc.Suspended && doc.LastAppliedChart == nil) {
			return revision, nil
		}
	}
	f := fault.New(fault.Invalid, "cannot roll back: %s has no previous healthy revision", doc.Name)
	if len(installs) > 1 {
		return apitype.Install{}, f.WithHint("select a revision with --revision; to list them: zae addon history %s", doc.Name)
	}
	return apitype.Install{}, f.WithHint("see: zae addon status %s", doc.Name)
}

// rollbackPatch returns the patch that restores a revision, and prints a note for anything it cannot restore.
func (ch *change) rollbackPatch(ctx context.Context, revision apitype.Install) (apitype.PatchRequest, error) {
	target := &apitype.AddonChart{
		Chart:     apitype.Chart{Ref: revision.Chart.Ref, Version: revision.Chart.Version, Digest: revision.Chart.Digest},
		Suspended: true, Adopt: ch.before.Adopt, Values: revision.Values, SecretRefs: maps.Clone(revision.SecretRefs),
	}
	if revision.ValuesLeftOut {
		target.Values = ch.before.Values
		ch.a.Err.Printf("note: the revision's plain values were not recorded; keeping the current values\n")
	}
	known, err := ch.c.ValuesSecrets(ctx, ch.name)
	if errors.Is(err, errors.ErrUnsupported) { // the server cannot list Secrets; the plan will report a missing one
		return restorePatch(ch.before, target), nil
	}
	if err != nil {
		return apitype.PatchRequest{}, err
	}
	for _, path := range slices.Sorted(maps.Keys(target.SecretRefs)) {
		ref := target.SecretRefs[path]
		now, set := ch.before.SecretRefs[path]
		if _, bound := ref.Binding(ch.name, path); bound || set && now == ref { // a binding Secret is recreated on demand
			continue
		}
		if slices.ContainsFunc(known.Doc.Secrets, func(s apitype.ValuesSecret) bool {
			return s.Seen && s.Name == ref.Name && slices.Contains(s.Keys, ref.Key)
		}) {
			continue
		}
		if set {
			target.SecretRefs[path] = now
			ch.a.Err.Printf("note: the revision's Secret for %s no longer exists; keeping the current value\n", path)
		} else {
			delete(target.SecretRefs, path)
			ch.a.Err.Printf("note: the revision's Secret for %s no longer exists; if it is required, pass it with --set-secret\n", path)
		}
	}
	return restorePatch(ch.before, target), nil
}
