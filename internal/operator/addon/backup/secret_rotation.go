package backup

import (
	"cmp"
	"context"
	"encoding/json"
	"maps"
	"slices"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/values"
)

// keepRotated returns the record with which a failed restore returns to the previous state. A secret input that now has neither
// its previous value nor the one in the restored backup was rotated meanwhile, and stays. restored may be nil.
func (r valuesComparer) keepRotated(ctx context.Context, previous, restored *record) (*record, error) {
	if !r.installed() {
		return previous, nil
	}
	current, err := r.currentValues(ctx, previous)
	if isFailure(err) { // the way back must not depend on it
		return previous, nil
	}
	if err != nil {
		return nil, err
	}

	previousSecrets, _ := previous.splitValues(nil)
	restoredSecrets, _ := cmp.Or(restored, previous).splitValues(nil)
	currentSecrets, _ := current.splitValues(nil)
	notRestored := changedPaths(restoredSecrets, currentSecrets)

	out := previous
	for _, path := range changedPaths(previousSecrets, currentSecrets) {
		rotated := slices.ContainsFunc(notRestored, func(other []string) bool { return slices.Equal(other, path) })
		bound := previous.binds(values.JoinPath(path)) || current.binds(values.JoinPath(path))
		if rotated && !bound {
			out = out.withSecretAt(path, current)
		}
	}
	return out, nil
}

// withSecretAt returns a copy of the record with one secret input of another, from the same source.
func (rec *record) withSecretAt(path []string, other *record) *record {
	out := *rec
	source, isSet := other.secretSource(path)
	out.Addon.Spec.ValuesFrom = slices.DeleteFunc(slices.Clone(rec.Addon.Spec.ValuesFrom), func(s v1alpha1.ValuesSource) bool {
		return s != source && rec.isSecret(s) && s.TargetPath == values.JoinPath(path)
	})
	if !isSet {
		return &out
	}

	content, _ := other.read(source)
	if source.TargetPath == "" {
		content = rec.documentWith(source, path, other)
	}
	out.Secrets = slices.Clone(rec.Secrets)
	if out.secret(source.Name) == nil {
		out.Secrets = append(out.Secrets, *other.secret(source.Name))
	}
	s := out.secret(source.Name)
	s.Data = maps.Collect(maps.All(s.Data)) // its other keys return
	s.Data[source.Key()] = []byte(content)

	if winner, _ := out.secretSource(path); winner != source {
		others := slices.DeleteFunc(out.Addon.Spec.ValuesFrom, func(s v1alpha1.ValuesSource) bool { return s == source })
		out.Addon.Spec.ValuesFrom = slices.Concat(others, []v1alpha1.ValuesSource{source})
	}
	return &out
}

// documentWith returns the record's values document with one value of another record's. The other values in that one may be
// those that the restore brought back.
func (rec *record) documentWith(source v1alpha1.ValuesSource, path []string, other *record) string {
	document := values.CloneTree(rec.valuesOf(source))
	value, _ := values.Get(other.valuesOf(source), path)
	values.Set(document, path, value)
	text, _ := json.Marshal(document) // decoded values
	return string(text)
}
