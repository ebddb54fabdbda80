package planview

import (
	"fmt"
	"strings"

	templates "zaentrum.io/zae/api/templates/v1alpha1"
	addonplan "zaentrum.io/zae/internal/addon/plan"
	"zaentrum.io/zae/internal/cli/ui"
	"zaentrum.io/zae/internal/kube/manifest"
)

// PrintTemplateChanges prints one row per change in the plan of a template instance.
func PrintTemplateChanges(p *ui.Printer, plan *templates.Plan) {
	t := ui.Table{Indent: "  "}
	why := "no longer rendered"
	if plan.Create+plan.Update+plan.Replace+plan.Unchanged == 0 { // an uninstall or a teardown
		why = ""
	}
	for _, c := range plan.Changes {
		id := manifest.ID{Kind: c.Kind, Namespace: c.Namespace, Name: c.Name}
		switch c.Action {
		case templates.ActionCreate:
			t.Row(ui.Style(ui.Good, "add"), id)
		case templates.ActionDelete:
			t.Row(ui.Style(ui.Bad, "delete"), id, why)
		case templates.ActionOrphan:
			t.Row(ui.Style(ui.Changed, "orphan"), id, "kept, but no longer managed")
		default:
			t.Row(ui.Style(ui.Changed, string(c.Action)), id, strings.Join(addonplan.SummarizeFields(c.Fields, 0), ", "))
		}
	}
	t.Print(p)
	p.Omitted(plan.Create + plan.Update + plan.Replace + plan.Delete + plan.Orphan - len(plan.Changes))
}

// PrintTemplateSummary prints the last line of a template plan.
func PrintTemplateSummary(p *ui.Printer, plan *templates.Plan) {
	line := fmt.Sprintf("plan: %d add, %d update, ", plan.Create, plan.Update)
	if plan.Replace > 0 {
		line += fmt.Sprintf("%d replace, ", plan.Replace)
	}
	line += fmt.Sprintf("%d delete, %d orphan, %d keep", plan.Delete, plan.Orphan, plan.Unchanged)
	p.Printf("%s\n", ui.Style(ui.Strong, line))
}

// PrintDataList prints the data that a template or installer plan deletes. It prints nothing if data is nil.
func PrintDataList(p *ui.Printer, title string, data *templates.DataList) {
	if data == nil {
		return
	}
	p.Printf("%s\n", ui.Style(ui.Bad, title))
	for _, name := range data.Objects {
		p.Printf("  %s\n", name)
	}
	p.Omitted(data.Count - len(data.Objects))
	p.Printf("\n")
}
