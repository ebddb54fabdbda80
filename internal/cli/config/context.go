// Package config implements zae context.
package config

import (
	"github.com/spf13/cobra"

	"zaentrum.io/zae/internal/cli/cmdutil"
	"zaentrum.io/zae/internal/cli/configfile"
	"zaentrum.io/zae/internal/client"
)

func NewContext(a *cmdutil.App) *cobra.Command {
	cmd := cmdutil.Group(&cobra.Command{
		Use:   "context COMMAND",
		Short: "manage named servers",
		Long: `A context is a named server with its own session. Commands use the current context unless --url,
ZAE_URL or ZAE_CONTEXT is set.

Contexts are stored in config.yaml in zae's config directory.`,
		Example: `  zae context list
  zae context add home https://media.example.org`,
	})
	cmd.AddCommand(newList(a), newUse(a), newAdd(a), newRemove(a))
	return cmd
}

// sessionLocations maps each server to where its session is stored.
func sessionLocations(a *cmdutil.App) (map[string]string, error) {
	b, err := a.Sessions()
	if err != nil {
		return nil, err
	}
	all, err := b.Store.All()
	if err != nil {
		return nil, err
	}
	kept := map[string]string{}
	for _, one := range all {
		if kept[one.Instance] = "file"; one.InKeyring {
			kept[one.Instance] = "keyring"
		}
	}
	return kept, nil
}

// printContext prints the -o output of use, add and remove.
func printContext(a *cmdutil.App, out cmdutil.Format, one configfile.Context, current bool) error {
	row := contextRow{Name: one.Name, URL: one.URL, Current: current}
	if i, err := client.ParseInstance(one.URL); err == nil && out != cmdutil.FormatTable {
		if kept, err := sessionLocations(a); err == nil {
			row.Session = kept[i.String()]
		}
	}
	return a.Print(out, row, []string{one.Name}, func() {})
}

func noteOverrides(a *cmdutil.App) {
	for _, name := range []string{"ZAE_URL", "ZAE_CONTEXT"} {
		if a.Env(name) != "" {
			a.Err.Printf("note: %s is set and overrides the current context\n", name)
		}
	}
}

func completeContexts(a *cmdutil.App) cobra.CompletionFunc {
	return func(_ *cobra.Command, args []string, _ string) ([]string, cobra.ShellCompDirective) {
		if len(args) > 0 {
			return nil, cobra.ShellCompDirectiveNoFileComp
		}
		c, err := a.Config()
		if err != nil {
			return nil, cobra.ShellCompDirectiveError
		}
		var names []string
		for _, one := range c.Contexts {
			names = append(names, cobra.CompletionWithDesc(one.Name, one.URL))
		}
		return names, cobra.ShellCompDirectiveNoFileComp
	}
}
