package extension

import (
	"context"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"zaentrum.io/zae/extensions"
	"zaentrum.io/zae/internal/cli/cmdutil"
	"zaentrum.io/zae/internal/cli/valueflags"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/helmrelease"
)

type installOptions struct {
	changeFlags
	values      valueflags.Flags
	resetValues bool
}

func newInstall(a *cmdutil.App) *cobra.Command {
	var o installOptions
	cmd := &cobra.Command{
		Use:        "install EXTENSION",
		SuggestFor: []string{"add", "upgrade"},
		Short:      "install or upgrade an extension",
		Long: `Install or upgrade an extension as the Helm release zae-EXTENSION, after showing a plan and checking
its prerequisites. An upgrade keeps the previous values. The plan covers the release's own objects;
the template controller then applies the tenants' objects.`,
		Example: `  zae extension install argocd -n zaentrum --set scaffolding.mode=Always
  zae extension install vault -n zaentrum -f values.yaml --dry-run`,
		Args:      cmdutil.ExactArgs("EXTENSION"),
		ValidArgs: names(),
		RunE:      cmdutil.RunE(func(ctx context.Context, args []string) error { return runInstall(ctx, a, args[0], &o) }),
	}
	o.register(cmd.Flags())
	o.values.RegisterPlain(cmd.Flags())
	cmd.Flags().BoolVar(&o.resetValues, "reset-values", false, "discard the previous values")
	return cmd
}

func runInstall(ctx context.Context, a *cmdutil.App, name string, o *installOptions) error {
	r, err := o.open(ctx, a, name)
	if err != nil {
		return err
	}
	spec, err := o.spec(ctx, a, r)
	if err != nil {
		return err
	}
	desired, err := helmrelease.Preview(spec)
	if err != nil {
		return fault.New(fault.Invalid, "%s", strings.Join(strings.Fields(err.Error()), " ")).WithCause(err).WithHint("see docs/%s.md", name)
	}
	plan := r.showPlan(a.Err, desired.Objects)
	if err := r.checkPrerequisites(ctx, a.Err, desired.Objects); err != nil {
		return err
	}
	if err := r.checkTornDown(ctx); err != nil {
		return err
	}
	if o.dryRun {
		return o.printResult(a, r, plan, "planned")
	}
	if err := o.confirm(ctx, a, "Install", name, false); err != nil {
		return err
	}
	if err := r.helm.Apply(ctx, spec); err != nil {
		return cmdutil.KubeError(err)
	}
	for line := range strings.SplitSeq(strings.TrimSpace(desired.Notes), "\n") {
		a.Err.Printf("%s\n", line)
	}
	return o.printResult(a, r, plan, "installed")
}

func (o *installOptions) spec(ctx context.Context, a *cmdutil.App, r *release) (helmrelease.Spec, error) {
	spec := helmrelease.Spec{Release: r.key, Timeout: time.Minute}
	parsed, err := o.values.Parse()
	if err != nil {
		return spec, err
	}
	values, err := valueflags.Load(ctx, a, parsed)
	if err != nil {
		return spec, err
	}
	schema, err := extensions.Schema(r.chart)
	if err != nil {
		return spec, err
	}
	if err := values.CheckPaths(schema, "nothing was changed"); err != nil {
		return spec, err
	}
	if !o.resetValues {
		spec.Values = r.stored.Values
	}
	spec.Values = values.ApplyTo(spec.Values)
	spec.Archive, err = extensions.Archive(r.chart)
	return spec, err
}

// checkTornDown fails during a teardown. Helm would adopt the terminating instance, which would then disappear.
func (r *release) checkTornDown(ctx context.Context) error {
	instances, err := r.instances(ctx, r.key)
	if len(instances) > 0 && instances[0].DeletionTimestamp != nil {
		return fault.New(fault.Deleting, "%s is still being uninstalled", r.name).WithHint("see: zae template status %s", instances[0].Key())
	}
	return err
}
