package planview

import (
	"slices"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/compare"
	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/cli/ui"
)

// maxPerKind limits the printed differences of one kind. The JSON output has all of them.
const maxPerKind = 5

// printComparison prints the differences from the deployed version that need review, or names the harmless ones.
func (v *View) printComparison(p *ui.Printer) {
	c := v.Doc.Plan.Comparison
	if c == nil {
		return
	}
	if c.Harmless {
		var ids []string
		for _, d := range c.Differences {
			ids = append(ids, d.ID)
		}
		if len(ids) > 0 {
			p.Section("Harmless changes", []string{strings.Join(slices.Compact(ids), ", ")})
		}
		return
	}
	p.Section("Changes to review", v.heldLines(c))
}

func (v *View) heldLines(c *v1alpha1.Comparison) (lines []string) {
	more, counts := 0, map[string]int{}
	held := c.Held()
	for _, d := range held {
		if v.Rollback && d.ID == compare.VersionNotRaised {
			continue // that is its purpose
		}
		if counts[d.ID]++; counts[d.ID] > maxPerKind {
			more++
			continue
		}
		lines = append(lines, d.ID+": "+d.Message)
	}
	if len(held) == len(c.Differences) { // otherwise only harmless ones were omitted
		more += int(c.Omitted)
	}
	if more > 0 {
		lines = append(lines, display.More(more))
	}
	if counts[compare.FieldChanged] > 0 {
		lines = append(lines, "to see the old and new values, run zae addon diff with the same version and values")
	}
	return lines
}
