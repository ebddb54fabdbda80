package addon

import (
	"context"

	"github.com/spf13/cobra"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/cli/shared/cmdutil"
	"zaentrum.io/zae/internal/fault"
)

func newAdopt(a *cmdutil.App) *cobra.Command {
	var o upgradeOptions
	var release string
	cmd := &cobra.Command{
		Use:        "adopt NAME",
		SuggestFor: []string{"import", "migrate"},
		Short:      "take over restored objects or a Helm release",
		Long: `Make an addon the owner of existing objects that its chart renders: those restored from a backup with
the addon's labels or, with --helm-release, those of a Helm release. zae shows the plan and installs
it when you confirm. Objects that another controller owns are never adopted, and guardrails apply.

If the addon does not exist yet, pass its chart and values. zae marks an adopted Helm release as
uninstalled.`,
		Example: `  zae addon adopt example --wait
  zae addon adopt example --helm-release example --values values.yaml \
    --chart oci://ghcr.io/example/charts/example --version 1.2.0`,
		Args: cmdutil.AddonArg,
		RunE: func(cmd *cobra.Command, args []string) error {
			o.adopt = v1alpha1.AdoptRestored
			if cmd.Flags().Changed("helm-release") {
				if cmdutil.CheckName(release) != nil {
					return fault.New(fault.Usage, "--helm-release: invalid release name").WithHint("see: helm list")
				}
				o.adopt = v1alpha1.AdoptHelmPrefix + release
			}

			return runAdopt(cmd.Context(), a, args[0], &o)
		},
	}

	flags := cmd.Flags()
	flags.StringVar(&release, "helm-release", "", "adopt the objects of the Helm release `NAME`")
	o.registerSpec(flags)
	o.register(flags)
	o.registerDryRun(flags)
	o.registerIncludePending(flags)

	return cmd
}

func runAdopt(ctx context.Context, a *cmdutil.App, name string, o *upgradeOptions) error {
	c, err := a.Connect(ctx)
	if err != nil {
		return err
	}
	existing, err := cmdutil.GetIfExists(ctx, c, name)
	if err != nil {
		return err
	}
	if existing != nil {
		return runUpgrade(ctx, a, name, o)
	}
	if o.chart.ref == "" {
		return fault.New(fault.NotFound, "addon %s not found", name).WithHint("to create it, pass --chart")
	}
	return runAdd(ctx, a, o.asAdd(name))
}
