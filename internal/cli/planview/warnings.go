package planview

import (
	"maps"
	"slices"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/cli/ui"
	"zaentrum.io/zae/internal/guard"
)

func (v *View) printNotices(p *ui.Printer) {
	printSection(p, "Effects", v.Doc.Plan.Effects)
	printSection(p, "Warnings", Warnings(v.Doc.Plan))
}

// Warnings returns a plan's warnings, with one line per guardrail.
func Warnings(plan *v1alpha1.Plan) []string {
	byRule, other := groupWarnings(plan)
	return append(other, byRule...)
}

// PrintStatusNotices prints effects and warnings. Guardrail warnings appear only as a count, because the plan has
// already shown them.
func (v *View) PrintStatusNotices(p *ui.Printer) {
	byRule, other := groupWarnings(v.Doc.Plan)
	if len(byRule) > 0 {
		other = append(other, ui.Count(len(byRule), "guardrail warning")+"; see: zae addon plan --addon "+v.Doc.Name)
	}
	printSection(p, "Effects", v.Doc.Plan.Effects)
	printSection(p, "Warnings", other)
}

func printSection(p *ui.Printer, title string, lines []string) {
	if len(lines) > 0 {
		p.Printf("%s\n", ui.Style(ui.Strong, title))
	}
	for _, line := range lines {
		p.Wrapped("  ", line)
	}
}

// groupWarnings returns one line per guardrail with its objects, and the warnings that belong to no guardrail.
func groupWarnings(plan *v1alpha1.Plan) (byRule, other []string) {
	other = slices.Clone(plan.Warnings)
	objects := map[string]map[string][]string{} // by rule and message
	// Match from the end, since unrelated warnings about the same object come first.
	for _, f := range slices.Backward(plan.Findings) {
		prefix := guard.Finding{Kind: f.Object.Kind, Name: f.Object.Name}.String()
		for i, text := range slices.Backward(other) {
			message, sameObject := strings.CutPrefix(text, prefix)
			message, samePath := strings.CutSuffix(message, " ("+f.Path+")")
			if f.Level != v1alpha1.FindingWarns || !sameObject || !samePath && f.Path != "" {
				continue
			}
			if objects[f.ID] == nil {
				objects[f.ID] = map[string][]string{}
			}
			objects[f.ID][message] = append(objects[f.ID][message], strings.TrimSuffix(prefix, ": "))
			other = slices.Delete(other, i, i+1)
			break
		}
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
