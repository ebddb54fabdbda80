package plan

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/base/effect"
)

// The packages guard and chart define these, but are not below this one.
const (
	rulePinnedDigest = "pinned-digest"
	builtinCharts    = "oci://zae.alt/builtin/"
)

// AddWarning adds a warning that the stored plan does not have.
func (s *Summary) AddWarning(text string) {
	s.Warnings = append(s.Warnings, Notice{Text: text})
	s.addMessage(effect.Warning, PlaceWarning, text)
}

// addWarningEntries adds the plan's warnings, with one entry per guardrail and place.
func (s *Summary) addWarningEntries(p *v1alpha1.Plan, warnings messages) {
	byPlace := map[string][]v1alpha1.PlanDetail{}
	for _, m := range warnings {
		if m.ID != v1alpha1.DetailGuardrail {
			s.Entries = append(s.Entries, m.asWarning())
			continue
		}
		place := s.guardrailPlace(p, m.PlanDetail)
		byPlace[place] = append(byPlace[place], m.PlanDetail)
	}
	for _, place := range []string{PlaceWarning, PlaceUnchanged, PlaceDetail} {
		s.Entries = append(s.Entries, groupByRule(byPlace[place], place)...)
	}
}

func (m message) asWarning() Entry {
	e := Entry{Effect: m.asEffect(), ID: m.ID, Place: PlaceWarning}
	e.Kind = cmp.Or(effectKind(m.ID), effect.Warning)
	if e.Serious() || decisions[m.ID] != "" {
		e.Place = PlaceAlert
	}
	return e
}

func groupByRule(warnings []v1alpha1.PlanDetail, place string) (entries []Entry) {
	objects := map[string]map[string][]string{} // by rule and message
	for _, w := range warnings {
		if objects[w.Rule] == nil {
			objects[w.Rule] = map[string][]string{}
		}
		objects[w.Rule][w.Text] = append(objects[w.Rule][w.Text], subject(w.Object))
	}
	for _, rule := range slices.Sorted(maps.Keys(objects)) {
		var parts []string
		for _, message := range slices.Sorted(maps.Keys(objects[rule])) {
			names := slices.Compact(slices.Sorted(slices.Values(objects[rule][message])))
			parts = append(parts, message+" ("+strings.Join(names, ", ")+")")
		}
		problem := strings.Join(parts, "; ")
		warning := effect.Effect{Kind: effect.Warning, Subject: rule, Message: rule + ": " + problem}
		entries = append(entries, Entry{Effect: warning, ID: v1alpha1.DetailGuardrail, Place: place, Problem: problem})
	}
	return entries
}

func (s *Summary) guardrailPlace(p *v1alpha1.Plan, warning v1alpha1.PlanDetail) string {
	switch {
	case warning.Rule == rulePinnedDigest && runsBuiltinImages(p):
		return PlaceDetail
	case s.mayBeNew(p, warning):
		return PlaceWarning
	}
	return PlaceUnchanged
}

// runsBuiltinImages reports whether zae chose the plan's images, rather than the admin.
func runsBuiltinImages(p *v1alpha1.Plan) bool {
	if p.Chart.Requested == nil || !strings.HasPrefix(p.Chart.Requested.Ref, builtinCharts) {
		return false
	}
	repository, tag := ImageInputs(p.Chart.Annotations)
	return !slices.ContainsFunc(p.Inputs, func(in v1alpha1.PlanInput) bool {
		return in.State == v1alpha1.InputSet && (in.Path == repository || in.Path == tag)
	})
}

// mayBeNew is false only if the deployed revision is known to have a guardrail's warning too.
func (s *Summary) mayBeNew(p *v1alpha1.Plan, warning v1alpha1.PlanDetail) bool {
	setsMode := slices.ContainsFunc(s.Entries, func(e Entry) bool { return e.IsFirstRoute() || e.Subject == "route.mode" })
	if p.Blocked() || setsMode {
		return true
	}
	if warning.Unchanged {
		return false
	}
	if c := p.Comparison; c != nil {
		return c.Omitted > 0 || slices.ContainsFunc(c.Differences, func(d v1alpha1.Difference) bool {
			isNew := d.ID == v1alpha1.DifferenceNewWarning && d.Object == warning.Object && d.To == warning.Rule
			return isNew || d.ID == v1alpha1.DifferenceNotCompared
		})
	}
	return !p.Changes.Empty()
}

// MarkUnchangedWarnings marks a guardrail's warnings about an object, unless the deployed revision has fewer of them.
func MarkUnchangedWarnings(p *v1alpha1.Plan, deployed []v1alpha1.Finding) {
	type topic struct {
		rule   string
		object v1alpha1.ObjectRef
	}
	isWarning := func(m message) bool {
		return m.List == v1alpha1.PlanWarnings && m.ID == v1alpha1.DetailGuardrail
	}
	added := map[topic]int{}
	for _, f := range deployed {
		added[topic{f.ID, f.Object}]--
	}
	all := load(p)
	for _, m := range all {
		if isWarning(m) {
			added[topic{m.Rule, m.Object}]++
		}
	}
	for i, m := range all {
		all[i].Unchanged = isWarning(m) && added[topic{m.Rule, m.Object}] <= 0
	}
	all.store(p)
}
