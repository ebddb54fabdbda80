package config

import (
	"context"

	"github.com/spf13/cobra"

	"zaentrum.io/zae/internal/cli/cmdutil"
	"zaentrum.io/zae/internal/cli/configfile"
)

func newUse(a *cmdutil.App) *cobra.Command {
	var out cmdutil.Format
	cmd := &cobra.Command{
		Use:               "use NAME",
		Short:             "make a context the current one",
		Long:              `Make a context the current one: commands without --url and ZAE_URL talk to its instance.`,
		Example:           `  zae context use home`,
		Args:              cmdutil.ExactArgs("NAME"),
		ValidArgsFunction: completeContexts(a),
		RunE:              cmdutil.RunE(func(ctx context.Context, args []string) error { return runUse(ctx, a, args[0], out) }),
	}
	out.Register(cmd.Flags())
	return cmd
}

func runUse(ctx context.Context, a *cmdutil.App, name string, out cmdutil.Format) error {
	var one configfile.Context
	err := a.UpdateConfig(ctx, func(c *configfile.Config, f *configfile.File) error {
		var ok bool
		if one, ok = c.Lookup(name); !ok {
			return c.UnknownContext(name, "there is no context %s", name)
		}
		f.Set(configfile.KeyContext, name)
		return nil
	})
	if err != nil {
		return err
	}
	a.Err.Printf("commands without --url now talk to %s, which is %s\n", name, one.URL)
	noteOverrides(a)
	return printContext(a, out, one, true)
}
