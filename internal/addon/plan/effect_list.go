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
	v1alpha1.DetailAccessWidened:  effect.Access,
	v1alpha1.DetailRouteChanged:   effect.Access,
	v1alpha1.DetailAddressRemoved: effect.Address,
	v1alpha1.DetailKept:           effect.Kept,
}

// Effects returns everything that a plan does, including its changes to objects. p may be nil.
func Effects(p *v1alpha1.Plan) (effects []effect.Effect) {
	if p == nil {
		return nil
	}
	known := details(p)
	for text, d := range described(p, v1alpha1.PlanEffects, known) {
		effects = append(effects, decodeEffect(text, d))
	}
	for _, row := range rows(p, known) {
		name := row.Object.String()
		isLoss := func(e effect.Effect) bool { return e.Kind == effect.Data && e.Subject == name }
		if row.DeletesData && !slices.ContainsFunc(effects, isLoss) { // the platform's plans have no effects
			effects = append(effects, effect.DataLoss(name))
		}
		if row.Op != OpRefused {
			effects = append(effects, effect.OnObject(row.Op, name))
		}
	}
	effect.Sort(effects)
	return effects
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
