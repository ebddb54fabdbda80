package rules

import (
	"fmt"
	"strings"
)

// Markdown renders the catalog as tables for the documentation.
func Markdown() string {
	var b strings.Builder
	table := func(guardrails, notices bool) {
		b.WriteString("| Rule | Severity | Requirement | Why | Fix |\n|---|---|---|---|---|\n")
		for _, r := range Catalogue() {
			if r.Guardrail == guardrails && r.Notice == notices {
				if r.Allowable {
					r.Severity += " (allowable)"
				}
				fmt.Fprintf(&b, "| `%s` | %s | %s | %s | %s |\n", r.ID, r.Severity, EscapeMarkdown(r.Title), EscapeMarkdown(r.Why), EscapeMarkdown(r.Fix))
			}
		}
	}
	b.WriteString("## Guardrails\n\nThe operator checks these too. An error refuses the plan, and a chart cannot ignore it.\n")
	b.WriteString("An admin can turn an allowable rule into a warning with `--allow-rule ID`.\n\n")
	table(true, false)
	b.WriteString("\n## Notices\n\nThese appear only in plans and never block an installation.\n\n")
	table(true, true)
	b.WriteString("\n## Lint rules\n\nOnly `zae addon lint` reports these.\n\n")
	table(false, false)
	return b.String()
}

// EscapeMarkdown escapes text for a Markdown paragraph or table cell.
func EscapeMarkdown(s string) string {
	return strings.NewReplacer("|", `\|`, "<", "&lt;", "*", `\*`).Replace(s)
}
