package backup

import (
	"cmp"
	"context"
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

// withSecretAt is withSecretsOf for one secret input.
func (rec *record) withSecretAt(path []string, other *record) *record {
	out := *rec
	source, isSet := other.secretSource(path)
	out.Addon.Spec.ValuesFrom = slices.DeleteFunc(slices.Clone(rec.Addon.Spec.ValuesFrom), func(s v1alpha1.ValuesSource) bool {
		return s == source || (rec.isSecret(s) && s.TargetPath == values.JoinPath(path))
	})
	if !isSet {
		return &out
	}

	out.Addon.Spec.ValuesFrom = append(out.Addon.Spec.ValuesFrom, source)
	out.Secrets = slices.Clone(rec.Secrets)
	rotated := other.secret(source.Name)
	if s := out.secret(source.Name); s != nil { // its other keys return
		s.Data = maps.Collect(maps.All(s.Data))
		s.Data[source.Key()] = rotated.Data[source.Key()]
	} else {
		out.Secrets = append(out.Secrets, *rotated)
	}
	return &out
}
