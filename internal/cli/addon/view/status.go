package view

import (
	"context"
	"errors"

	"github.com/spf13/cobra"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/cli/shared/cmdutil"
	"zaentrum.io/zae/internal/cli/shared/ui"
	"zaentrum.io/zae/internal/cli/shared/watch"
	"zaentrum.io/zae/internal/client"
	"zaentrum.io/zae/internal/fault"
)

// NewStatus returns the zae addon status command.
func NewStatus(a *cmdutil.App) *cobra.Command {
	var o viewOptions
	cmd := &cobra.Command{
		Use:     "status NAME",
		Aliases: []string{"get", "describe"},
		Short:   "show an addon's status",
		Long: `Show an addon's state, problems, address, last backup and components.

With --watch, print each change until the addon is removed or you press Ctrl-C. With -o json, each
change is a single line.

As in Helm, zae addon get values NAME prints the addon's plain values instead.`,
		Example: `  zae addon status example
  zae addon status example -o yaml`,
		Args: statusArgs,
		RunE: func(cmd *cobra.Command, args []string) error {
			if len(args) == 1 {
				return runStatus(cmd.Context(), a, args[0], &o)
			}
			if flag := cmdutil.FirstFlagExcept(cmd, nil); flag != "" {
				return fault.New(fault.Usage, "--%s applies only to the status, not to the values", flag)
			}
			return PrintValues(cmd.Context(), a, args[1], o.output)
		},
	}
	o.output.Register(cmd.Flags())
	cmd.Flags().BoolVar(&o.json, "json", false, "print the server's JSON response unchanged")
	cmd.Flags().BoolVarP(&o.watch, "watch", "w", false, "watch for changes")
	cmd.Flags().BoolVar(&o.details, "details", false, "also show digests, the whole route, secret inputs, all usage and guardrail warnings")
	return cmd
}

func runStatus(ctx context.Context, a *cmdutil.App, name string, o *viewOptions) error {
	c, err := o.connect(ctx, a)
	if err != nil {
		return err
	}
	if o.watch {
		err := watchStatus(ctx, a, c, name, o)
		if fault.CodeOf(err) == fault.NotFound {
			if _, why := cmdutil.FindAddon(ctx, c, name); why != nil {
				return why
			}
		}
		return err
	}
	got, err := readStatus(ctx, c, name)
	if external, ok := errors.AsType[*cmdutil.ExternalAddonError](err); ok {
		return a.Print(o.output, external.Raw, []string{external.Doc.Name}, func() { printExternal(a, &external.Doc) })
	}
	if err != nil {
		return err
	}
	return a.Print(o.output, document(o, got), []string{got.Doc.Name}, func() {
		printStatus(a, &got.Doc, o.details)
		noteNewerVersion(ctx, a, c, &got.Doc)
	})
}

// watchStatus prints the status and then each change, until the addon is deleted or ctx is done.
func watchStatus(ctx context.Context, a *cmdutil.App, c *client.Client, name string, o *viewOptions) error {
	out := o.output
	view := &watch.Progress{Printer: a.Out, Now: a.Process.Now, Name: name}
	stream, seen := watch.Changes[apitype.AddonChart](a, out, nil), false
	err := watch.Addon(ctx, a, c, name, 0, func(update *client.Response[apitype.AddonChart]) (bool, error) {
		first := !seen
		if seen = true; out != cmdutil.FormatTable {
			return stream(update)
		}
		if first {
			printStatus(a, &update.Doc, o.details)
			a.Out.Printf("\n")
		}
		view.Update(&update.Doc, update.Doc.Generation) // on every tick, for the elapsed time
		return false, a.Out.Err()
	})
	if fault.CodeOf(err) != fault.NotFound || !seen {
		return err
	}
	if out == cmdutil.FormatTable { // a deleted addon has no document to print
		view.End()
		view.Line(name, "was removed")
	}
	return a.Out.Err()
}

// noteNewerVersion mentions the latest version in an interactive session, if the server responds quickly.
func noteNewerVersion(ctx context.Context, a *cmdutil.App, c *client.Client, doc *apitype.AddonChart) {
	if doc.Suspended || !a.Interactive() {
		return // a pending plan takes priority
	}
	ctx, cancel := context.WithTimeout(client.WithoutRetries(ctx), a.Timing.Versions)
	defer cancel()
	listed, err := c.Versions(ctx, doc.Name)
	if err != nil || len(listed.Doc.Newer) == 0 {
		return
	}
	newest := listed.Doc.Newer[0]
	a.Err.Printf("version %s is available: %s\n", newest, ui.CommandLine("zae addon upgrade", doc.Name, "--version", newest))
}

func printExternal(a *cmdutil.App, doc *apitype.Addon) {
	var t ui.Table
	t.Row("addon", doc.Name)
	t.Field("title", doc.Title)
	t.Row("address", doc.Address)
	t.Field("access", doc.Access)
	t.Row("registered", ui.Advice(registeredText(doc.Registered, doc.RegistrationError)))
	t.Print(a.Out)
	a.Err.Printf("to reload its manifest: %s\n", ui.CommandLine("zae addon refresh", doc.Name))
}

// readStatus asks for the usage only once the server is known to support it. That request also works while zae's database
// is down.
func readStatus(ctx context.Context, c *client.Client, name string) (*client.Response[apitype.AddonChart], error) {
	got, err := cmdutil.FindAddon(ctx, c, name)
	if fault.CodeOf(err) == fault.Database && !c.IsPlatform(ctx) {
		return c.GetWithUsage(ctx, name)
	}
	if err != nil {
		return nil, err
	}
	if got.Doc.Supports(apitype.FeatureUsage) {
		return c.GetWithUsage(ctx, name)
	}
	return got, nil
}

// statusArgs requires an addon's name, which may follow "values". It has hints for kubectl get without a name, and for the
// other subcommands of helm get.
func statusArgs(cmd *cobra.Command, args []string) error {
	err := cmdutil.AddonArg(cmd, args)
	if err == nil {
		return nil
	}
	if len(args) == 0 {
		return fault.From(err).WithHint("to list the addons: zae addon list")
	}
	if len(args) != 2 || cmdutil.CheckName(args[1]) != nil {
		return err
	}
	switch name := args[1]; args[0] {
	case "values":
		return nil
	case "manifest", "all":
		return fault.From(err).WithHint("to print its objects except Secrets, in zae's namespace: kubectl get deploy,job,svc,cm,pvc,sa -l %s=%s -o yaml",
			v1alpha1.LabelAddon, name)
	}
	return err
}
