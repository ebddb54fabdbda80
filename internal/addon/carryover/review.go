package carryover

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/plan"
	"zaentrum.io/zae/internal/addon/route"
)

// secretInputs returns the source of each secret input and binding, by path.
func secretInputs(sources []v1alpha1.ValuesSource) map[string]v1alpha1.ValuesSource {
	byPath := map[string]v1alpha1.ValuesSource{}
	for _, source := range sources {
		if source.IsSecretInput() {
			byPath[source.TargetPath] = source
		}
	}
	return byPath
}

func sameKey(a, b v1alpha1.ValuesSource) bool { return a.Name == b.Name && a.Key() == b.Key() }

// describe names an entry of valuesFrom by what it sets.
func describe(addon string, source v1alpha1.ValuesSource) string {
	if binding, bound := servicesv1.BindingOf(addon, source); bound {
		return "binding of " + source.TargetPath + " to " + binding.Service.String()
	}
	if !source.IsSecretInput() {
		return "values in " + SourceName(source)
	}
	return "secret " + source.TargetPath
}

func addEffect(p *v1alpha1.Plan, id, path, text string) {
	plan.Add(p, text, v1alpha1.PlanDetail{List: v1alpha1.PlanEffects, ID: id, Path: path})
}

func addWarning(p *v1alpha1.Plan, id, path, text string) {
	plan.Add(p, text, v1alpha1.PlanDetail{List: v1alpha1.PlanWarnings, ID: id, Path: path})
}

// widenings describes each setting in which a route admits more than an earlier one did. It returns "" if there is none.
func widenings(earlier, planned *v1alpha1.Route) string {
	var parts []string
	for _, c := range route.Changes(earlier, planned) {
		if c.Widens {
			parts = append(parts, fmt.Sprintf("%s: %s, was %s", c.Label, cmp.Or(c.To, "none"), cmp.Or(c.From, "none")))
		}
	}
	return strings.Join(parts, "; ")
}

// Kept lists the sources that an earlier addon of the same name had.
type Kept struct {
	// Sources are those of the kept revision.
	Sources []v1alpha1.ValuesSource
	// Failed are the secret inputs and bindings of a first install that was undone. A new addon does not inherit them.
	Failed []v1alpha1.ValuesSource
	// Deleted are those of both lists whose Secret or service is gone.
	Deleted []v1alpha1.ValuesSource
}

// IsDeleted implements Facts.IsDeleted.
func (k Kept) IsDeleted(source v1alpha1.ValuesSource) bool { return slices.Contains(k.Deleted, source) }

// ReviewKept adds to a new addon's plan which of the kept sources it uses, and which it leaves unset.
func ReviewKept(p *v1alpha1.Plan, a *v1alpha1.ZaentrumAddon, kept Kept, facts Facts) {
	desired := secretInputs(a.Spec.ValuesFrom)
	for _, source := range kept.Sources {
		if sameKey(desired[source.TargetPath], source) && !facts.IsDeleted(source) {
			addEffect(p, v1alpha1.DetailKeptSecretReused, source.TargetPath, "uses the kept "+describe(a.Name, source))
		}
	}

	for _, source := range facts.unset(kept.Sources, a.Spec.ValuesFrom) {
		if source.cause != causeMissing {
			source.report(p, a.Name, "the removed addon")
			continue
		}
		text := "the kept " + describe(a.Name, source.ValuesSource) + " is not used"
		addWarning(p, v1alpha1.DetailKeptSecretUnused, source.TargetPath, text)
	}

	for _, source := range facts.unset(kept.Failed, a.Spec.ValuesFrom) {
		if source.cause == causeMissing {
			plan.Warn(p, "the failed install had the "+describe(a.Name, source.ValuesSource)+"; set it again if it is needed")
		}
	}
}

// report adds the source to a plan. owner names what had it.
func (s unsetSource) report(p *v1alpha1.Plan, addon, owner string) {
	had := owner + " had the " + describe(addon, s.ValuesSource)
	switch s.cause {
	case causeMissing:
		addEffect(p, v1alpha1.DetailSecretMissing, s.TargetPath, had+", which is not set now")
	case causeDeleted:
		addEffect(p, v1alpha1.DetailSecretLeftOut, s.TargetPath, had+", which no longer exists")
	case causeCleared:
		addEffect(p, v1alpha1.DetailSecretLeftOut, s.TargetPath, had+", which stays cleared")
	case causeDocument:
		addEffect(p, v1alpha1.DetailSecretLeftOut, "", had+", which spec.valuesFrom does not list now")
	case causeHarmless:
		plan.Warn(p, had+", which this plan does not use")
	}
}

// ReviewReplacement reports as data at risk that the spec binds an input to another service than the datastore that previous
// binds it to. A secret input is no replacement, because it may address the same server.
func ReviewReplacement(p *v1alpha1.Plan, a *v1alpha1.ZaentrumAddon, previous []v1alpha1.ValuesSource, datastore servicesv1.Ref) {
	if !datastore.Kind.IsDatastore() {
		return
	}
	before := secretInputs(previous)
	desired := secretInputs(a.Spec.ValuesFrom)
	for _, path := range slices.Sorted(maps.Keys(before)) {
		old, wasBound := servicesv1.BindingOf(a.Name, before[path])
		planned, isBound := servicesv1.BindingOf(a.Name, desired[path])
		if !wasBound || !isBound || old.Service != datastore || planned.Service == datastore {
			continue
		}
		replacement := planned.Service.String()
		text := fmt.Sprintf("%s switches from %s to %s; the data in %[2]s is not copied, and no longer used", path, datastore, replacement)
		plan.AddDataRisk(p, v1alpha1.Difference{
			ID:      v1alpha1.DetailDatastoreReplaced,
			Path:    path,
			From:    datastore.String(),
			To:      replacement,
			Message: text,
		})
		return // an application may take its host, user and password from separate inputs
	}
}

// SameValue reports whether two Secrets in valuesFrom are known to hold the same value.
type SameValue func(a, b v1alpha1.ValuesSource) bool

// ReviewRollback adds to the plan of a rollback what its objects do not show. It adds nothing to another plan.
func ReviewRollback(p *v1alpha1.Plan, a *v1alpha1.ZaentrumAddon, same SameValue, facts Facts) {
	history := a.Status.History
	i := slices.IndexFunc(history, func(revision v1alpha1.Installation) bool { return revision.Revision == a.RollbackTo() })
	if a.RollbackTo() == 0 || i < 0 {
		return
	}
	target := history[i]
	reviewSecrets(p, a, target, same)
	reviewUnset(p, a, target, facts)
	reviewClaims(p, a)
	if i > 0 && !target.Ready {
		addWarning(p, v1alpha1.DetailNeverReady, "", fmt.Sprintf("revision %d was never ready, and may fail again", target.Revision))
	}
	if i > 0 && target.Ready && history[i-1].RollbackTo != 0 {
		text := fmt.Sprintf("revision %d was rolled back earlier; this installs it again", target.Revision)
		addWarning(p, v1alpha1.DetailRolledBack, "", text)
	}
	if target.Route == nil { // an earlier release recorded it
		return
	}
	if wider := widenings(target.Route, a.DesiredRoute()); wider != "" {
		text := fmt.Sprintf("the access stays wider than revision %d had it (%s)", target.Revision, wider)
		addWarning(p, v1alpha1.DetailWiderThanRevision, "", text)
	}
}

// reviewClaims reports the PVCs that a rollback creates. A PVC that was kept still exists, so the plan does not add it.
func reviewClaims(p *v1alpha1.Plan, a *v1alpha1.ZaentrumAddon) {
	text := "no longer exists, and returns empty"
	if backups := a.Status.Backups; backups != nil && backups.Last != nil {
		text += "; to restore a backup of the revision, roll back with data instead"
	}
	for _, claim := range plan.Data(p.Changes.Added) {
		plan.AddEffect(p, v1alpha1.DetailEmptyClaim, claim, text)
	}
}

// reviewUnset reports the target's Secrets that the spec lacks, unless that rollback is already deployed.
func reviewUnset(p *v1alpha1.Plan, a *v1alpha1.ZaentrumAddon, target v1alpha1.Installation, facts Facts) {
	deployed := a.Status.History[0]
	if deployed.RollbackTo == target.Revision && slices.Equal(deployed.ValuesFrom, a.Spec.ValuesFrom) {
		return
	}

	isServiceDeleted := facts.IsDeleted // the history tracks the Secrets
	facts.IsDeleted = func(source v1alpha1.ValuesSource) bool {
		return SourceState(a, target, source) == v1alpha1.SourceDeleted || isServiceDeleted(source)
	}
	for _, source := range facts.unset(secretsOf(target.ValuesFrom), a.Spec.ValuesFrom) {
		source.report(p, a.Name, fmt.Sprintf("revision %d", target.Revision))
	}
}

// reviewSecrets compares the spec's Secrets with the deployed ones. A value that the admin sets during the rollback is neither
// the revision's nor missing, so it is not reported.
func reviewSecrets(p *v1alpha1.Plan, a *v1alpha1.ZaentrumAddon, target v1alpha1.Installation, same SameValue) {
	deployed := secretsOf(a.Status.History[0].ValuesFrom)
	for _, source := range secretsOf(a.Spec.ValuesFrom) {
		isCurrent := func(current v1alpha1.ValuesSource) bool {
			return current.TargetPath == source.TargetPath && (sameKey(current, source) || same(current, source))
		}
		if !slices.Contains(target.ValuesFrom, source) || slices.ContainsFunc(deployed, isCurrent) {
			continue
		}
		id := v1alpha1.DetailSecretReturns
		if _, bound := servicesv1.BindingOf(a.Name, source); bound {
			id = v1alpha1.DetailBindingReturns
		}
		addEffect(p, id, source.TargetPath, fmt.Sprintf("restores the %s from revision %d", describe(a.Name, source), target.Revision))
	}
	for _, current := range deployed {
		if !setsPath(secretsOf(a.Spec.ValuesFrom), current.TargetPath) {
			text := fmt.Sprintf("clears the %s, which revision %d did not have", describe(a.Name, current), target.Revision)
			addEffect(p, v1alpha1.DetailSecretCleared, current.TargetPath, text)
		}
	}
}
