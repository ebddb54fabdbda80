package extension

import (
	"context"
	"slices"

	"github.com/spf13/pflag"

	templates "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/apply"
	"zaentrum.io/zae/internal/cli/cmdutil"
	"zaentrum.io/zae/internal/cli/planview"
	"zaentrum.io/zae/internal/cli/ui"
	"zaentrum.io/zae/internal/helmrelease"
	"zaentrum.io/zae/internal/manifest"
)

// changeFlags are shared by install and uninstall.
type changeFlags struct {
	clusterFlags
	yes, dryRun bool
}

func (f *changeFlags) register(flags *pflag.FlagSet) {
	f.clusterFlags.register(flags)
	flags.BoolVarP(&f.yes, "yes", "y", false, "skip confirmation")
	flags.BoolVar(&f.dryRun, "dry-run", false, "show the plan and change nothing")
}

func (f *changeFlags) confirm(ctx context.Context, a *cmdutil.App, verb, name string, deletesData bool) error {
	if err := a.RequireConfirmable(f.yes); err != nil || f.yes {
		return err
	}
	if deletesData {
		return a.ConfirmDataLoss(ctx, name)
	}
	return a.Confirm(ctx, verb+" "+name+"?")
}

func (f *changeFlags) printResult(a *cmdutil.App, r *release, plan *templates.Plan, result string) error {
	doc := map[string]any{"name": r.name, "namespace": r.namespace, "plan": plan, "result": result}
	return a.Print(f.output, doc, []string{r.name}, func() { a.Out.Printf("%s %s\n", r.name, result) })
}

// showPlan prints and returns the changes from the stored manifest to desired.
func (r *release) showPlan(p *ui.Printer, desired manifest.Set) *templates.Plan {
	plan := diff(r.stored.Objects, desired)
	p.Printf("%s\n", ui.Style(ui.Strong, "Helm release "+r.key.String()))
	planview.PrintTemplateChanges(p, plan)
	planview.PrintTemplateSummary(p, plan)
	return plan
}

func diff(stored, desired manifest.Set) *templates.Plan {
	plan := &templates.Plan{}
	add := func(action templates.Action, o manifest.Object, fields ...string) {
		id := o.QualifiedID()
		plan.Add(templates.Change{Action: action, APIVersion: id.APIVersion, Kind: id.Kind, Namespace: id.Namespace, Name: id.Name, Fields: fields})
	}
	for _, o := range desired {
		if i := index(stored, o.QualifiedID()); i < 0 {
			add(templates.ActionCreate, o)
		} else if fields := apply.ChangedFields(stored[i].Tree, o.Tree); len(fields) > 0 {
			add(templates.ActionUpdate, o, fields...)
		} else {
			plan.Unchanged++
		}
	}
	for _, o := range stored {
		switch {
		case index(desired, o.QualifiedID()) >= 0:
		case helmrelease.Kept(o):
			add(templates.ActionOrphan, o)
		default:
			add(templates.ActionDelete, o)
		}
	}
	return plan
}

func index(set manifest.Set, id manifest.ID) int {
	return slices.IndexFunc(set, func(o manifest.Object) bool { return o.QualifiedID() == id })
}
