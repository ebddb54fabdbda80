package plan

import (
	"cmp"
	"slices"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/base/effect"
)

// DataEffectIDs returns the IDs of the effects that put data at risk.
func DataEffectIDs() []string {
	return []string{
		v1alpha1.DetailDataDeleted,
		v1alpha1.DetailDatastoreReplaced,
		v1alpha1.DifferenceGeneratedDropped,
		v1alpha1.DetailKeyNotKept,
		v1alpha1.DetailKeyReplaced,
		v1alpha1.DifferenceMountChanged,
	}
}

// otherEffectKinds classifies the effects that are not in DataEffectIDs.
var otherEffectKinds = map[string]effect.Kind{
	v1alpha1.DetailUnreachable:         effect.Downtime,
	v1alpha1.DetailAccessWidened:       effect.Access,
	v1alpha1.DetailRouteChanged:        effect.Access,
	v1alpha1.DetailAddressRemoved:      effect.Address,
	v1alpha1.DetailPodsStopped:         effect.Downtime,
	v1alpha1.DetailStoppedForJob:       effect.Downtime,
	v1alpha1.DetailStoppedForBackup:    effect.Downtime,
	v1alpha1.DetailKept:                effect.Kept,
	v1alpha1.DifferenceReplicasChanged: effect.Downtime,
}

// effectKind returns the kind of an effect that a status stores, or "" if its ID has none.
func effectKind(id string) effect.Kind {
	if slices.Contains(DataEffectIDs(), id) {
		return effect.Data
	}
	return otherEffectKinds[id]
}

func (m message) asEffect() effect.Effect {
	e := effect.Effect{
		Kind:    cmp.Or(effectKind(m.ID), effect.Other),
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
