package planview

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	addonplan "zaentrum.io/zae/internal/addon/plan"
	"zaentrum.io/zae/internal/cli/ui"
)

// opKeep counts the objects that have no row.
const opKeep = "keep"

var opRoles = map[string]ui.Role{addonplan.OpAdd: ui.Good, addonplan.OpDelete: ui.Bad, addonplan.OpRefused: ui.Bad, opKeep: ui.Faint}

// summary returns the server's summary of the plan. An offline plan and the platform's API have none, and that of an
// older server has no entries.
func (v *View) summary() *addonplan.Summary {
	if v.computed != nil {
		return v.computed
	}
	v.computed = v.Doc.Summary()
	if len(v.computed.Entries) > 0 || v.Doc.Plan == nil {
		return v.computed
	}
	sent := v.computed.Warnings
	forCaller := sent[min(len(sent), len(v.Doc.Plan.Warnings)):] // they follow the plan's own
	v.computed = addonplan.Summarize(v.Doc.Plan)
	for _, warning := range forCaller {
		v.computed.AddWarning(warning.Text)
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

// objectRows returns the rows of the objects that change and, with Details, of the others.
func (v *View) objectRows() []addonplan.Row {
	rows := slices.Clone(v.summary().Rows)
	if !v.Details {
		return rows
	}
	for _, o := range v.Doc.Plan.Objects {
		if !slices.ContainsFunc(rows, func(row addonplan.Row) bool { return row.Object == o }) {
			rows = append(rows, addonplan.Row{Op: opKeep, Object: o})
		}
	}
	return rows
}

func (v *View) changeText(row addonplan.Row) string {
	var parts []string
	if v.Details || row.Op != addonplan.OpDelete {
		parts = ui.NonEmpty(row.Change)
	}
	parts = append(parts, row.Effects...)
	if v.Details && row.WaitsFor != "" {
		parts = append(parts, "waits for "+row.WaitsFor)
	}
	return strings.Join(parts, "; ")
}

// printObjects prints one line per object. A change that does not fit beside its object is printed below it.
func (v *View) printObjects(p *ui.Printer) {
	rows := v.objectRows()
	var opWidth, objectWidth int
	for _, row := range rows {
		opWidth = max(opWidth, len(row.Op))
		if v.changeText(row) != "" {
			objectWidth = max(objectWidth, ui.Width(p.Plain(row.Object)))
		}
	}
	below := strings.Repeat(" ", opWidth+ui.ColumnGap+ui.Indent)
	for _, row := range rows {
		op := ui.Style(cmp.Or(opRoles[row.Op], ui.Changed), fmt.Sprintf("%-*s", opWidth, row.Op))
		change := v.changeText(row)
		line := strings.TrimSpace(fmt.Sprintf("%-*s  %s", objectWidth, p.Plain(row.Object), change))
		fits := p.Width == 0 || opWidth+2*ui.ColumnGap+ui.Width(p.Sanitize(line)) <= p.Width
		if fits || change == "" {
			p.Printf("  %s  %s\n", op, line)
		} else {
			p.Printf("  %s  %s\n", op, row.Object)
			p.Wrapped(below, change)
		}
		if v.Details {
			v.printFields(p, below, row.Object)
		}
	}
}

func (v *View) printFields(p *ui.Printer, indent string, o v1alpha1.ObjectRef) {
	for _, m := range v.Doc.Plan.Changes.Modified {
		if m.Ref() != o {
			continue
		}
		for _, field := range m.Fields {
			p.Wrapped(indent, ui.Style(ui.Faint, field))
		}
	}
}
