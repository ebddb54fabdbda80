package guard

import (
	"cmp"
	"slices"
	"strings"
)

// Level is the severity of a finding.
type Level string

// The levels.
const (
	Refuse Level = "refuse" // blocks the plan
	Warn   Level = "warn"   // does not block the plan
)

// Rule is one guardrail: its description and its check.
type Rule struct {
	ID    string   `json:"id"`    // permanent, kebab-case
	Title string   `json:"title"` // the requirement in a few words
	Level Level    `json:"level"`
	Kinds []string `json:"kinds,omitempty"` // empty means every kind
	// ZaeOnly marks a rule that the platform's own operator does not have.
	ZaeOnly bool `json:"ours,omitempty"`
	// Allowable marks a rule that an AllowList can downgrade. The platform's rules, Pod Security baseline rules and
	// rules that the other checks depend on are never allowable.
	Allowable bool `json:"allowable,omitempty"`
	// Notice marks a warning for the admin who reviews the plan rather than for the chart's author.
	Notice bool   `json:"notice,omitempty"`
	Why    string `json:"why"`
	Fix    string `json:"fix"`

	// Exactly one of these is set.
	chart     func(*scope) []hit
	object    func(*scope, *object) []hit
	observed  bool
	neighbors func(Neighbors, *object) []hit
}

func (r Rule) covers(kind string) bool {
	return len(r.Kinds) == 0 || slices.Contains(r.Kinds, kind)
}

func (r Rule) finding(kind, name, source string, h hit) Finding {
	return Finding{
		Rule:    r.ID,
		Level:   r.Level,
		Kind:    sanitize(kind, maxKind),
		Name:    sanitize(name, maxName),
		Path:    h.path,
		Message: h.message,
		Source:  sanitize(source, maxName),
	}
}

// RuleByID looks up a rule.
func RuleByID(id string) (Rule, bool) {
	for _, r := range Rules() {
		if r.ID == id {
			return r, true
		}
	}
	return Rule{}, false
}

// FixFor returns the fix for a finding of a rule, or "" if the rule is unknown. text is or includes the finding's message.
func FixFor(ruleID, text string) string {
	if ruleID == "wrong-type" && strings.Contains(text, "must be "+aQuantity) {
		return QuantityFix
	}
	rule, _ := RuleByID(ruleID)
	return rule.Fix
}

// Finding is one violation of a rule. Its strings are safe to print.
type Finding struct {
	Rule    string `json:"rule"`
	Level   Level  `json:"level"`
	Kind    string `json:"kind"`             // Chart for the chart itself; empty when the object has none
	Name    string `json:"name,omitempty"`   // empty for the chart, and when the object has none
	Path    string `json:"path,omitempty"`   // the field, such as spec.template.spec.volumes[1]
	Message string `json:"what"`             // the problem
	Source  string `json:"source,omitempty"` // the template the object comes from
}

// String returns "Kind/name: problem (path)", or "Chart: problem".
func (f Finding) String() string {
	subject := cmp.Or(f.Kind, "(no kind)") + "/" + cmp.Or(f.Name, "(no name)")
	if (f.Kind == ChartKind || f.Kind == routeKind) && f.Name == "" {
		subject = f.Kind
	}
	s := subject + ": " + f.Message
	if f.Path != "" {
		s += " (" + f.Path + ")"
	}
	return s
}

// Refused returns the findings that block a plan.
func Refused(found []Finding) []Finding {
	var out []Finding
	for _, f := range found {
		if f.Level == Refuse {
			out = append(out, f)
		}
	}
	return out
}
