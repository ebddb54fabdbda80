package addon

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/cli/cmdutil"
	"zaentrum.io/zae/internal/cli/ui"
	"zaentrum.io/zae/internal/cli/valueflags"
	"zaentrum.io/zae/internal/cli/valuesfile"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/values"
)

type valuesOptions struct {
	changeFlags
	values  valueflags.Flags
	secrets bool
	resume  string
}

func NewValues(a *cmdutil.App) *cobra.Command {
	var o valuesOptions
	cmd := &cobra.Command{
		Use:        "values NAME",
		SuggestFor: []string{"edit", "set"},
		Short:      "edit an addon's values, and set or clear its secret inputs",
		Long: `Edit the plain values of an addon in the editor that VISUAL or EDITOR names: a file with what is set,
and in comments what the chart asks for besides. What is saved is judged and planned; the plan is
shown, and installed once you agree. A file that is wrong can be edited again. When it is not
installed, it is kept, and --resume goes on with it. An empty file changes nothing.

With --set, --unset, --values, --set-secret, --secret-values, --secret-ref or --clear-secret, no
editor is needed: values given here are laid over those the addon has. Secret inputs never are in the
file.

-o without a change prints the plain values, and --secrets lists the addon's Secrets, which
--secret-ref may name: never what is in them.`,
		Example: `  zae addon values example
  zae addon values example --set worker.replicas=3 --clear-secret database.url --yes
  zae addon values example --secret-values secrets.yaml --yes
  zae addon values example -o yaml
  zae addon values example --secrets`,
		Args: cmdutil.ExactArgs("NAME"),
		RunE: cmdutil.RunE(func(ctx context.Context, args []string) error { return runValues(ctx, a, args[0], &o) }),
	}
	flags := cmd.Flags()
	flags.BoolVar(&o.secrets, "secrets", false, "list the addon's Secrets with their keys")
	flags.StringVar(&o.resume, "resume", "", "go on with an edit that was kept in `FILE`")
	o.values.Register(flags, true)
	o.register(flags, true)
	o.registerPlanOnly(flags)
	flags.Lookup("output").Usage += "; without a change, with the plain values"
	return cmd
}

func runValues(ctx context.Context, a *cmdutil.App, name string, o *valuesOptions) error {
	if err := cmdutil.CheckName(name); err != nil {
		return err
	}
	asked, err := o.values.Parse()
	if err != nil {
		return err
	}
	switch changes := !asked.Empty(); {
	case o.secrets && (changes || o.resume != ""), changes && o.resume != "":
		return fault.New(fault.Usage, "--secrets, --resume and flags that change something exclude each other")
	case o.secrets:
		return listSecrets(ctx, a, name, o.output)
	case changes:
		return runUpgrade(ctx, a, name, &upgradeOptions{changeFlags: o.changeFlags, values: o.values})
	case o.output != "" && o.resume == "" && !o.yes && !o.wait && !o.planOnly:
		return printValues(ctx, a, name, o.output)
	case !a.Interactive():
		return fault.New(fault.Usage, "there is no terminal to edit on; %s", valueflags.NothingSent).
			WithHint("give --set, --unset, --values or another flag; -o yaml prints the values")
	default:
		return editValues(ctx, a, name, o)
	}
}

// printValues prints an addon's plain values, and nothing else.
func printValues(ctx context.Context, a *cmdutil.App, name string, f cmdutil.Format) error {
	c, err := a.Connect(ctx)
	if err != nil {
		return err
	}
	defer c.Close()
	got, err := cmdutil.FindAddon(ctx, c, name)
	if err != nil {
		return err
	}
	if err := valuesfile.CheckNoSecrets(&got.Doc); err != nil {
		return err
	}
	tree := got.Doc.Values
	if tree == nil {
		tree = map[string]any{}
	}
	var paths []string
	for _, path := range valueflags.LeafPaths(tree, nil) {
		paths = append(paths, values.JoinPath(path))
	}
	return a.Print(f, tree, paths, func() {})
}

// listSecrets lists the Secrets that --secret-ref may name.
func listSecrets(ctx context.Context, a *cmdutil.App, name string, f cmdutil.Format) error {
	c, err := a.Connect(ctx)
	if err != nil {
		return err
	}
	defer c.Close()
	got, err := c.ValuesSecrets(ctx, name)
	if err != nil {
		return err
	}
	var names []string
	for _, s := range got.Doc.Secrets {
		names = append(names, s.Name)
	}
	return a.Print(f, got.Raw, names, func() { printSecrets(a, name, got.Doc.Secrets) })
}

func printSecrets(a *cmdutil.App, name string, list []apitype.ValuesSecret) {
	if len(list) == 0 {
		a.Err.Printf("%s has no Secret with inputs\n", name)
		return
	}
	var t ui.Table
	t.Header("SECRET", "KEYS", "READ FOR", "MADE", "NOTE")
	for _, s := range list {
		t.Row(s.Name, ui.OrDash(strings.Join(s.Keys, ", ")), ui.OrDash(strings.Join(s.Referenced, ", ")), ui.OrDash(a.Since(s.CreatedAt)), secretNote(s))
	}
	t.Print(a.Out)
	if path, ref, ok := unusedKey(list); ok {
		a.Err.Printf("to read an input from one: %s\n", ui.CommandLine("zae addon values", name, "--secret-ref", valueflags.FormatRef(path, ref)))
	}
}

func secretNote(s apitype.ValuesSecret) string {
	var notes []string
	if s.Generated {
		notes = append(notes, "generated, read by itself")
	}
	if s.Kept {
		notes = append(notes, "kept, outlives the addon")
	}
	switch {
	case !s.Seen:
		notes = append(notes, "not seen by the operator yet, or gone")
	case len(s.Referenced) == 0 && !s.Generated && !s.Kept:
		notes = append(notes, "nothing reads it: it goes ten minutes after that began")
	}
	return ui.OrDash(strings.Join(notes, "; "))
}

// unusedKey is a key of a Secret that no input is read from, as an example; of several the first.
func unusedKey(list []apitype.ValuesSecret) (string, apitype.SecretRef, bool) {
	for _, s := range list {
		if s.Generated || !s.Seen || len(s.Referenced) > 0 || len(s.Keys) == 0 {
			continue
		}
		return s.Keys[0], apitype.SecretRef{Name: s.Name, Key: s.Keys[0]}, true
	}
	return "", apitype.SecretRef{}, false
}

// noteUnknownRefs notes which references lead to no Secret that is known of the addon, and those that are. It refuses
// nothing: one that was made just now is not known yet.
func (ch *change) noteUnknownRefs(ctx context.Context) {
	if len(ch.values.Refs) == 0 || ch.before == nil {
		return
	}
	got, err := ch.c.ValuesSecrets(ctx, ch.name)
	if err != nil {
		return // an older instance does not tell them; the write says what is wrong
	}
	known := map[string]apitype.ValuesSecret{}
	var names []string
	for _, s := range got.Doc.Secrets {
		known[s.Name] = s
		if s.Seen {
			names = append(names, s.Name)
		}
	}
	for _, path := range slices.Sorted(maps.Keys(ch.values.Refs)) {
		ref := ch.values.Refs[path]
		key := ref.Key
		if key == "" {
			key = path
		}
		switch s, ok := known[ref.Name]; {
		case !ok || !s.Seen:
			note := fmt.Sprintf("the operator knows no Secret %s of %s", ref.Name, ch.name)
			if len(names) > 0 {
				note += "; it knows " + fault.Some(names)
			}
			ch.a.Err.Printf("note: %s\n", note)
		case !slices.Contains(s.Keys, key):
			ch.a.Err.Printf("note: the Secret %s has no key %s; it has %s\n", ref.Name, key, ui.OrDash(fault.Some(s.Keys)))
		}
	}
}
