package template

import (
	"context"

	"github.com/spf13/cobra"
	"k8s.io/client-go/discovery"

	templates "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/cli/cmdutil"
	"zaentrum.io/zae/internal/cli/planview"
	"zaentrum.io/zae/internal/cli/ui"
	"zaentrum.io/zae/internal/fault"
	"zaentrum.io/zae/internal/template"
)

type diffOptions struct {
	cluster  clusterFlags
	renderer rendererFlags
	files    fileFlags
	all      bool
	output   cmdutil.Format
}

func newDiff(a *cmdutil.App) *cobra.Command {
	var o diffOptions
	cmd := &cobra.Command{
		Use:   "diff -f FILE…",
		Short: "show what applying edited templates would change",
		Long: `Show which instances and objects would change if you applied the Templates and TemplateInstances in
the files. The command renders locally and only reads from the cluster, so it cannot predict
admission errors, ownership conflicts or missing controller permissions. It prints field paths,
never values. The exit status is 1 if the edit would make an instance fail.`,
		Example: `  zae template diff -f templates.yaml
  zae template diff -f templates.yaml -o json`,
		Args: cobra.ArbitraryArgs, // more files, as in -f *.yaml
		RunE: cmdutil.RunE(func(ctx context.Context, args []string) error {
			if o.files = append(o.files, args...); len(o.files) == 0 {
				return errNoFiles
			}
			return o.renderer.withRenderer(ctx, a, func(r template.Renderer) error { return runDiff(ctx, a, r, &o) })
		}),
	}
	o.cluster.register(cmd.Flags())
	o.renderer.register(cmd.Flags())
	o.files.register(cmd.Flags())
	o.output.Register(cmd.Flags(), "json", "yaml", "table")
	cmd.Flags().BoolVar(&o.all, "all", false, "show every changed instance, not only the first 20")
	return cmd
}

func runDiff(ctx context.Context, a *cmdutil.App, r template.Renderer, o *diffOptions) error {
	c, err := o.cluster.connect(a)
	if err != nil {
		return err
	}
	objects, err := readObjects(ctx, a, o.files)
	if err != nil {
		return err
	}
	_, edited, err := load(objects, c.namespace)
	if err != nil {
		return err
	}
	switch used := len(edited.Templates) + len(edited.Instances); {
	case used == 0:
		return fault.New(fault.Invalid, "the input has no Template or TemplateInstance of %s", templates.GroupVersion)
	case used < len(objects):
		a.Err.Printf("ignoring %s of other kinds\n", display.Count(len(objects)-used, "object"))
	}
	live, err := c.visibleInstances(ctx, a)
	if err != nil {
		return err
	}
	documents, err := discovery.NewDiscoveryClientForConfig(c.config)
	if err != nil {
		return clusterError(err)
	}
	report, err := predict(ctx, r, &liveSource{client: c.client, schemas: template.NewSchemas(documents.OpenAPIV3())}, live, edited, a.Process.Now())
	if err != nil {
		return err
	}
	if report.Checked == 0 {
		a.Err.Warnf("no instance uses these templates; check their names and namespace")
	}
	err = a.Print(o.output, report, nil, func() {
		a.Out.Printf("%s\n", ui.Style(ui.Strong, "Cluster "+c.Cluster()))
		report.print(a.Out, o.all)
	})
	if err != nil || report.Failed == 0 {
		return err
	}
	return fault.New(fault.PlanBlocked, "%s would fail", display.Count(report.Failed, "instance"))
}

// diffReport is the predicted effect of an edit.
type diffReport struct {
	Checked int `json:"checked"`
	Changed int `json:"changed"`
	// Failed excludes the instances that already fail.
	Failed int `json:"failed"`
	// Objects holds the totals of all plans.
	Objects templates.Plan `json:"objects"`
	// Instances are those that would change or fail, most severe first.
	Instances []instanceDiff `json:"instances"`
}

type instanceDiff struct {
	Instance       string `json:"instance"`
	Error          string `json:"error,omitempty"`
	AlreadyFailing bool   `json:"alreadyFailing,omitempty"`
	// Suspended means that the plan applies only once the instance is resumed.
	Suspended bool           `json:"suspended,omitempty"`
	PruneHeld bool           `json:"pruneHeld,omitempty"`
	Plan      templates.Plan `json:"plan"`
}

func (d instanceDiff) severity() int {
	switch {
	case d.Error != "" && !d.AlreadyFailing:
		return 3
	case d.PruneHeld:
		return 2
	default:
		return min(d.Plan.Delete, 1)
	}
}

func (r *diffReport) add(d instanceDiff) {
	r.Checked++
	r.Objects.Create += d.Plan.Create
	r.Objects.Update += d.Plan.Update
	r.Objects.Replace += d.Plan.Replace
	r.Objects.Delete += d.Plan.Delete
	r.Objects.Orphan += d.Plan.Orphan
	r.Objects.Unchanged += d.Plan.Unchanged
	switch {
	case len(d.Plan.Changes) > 0:
		r.Changed++
	case d.Error == "":
		return
	case !d.AlreadyFailing:
		r.Failed++
	}
	r.Instances = append(r.Instances, d)
}

func (r *diffReport) print(p *ui.Printer, all bool) {
	planview.PrintDataList(p, "Data that would be deleted:", r.Objects.Data)
	for i, d := range r.Instances {
		if i == shownInstances && !all {
			p.Printf("… and %s; pass --all to show them\n", display.Count(len(r.Instances)-i, "more instance"))
			break
		}
		p.Printf("%s\n", ui.Style(ui.Strong, "Plan for "+d.Instance))
		if d.AlreadyFailing {
			p.Printf("  still fails: %s\n", d.Error)
		} else if d.Error != "" {
			p.Printf("  %s %s\n", ui.Style(ui.Bad, "would fail:"), d.Error)
		}
		planview.PrintTemplateChanges(p, &d.Plan)
		if d.PruneHeld {
			p.Printf("  the deletions would be held until you run zae template approve\n")
		}
		if d.Suspended {
			p.Printf("  suspended: nothing changes until it is resumed\n")
		}
	}
	p.Printf("%d of %s would change, %d would fail\n", r.Changed, display.Count(r.Checked, "instance"), r.Failed)
	planview.PrintTemplateSummary(p, &r.Objects)
}
