package addon

import (
	"context"
	"strings"

	"github.com/spf13/cobra"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/cli/cmdutil"
	"zaentrum.io/zae/internal/cli/ui"
	"zaentrum.io/zae/internal/cli/valueflags"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/inputs"
)

type addOptions struct {
	changeFlags
	values                valueflags.Flags
	address               addressFlags
	name, version, digest string
}

// NewAdd returns the zae addon add command.
func NewAdd(a *cmdutil.App) *cobra.Command {
	var o addOptions
	cmd := &cobra.Command{
		Use:   "add REF",
		Short: "install an addon from a chart, or register a running one",
		Long: `Install an addon from a chart. REF is oci://registry/path/chart or the https:// URL of a chart
archive. zae prompts for missing inputs, shows the plan and installs it when you confirm. A refused
plan is never installed.

With --plan-only, or if you decline, the addon is created but not installed. Any admin can apply it
later with zae addon install, or discard it with zae addon remove.

If the addon already exists, its chart and values are replaced. The change is reverted unless the
plan is installed.

If REF is the http:// address of a Service in the cluster, zae registers the addon that is already
running there. Run the command again to reload its manifest.`,
		Example: `  zae addon add oci://ghcr.io/example/charts/example --version 1.2.0 \
    --set worker.replicas=2 --set-secret database.url
  zae addon add oci://ghcr.io/example/charts/example:1.2.0 --plan-only --yes
  zae addon add oci://ghcr.io/example/charts/example:1.2.0 --bind database.url=postgres/main
  zae addon add https://example.org/charts/example-1.2.0.tgz --values values.yaml --yes --wait
  zae addon add http://my-addon`,
		Args: func(cmd *cobra.Command, args []string) error {
			if len(args) == 2 && !strings.Contains(args[0], "/") { // NAME REF, as in helm install
				return fault.New(fault.Usage, "too many arguments; set the name with --name")
			}
			return cmdutil.ExactArgs("REF")(cmd, args)
		},
		RunE: func(cmd *cobra.Command, args []string) error {
			if isAddress(args[0]) {
				return registerAddress(cmd.Context(), a, args[0], &o, cmdutil.FirstFlagExcept(cmd, addressFlagNames))
			}
			return runAdd(cmd.Context(), a, args[0], &o)
		},
	}
	flags := cmd.Flags()
	flags.StringVar(&o.version, "version", "", "chart `VERSION`; required for an oci:// reference without a tag")
	flags.StringVar(&o.digest, "digest", "", "expected `DIGEST` of the chart archive (sha256:…)")
	flags.StringVar(&o.name, "name", "", "addon `NAME` (default: the last segment of REF)")
	o.values.Register(flags, false)
	o.register(flags, true)
	o.registerPlanOnly(flags)
	o.address.register(flags)
	return cmd
}

func runAdd(ctx context.Context, a *cmdutil.App, ref string, o *addOptions) error {
	if flag := o.address.firstSet(); flag != "" {
		return fault.New(fault.Usage, "--%s applies only to an address such as http://my-addon, not to a chart", flag)
	}
	src, err := chart.Source(ref, o.version, o.digest)
	if err != nil {
		return cmdutil.UsageError(err)
	}
	name := o.name
	if name == "" {
		if name, err = chart.DefaultName(ref); err != nil {
			return cmdutil.UsageError(err)
		}
	}
	if err := cmdutil.CheckNewName(name); err != nil {
		return err
	}
	ch, err := newChange(ctx, a, name, &o.changeFlags, &o.values)
	if err != nil {
		return err
	}
	if ch.before, err = getIfExists(ctx, ch.c, name); err != nil {
		return ch.noteCancelled(err)
	}
	if err := ch.resolveBindings(ctx); err != nil {
		return ch.noteCancelled(err)
	}
	if ch.before != nil {
		a.Err.Printf("addon %s already exists (%s); its chart and values will be replaced\n", name,
			strings.Join(ui.NonEmpty(ch.before.Chart.Version, string(ch.before.Phase)), ", "))
	}
	if err := ch.values.CheckPlainSecretsFor(ch.before, src.Ref); err != nil {
		return err
	}
	if ch.before != nil && ch.before.Chart.Ref == src.Ref && ch.before.Chart.Version == src.Version {
		if err := ch.values.Validate(valueflags.PlannedSchema(ch.before)); err != nil {
			return err
		}
	}
	if err := ch.values.CheckLossless(valueflags.NothingSent); err != nil {
		return err
	}
	var schema *inputs.Schema
	if ch.before != nil && ch.before.Chart.Ref == src.Ref {
		schema = valueflags.PlannedSchema(ch.before)
	}
	if err := valueflags.PromptSecrets(ctx, a, ch.values, schema); err != nil {
		return ch.noteCancelled(err)
	}
	body := apitype.CreateRequest{
		Name: o.name, Chart: src.Ref, Version: src.Version, Digest: src.Digest,
		Values: ch.values.Merged, SecretValues: ch.values.Secrets, SecretRefs: ch.values.Refs,
	}
	return ch.run(ctx, ch.create(ctx, body))
}
