package plan

import (
	"cmp"
	"slices"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/values"
)

func messages(p *v1alpha1.Plan, list v1alpha1.PlanList) *[]string {
	switch list {
	case v1alpha1.PlanValuesErrors:
		return &p.ValuesErrors
	case v1alpha1.PlanViolations:
		return &p.Violations
	case v1alpha1.PlanWarnings:
		return &p.Warnings
	case v1alpha1.PlanEffects:
		return &p.Effects
	}
	return new([]string) // a list of a later release
}

// Add appends a message to the list that its detail names. A message that no program reads needs no detail, and can be
// appended to its list directly.
func Add(p *v1alpha1.Plan, message string, d v1alpha1.PlanDetail) {
	list := messages(p, d.List)
	d.Index = int32(len(*list)) //nolint:gosec // the size of a render is limited
	*list, p.Details = append(*list, message), append(p.Details, d)
}

// AddEffect adds an effect on an object. text follows the object's name.
func AddEffect(p *v1alpha1.Plan, id string, o v1alpha1.ObjectRef, text string) {
	Add(p, o.String()+" "+text, v1alpha1.PlanDetail{List: v1alpha1.PlanEffects, ID: id, Object: o, Text: text})
}

// AddGenerated adds the effect for a newly generated input.
func AddGenerated(p *v1alpha1.Plan, path string) {
	Add(p, "generates "+path, v1alpha1.PlanDetail{List: v1alpha1.PlanEffects, ID: v1alpha1.DetailGenerated, Path: path})
}

func addValuesError(p *v1alpha1.Plan, e values.Error) {
	d := v1alpha1.PlanDetail{List: v1alpha1.PlanValuesErrors, ID: cmp.Or(e.ID, v1alpha1.DetailInvalid), Path: e.Path}
	if e.Path != "" {
		d.Text = e.Message
	}
	if e.Secret != "" {
		d.Object = v1alpha1.ObjectRef{Kind: "Secret", Name: e.Secret}
	}
	Add(p, e.String(), d)
}

// Clear empties a list of messages.
func Clear(p *v1alpha1.Plan, list v1alpha1.PlanList) {
	*messages(p, list) = nil
	p.Details = slices.DeleteFunc(p.Details, func(d v1alpha1.PlanDetail) bool { return d.List == list })
}

// removeWarning removes a warning that has no detail, if the plan has it.
func removeWarning(p *v1alpha1.Plan, text string) {
	index := slices.Index(p.Warnings, text)
	if index < 0 {
		return
	}
	p.Warnings = slices.Delete(p.Warnings, index, index+1)
	for i, d := range p.Details {
		if d.List == v1alpha1.PlanWarnings && int(d.Index) > index {
			p.Details[i].Index--
		}
	}
}

// LimitMessages shortens each list of messages to limit entries, the last of which counts the omitted ones. It does not
// modify the slices, which copies of the plan may share.
func LimitMessages(p *v1alpha1.Plan, limit int) {
	p.Details = slices.DeleteFunc(slices.Clone(p.Details), func(d v1alpha1.PlanDetail) bool {
		return len(*messages(p, d.List)) > limit && int(d.Index) >= limit-1
	})
	for _, list := range []*[]string{&p.ValuesErrors, &p.Violations, &p.Warnings, &p.Effects} {
		*list = display.LimitLines(*list, limit)
	}
}

// Find returns the first message whose detail matches, or "". p may be nil.
func Find(p *v1alpha1.Plan, matches func(v1alpha1.PlanDetail) bool) string {
	for _, d := range details(p) {
		if matches(d) {
			return (*messages(p, d.List))[d.Index]
		}
	}
	return ""
}

// details returns the details that belong to a message.
func details(p *v1alpha1.Plan) []v1alpha1.PlanDetail {
	switch {
	case p == nil:
		return nil
	case len(p.Details) == 0:
		return legacyDetails(p)
	}
	return slices.DeleteFunc(slices.Clone(p.Details), func(d v1alpha1.PlanDetail) bool {
		return d.Index < 0 || int(d.Index) >= len(*messages(p, d.List))
	})
}
