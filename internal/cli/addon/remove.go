package addon

import (
	"context"
	"errors"
	"maps"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/cli/cmdutil"
	"zaentrum.io/zae/internal/cli/ui"
	"zaentrum.io/zae/internal/cli/valueflags"
	"zaentrum.io/zae/internal/cli/watch"
	"zaentrum.io/zae/internal/client"
	"zaentrum.io/zae/internal/fault"
)

type removeOptions struct {
	changeFlags
	keep bool
}

// NewRemove returns the zae addon remove command.
func NewRemove(a *cmdutil.App) *cobra.Command {
	var o removeOptions
	cmd := &cobra.Command{
		Use:     "remove NAME",
		Aliases: []string{"rm"},
		// Without this, "uninstall" would suggest "install".
		SuggestFor: []string{"uninstall", "delete", "del", "purge"},
		Short:      "remove an addon and everything it created",
		Long: `Remove an addon: its objects, its registration and, unless you pass --keep-values, its secret inputs
and generated values. Data encrypted with a generated value is unreadable without it.

zae first lists what will be deleted. If that includes data, you must type the addon's name to
confirm. Afterwards, zae prints the command to add the addon again.

An addon that was registered by address is only unregistered and keeps running.`,
		Example: `  zae addon remove example --keep-values
  zae addon remove example --yes`,
		Args:    cmdutil.ExactArgs("NAME"),
		PreRunE: checkNameArg,
		RunE:    cmdutil.RunE(func(ctx context.Context, args []string) error { return runRemove(ctx, a, args[0], &o) }),
	}
	cmd.Flags().BoolVar(&o.keep, "keep-values", false, "keep secret inputs and generated values for a reinstall")
	o.register(cmd.Flags(), false)
	return cmd
}

func runRemove(ctx context.Context, a *cmdutil.App, name string, o *removeOptions) error {
	ch, err := newChange(ctx, a, name, &o.changeFlags, &valueflags.Flags{})
	if err != nil {
		return err
	}
	before, err := getIfExists(ctx, ch.c, name)
	if code := fault.CodeOf(err); before == nil && (err == nil || code == fault.Unavailable) {
		if list, readErr := ch.c.List(ctx); readErr == nil {
			if external := cmdutil.FindExternal(list, name); external != nil {
				return removeExternal(ctx, a, ch.c, external, o)
			}
		}
	}
	if err != nil {
		return err
	}
	var retained map[string]bool
	if before != nil {
		if retained = retainedSecrets(ctx, ch.c, name); ctx.Err() != nil {
			return context.Cause(ctx)
		}
	}
	var read int64 // the generation that the user confirmed; the delete is conditional on it
	if !o.yes {
		if before != nil {
			read = before.Generation
		}
		l := planRemoval(before, o.keep, retained)
		printRemoval(a, name, before, l)
		if err := confirmRemoval(ctx, a, name, l); err != nil {
			a.Err.Printf("%s was not removed\n", name)
			return err
		}
	}
	writeCtx, cancel := a.WriteContext(ctx)
	removed, err := ch.c.Delete(writeCtx, name, o.keep, read)
	cancel()
	if err != nil {
		if fault.CodeOf(err) == fault.Conflict {
			a.Err.Printf("%s changed after the preview and was not removed\n", name)
		}
		if cmdutil.MayHaveApplied(err) {
			a.Err.Printf("the removal of %s may have started\n", name)
			ch.printStatusHint()
		}
		return err
	}
	if removed.Doc.Resource {
		if err := waitDeleted(ctx, a, ch.c, name, o); err != nil {
			return err
		}
	}
	return a.Print(o.output, removed.Raw, []string{removed.Doc.Name}, func() {
		kept := func(secret string) bool { return removed.Doc.KeptValues || retained[secret] }
		rows := slices.DeleteFunc(valuesSecrets(before, retained), func(r keptSecret) bool { return !kept(r.name) })
		printRemoved(a, &removed.Doc, rows)
		if before != nil {
			printReinstall(a, before, kept)
		}
	})
}

// retainedSecrets returns the Secrets that survive even without --keep-values, such as those kept from an earlier addon
// of the same name. It is best effort: an error must not block the removal.
func retainedSecrets(ctx context.Context, c *client.Client, name string) map[string]bool {
	got, err := c.ValuesSecrets(ctx, name)
	if err != nil {
		return nil
	}
	out := map[string]bool{}
	for _, s := range got.Doc.Secrets {
		if s.Kept {
			out[s.Name] = true
		}
	}
	return out
}

// removal describes what removing an addon deletes.
type removal struct {
	objects   []v1alpha1.ObjectRef // excluding PVCs
	claims    []v1alpha1.ObjectRef
	secrets   []string // paths of secret inputs
	generated []string // paths of generated inputs
	retained  []string // names of Secrets that are kept regardless, sorted
	unknown   bool     // the plan does not list the generated inputs
	kept      bool     // --keep-values is set
	deployed  bool     // the addon was applied, so it may have data
}

// losesData reports whether something irreplaceable is deleted.
func (l *removal) losesData() bool {
	return l.deployed && (len(l.claims) > 0 || !l.kept && (len(l.generated) > 0 || l.unknown))
}

func planRemoval(doc *apitype.AddonChart, keep bool, retained map[string]bool) *removal {
	l := &removal{kept: keep}
	if doc == nil {
		return l
	}
	for _, r := range valuesSecrets(doc, retained) {
		if retained[r.name] {
			l.retained = append(l.retained, r.name)
		}
	}
	for _, path := range doc.SecretKeys {
		if !retained[doc.SecretRefs[path].Name] && !isBound(doc, path) {
			l.secrets = append(l.secrets, path)
		}
	}
	generatedStay := retained[v1alpha1.GeneratedSecretName(doc.Name)]
	l.deployed = doc.LastAppliedChart != nil || !doc.Suspended
	if doc.Plan == nil {
		l.unknown = !generatedStay
		return l
	}
	for _, in := range doc.Plan.Inputs {
		if in.State == v1alpha1.InputGenerated && !generatedStay {
			l.generated = append(l.generated, in.Path)
		}
	}
	l.unknown = doc.Plan.ValuesSchema == "" && doc.Plan.Blocked() && !generatedStay
	if !l.deployed {
		return l
	}
	objects := slices.Clone(doc.Plan.Objects)
	if doc.Suspended { // the plan is pending: added objects do not exist yet, and removed ones still do
		added := doc.Plan.Changes.Added
		objects = slices.DeleteFunc(objects, func(o v1alpha1.ObjectRef) bool { return slices.Contains(added, o) })
		objects = append(objects, doc.Plan.Changes.Removed...)
	}
	for _, o := range objects {
		if o.Kind == "PersistentVolumeClaim" {
			l.claims = append(l.claims, o)
		} else {
			l.objects = append(l.objects, o)
		}
	}
	return l
}

// printRemoval lists what will be deleted. doc is nil if at most a registration is left.
func printRemoval(a *cmdutil.App, name string, doc *apitype.AddonChart, l *removal) {
	if doc == nil {
		a.Err.Printf("addon %s has no resource; only its registration, if any, will be deleted\n", name)
		return
	}
	a.Err.Printf("removing %s deletes:\n", strings.Join(ui.NonEmpty(doc.Name, doc.Chart.Version), " "))
	t := ui.Table{Indent: "  "}
	for _, o := range l.objects {
		t.Row(o, "")
	}
	for _, o := range l.claims {
		t.Row(ui.Style(ui.Bad, o.String()), "its data may be lost")
	}
	if !l.kept {
		if len(l.secrets) > 0 {
			t.Row("secret inputs", strings.Join(l.secrets, ", "))
		}
		switch {
		case len(l.generated) > 0 && l.deployed:
			t.Row(ui.Style(ui.Bad, "generated values"), strings.Join(l.generated, ", ")+": data encrypted with them becomes unreadable")
		case len(l.generated) > 0:
			t.Row("generated values", strings.Join(l.generated, ", ")+": never used")
		case l.unknown && l.deployed:
			t.Row(ui.Style(ui.Bad, "generated values"), "if any; data encrypted with them becomes unreadable")
		}
	}
	t.Row("registration", "app, tiles and slots")
	t.Print(a.Err)
	if l.kept {
		a.Err.Printf("Kept: secrets and generated values\n")
	} else if len(l.retained) > 0 {
		a.Err.Printf("Kept: Secret/%s\n", strings.Join(l.retained, ", Secret/"))
	}
	if !l.kept && len(l.secrets)+len(l.generated) > 0 {
		a.Err.Printf("to keep secret inputs and generated values: --keep-values\n")
	}
}

// confirmRemoval requires typing the addon's name if data would be lost.
func confirmRemoval(ctx context.Context, a *cmdutil.App, name string, l *removal) error {
	if !l.losesData() {
		return a.Confirm(ctx, "Remove "+name+"?")
	}
	return a.ConfirmDataLoss(ctx, name)
}

// waitDeleted waits until the resource's finalizers have run and it no longer exists.
func waitDeleted(ctx context.Context, a *cmdutil.App, c *client.Client, name string, o *removeOptions) error {
	err := watch.Addon(ctx, a, c, name, o.timeout, func(*client.Response[apitype.AddonChart]) (bool, error) { return false, nil })
	switch {
	case fault.CodeOf(err) == fault.NotFound:
		return nil
	case errors.Is(err, watch.ErrTimeout):
		return fault.New(fault.NotReady, "%s is still being removed after %s", name, o.timeout).
			WithHint("to check: zae addon status %s", name)
	case err != nil && ctx.Err() != nil:
		return fault.From(err).WithHint("the removal continues; to check: zae addon status %s", name)
	default:
		return err
	}
}

func printRemoved(a *cmdutil.App, doc *apitype.DeleteAnswer, kept []keptSecret) {
	var t ui.Table
	t.Row("removed", "addon "+doc.Name)
	for _, row := range doc.Removed {
		t.Row("removed", row)
	}
	for _, r := range kept {
		t.Row("kept", "Secret/"+r.name, strings.Join(r.paths, ", "))
	}
	if doc.KeptValues && len(kept) == 0 {
		t.Row("kept", "secret inputs and generated values, if any")
	}
	t.Print(a.Out)
}

// keptSecret is a values Secret and the inputs that it holds.
type keptSecret struct {
	name  string
	paths []string
}

// valuesSecrets returns the Secrets that an addon references, and the Secret of its generated values.
func valuesSecrets(doc *apitype.AddonChart, retained map[string]bool) []keptSecret {
	if doc == nil {
		return nil
	}
	in := map[string][]string{}
	for _, path := range slices.Sorted(maps.Keys(doc.SecretRefs)) {
		if name := doc.SecretRefs[path].Name; !isBound(doc, path) {
			in[name] = append(in[name], path)
		}
	}
	name := v1alpha1.GeneratedSecretName(doc.Name)
	if retained[name] {
		in[name] = nil
	}
	if doc.Plan != nil {
		for _, input := range doc.Plan.Inputs {
			if input.State == v1alpha1.InputGenerated {
				in[name] = append(in[name], input.Path)
			}
		}
	}
	var out []keptSecret
	for _, name := range slices.Sorted(maps.Keys(in)) {
		out = append(out, keptSecret{name, in[name]})
	}
	return out
}

// printReinstall prints the command that adds the addon again.
func printReinstall(a *cmdutil.App, doc *apitype.AddonChart, kept func(secret string) bool) {
	args := []string{doc.Chart.Ref}
	var missing []string
	if hasQuery(doc.Chart.Ref) {
		args[0] = ui.DisplayRef(doc.Chart.Ref)
		missing = append(missing, "the URL's query string")
	}
	args = append(args, pinChartFlags(doc.Chart.Ref, &v1alpha1.AppliedChart{Ref: doc.Chart.Ref, Version: doc.Chart.Version, Digest: doc.Chart.Digest})...)
	args = append(args, "--name", doc.Name)
	plain, file := reinstallValues(doc)
	args = append(args, plain...)
	anyKept := kept(v1alpha1.GeneratedSecretName(doc.Name))
	for _, path := range slices.Sorted(maps.Keys(doc.SecretRefs)) {
		if bound := isBound(doc, path); bound || kept(doc.SecretRefs[path].Name) {
			anyKept = anyKept || !bound
			args = append(args, valueflags.RefArgs(doc.Name, path, doc.SecretRefs[path])...)
		} else {
			args = append(args, "--set-secret", path)
		}
	}
	again := "to add it again"
	if anyKept {
		again += " with the kept values"
	}
	a.Err.Printf("%s: %s\n", again, ui.CommandLine("zae addon add", args...))
	switch {
	case file != "":
		a.Err.Printf("with its plain values in values.yaml:\n")
		a.Err.Raw(file)
	case len(doc.Values) > 0 && plain == nil:
		missing = append(missing, "the plain values, which contain a secret")
	}
	if len(missing) > 0 {
		a.Err.Printf("not shown, but also needed: %s\n", strings.Join(missing, "; "))
	}
}

// reinstallValues returns flags that restore the plain values and, if --set cannot express them, the content of a
// values file. It returns nothing if the values contain a secret.
func reinstallValues(doc *apitype.AddonChart) (flags []string, file string) {
	if len(doc.Values) == 0 || len(valueflags.PlainSecrets(doc)) > 0 {
		return nil, ""
	}
	flags, ok := valueflags.Diff(nil, doc.Values, nil)
	if ok && len(ui.CommandLine("", flags...)) <= maxCommand && !valueflags.AnyUnknown(doc, flags) {
		return flags, ""
	}
	tree, err := valueflags.Normalize(doc.Values)
	if err != nil {
		return nil, ""
	}
	text, err := ui.YAML(tree)
	if err != nil {
		return nil, ""
	}
	return []string{"--values", "values.yaml"}, text
}
