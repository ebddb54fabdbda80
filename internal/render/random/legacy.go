package random

import (
	"slices"
	"strings"
)

// isLegacy reports whether zae 0.7 stored a result. It has no place, but a site, and the last word before it as its label.
func (r *result) isLegacy() bool { return r.Path == "" }

// legacyCandidates pairs the calls of a field with results that have no place yet. With unchanged inputs, site, label
// and order reproduce what is deployed. Otherwise a key must already be deployed in the setting.
func (k *Keeper) legacyCandidates(t *trace, field Field) (found []candidate) {
	all := k.entries[field].Results
	if !slices.ContainsFunc(all, (*result).isLegacy) {
		return nil
	}

	migrated := slices.ContainsFunc(all, func(r *result) bool { return !r.isLegacy() })
	live := parse(k.State.Live[field], nil)
	mayHaveMoved := !k.State.SameInputs && slices.ContainsFunc(all, func(r *result) bool { return r.isIn(k.State.Live[field]) })
	tokens := tokensOf(t.first.fields[field])
	for _, u := range t.uses[field] {
		results := slices.DeleteFunc(slices.Clone(all), func(r *result) bool { return r.Function != u.Function })
		if migrated { // what remains is for a rollback, if its label is unique
			results = slices.DeleteFunc(results, func(r *result) bool { return r.Label != u.Label })
			if len(results) == 1 && results[0].isLegacy() {
				found = append(found, candidate{u.ID, results[0], earlierRevision})
			}
			continue
		}

		if mayHaveMoved {
			results = slices.DeleteFunc(results, func(r *result) bool { return len(r.Output) > 0 && !live.has(u.setting, string(r.Output)) })
		}
		if slices.ContainsFunc(results, func(r *result) bool { return r.Site == u.ID.Site }) {
			results = slices.DeleteFunc(results, func(r *result) bool { return r.Site != u.ID.Site })
		}

		for _, stored := range withNearestLabel(results, tokens[:min(u.token+1, len(tokens))]) {
			found = append(found, candidate{u.ID, stored, notMigrated})
		}
	}

	return found
}

// withNearestLabel returns the results whose label comes last in tokens, or all if tokens has no label.
func withNearestLabel(results []*result, tokens []string) []*result {
	for _, word := range slices.Backward(wordPattern().FindAllString(strings.Join(tokens, " "), -1)) {
		if slices.ContainsFunc(results, func(r *result) bool { return r.Label == word }) {
			return slices.DeleteFunc(results, func(r *result) bool { return r.Label != word })
		}
	}
	return results
}
