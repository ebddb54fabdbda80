package plan

import (
	"cmp"
	"slices"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/base/effect"
)

// effectKinds classifies the effects that a status stores, by their IDs.
var effectKinds = map[string]effect.Kind{
	v1alpha1.DetailDataDeleted:    effect.Data,
	v1alpha1.DetailKeyReplaced:    effect.Data,
	v1alpha1.DetailUnreachable:    effect.Downtime,
	v1alpha1.DetailAccessWidened:  effect.Access,
	v1alpha1.DetailRouteChanged:   effect.Access,
	v1alpha1.DetailAddressRemoved: effect.Address,
	v1alpha1.DetailPodsStopped:    effect.Downtime,
	v1alpha1.DetailKept:           effect.Kept,

	v1alpha1.DifferenceMountChanged:     effect.Data,
	v1alpha1.DifferenceGeneratedDropped: effect.Data,
}

// decodeEffect joins the message and the detail in which a status stores an effect.
func decodeEffect(text string, d v1alpha1.PlanDetail) effect.Effect {
	e := effect.Effect{
		Kind: cmp.Or(effectKinds[d.ID], effect.Other), Message: text, Subject: d.Path,
		From: d.From, To: d.To, Widens: d.ID == v1alpha1.DetailAccessWidened,
	}
	if d.Object.Name != "" {
		e.Subject = d.Object.String()
	}
	return e
}

// sortEffects moves the most serious effects to the top, where they also survive the truncation of a status.
func sortEffects(p *v1alpha1.Plan) {
	type stored struct {
		effect.Effect
		detail v1alpha1.PlanDetail
	}
	var all []stored
	for text, d := range described(p, v1alpha1.PlanEffects, p.Details) {
		all = append(all, stored{decodeEffect(text, d), d})
	}
	slices.SortStableFunc(all, func(a, b stored) int { return effect.Compare(a.Effect, b.Effect) })
	Clear(p, v1alpha1.PlanEffects)
	for _, e := range all {
		if e.detail.ID == "" {
			p.Effects = append(p.Effects, e.Message)
		} else {
			Add(p, e.Message, e.detail)
		}
	}
}
