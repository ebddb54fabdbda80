package addon

import (
	"cmp"
	"context"
	"strings"

	"github.com/spf13/cobra"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/cli/address"
	"zaentrum.io/zae/internal/cli/cmdutil"
	"zaentrum.io/zae/internal/cli/ui"
	"zaentrum.io/zae/internal/cli/valueflags"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/values/inputs"
)

type addOptions struct {
	changeFlags
	values         valueflags.Flags
	address        address.Options
	chart          chartFlags
	route          routeFlags
	name, adopt    string
	createServices bool
}

func newAdd(a *cmdutil.App) *cobra.Command {
	var o addOptions
	cmd := &cobra.Command{
		Use:     "add REF",
		Aliases: []string{"create"},
		Short:   "install an addon from a chart, or register a running one",
		Long: `Install an addon from a chart. REF is a name from zae addon search, oci://registry/path/chart, the
https:// URL of a chart archive or, with --repo, a chart name. The version defaults to the latest
stable one. zae prompts for missing inputs, shows the plan and installs it when you confirm. A refused
plan is never installed.

REF can also be a local directory or archive, such as ./notes. zae stores it in the cluster, up to
512 KiB, so it needs no registry.

If the server has a domain for applications, a new addon is isolated on its own host, with the access
and public paths that its chart suggests. On a terminal, zae then waits until it is Ready.

If a required input asks for a service such as PostgreSQL, zae offers to create one for this addon in
the same plan; scripts pass --create-services. If you decline that plan, nothing is created.

With --plan-only, or if you decline any other plan, the addon is created but not installed. Any admin
can apply it later with zae addon install, or discard it with zae addon remove.

If the addon already exists, its chart and values are replaced. The change is reverted unless the
plan is installed.

If REF is the http:// address of a Service in the cluster, zae registers the addon that is already
running there. To reload its manifest, run zae addon refresh.`,
		Example: `  zae addon add example
  zae addon add ./notes
  zae addon add miniflux --create-services --role readers --yes --wait
  zae addon add oci://ghcr.io/example/charts/example --version 1.2.0 \
    --set worker.replicas=2 --set-secret database.url
  zae addon add oci://ghcr.io/example/charts/example:1.2.0 --plan-only --yes
  zae addon add oci://ghcr.io/example/charts/example:1.2.0 --bind database.url=postgres/main
  zae addon add https://example.org/charts/example-1.2.0.tgz --values values.yaml --yes --wait
  zae addon add example --repo https://charts.example.org --version ^1.2 --dry-run
  zae addon add http://my-addon`,
		Annotations: map[string]string{cmdutil.AnnotationCatalogArg: "true"},
		Args: func(cmd *cobra.Command, args []string) error {
			if len(args) == 2 && !strings.Contains(args[0], "/") { // NAME REF, as in helm install
				return fault.New(fault.Usage, "too many arguments; set the name with --name")
			}
			return cmdutil.ExactArgs("REF")(cmd, args)
		},
		RunE: func(cmd *cobra.Command, args []string) error {
			if address.Is(args[0]) {
				if err := o.check(); err != nil {
					return err
				}
				o.address.Yes, o.address.DryRun, o.address.Output = o.yes, o.dryRun, o.output
				return address.Add(cmd, a, args[0], o.address)
			}
			o.chart.ref = args[0]
			return runAdd(cmd.Context(), a, &o)
		},
	}
	flags := cmd.Flags()
	o.chart.register(flags)
	flags.StringVar(&o.name, "name", "", "addon `NAME` (default: the last segment of REF)")
	o.values.Register(flags, false)
	o.route.register(flags)
	flags.BoolVar(&o.createServices, "create-services", false, "create and bind a service for each required input that asks for one")
	o.register(flags)
	o.registerModes(flags)
	o.address.Register(flags)
	return cmd
}

func runAdd(ctx context.Context, a *cmdutil.App, o *addOptions) error {
	if flag := o.address.FirstSet(); flag != "" {
		return fault.New(fault.Usage, "--%s applies only to an address such as http://my-addon, not to a chart", flag)
	}
	if o.createServices && o.planOnly {
		return fault.New(fault.Usage, "--create-services and --plan-only are mutually exclusive").WithHint("pass --dry-run to see the plan")
	}
	if err := o.chart.readLocal(a, &o.values); err != nil {
		return err
	}
	if o.chart.repo == "" && cmdutil.IsCatalogName(o.chart.ref) {
		if err := o.findInCatalog(ctx, a); err != nil {
			return err
		}
	}
	src, err := o.chart.source()
	if err != nil {
		return err
	}
	name := o.name
	if o.chart.repo != "" {
		name = cmp.Or(name, strings.ToLower(src.Ref))
		o.name = name // otherwise the server could derive a different name from the archive's URL
	} else if name == "" {
		if name, err = chart.DefaultName(o.chart.ref); err != nil {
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
	before, err := cmdutil.GetIfExists(ctx, ch.c, name)
	if err == nil {
		warnExisting(a, before)
		err = ch.start(ctx, before)
		before = ch.before
	}
	if err != nil {
		return ch.noteCancelled(err)
	}
	if err := ch.checkPending(ctx, append(o.route.replacedParts(before), apitype.PendingChart, apitype.PendingValues)...); err != nil {
		return err
	}
	if err := ch.values.CheckPlainSecretsFor(ch.before, src.Ref); err != nil {
		return err
	}
	if ch.before != nil && ch.before.Chart.Ref == src.Ref && ch.before.Chart.Version == src.Version && o.chart.local == nil {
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
	if err := o.chart.upload(ctx, ch); err != nil {
		return ch.noteCancelled(err)
	}
	body := apitype.CreateRequest{
		Name: o.name, Chart: src.Ref, Version: src.Version, Digest: src.Digest, Repo: o.chart.repo, Adopt: o.adopt,
		Values: ch.values.Merged, SecretValues: ch.values.Secrets, SecretRefs: ch.values.Refs,
	}
	if before == nil || before.LastAppliedChart == nil {
		ch.kind = kindAdd
		err = o.completeNew(ctx, ch, &body)
	} else {
		ch.kind = kindReplace
		body.Route, err = ch.routeChange(ctx, &o.route)
	}
	if err != nil {
		return ch.noteCancelled(err)
	}
	if o.dryRun {
		return ch.dryRun(ctx, apitype.PreviewRequest{Create: &body})
	}
	// The user will want to open it next.
	isolated := body.Route.Isolated() || (body.Route == nil && before != nil && before.Route.Isolated())
	neverOpened := ch.kind == kindAdd || lacksCertificate(before)
	mayWait := a.Interactive() && !o.planOnly && !o.waitFlag.Changed
	if neverOpened && mayWait && (isolated || len(ch.services) > 0) {
		ch.flags.wait = true
	}
	if len(ch.services) > 0 {
		return ch.addWithServices(ctx, body)
	}
	ch.resolveGuesses(ctx, apitype.PreviewRequest{Create: &body})
	return ch.run(ctx, ch.create(ctx, body))
}

// findInCatalog replaces a name from the catalog with the chart's location and exact version.
func (o *addOptions) findInCatalog(ctx context.Context, a *cmdutil.App) error {
	if err := o.check(); err != nil {
		return err
	}
	c, err := a.Connect(ctx)
	if err != nil {
		return err
	}
	got, err := c.CatalogChart(ctx, o.chart.ref, o.chart.version)
	if code := fault.CodeOf(err); code == fault.NotFound || code == fault.Unavailable || code == fault.Invalid {
		f := fault.From(cmdutil.UsageError(err))
		if code == fault.Invalid {
			return f
		}
		return f.WithHint("%s; for any other chart, pass ./DIRECTORY, oci://registry/path/chart or the https:// URL of its archive", f.Hint)
	}
	if err != nil {
		return err
	}
	found := &got.Doc
	o.chart.ref, o.chart.repo, o.chart.version = found.Chart, found.Repo, found.Version
	a.Err.Printf("using %s %s from %s\n", found.ID, found.Version, cmp.Or(found.Repo, found.Chart))
	if found.Deprecated {
		a.Err.Printf("%s this chart is deprecated\n", ui.Style(ui.Changed, "warning:"))
	}
	return nil
}

func warnExisting(a *cmdutil.App, doc *apitype.AddonChart) {
	if doc == nil {
		return
	}
	if doc.LastAppliedChart == nil {
		a.Err.Printf("addon %s already exists (%s); its chart and values will be replaced\n", doc.Name, strings.Join(ui.NonEmpty(doc.Chart.Version, string(doc.Phase)), ", "))
		return
	}
	state := strings.Join(ui.NonEmpty(cmp.Or(doc.DeployedVersion, doc.LastAppliedChart.Version), string(doc.Phase)), ", ")
	a.Err.Printf("%s %s (%s); add replaces its chart and all its plain values\n", ui.Style(ui.Changed, "warning:"), ui.Style(ui.Strong, doc.Name+" is already installed"), state)
	a.Err.Printf("to keep the current values: zae addon upgrade %s\n", doc.Name)
}
