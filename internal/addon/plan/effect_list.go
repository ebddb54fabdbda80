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
	v1alpha1.DetailKeyNotKept:     effect.Data,
	v1alpha1.DetailUnreachable:    effect.Downtime,
	v1alpha1.DetailAccessWidened:  effect.Access,
	v1alpha1.DetailRouteChanged:   effect.Access,
	v1alpha1.DetailAddressRemoved: effect.Address,
	v1alpha1.DetailPodsStopped:    effect.Downtime,
	v1alpha1.DetailKept:           effect.Kept,

	v1alpha1.DetailDatastoreReplaced:    effect.Data,
	v1alpha1.DifferenceMountChanged:     effect.Data,
	v1alpha1.DifferenceGeneratedDropped: effect.Data,
	v1alpha1.DifferenceReplicasChanged:  effect.Downtime,
}

// DataEffectIDs returns the IDs of the effects that put data at risk.
func DataEffectIDs() (ids []string) {
	for id, kind := range effectKinds {
		if kind == effect.Data {
			ids = append(ids, id)
		}
	}
	slices.Sort(ids)
	return ids
}

func (m message) asEffect() effect.Effect {
	e := effect.Effect{
		Kind:    cmp.Or(effectKinds[m.ID], effect.Other),
		Message: m.sentence,
		Subject: m.Path,
		From:    m.From,
		To:      m.To,
		Widens:  m.ID == v1alpha1.DetailAccessWidened,
	}
	if m.Object.Name != "" {
		e.Subject = m.Object.String()
	}
	return e
}

// seriousFirst orders the effects so that the most serious ones survive the truncation of a status. Their order is part of
// the plan's digest.
func (all messages) seriousFirst() messages {
	effects := all.in(v1alpha1.PlanEffects)
	slices.SortStableFunc(effects, func(a, b message) int { return effect.Compare(a.asEffect(), b.asEffect()) })
	others := all.without(func(m message) bool { return m.List == v1alpha1.PlanEffects })
	return append(others, effects...)
}
