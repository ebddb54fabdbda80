package addon

import (
	"context"
	"maps"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/cli/cmdutil"
	"zaentrum.io/zae/internal/cli/ui"
	"zaentrum.io/zae/internal/cli/valueflags"
	"zaentrum.io/zae/internal/fault"
)

type rollbackOptions struct {
	changeFlags
	list bool
	to   int
}

// NewRollback returns the zae addon rollback command.
func NewRollback(a *cmdutil.App) *cobra.Command {
	var o rollbackOptions
	cmd := &cobra.Command{
		Use:        "rollback NAME",
		SuggestFor: []string{"history", "undo", "revert"},
		Short:      "roll back an addon to a previous revision",
		Long: `Roll back to the previous healthy revision: its chart (by digest), plain values and secret inputs.
zae shows the plan and installs it when you confirm. The addon's data is not rolled back.

Secret inputs are restored only if their Secrets still exist; an unused Secret is deleted after ten
minutes. The operator keeps the last 5 revisions: list them with --list and select one with --to.`,
		Example: `  zae addon rollback example
  zae addon rollback example --list
  zae addon rollback example --to 3 --yes --wait`,
		Args:    cmdutil.ExactArgs("NAME"),
		PreRunE: checkNameArg,
	}
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if cmd.Flags().Changed("to") && o.to < 1 {
			return fault.New(fault.Usage, "--to must be at least 1").WithHint("to list revisions: zae addon rollback %s --list", ui.Printable(args[0]))
		}
		return runRollback(cmd.Context(), a, args[0], &o)
	}
	flags := cmd.Flags()
	flags.BoolVar(&o.list, "list", false, "list revisions")
	flags.IntVar(&o.to, "to", 0, "roll back to revision `NUMBER`, as shown by --list")
	o.register(flags, true)
	o.registerPlanOnly(flags)
	return cmd
}

func runRollback(ctx context.Context, a *cmdutil.App, name string, o *rollbackOptions) error {
	switch {
	case o.list && o.to != 0:
		return fault.New(fault.Usage, "--list and --to are mutually exclusive")
	case o.list:
		return listHistory(ctx, a, name, o.output)
	}
	ch, err := newChangeToExisting(ctx, a, name, &o.changeFlags, &valueflags.Flags{})
	if err != nil {
		return err
	}
	history, err := ch.c.History(ctx, name)
	if err != nil {
		return ch.noteCancelled(err)
	}
	target, err := rollbackTarget(ch.before, history.Doc.Installs, o.to)
	if err != nil {
		return err
	}
	patch, err := ch.rollbackPatch(ctx, target)
	if err != nil {
		return ch.noteCancelled(err)
	}
	a.Err.Printf("rolling back to %s\n", cmdutil.RevisionText(target))
	return ch.run(ctx, ch.patch(ctx, patch))
}

func listHistory(ctx context.Context, a *cmdutil.App, name string, f cmdutil.Format) error {
	c, got, err := a.GetAddon(ctx, name)
	if err != nil {
		return err
	}
	history, err := c.History(ctx, name)
	if err != nil {
		return err
	}
	var numbers []string
	for i := range history.Doc.Installs {
		numbers = append(numbers, strconv.Itoa(i+1))
	}
	return a.Print(f, history.Raw, numbers, func() { printHistory(a, &got.Doc, history.Doc.Installs) })
}

func printHistory(a *cmdutil.App, doc *apitype.AddonChart, installs []apitype.Install) {
	if len(installs) == 0 {
		a.Err.Printf("no revisions found for %s\n", doc.Name)
		return
	}
	var t ui.Table
	t.Header("NUMBER", "VERSION", "DIGEST", "INSTALLED", "WAS READY", "VALUES", "NOTE")
	for i, revision := range installs {
		ready := "no"
		if revision.Ready {
			ready = "yes"
		}
		var notes []string
		if i == 0 {
			notes = append(notes, "deployed")
		}
		if isDesired(doc, revision) {
			notes = append(notes, "desired")
		}
		t.Row(strconv.Itoa(i+1), ui.OrDash(revision.Chart.Version), ui.ShortDigest(revision.Chart.Digest), a.Since(&revision.InstalledAt), ready, valuesCount(revision), ui.OrDash(strings.Join(notes, ", ")))
	}
	t.Print(a.Out)
}

func valuesCount(revision apitype.Install) string {
	if revision.ValuesLeftOut {
		return "not recorded"
	}
	return ui.Count(len(valueflags.LeafPaths(revision.Values, nil)), "value")
}

// isDesired reports whether a revision matches the addon's current spec.
func isDesired(doc *apitype.AddonChart, revision apitype.Install) bool {
	if revision.ValuesLeftOut || doc.Chart.Ref != revision.Chart.Ref || doc.Chart.Version != revision.Chart.Version || !maps.Equal(doc.SecretRefs, revision.SecretRefs) {
		return false
	}
	digest := doc.Chart.Digest
	if digest == "" && doc.Plan != nil && doc.PlanCurrent() {
		digest = doc.Plan.Chart.Digest
	}
	if digest != "" && digest != revision.Chart.Digest {
		return false
	}
	return len(doc.Values)+len(revision.Values) == 0 || reflect.DeepEqual(doc.Values, revision.Values)
}

// rollbackTarget returns revision number to or, if that is 0, the latest Ready revision that differs from the spec.
func rollbackTarget(doc *apitype.AddonChart, installs []apitype.Install, to int) (apitype.Install, error) {
	if to > 0 {
		if to > len(installs) {
			return apitype.Install{}, fault.New(fault.Usage, "--to %d: %s has only %s; nothing was sent", to, doc.Name, ui.Count(len(installs), "revision")).
				WithHint("to list revisions: zae addon rollback %s --list", doc.Name)
		}
		if isDesired(doc, installs[to-1]) && !doc.Suspended {
			return apitype.Install{}, fault.New(fault.Usage, "--to %d: %s is already at that revision; %s", to, doc.Name, valueflags.NothingSent)
		}
		return installs[to-1], nil
	}
	for _, revision := range installs {
		if revision.Ready && (!isDesired(doc, revision) || doc.Suspended && doc.LastAppliedChart == nil) {
			return revision, nil
		}
	}
	f := fault.New(fault.Invalid, "cannot roll back: %s has no previous healthy revision", doc.Name)
	if len(installs) > 1 {
		return apitype.Install{}, f.WithHint("select a revision with --to; to list them: zae addon rollback %s --list", doc.Name)
	}
	return apitype.Install{}, f.WithHint("see: zae addon status %s", doc.Name)
}

// rollbackPatch returns the patch that restores a revision, and prints a note for anything it cannot restore.
func (ch *change) rollbackPatch(ctx context.Context, revision apitype.Install) (apitype.PatchRequest, error) {
	target := &apitype.AddonChart{
		Chart:     apitype.Chart{Ref: revision.Chart.Ref, Version: revision.Chart.Version, Digest: revision.Chart.Digest},
		Suspended: true, Values: revision.Values, SecretRefs: maps.Clone(revision.SecretRefs),
	}
	if revision.ValuesLeftOut {
		target.Values = ch.before.Values
		ch.a.Err.Printf("note: the revision's plain values were not recorded; keeping the current values\n")
	}
	known, err := ch.c.ValuesSecrets(ctx, ch.name)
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
