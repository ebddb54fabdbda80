package template

import (
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"

	templates "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/cli/planview"
	"zaentrum.io/zae/internal/cli/ui"
)

// Limits that apply without --all.
const (
	shownRows   = 5 // for each action and kind
	shownFields = 8 // for each row
)

// objectDiff is a change with the text of its row.
type objectDiff struct {
	templates.Change
	row planview.Row
}

// diffView prints a report. Unless all is set, it prints the same change to many objects once.
type diffView struct {
	*ui.Printer
	all       bool
	shortened bool // something was merged or left out
}

func (r *diffReport) print(p *ui.Printer, flags clusterFlags, all bool) {
	v := &diffView{Printer: p, all: all}
	groups := groupBy(r.Instances, v.instanceKey)
	for i, group := range groups {
		if i == shownInstances && !all {
			p.Printf("… and %s\n", display.Count(len(slices.Concat(groups[i:]...)), "more instance"))
			v.shortened = true
			break
		}
		v.printGroup(group)
	}
	printRandom(p, flags, r.Random, all)
	planview.PrintTemplateAlerts(p, &r.Objects)
	line := fmt.Sprintf("%d of %s would change, %d would fail", r.Changed, display.Count(r.Checked, "instance"), r.Failed)
	if v.shortened {
		line += " (see --all for each change)"
	}
	p.Wrapped("", line)
	planview.PrintTemplateSummary(p, &r.Objects)
}

// instanceKey is equal for instances of one template with the same outcome and the same actions on the same kinds.
func (v *diffView) instanceKey(d instanceDiff) string {
	if v.all || d.PruneHeld { // each needs its own approval
		return d.Instance
	}
	actions := sets.New[string]()
	for _, o := range d.objects() {
		actions.Insert(o.actionAndKind())
	}
	return fmt.Sprintln(d.template, d.Error, d.AlreadyFailing, d.Suspended, sets.List(actions))
}

func (o objectDiff) actionAndKind() string { return string(o.Action) + " " + o.Kind }

func (d instanceDiff) objects() (out []objectDiff) {
	for i, row := range planview.TemplateRows(&d.Plan) {
		if values := d.values[i]; len(values) > 0 {
			row.Change = values[0]
			row.Details = values[1:]
		}
		out = append(out, objectDiff{d.Plan.Changes[i], row})
	}
	return out
}

func (v *diffView) printGroup(group []instanceDiff) {
	var names []string
	var objects []objectDiff
	for _, d := range group {
		_, name, _ := strings.Cut(d.Instance, "/")
		names = append(names, name)
		objects = append(objects, d.objects()...)
	}
	d := group[0]
	title := d.Instance
	if len(group) > 1 {
		title = fmt.Sprintf("%d instances of %s (%s)", len(group), d.template.Name, display.JoinFirst(names, 2))
		v.shortened = true
	}
	v.Wrapped("", ui.Style(ui.Strong, "Plan for "+title))
	if d.AlreadyFailing {
		v.Message(ui.Style(ui.Normal, "  still fails:"), d.Error)
	} else if d.Error != "" {
		v.Message(ui.Style(ui.Bad, "  would fail:"), d.Error)
	}
	var rows []planview.Row
	for _, similar := range groupBy(objects, objectDiff.actionAndKind) {
		rows = append(rows, v.rows(similar)...)
	}
	planview.PrintRows(v.Printer, rows)
	if d.PruneHeld {
		v.Printf("  the deletions would be held until you run zae template approve\n")
	}
	if d.Suspended {
		v.Printf("  suspended: nothing changes until it is resumed\n")
	}
}

// rows describes objects of one action and kind. It merges those with the same change and name, and if that leaves too
// many rows, those with the same change.
func (v *diffView) rows(objects []objectDiff) (rows []planview.Row) {
	if v.all {
		for _, o := range objects {
			rows = append(rows, o.row)
		}
		return rows
	}
	groups := groupBy(objects, func(o objectDiff) string { return fmt.Sprintln(o.Name, o.row.Change, o.row.Details) })
	if len(groups) > shownRows {
		groups = groupBy(objects, func(o objectDiff) string { return fmt.Sprintln(o.row.Change, o.row.Details) })
	}
	for i, same := range groups {
		row := same[0].row
		if i == shownRows {
			v.shortened = true
			rest := len(slices.Concat(groups[i:]...))
			return append(rows, planview.Row{Action: row.Action, Object: display.More(rest) + " with other changes"})
		}
		v.shortened = v.shortened || len(same) > 1 || len(row.Details) > shownFields
		row.Object = describeObjects(same)
		row.Details = display.LimitLines(row.Details, shownFields)
		rows = append(rows, row)
	}
	return rows
}

func describeObjects(objects []objectDiff) string {
	first := objects[0]
	switch {
	case len(objects) == 1:
		return first.row.Object
	case slices.ContainsFunc(objects, func(o objectDiff) bool { return o.Name != first.Name }):
		return fmt.Sprintf("%s and %d more", first.row.Object, len(objects)-1)
	}
	namespaces := groupBy(objects, func(o objectDiff) string { return o.Namespace })
	if len(namespaces) == 1 { // several instances own fields of one object
		return first.row.Object
	}
	return fmt.Sprintf("%s/%s in %d namespaces", first.Kind, first.Name, len(namespaces))
}

// groupBy returns the items with equal keys, in the order of their first appearance.
func groupBy[T any](items []T, keyOf func(T) string) (groups [][]T) {
	index := map[string]int{}
	for _, item := range items {
		key := keyOf(item)
		if _, seen := index[key]; !seen {
			index[key] = len(groups)
			groups = append(groups, nil)
		}
		groups[index[key]] = append(groups[index[key]], item)
	}
	return groups
}
