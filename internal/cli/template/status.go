package template

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	templates "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/cli/cmdutil"
	"zaentrum.io/zae/internal/cli/planview"
	"zaentrum.io/zae/internal/cli/ui"
)

// shownInstances limits the healthy instances that a table shows without --all.
const shownInstances = 20

type statusOptions struct {
	clusterFlags
	all    bool
	output cmdutil.Format
}

func newStatus(a *cmdutil.App) *cobra.Command {
	var o statusOptions
	cmd := &cobra.Command{
		Use:     "status INSTANCE",
		Aliases: []string{"get", "describe"},
		Short:   "show an instance and its children as a tree",
		Long: `Show a TemplateInstance and its descendants, failures first, followed by its outputs, its plan if
it is suspended, and any deletions that are pending or need approval. Ready means that the objects
were applied.`,
		Example: `  zae template status tenants -n zaentrum
  zae template status zaentrum/tenant-acme -o json`,
		Args: cmdutil.ExactArgs("INSTANCE"),
		RunE: cmdutil.RunE(func(ctx context.Context, args []string) error { return runStatus(ctx, a, args[0], &o) }),
	}
	o.register(cmd.Flags())
	o.output.Register(cmd.Flags(), "json", "yaml", "table")
	cmd.Flags().BoolVar(&o.all, "all", false, "show every Ready child, not only the first 20")
	return cmd
}

func runStatus(ctx context.Context, a *cmdutil.App, name string, o *statusOptions) error {
	c, err := o.connect(a)
	if err != nil {
		return err
	}
	instance, err := c.instance(ctx, name)
	if err != nil {
		return err
	}
	all, err := c.visibleInstances(ctx, a)
	if err != nil {
		return err
	}
	root := summarizeTree(instance, byParent(all))
	return a.Print(o.output, root, nil, func() {
		view := treeView{namespace: c.namespace, all: o.all}
		view.table.Header("NAME", "TEMPLATE", "PHASE", "OBJECTS", "MESSAGE")
		view.add(root, "")
		view.table.Print(a.Out)
		printFailures(a.Out, root)
		printOutputs(a.Out, root)
		if root.Plan != nil {
			a.Out.Printf("\n%s  generation %d\n", ui.Style(ui.Strong, "Plan for "+root.key()), root.ObservedGeneration)
			planview.PrintDataList(a.Out, "Data that would be deleted:", root.Plan.Data)
			planview.PrintTemplateChanges(a.Out, root.Plan)
			planview.PrintTemplateSummary(a.Out, root.Plan)
		}
		if pending := root.PendingPrune; pending != nil {
			a.Out.Printf("\n")
			planview.PrintDataList(a.Out, "Data that will be deleted after "+pending.DeleteAfter.UTC().Format(time.RFC3339)+":", &pending.Data)
			a.Err.Printf("hint: to keep it, restore its source or set spec.suspend to true\n")
		}
		if root.HeldPrune != nil {
			a.Out.Printf("\n")
			printHeld(a.Out, root.key(), root.HeldPrune)
			a.Err.Printf("hint: to keep them, restore their sources; to delete them, run %s\n", c.command("approve", root.key()))
		}
	})
}

// treeView lays out an instance and its descendants as table rows.
type treeView struct {
	table     ui.Table
	namespace string // omitted from names
	all       bool
}

func (v *treeView) add(s summary, prefix string) {
	v.table.Row(prefix+strings.TrimPrefix(s.key(), v.namespace+"/"), s.Template, s.phase(), s.Objects, s.Message)
	prefix = strings.ReplaceAll(prefix, "-", " ") + "|- "
	for i, child := range s.Children {
		if i >= shownInstances && !v.all && child.rank() == rankReady {
			v.table.Row(fmt.Sprintf("%s%d more", prefix, len(s.Children)-i), "", child.phase(), "", "pass --all to show them")
			return
		}
		v.add(child, prefix)
	}
}

// printFailures lists the failed objects, unless the message already describes the only one.
func printFailures(p *ui.Printer, s summary) {
	if len(s.Failures) == 0 || (s.FailedObjects == 1 && s.Phase == templates.PhaseFailed) {
		return
	}
	p.Printf("\n%s\n", ui.Style(ui.Bad, "Failed objects"))
	for _, failure := range s.Failures {
		p.Printf("  %s\n", failure.Message)
	}
	p.Omitted(s.FailedObjects - len(s.Failures))
}

func printOutputs(p *ui.Printer, s summary) {
	t := ui.Table{Indent: "  "}
	for _, name := range slices.Sorted(maps.Keys(s.Outputs)) {
		for _, object := range slices.Sorted(maps.Keys(s.Outputs[name])) {
			t.Row(name, object, s.Outputs[name][object])
		}
	}
	if len(t.Rows) > 0 {
		p.Printf("\n%s\n", ui.Style(ui.Strong, "Outputs"))
		t.Print(p)
	}
	p.Omitted(s.OutputsOmitted)
}
