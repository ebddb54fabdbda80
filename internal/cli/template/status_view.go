package template

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	templates "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/cli/planview"
	"zaentrum.io/zae/internal/cli/ui"
)

// shownInstances limits the entries of a list that are shown without --all, apart from failures.
const shownInstances = 20

// statusView prints an instance.
type statusView struct {
	*ui.Printer
	flags clusterFlags
	all   bool
}

func (v statusView) print(s summary) {
	v.printHeadline(s)
	v.printFailures(s)
	v.printChildren(s)
	v.printObjects(s)
	v.printOutputs(s)
	if len(s.Random) > 0 {
		v.Printf("\n")
		printRandom(v.Printer, v.flags, s.Random, v.all)
		v.Omitted(s.RandomOmitted)
	}
	if s.Plan != nil {
		v.Printf("\n%s  generation %d\n", ui.Style(ui.Strong, "Plan for "+s.key()), s.ObservedGeneration)
		planview.PrintTemplateChanges(v.Printer, s.Plan)
		planview.PrintTemplateAlerts(v.Printer, s.Plan)
		planview.PrintTemplateSummary(v.Printer, s.Plan)
	}
	if pending := s.PendingPrune; pending != nil {
		v.Printf("\n")
		planview.PrintDataList(v.Printer, "Data that will be deleted after "+pending.DeleteAfter.UTC().Format(time.RFC3339)+":", &pending.Data)
	}
	if s.HeldPrune != nil {
		v.Printf("\n")
		printHeld(v.Printer, s.key(), s.HeldPrune)
	}
}

func (v statusView) shortName(key string) string {
	return strings.TrimPrefix(key, v.flags.namespace+"/")
}

func (v statusView) printHeadline(s summary) {
	origin := "template " + s.Template
	if s.Parent != "" {
		origin += ", child of " + v.shortName(s.Parent)
	}
	failed := 0
	for _, child := range s.Children {
		if child.rank() == rankFailed {
			failed++
		}
	}
	children := ""
	if failed > 0 {
		children = fmt.Sprintf("; %d of %s failed", failed, display.Count(len(s.Children), "child instance"))
	}
	v.Printf("%s (%s) is %s%s\n", ui.Style(ui.Strong, s.Name), origin, s.phase(), children)
	if message := s.notableMessage(); message != "" {
		v.Wrapped("  ", message)
	}
}

// printFailures lists the failed objects, unless the message already describes the only one.
func (v statusView) printFailures(s summary) {
	if len(s.Failures) == 0 || (s.FailedObjects == 1 && s.Phase == templates.PhaseFailed) {
		return
	}
	v.Printf("\n%s\n", ui.Style(ui.Bad, "Failed objects"))
	for _, failure := range s.Failures {
		v.Wrapped("  ", failure.Message)
	}
	v.Omitted(s.FailedObjects - len(s.Failures))
}

func (v statusView) printChildren(s summary) {
	if len(s.Children) == 0 {
		return
	}
	var t ui.Table
	t.Header("CHILD", "TEMPLATE", "PHASE", "OBJECTS", "MESSAGE")
	v.addChildren(&t, s.Children, "")
	t.DropEmptyColumns(v.Printer)
	v.Printf("\n")
	t.Print(v.Printer)
}

func (v statusView) addChildren(t *ui.Table, children []summary, prefix string) {
	for i, child := range children {
		if i >= shownInstances && !v.all && child.rank() == rankReady {
			t.Row(fmt.Sprintf("%s%d more", prefix, len(children)-i), "", child.phase(), "", "pass --all to show them")
			return
		}
		t.Row(prefix+v.shortName(child.key()), child.Template, child.phase(), child.Objects, child.notableMessage())
		v.addChildren(t, child.Children, strings.ReplaceAll(prefix, "-", " ")+"|- ")
	}
}

func (v statusView) printObjects(s summary) {
	var rows [][]any
	for _, name := range s.AppliedObjects {
		rows = append(rows, []any{name})
	}
	v.printList("Objects", rows, s.AppliedObjectsOmitted)
}

func (v statusView) printOutputs(s summary) {
	var rows [][]any
	for _, name := range slices.Sorted(maps.Keys(s.Outputs)) {
		for _, object := range slices.Sorted(maps.Keys(s.Outputs[name])) {
			rows = append(rows, []any{name, object, s.Outputs[name][object]})
		}
	}
	v.printList("Outputs", rows, s.OutputsOmitted)
}

// printList prints rows under a title. omitted counts those that did not fit in the status.
func (v statusView) printList(title string, rows [][]any, omitted int) {
	if len(rows)+omitted == 0 {
		return
	}
	v.Printf("\n%s\n", ui.Style(ui.Strong, title))
	t := ui.Table{Indent: "  ", Rows: rows}
	if v.all || len(rows) <= shownInstances {
		t.Print(v.Printer)
		v.Omitted(omitted)
		return
	}
	t.Rows = rows[:shownInstances]
	t.Print(v.Printer)
	v.Printf("  %s (see --all)\n", display.More(len(rows)-shownInstances+omitted))
}
