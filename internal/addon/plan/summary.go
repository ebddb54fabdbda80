package plan

import (
	"cmp"
	"iter"

	"zaentrum.io/zae/api/v1alpha1"
)

// Summary is a plan as clients display it.
type Summary struct {
	// The version of the application that the plan installs.
	AppVersion string `json:"appVersion,omitempty"`
	// Everything that the plan does or warns about, the most important first.
	Entries []Entry `json:"entries,omitempty"`
	// One row per object that changes. Deleted data comes first, and other deletions last.
	Rows []Row `json:"rows,omitempty"`
	// Those of the following effects that delete data or widen access. Prefer entries.
	Serious []string `json:"serious,omitempty"`
	// The effects that belong to no row, without the findings of the comparison. Prefer entries.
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
	known := details(p)
	s := &Summary{AppVersion: AppVersion(p.AppImage, p.Chart.AppVersion), Rows: rows(p, known)}
	for text, d := range described(p, v1alpha1.PlanValuesErrors, known) {
		s.ValuesErrors = append(s.ValuesErrors, ValuesError{
			Path: d.Path, Message: cmp.Or(d.Text, text), MissingSecret: d.Object.Name,
			Missing: d.ID == v1alpha1.DetailRequired || d.ID == v1alpha1.DetailEmpty, Withheld: d.ID == v1alpha1.DetailTemplateWithheld,
		})
	}
	for text, d := range described(p, v1alpha1.PlanViolations, known) {
		s.Violations = append(s.Violations, Notice{Text: text, Rule: d.Rule})
	}
	for text, d := range described(p, v1alpha1.PlanWarnings, known) {
		notice := Notice{Text: text}
		if d.ID == v1alpha1.DetailGuardrail {
			notice = Notice{text, d.Rule, subject(d.Object), d.Text}
		}
		s.Warnings = append(s.Warnings, notice)
	}
	s.addEntries(p, known)
	return s
}

// described yields each message of a list with its detail, which is zero if it has none.
func described(p *v1alpha1.Plan, list v1alpha1.PlanList, known []v1alpha1.PlanDetail) iter.Seq2[string, v1alpha1.PlanDetail] {
	byIndex := map[int]v1alpha1.PlanDetail{}
	for _, d := range known {
		if d.List == list {
			byIndex[int(d.Index)] = d
		}
	}
	return func(yield func(string, v1alpha1.PlanDetail) bool) {
		for i, text := range *messages(p, list) {
			if !yield(text, byIndex[i]) {
				return
			}
		}
	}
}

// subject returns an object as a guardrail's message names it.
func subject(o v1alpha1.ObjectRef) string {
	if o.Name == "" && (o.Kind == "Chart" || o.Kind == "Route") {
		return o.Kind
	}
	return cmp.Or(o.Kind, "(no kind)") + "/" + cmp.Or(o.Name, "(no name)")
}
