// Package rules is the catalog of guardrails and lint rules.
package rules

import (
	"slices"
	"strings"
	"sync"

	"zaentrum.io/zae/internal/guard"
)

// Severity is the importance of a finding.
type Severity string

// The severities.
const (
	Error   Severity = "error"   // the addon is broken or unsafe
	Warning Severity = "warning" // probably a mistake
	Info    Severity = "info"    // a suggestion
)

// Rank orders severities, most severe first.
func (s Severity) Rank() int { return slices.Index([]Severity{Error, Warning, Info}, s) }

// Rule describes a guardrail or lint rule.
type Rule struct {
	ID       string   `json:"id"`    // permanent, kebab-case
	Title    string   `json:"title"` // the requirement, in a few words
	Severity Severity `json:"severity"`
	Why      string   `json:"why"`
	Fix      string   `json:"fix"` // addressed to the chart's author
	// Fixed is set if .zaelint.yaml cannot ignore the rule.
	Fixed bool `json:"fixed,omitempty"`
	// Guardrail is set if the operator also checks the rule.
	Guardrail bool `json:"guardrail,omitempty"`
	// Notice is set if the rule appears only in plans.
	Notice bool `json:"notice,omitempty"`
	// Allowable is set if --allow-rule can turn the guardrail into a warning.
	Allowable bool `json:"allowable,omitempty"`
}

// Catalogue returns the guardrails followed by the lint rules.
func Catalogue() []Rule {
	var out []Rule
	for _, r := range guard.Rules() {
		one := Rule{
			ID:        r.ID,
			Title:     r.Title,
			Severity:  SeverityOf(r.Level),
			Why:       r.Why,
			Fix:       r.Fix,
			Fixed:     r.Level == guard.Refuse,
			Guardrail: true,
			Allowable: r.Allowable,
			Notice:    r.Notice && !AuthorNotices[r.ID],
		}
		if one.Notice {
			one.Severity = Info
		}
		out = append(out, one)
	}
	return append(out, Rules()...)
}

// SeverityOf converts a guardrail level.
func SeverityOf(l guard.Level) Severity {
	if l == guard.Refuse {
		return Error
	}
	return Warning
}

var cachedCatalogue = sync.OnceValue(Catalogue)

// RuleByID looks up a rule in the catalog.
func RuleByID(id string) (Rule, bool) {
	for _, r := range cachedCatalogue() {
		if r.ID == id {
			return r, true
		}
	}
	return Rule{}, false
}

// AuthorNotices are the plan notices that only the chart's author can fix.
var AuthorNotices = map[string]bool{"resource-requests": true, "primary-readiness": true, "primary-reachable": true}

// EscapeMarkdown escapes text for a Markdown paragraph or table cell.
func EscapeMarkdown(s string) string {
	return strings.NewReplacer("|", `\|`, "<", "&lt;", "*", `\*`).Replace(s)
}
