package service

import (
	"cmp"
	"context"

	"github.com/spf13/cobra"

	"zaentrum.io/zae/internal/cli/shared/cmdutil"
	"zaentrum.io/zae/internal/cli/shared/ui"
	"zaentrum.io/zae/internal/kube/helmrelease"
	"zaentrum.io/zae/internal/service/capability"
)

type scanOptions struct {
	cluster cmdutil.KubeFlags
	catalog string
	marks   helmrelease.Marks
	output  cmdutil.Format
}

func newCapabilityScan(a *cmdutil.App) *cobra.Command {
	o := scanOptions{marks: helmrelease.DefaultMarks()}
	cmd := &cobra.Command{
		Use:   "scan",
		Short: "detect the operators in a cluster, without changing it",
		Long: `Show which operators zae would install or adopt in a cluster, and the evidence for those that it
finds. With -o json, the output also has the evidence for absent operators.

The scan uses your kubeconfig, writes nothing, and does not need zae in the cluster. It reads CRDs,
workloads and Helm release Secrets. If a read fails, so does the scan.`,
		Example: `  zae capability scan --kubeconfig prod.yaml
  zae capability scan --context staging -o json`,
		Args: cmdutil.ExactArgs(),
		RunE: cmdutil.RunE(func(ctx context.Context, _ []string) error { return runScan(ctx, a, &o) }),
	}
	flags := cmd.Flags()
	o.cluster.Register(flags)
	flags.StringVar(&o.catalog, "capability-catalog", "", "`FILE` that overrides entries of the built-in catalog")
	flags.StringVar(&o.marks.Manager, "provenance-manager", o.marks.Manager, "managed-by label `VALUE` of owned releases")
	flags.StringVar(&o.marks.Prefix, "provenance-prefix", o.marks.Prefix, "`PREFIX` of the provenance annotation")
	o.output.Register(flags)
	return cmd
}

func runScan(ctx context.Context, a *cmdutil.App, o *scanOptions) error {
	catalog, err := capability.LoadCatalog(o.catalog)
	if err != nil {
		return cmdutil.UsageError(err)
	}
	config, _, err := o.cluster.Load(a)
	if err != nil {
		return err
	}
	found, err := capability.Scan(ctx, config, catalog, o.marks)
	if err != nil {
		return cmp.Or(context.Cause(ctx), cmdutil.KubeError(err))
	}
	names := cmdutil.Names(found, func(s capability.Status) string { return s.Name })
	return a.Print(o.output, map[string]any{"capabilities": found}, names, func() {
		for _, s := range found {
			printVerdict(a.Out, s)
		}
	})
}

func printVerdict(p *ui.Printer, s capability.Status) {
	consequence := map[capability.Provenance]string{
		capability.Owned:         "zae manages it, and pins " + s.BundledChartVersion,
		capability.Adopted:       "zae never changes it",
		capability.Absent:        "zae installs " + s.BundledChartVersion + " if a service needs it",
		capability.Indeterminate: "zae does nothing until this is resolved",
	}
	p.Printf("%s: %s (%s)\n", ui.Style(ui.Strong, s.Name), string(s.Provenance), consequence[s.Provenance])
	if s.Provenance == capability.Absent && s.Reason == capability.ReasonNotInstalled && len(s.Warnings) == 0 {
		return
	}
	t := ui.Table{Indent: "  ", MinWidths: []int{len("installed")}}
	t.Field("installed", s.InstalledChartVersion)
	if !s.Ready && s.Reason != capability.ReasonNotInstalled {
		t.Row(ui.Style(ui.Changed, "not ready"), ui.Advice(cmp.Or(s.Message, s.Reason)))
	}
	t.Field("watches", s.WatchNamespaces...)
	t.Field("evidence", s.Evidence...)
	for _, w := range s.Warnings {
		t.Row(ui.Style(ui.Changed, "warning"), ui.Advice(w.Message))
	}
	t.Print(p)
}
