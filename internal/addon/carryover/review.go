package carryover

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	services "zaentrum.io/zae/api/services/v1alpha1"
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

// describe names a Secret in valuesFrom by what it sets.
func describe(addon string, source v1alpha1.ValuesSource) string {
	if binding, bound := services.BindingOf(addon, source); bound {
		return "binding of " + source.TargetPath + " to " + binding.Service.String()
	}
	if source.TargetPath == "" {
		return "values in Secret/" + source.Name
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

// ReviewKept adds to a new addon's plan which of the kept secret inputs and bindings it uses, and which it leaves unset.
func ReviewKept(p *v1alpha1.Plan, a *v1alpha1.ZaentrumAddon, kept []v1alpha1.ValuesSource) {
	desired := secretInputs(a.Spec.ValuesFrom)
	for _, source := range kept {
		path := source.TargetPath
		planned, isSet := desired[path]
		if !isSet {
			addWarning(p, v1alpha1.DetailKeptSecretUnused, path, "the kept "+describe(a.Name, source)+" is not used")
		} else if sameKey(planned, source) {
			addEffect(p, v1alpha1.DetailKeptSecretReused, path, "uses the kept "+describe(a.Name, source))
		}
	}
}

// ReviewReplacement reports as data at risk that the spec binds an input to another service than the datastore that previous
// binds it to. A secret input is no replacement, because it may address the same server.
func ReviewReplacement(p *v1alpha1.Plan, a *v1alpha1.ZaentrumAddon, previous []v1alpha1.ValuesSource, datastore services.Ref) {
	if !datastore.Kind.IsDatastore() {
		return
	}
	before := secretInputs(previous)
	desired := secretInputs(a.Spec.ValuesFrom)
	for _, path := range slices.Sorted(maps.Keys(before)) {
		old, wasBound := services.BindingOf(a.Name, before[path])
		planned, isBound := services.BindingOf(a.Name, desired[path])
		if !wasBound || !isBound || old.Service != datastore || planned.Service == datastore {
			continue
		}
		replacement := planned.Service.String()
		text := fmt.Sprintf("%s switches from %s to %s; the data in %[2]s is not copied, and no longer used", path, datastore, replacement)
		plan.AddDataRisk(p, v1alpha1.Difference{ID: v1alpha1.DetailDatastoreReplaced, Path: path, From: datastore.String(), To: replacement, Message: text})
		return // an application may take its host, user and password from separate inputs
	}
}

// SameValue reports whether two Secrets in valuesFrom are known to hold the same value.
type SameValue func(a, b v1alpha1.ValuesSource) bool

// ReviewRollback adds to the plan of a rollback what its objects do not show. It adds nothing to another plan.
func ReviewRollback(p *v1alpha1.Plan, a *v1alpha1.ZaentrumAddon, same SameValue) {
	history := a.Status.History
	i := slices.IndexFunc(history, func(revision v1alpha1.Installation) bool { return revision.Revision == a.RollbackTo() })
	if a.RollbackTo() == 0 || i < 0 {
		return
	}
	target := history[i]
	reviewSecrets(p, a, target, same)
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
		if _, bound := services.BindingOf(a.Name, source); bound {
			id = v1alpha1.DetailBindingReturns
		}
		addEffect(p, id, source.TargetPath, fmt.Sprintf("restores the %s from revision %d", describe(a.Name, source), target.Revision))
	}
	for _, current := range deployed {
		setsSamePath := func(source v1alpha1.ValuesSource) bool { return source.TargetPath == current.TargetPath }
		if !slices.ContainsFunc(secretsOf(a.Spec.ValuesFrom), setsSamePath) {
			text := fmt.Sprintf("clears the %s, which revision %d did not have", describe(a.Name, current), target.Revision)
			addEffect(p, v1alpha1.DetailSecretCleared, current.TargetPath, text)
		}
	}
}
