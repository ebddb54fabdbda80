package planview

import (
	"cmp"

	addonplan "zaentrum.io/zae/internal/addon/plan"
	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/cli/ui"
)

// opKeep counts the objects that have no row.
const opKeep = "keep"

var opRoles = map[string]ui.Role{addonplan.OpAdd: ui.Good, addonplan.OpDelete: ui.Bad, addonplan.OpRefused: ui.Bad}

// summary returns the server's summary of the plan. An offline plan, the platform's API and older servers have none.
func (v *View) summary() *addonplan.Summary {
	if v.computed == nil {
		v.computed = v.Doc.Summary()
	}
	return v.computed
}

// counts returns the number of objects per operation.
func (v *View) counts() map[string]int {
	n := map[string]int{opKeep: len(v.Doc.Plan.Objects)}
	for _, row := range v.summary().Rows {
		if n[row.Op]++; row.Op != addonplan.OpDelete {
			n[opKeep]--
		}
	}
	return n
}

// PrintObjects prints the objects that change, and counts the others.
func (v *View) PrintObjects(p *ui.Printer) {
	t := ui.Table{Indent: "  "}
	rows := v.summary().Rows
	if len(rows) > 0 {
		t.Header(ui.Style(ui.Faint, "op"), ui.Style(ui.Faint, "object"), ui.Style(ui.Faint, "change"), ui.Style(ui.Faint, "waits for"))
	}
	for _, row := range rows {
		object := ui.Style(ui.Normal, row.Object.String())
		if row.DeletesData {
			object.Role = ui.Bad
		}
		t.Row(ui.Style(cmp.Or(opRoles[row.Op], ui.Changed), row.Op), object, ui.OrDash(row.Change), ui.OrDash(row.WaitsFor))
	}
	if kept := v.counts()[opKeep]; kept > 0 {
		t.Row(opKeep, display.Count(kept, "object"))
	}
	t.Print(p)
}
