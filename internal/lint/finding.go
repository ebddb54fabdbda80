package lint

import (
	"cmp"
	"slices"
	"strings"
)

// Finding is one violation of a rule. It never quotes a template, or a value that the schema does not list.
type Finding struct {
	Rule     string   `json:"rule"`
	Severity Severity `json:"severity"`
	File     string   `json:"file"`             // relative to the chart
	Line     int      `json:"line,omitempty"`   // 1-based; 0 if unknown
	Column   int      `json:"column,omitempty"` // 1-based; 0 if unknown
	Object   string   `json:"object,omitempty"` // Kind/name
	Path     string   `json:"path,omitempty"`   // field path or input path
	Message  string   `json:"message"`
	Fix      string   `json:"fix,omitempty"`
	// With lists the inputs that trigger the finding, such as "worker.mode=host". It is empty if the defaults do.
	With []string `json:"with,omitempty"`
	// First is set if inputs other than With also trigger the finding.
	First bool `json:"first,omitempty"`
	// Renders counts the scenarios that trigger the finding. It is 0 for static findings.
	Renders int `json:"renders,omitempty"`
}

// at returns the finding with its line and column set.
func (f Finding) at(p position) Finding {
	f.Line, f.Column = p.line, p.column
	return f
}

// key identifies a finding regardless of its position in the file.
func (f Finding) key() string {
	return strings.Join([]string{f.Rule, f.File, f.Object, f.Path, f.Message}, "\x00")
}

// collector deduplicates findings across renders.
type collector struct {
	list  []*entry
	index map[string]*entry
}

// Pseudo scenario indexes.
const (
	always        = -1 // the finding does not depend on values
	onAltPlatform = -2 // the baseline, rendered for altPlatform
)

const altPlatformLabel = "non-default platform settings: other names, pull secrets, broker TLS, issuer host alias"

// add records that a scenario triggers a finding. Severity and fix default to the rule's.
func (c *collector) add(f Finding, index int) *entry {
	rule, _ := RuleByID(f.Rule)
	f.Severity, f.Fix, f.File = cmp.Or(f.Severity, rule.Severity), cmp.Or(f.Fix, rule.Fix), cmp.Or(f.File, chartFile)
	f.Message, f.Object, f.Path = sanitize(f.Message), sanitize(f.Object), sanitize(f.Path)
	e := c.index[f.key()]
	if e == nil {
		e = &entry{Finding: f, template: f.File}
		c.index[f.key()], c.list = e, append(c.list, e)
	}
	if e.Line == 0 {
		e.Line, e.Column = f.Line, f.Column
	}
	if !slices.Contains(e.scenarios, index) {
		e.scenarios = append(e.scenarios, index)
	}
	return e
}

// sortFindings orders findings by file, position and severity.
func sortFindings(out []Finding) {
	slices.SortStableFunc(out, func(a, b Finding) int {
		return cmp.Or(cmp.Compare(a.File, b.File), cmp.Compare(a.Line, b.Line), cmp.Compare(a.Column, b.Column),
			cmp.Compare(a.Severity.rank(), b.Severity.rank()), cmp.Compare(a.Rule, b.Rule),
			cmp.Compare(a.Object, b.Object), cmp.Compare(a.Path, b.Path), cmp.Compare(a.Message, b.Message))
	})
}

// maxText limits chart-controlled text in a finding, in characters.
const maxText = 400

// sanitize replaces control characters with spaces and truncates long text.
func sanitize(text string) string {
	text = strings.Map(func(r rune) rune {
		if r < ' ' || r == 0x7f || r >= 0x80 && r < 0xa0 || r >= 0x202a && r <= 0x202e || r >= 0x2066 && r <= 0x2069 || r == 0x2028 || r == 0x2029 {
			return ' '
		}
		return r
	}, text)
	if runes := []rune(text); len(runes) > maxText {
		return string(runes[:maxText]) + "…"
	}
	return text
}
