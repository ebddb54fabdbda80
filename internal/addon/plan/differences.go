package plan

import (
	"slices"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/base/effect"
)

// AddDataRisk stores a difference as an effect if it puts data at risk. It is for a plan that keeps its chart, and so has
// no comparison.
func AddDataRisk(p *v1alpha1.Plan, d v1alpha1.Difference) {
	if !risksData(d) || slices.Contains(p.Effects, d.Message) {
		return
	}
	detail := v1alpha1.PlanDetail{List: v1alpha1.PlanEffects, ID: d.ID, Path: d.Path, From: d.From, To: d.To}
	if d.Object.Name != "" {
		detail.Object = d.Object
	}
	Add(p, d.Message, detail)
	load(p).seriousFirst().store(p)
}

// AddScaleDown stores a difference as an effect if it stops all pods of a Deployment. Like AddDataRisk, it is for a plan
// that keeps its chart.
func AddScaleDown(p *v1alpha1.Plan, d v1alpha1.Difference) {
	if d.ID == v1alpha1.DifferenceReplicasChanged && d.To == "0" {
		AddEffect(p, d.ID, d.Object, "is scaled to zero")
	}
}

func risksData(d v1alpha1.Difference) bool { return effectKind(d.ID) == effect.Data }

// addDifferences adds what only the comparison with the deployed chart reveals.
func (s *Summary) addDifferences(p *v1alpha1.Plan) {
	if p.Comparison == nil {
		return
	}
	for _, d := range p.Comparison.Held() {
		if s.restates(p, d) {
			continue
		}
		e := differenceEntry(p, d)
		scales := d.ID == v1alpha1.DifferenceReplicasChanged && e.Place == PlaceNote && d.To != ""
		if row := s.row(d.Object); row != nil && scales {
			e.Place = PlaceRow
			row.Effects = append(row.Effects, "scales from "+d.From+" to "+d.To)
		}
		repeated := slices.ContainsFunc(s.Entries, func(other Entry) bool { return other.Message == e.Message })
		if !repeated { // two containers may lose the same mount
			s.Entries = append(s.Entries, e)
		}
	}
	s.addVerdict(p.Comparison)
}

// restates reports whether the rest of the plan covers a difference. The rest is more exact, because it knows the
// cluster: a PVC that is no longer rendered may be kept.
func (s *Summary) restates(p *v1alpha1.Plan, d v1alpha1.Difference) bool {
	switch d.ID {
	case v1alpha1.DifferenceClaimDeleted, v1alpha1.DifferenceObjectRemoved, v1alpha1.DifferenceObjectAdded,
		v1alpha1.DifferenceInputRequired, v1alpha1.DifferenceNewWarning:
		return true
	case v1alpha1.DifferenceFieldChanged:
		row := s.row(d.Object)
		return row != nil && row.Op != OpAdd
	case v1alpha1.DifferenceAccessChanged:
		return d.Path == "" // the route itself changes
	case v1alpha1.DifferenceUnverified:
		return p.Chart.Signature != nil
	case v1alpha1.DifferenceTagMismatch:
		return p.Chart.Signature != nil && p.Chart.Signature.Verified
	}
	return false
}

// differenceEntry classifies a difference. One of a later release becomes a warning.
func differenceEntry(p *v1alpha1.Plan, d v1alpha1.Difference) Entry {
	entry := func(kind effect.Kind, place, message string) Entry {
		e := effect.Effect{Kind: kind, Message: message, Subject: d.Path, From: d.From, To: d.To}
		if d.Object.Name != "" {
			e.Subject = d.Object.String()
		}
		return Entry{Effect: e, Place: place, ID: d.ID}
	}

	if risksData(d) {
		return entry(effect.Data, PlaceAlert, d.Message)
	}
	if d.ID == v1alpha1.DifferenceVersionNotRaised && isOlderChart(d.To, d.From) {
		return chartDowngrade(d.From, d.To)
	}
	if d.ID == v1alpha1.DifferenceInputRemoved && d.From == string(v1alpha1.InputSet) {
		return entry(effect.Warning, PlaceWarning, d.Message)
	}

	switch d.ID {
	case v1alpha1.DifferenceReplicasChanged:
		if d.To == "0" {
			return entry(effect.Downtime, PlaceAlert, d.Object.String()+" is scaled to zero")
		}
		return entry(effect.Setting, PlaceNote, d.Message)
	case v1alpha1.DifferenceImageRepository:
		return entry(effect.Warning, PlaceWarning, d.Object.String()+" runs an image from a new repository: "+d.To)
	case v1alpha1.DifferenceAccessChanged:
		return suggestionEntry(p, entry(effect.Other, PlaceDetail, d.Message))
	case v1alpha1.DifferenceDefaultChanged, v1alpha1.DifferenceInputRemoved, v1alpha1.DifferenceInputChanged, v1alpha1.DifferencePrimaryChanged:
		return entry(effect.Setting, PlaceNote, d.Message)
	case v1alpha1.DifferenceImmutableField: // the dry run reports what the cluster makes of it
		return entry(effect.Other, PlaceDetail, d.Message)
	case v1alpha1.DifferenceFieldChanged:
		return entry(effect.Other, PlaceNote, d.Message)
	}

	return entry(effect.Warning, PlaceWarning, d.Message)
}

// addVerdict adds what an automatic update would make of the comparison, and counts the differences that it omits.
func (s *Summary) addVerdict(c *v1alpha1.Comparison) {
	verdict := "differences that need review: "
	listed := c.Held()
	if c.Harmless {
		verdict = "all differences are harmless: "
		listed = c.Differences
	}
	if len(listed) == 0 {
		return
	}
	var ids []string
	for _, d := range listed {
		ids = append(ids, d.ID)
	}
	s.addMessage(effect.Other, PlaceDetail, verdict+strings.Join(slices.Compact(ids), ", "))
	mayOmitHeld := !c.Harmless && c.Omitted > 0 && len(listed) == len(c.Differences)
	if mayOmitHeld {
		s.addMessage(effect.Warning, PlaceWarning, "the comparison with the deployed chart omits "+display.Count(int(c.Omitted), "less serious difference"))
	}
}

func (s *Summary) addMessage(kind effect.Kind, place, message string) {
	s.Entries = append(s.Entries, Entry{Kind: kind, Message: message, Place: place})
}
