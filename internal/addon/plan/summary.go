package plan

import (
	"cmp"
	"slices"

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
	// Whether the value does not match the schema's pattern.
	PatternMismatch bool `json:"patternMismatch,omitempty"`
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
	stored := loadAnyRelease(p)
	s := &Summary{AppVersion: AppVersion(p.AppImage, p.Chart.AppVersion), Rows: rows(p, stored)}
	for _, m := range stored.in(v1alpha1.PlanValuesErrors) {
		s.ValuesErrors = append(s.ValuesErrors, ValuesError{
			Path:            m.Path,
			Message:         cmp.Or(m.Text, m.sentence),
			MissingSecret:   m.Object.Name,
			Missing:         m.ID == v1alpha1.DetailRequired || m.ID == v1alpha1.DetailEmpty,
			PatternMismatch: m.Keyword == "pattern",
			Withheld:        m.ID == v1alpha1.DetailTemplateWithheld,
		})
	}
	for _, m := range stored.in(v1alpha1.PlanViolations) {
		s.Violations = append(s.Violations, Notice{Text: m.sentence, Rule: m.Rule})
	}
	for _, m := range stored.in(v1alpha1.PlanWarnings) {
		notice := Notice{Text: m.sentence}
		if m.ID == v1alpha1.DetailGuardrail {
			notice = Notice{m.sentence, m.Rule, subject(m.Object), m.Text}
		}
		s.Warnings = append(s.Warnings, notice)
	}
	s.addEntries(p, stored)
	return s
}

// SummarizeAddon summarizes an addon's plan. It also reports a downgrade from a chart that the operator could not compare,
// such as one that was deleted from its registry.
func SummarizeAddon(a *v1alpha1.ZaentrumAddon) *Summary {
	p := a.Status.Plan
	s := Summarize(p)
	if s == nil {
		return nil
	}
	notCompared := slices.ContainsFunc(s.Entries, func(e Entry) bool { return e.ID == v1alpha1.DifferenceNotCompared })
	if deployed := a.DeployedVersion(); notCompared && isOlderChart(p.Chart.Version, deployed) {
		s.Entries = append(s.Entries, chartDowngrade(deployed, p.Chart.Version))
		s.ClassifyAlerts()
	}
	return s
}

// subject returns an object as a guardrail's message names it.
func subject(o v1alpha1.ObjectRef) string {
	if o.Name == "" && (o.Kind == "Chart" || o.Kind == "Route") {
		return o.Kind
	}
	return cmp.Or(o.Kind, "(no kind)") + "/" + cmp.Or(o.Name, "(no name)")
}
