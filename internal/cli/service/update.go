package service

import (
	"context"

	"github.com/spf13/cobra"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/cli/cmdutil"
	"zaentrum.io/zae/internal/client"
	"zaentrum.io/zae/internal/fault"
)

func newUpdate(a *cmdutil.App) *cobra.Command {
	ch := change{a: a, outcome: "updated"}
	cmd := &cobra.Command{
		Use:        "update KIND/NAME",
		SuggestFor: []string{"upgrade", "migrate"},
		Short:      "change a service or switch it to another datastore",
		Long: `Change the settings that you pass, and keep the others. Pass --meilisearch= to turn off search.

Changing the mode or type switches the service and its addons to another datastore. Data is not
copied. A managed datastore that is no longer needed is deleted, unless the deletion policy is
Retain. If the plan deletes data, you must type the service's name or pass --yes.

Before it deletes the old datastore, zae connects to the new one and checks that it is another
server. If that fails, the old datastore stays, and zae service status shows why.`,
		Example: `  zae service update postgres/main --instances 3 --wait
  zae service update postgres/main --external prod-db --deletion-policy Retain
  zae service update postgres/main --deletion-protection`,
	}
	registerSpecFlags(cmd.Flags())
	cmd.Flags().Bool("skip-verify", false, "delete the old datastore without connecting to the new one")
	ch.register(cmd.Flags(), "the service is Ready")
	return withRef(cmd, func(ctx context.Context, ref servicesv1.Ref) error {
		spec, err := specFromFlags(cmd.Flags())
		if err != nil {
			return err
		}
		if len(spec) == 0 {
			return fault.New(fault.Usage, "nothing to change").WithHint("pass a setting such as --instances, --storage or --external")
		}
		return ch.run(ctx, ref, func(ctx context.Context, c *client.Client, o client.WriteOptions) (*changeResponse, error) {
			return c.PatchService(ctx, ref, spec, o)
		})
	})
}
