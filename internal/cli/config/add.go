package config

import (
	"context"

	"github.com/spf13/cobra"

	"zaentrum.io/zae/internal/cli/cmdutil"
	"zaentrum.io/zae/internal/cli/configfile"
	"zaentrum.io/zae/internal/client"
	"zaentrum.io/zae/internal/fault"
)

func newAdd(a *cmdutil.App) *cobra.Command {
	var out cmdutil.Format
	cmd := &cobra.Command{
		Use:   "add NAME URL",
		Short: "add a context",
		Long: `Add a context. The first one becomes the current one. Nothing is sent to the instance: sign in to it
with zae login.`,
		Example: `  zae context add home https://media.example.org`,
		Args:    cmdutil.ExactArgs("NAME", "URL"),
		RunE:    cmdutil.RunE(func(ctx context.Context, args []string) error { return runAdd(ctx, a, args[0], args[1], out) }),
	}
	out.Register(cmd.Flags())
	return cmd
}

func runAdd(ctx context.Context, a *cmdutil.App, name, address string, out cmdutil.Format) error {
	if !configfile.ContextName().MatchString(name) {
		return fault.New(fault.Usage, "the name of a context is letters, digits and . _ : - after the first, at most 100")
	}
	i, err := client.ParseInstance(address)
	if err != nil {
		return err
	}
	current, there := false, false
	err = a.UpdateConfig(ctx, func(c *configfile.Config, f *configfile.File) error {
		if one, ok := c.Lookup(name); ok {
			if other, err := client.ParseInstance(one.URL); err == nil && other == i {
				there, current = true, c.V.GetString(configfile.KeyContext) == name
				return cmdutil.ErrUnchanged
			}
			return fault.New(fault.Usage, "there is a context %s already, which is %s", name, one.URL).
				WithHint("give another name, or remove it first: zae context remove %s", name)
		}
		f.AddContext(configfile.Context{Name: name, URL: i.String()})
		if current = c.V.GetString(configfile.KeyContext) == ""; current {
			f.Set(configfile.KeyContext, name)
		}
		return nil
	})
	if err != nil && !there {
		return err
	}
	switch {
	case there:
		a.Err.Printf("%s is there already, and is %s\n", name, i)
	case current:
		a.Err.Printf("added %s, and it is the current context\n", name)
		noteOverrides(a)
	default:
		a.Err.Printf("added %s; to make it the current context: zae context use %s\n", name, name)
	}
	return printContext(a, out, configfile.Context{Name: name, URL: i.String()}, current)
}
