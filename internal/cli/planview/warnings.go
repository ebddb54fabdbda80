package planview

import (
	"maps"
	"slices"
	"strings"

	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/cli/ui"
)

func (v *View) printNotices(p *ui.Printer) {
	printedFirst := func(effect string) bool { return slices.Contains(v.summary().Serious, effect) }
	p.Section("Effects", slices.DeleteFunc(slices.Clone(v.Doc.Plan.Effects), printedFirst))
	p.Section("Warnings", append(v.Warnings(), ui.NonEmpty(v.Doc.BackupWarning)...))
}

// Warnings returns the plan's warnings, with one line per guardrail.
func (v *View) Warnings() []string {
	byRule, other := v.groupWarnings()
	return append(other, byRule...)
}

// PrintStatusNotices prints effects and warnings. Guardrail warnings appear only as a count, because the plan has
// already shown them.
func (v *View) PrintStatusNotices(p *ui.Printer) {
	byRule, other := v.groupWarnings()
	if len(byRule) > 0 {
		other = append(other, display.Count(len(byRule), "guardrail warning")+"; see: zae addon plan --addon "+v.Doc.Name)
	}
	p.Section("Effects", v.Doc.Plan.Effects)
	p.Section("Warnings", other)
}

// groupWarnings returns one line per guardrail with its objects, and the warnings that belong to no guardrail.
func (v *View) groupWarnings() (byRule, other []string) {
	objects := map[string]map[string][]string{} // by rule and message
	for _, w := range v.summary().Warnings {
		if w.Rule == "" {
			other = append(other, w.Text)
			continue
		}
		if objects[w.Rule] == nil {
			objects[w.Rule] = map[string][]string{}
		}
		objects[w.Rule][w.Problem] = append(objects[w.Rule][w.Problem], w.Object)
	}
	for _, rule := range slices.Sorted(maps.Keys(objects)) {
		var parts []string
		for _, message := range slices.Sorted(maps.Keys(objects[rule])) {
			names := slices.Compact(slices.Sorted(slices.Values(objects[rule][message])))
			parts = append(parts, message+" ("+strings.Join(names, ", ")+")")
		}
		byRule = append(byRule, rule+": "+strings.Join(parts, "; "))
	}
	return byRule, other
}
