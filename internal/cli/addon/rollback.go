package addon

import (
	"context"
	"fmt"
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

func NewRollback(a *cmdutil.App) *cobra.Command {
	var o rollbackOptions
	cmd := &cobra.Command{
		Use:        "rollback NAME",
		SuggestFor: []string{"history", "undo", "revert"},
		Short:      "go back to what an addon was installed from before: plan, ask, install",
		Long: `Go back to the last installation that was Ready and is another one than what is asked for now: its
chart by the digest, its plain values, and its secret inputs where the Secrets they were read from are
still there; a Secret that nothing reads any more is kept for ten minutes. The plan is shown, and
installed once you agree. Data that an addon changed is not changed back.

The operator remembers the last 5 installations: --list shows them, and --to goes back to one of them.`,
		Example: `  zae addon rollback example
  zae addon rollback example --list
  zae addon rollback example --to 3 --yes --wait`,
		Args: cmdutil.ExactArgs("NAME"),
	}
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if cmd.Flags().Changed("to") && o.to < 1 {
			return fault.New(fault.Usage, "--to is a number in the list, from 1").WithHint("zae addon rollback %s --list shows it", ui.Printable(args[0]))
		}
		return runRollback(cmd.Context(), a, args[0], &o)
	}
	flags := cmd.Flags()
	flags.BoolVar(&o.list, "list", false, "list what can be gone back to")
	flags.IntVar(&o.to, "to", 0, "go back to the installation with this `NUMBER` in the list")
	o.register(flags, true)
	o.registerPlanOnly(flags)
	return cmd
}

func runRollback(ctx context.Context, a *cmdutil.App, name string, o *rollbackOptions) error {
	if err := cmdutil.CheckName(name); err != nil {
		return err
	}
	switch {
	case o.list && o.to != 0:
		return fault.New(fault.Usage, "--list and --to exclude each other")
	case o.list:
		return listHistory(ctx, a, name, o.output)
	}
	ch, err := newChangeToExisting(ctx, a, name, &o.changeFlags, &valueflags.Flags{})
	if err != nil {
		return err
	}
	defer ch.c.Close()
	past, err := ch.c.History(ctx, name)
	if err != nil {
		return ch.noteCancelled(err)
	}
	target, err := rollbackTarget(ch.before, past.Doc.Installs, o.to)
	if err != nil {
		return err
	}
	patch, err := ch.rollbackPatch(ctx, target)
	if err != nil {
		return ch.noteCancelled(err)
	}
	a.Err.Printf("going back to %s\n", cmdutil.RevisionText(target))
	return ch.run(ctx, ch.patch(ctx, patch))
}

// listHistory lists what an addon was installed from.
func listHistory(ctx context.Context, a *cmdutil.App, name string, f cmdutil.Format) error {
	c, err := a.Connect(ctx)
	if err != nil {
		return err
	}
	defer c.Close()
	got, err := cmdutil.FindAddon(ctx, c, name)
	if err != nil {
		return err
	}
	past, err := c.History(ctx, name)
	if err != nil {
		return err
	}
	var numbers []string
	for i := range past.Doc.Installs {
		numbers = append(numbers, strconv.Itoa(i+1))
	}
	return a.Print(f, past.Raw, numbers, func() { printHistory(a, &got.Doc, past.Doc.Installs) })
}

func printHistory(a *cmdutil.App, doc *apitype.AddonChart, installs []apitype.Install) {
	if len(installs) == 0 {
		a.Err.Printf("no installation of %s is remembered\n", doc.Name)
		return
	}
	var t ui.Table
	t.Header("NUMBER", "VERSION", "DIGEST", "INSTALLED", "WAS READY", "VALUES", "NOTE")
	for i, one := range installs {
		ready := "no"
		if one.Ready {
			ready = "yes"
		}
		var notes []string
		if i == 0 {
			notes = append(notes, "runs")
		}
		if isDesired(doc, one) {
			notes = append(notes, "is asked for")
		}
		t.Row(strconv.Itoa(i+1), ui.OrDash(one.Chart.Version), ui.ShortDigest(one.Chart.Digest), a.Since(&one.InstalledAt), ready, valuesCount(one), ui.OrDash(strings.Join(notes, ", ")))
	}
	t.Print(a.Out)
}

func valuesCount(one apitype.Install) string {
	if one.ValuesLeftOut {
		return "not remembered"
	}
	return ui.Count(len(valueflags.LeafPaths(one.Values, nil)), "value")
}

// isDesired tells whether an addon is asked to be what it was installed from then.
func isDesired(doc *apitype.AddonChart, one apitype.Install) bool {
	if one.ValuesLeftOut || doc.Chart.Ref != one.Chart.Ref || doc.Chart.Version != one.Chart.Version || !maps.Equal(doc.SecretRefs, one.SecretRefs) {
		return false
	}
	digest := doc.Chart.Digest
	if digest == "" && doc.Plan != nil && doc.PlanCurrent() {
		digest = doc.Plan.Chart.Digest
	}
	if digest != "" && digest != one.Chart.Digest {
		return false
	}
	return len(doc.Values)+len(one.Values) == 0 || reflect.DeepEqual(doc.Values, one.Values)
}

// rollbackTarget is the installation to go back to: the one of that number, or, for 0, the last one that was Ready and is
// not what is asked for.
func rollbackTarget(doc *apitype.AddonChart, installs []apitype.Install, to int) (apitype.Install, error) {
	if to > 0 {
		if to > len(installs) {
			return apitype.Install{}, fault.New(fault.Usage, "--to %d: %s of %s; %s", to, remembered(len(installs)), doc.Name, valueflags.NothingSent).
				WithHint("zae addon rollback %s --list shows them", doc.Name)
		}
		if isDesired(doc, installs[to-1]) && !doc.Suspended {
			return apitype.Install{}, fault.New(fault.Usage, "--to %d: that is what %s is asked to be now; %s", to, doc.Name, valueflags.NothingSent)
		}
		return installs[to-1], nil
	}
	for _, one := range installs {
		if one.Ready && (!isDesired(doc, one) || doc.Suspended && doc.LastAppliedChart == nil) {
			return one, nil
		}
	}
	f := fault.New(fault.Invalid, "there is nothing to go back to: no other installation of %s that was Ready is remembered", doc.Name)
	if len(installs) > 1 {
		return apitype.Install{}, f.WithHint("zae addon rollback %s --list shows those that are, and --to takes one that was not Ready", doc.Name)
	}
	return apitype.Install{}, f.WithHint("see: zae addon status %s", doc.Name)
}

func remembered(n int) string {
	if n == 1 {
		return "there is 1 installation"
	}
	return fmt.Sprintf("there are %d installations", n)
}

// rollbackPatch is the patch that asks for what was installed then, and says what cannot be had again.
func (ch *change) rollbackPatch(ctx context.Context, one apitype.Install) (apitype.PatchRequest, error) {
	target := &apitype.AddonChart{
		Chart:     apitype.Chart{Ref: one.Chart.Ref, Version: one.Chart.Version, Digest: one.Chart.Digest},
		Suspended: true, Values: one.Values, SecretRefs: maps.Clone(one.SecretRefs),
	}
	if one.ValuesLeftOut {
		target.Values = ch.before.Values
		ch.a.Err.Printf("note: the plain values of then are not remembered: those of now stay\n")
	}
	known, err := ch.c.ValuesSecrets(ctx, ch.name)
	if err != nil {
		return apitype.PatchRequest{}, err
	}
	for _, path := range slices.Sorted(maps.Keys(target.SecretRefs)) {
		ref := target.SecretRefs[path]
		now, set := ch.before.SecretRefs[path]
		if set && now == ref {
			continue
		}
		if slices.ContainsFunc(known.Doc.Secrets, func(s apitype.ValuesSecret) bool {
			return s.Seen && s.Name == ref.Name && slices.Contains(s.Keys, ref.Key)
		}) {
			continue
		}
		if set {
			target.SecretRefs[path] = now
			ch.a.Err.Printf("note: the Secret that %s was read from is gone: it stays as it is set now\n", path)
		} else {
			delete(target.SecretRefs, path)
			ch.a.Err.Printf("note: the Secret that %s was read from is gone: give it again with --set-secret if the plan misses it\n", path)
		}
	}
	return restorePatch(ch.before, target), nil
}
