package addon

import (
	"maps"
	"slices"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/carryover"
	"zaentrum.io/zae/internal/operator/addon/resources"
)

// compareSecrets records in the newest revision whether each secret input with a new source has a new value. The API
// server cannot read Secrets, and stores every value that it is sent in a new one. An input whose Secrets are not cached
// yet is compared in a later reconcile. The history's sources must be up to date.
func compareSecrets(a *v1alpha1.ZaentrumAddon, history []v1alpha1.Installation, objects valuesObjects) {
	if len(history) < 2 || !history[0].Follows(&history[1]) {
		return
	}

	revision := &history[0]
	previous := secretInputs(history[1].ValuesFrom)
	current := secretInputs(revision.ValuesFrom)
	for _, path := range slices.Sorted(maps.Keys(current)) {
		source, existed := previous[path]
		compared := slices.Contains(revision.ChangedSecrets, path) || slices.Contains(revision.UnchangedSecrets, path)
		if !existed || compared || source == current[path] {
			continue
		}
		if carryover.SourceState(a, history[1], source) != "" { // the deployed value is lost
			continue
		}

		before, foundBefore := objects.value(source)
		after, foundAfter := objects.value(current[path])
		if !foundBefore || !foundAfter {
			continue
		}
		if before == after {
			revision.UnchangedSecrets = append(revision.UnchangedSecrets, path)
		} else {
			revision.ChangedSecrets = append(revision.ChangedSecrets, path)
		}
	}
}

// secretInputs returns the entry that sets each secret input, by path.
func secretInputs(sources []v1alpha1.ValuesSource) map[string]v1alpha1.ValuesSource {
	inputs := map[string]v1alpha1.ValuesSource{}
	for _, source := range sources {
		if source.IsSecretInput() {
			inputs[source.TargetPath] = source
		}
	}
	return inputs
}

// value returns what an entry of valuesFrom reads.
func (all valuesObjects) value(source v1alpha1.ValuesSource) (text string, found bool) {
	u := all[valuesObjectID{source.Kind, source.Name}]
	if u == nil {
		return "", false
	}
	return resources.DataValue(u, source.Key())
}
