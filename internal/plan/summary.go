package plan

import (
	"cmp"
	"slices"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/lazy"
)

// Summary is a plan as clients display it. A stored plan has only messages, which are interpreted here and nowhere else.
type Summary struct {
	// One row per object that changes. Deleted data comes first, and other deletions last.
	Rows []Row `json:"rows,omitempty"`
	// The effects that belong to no row.
	Effects []string `json:"effects,omitempty"`
	// The plan's values errors, in the same order.
	ValuesErrors []ValuesError `json:"valuesErrors,omitempty"`
	// The plan's violations, in the same order.
	Violations []Notice `json:"violations,omitempty"`
	// The plan's warnings, in the same order.
	Warnings []Notice `json:"warnings,omitempty"`
}

// ValuesError is a schema or render error.
type ValuesError struct {
	// The path of the value. Empty for an error about the whole document.
	Path    string `json:"path"`
	Message string `json:"message"`
	// Whether a required input, or its whole group, has no value.
	Missing bool `json:"missing,omitempty"`
	// The name of a Secret in valuesFrom that does not exist.
	MissingSecret string `json:"missingSecret,omitempty"`
	// Whether a template failed, and its own message is withheld because it may contain values.
	Withheld bool `json:"withheld,omitempty"`
}

// String returns the error as the plan has it.
func (e ValuesError) String() string {
	if e.Path == "" {
		return e.Message
	}
	return e.Path + ": " + e.Message
}

// Notice is a violation or a warning.
type Notice struct {
	Text string `json:"text"`
	// The guardrail's ID. Omitted if no guardrail reported it, as for a rejection by the cluster.
	Rule string `json:"rule,omitempty"`
	// For a guardrail's warning, the object as Kind/name.
	Object string `json:"object,omitempty"`
	// For a guardrail's warning, the text without the object and the field.
	Problem string `json:"problem,omitempty"`
}

// Summarize returns nil for a nil plan.
func Summarize(p *v1alpha1.Plan) *Summary {
	if p == nil {
		return nil
	}
	s := &Summary{Rows: rows(p), Violations: violations(p), Warnings: warnings(p)}
	for _, effect := range p.Effects {
		if i := slices.IndexFunc(s.Rows, func(r Row) bool { return strings.HasPrefix(effect, r.Object.String()+" ") }); i >= 0 {
			s.Rows[i].addEffect(effect)
		} else {
			s.Effects = append(s.Effects, effect)
		}
	}
	for _, text := range p.ValuesErrors {
		s.ValuesErrors = append(s.ValuesErrors, parseValuesError(text))
	}
	return s
}

var secretNotFound = lazy.Regexp(`^valuesFrom\[\d+\]: Secret/(\S+) not found$`)

func parseValuesError(text string) ValuesError {
	path, message, found := strings.Cut(text, ": ")
	missing := strings.HasPrefix(message, "is required") || message == "must not be empty"
	if isPath := found && (missing || !strings.Contains(path, " ")); !isPath {
		path, message = "", text
	}
	e := ValuesError{Path: path, Message: message, Missing: missing, Withheld: IsTemplateError(text) && !found}
	if match := secretNotFound().FindStringSubmatch(text); match != nil {
		e.MissingSecret = match[1]
	}
	return e
}

// IsTemplateError reports whether a values error came from a template, whose message may be withheld.
func IsTemplateError(text string) bool { return strings.HasPrefix(text, "template error") }

// violations pairs violations with their findings. Both lists have the same order, but either may be truncated.
func violations(p *v1alpha1.Plan) (all []Notice) {
	remaining := slices.DeleteFunc(slices.Clone(p.Findings), func(f v1alpha1.Finding) bool { return f.Level != v1alpha1.FindingRefuses })
	for _, text := range p.Violations {
		notice := Notice{Text: text}
		if len(remaining) > 0 && strings.HasPrefix(text, subject(remaining[0])+": ") {
			notice.Rule, remaining = remaining[0].ID, remaining[1:]
		}
		all = append(all, notice)
	}
	return all
}

// warnings pairs warnings with their findings. It starts at the end, since other warnings about an object come first.
func warnings(p *v1alpha1.Plan) (all []Notice) {
	for _, text := range p.Warnings {
		all = append(all, Notice{Text: text})
	}
	for _, f := range slices.Backward(p.Findings) {
		for i, notice := range slices.Backward(all) {
			problem, sameObject := strings.CutPrefix(notice.Text, subject(f)+": ")
			problem, samePath := strings.CutSuffix(problem, " ("+f.Path+")")
			if f.Level == v1alpha1.FindingWarns && notice.Rule == "" && sameObject && (samePath || f.Path == "") {
				all[i] = Notice{notice.Text, f.ID, subject(f), problem}
				break
			}
		}
	}
	return all
}

// subject returns the object as a guardrail's message names it.
func subject(f v1alpha1.Finding) string {
	if f.Object == (v1alpha1.ObjectRef{Kind: "Chart"}) {
		return f.Object.Kind
	}
	return cmp.Or(f.Object.Kind, "(no kind)") + "/" + cmp.Or(f.Object.Name, "(no name)")
}
