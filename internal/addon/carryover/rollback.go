package carryover

import (
	"slices"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
)

// Secrets selects where a rollback takes the Secrets in valuesFrom from: secret inputs, bindings and documents.
type Secrets int

// The sources of a rollback's Secrets.
const (
	RevisionSecrets Secrets = iota
	CurrentSecrets
)

// RestoredSpec returns the spec that comes closest to a revision, pinned to its archive, and a note for each part of the
// revision that it does not restore. Values that are not loaded count as not recorded.
func RestoredSpec(
	a *v1alpha1.ZaentrumAddon,
	revision v1alpha1.Installation,
	secrets Secrets,
) (spec v1alpha1.ZaentrumAddonSpec, notes []string) {
	spec = *a.Spec.DeepCopy()
	spec.Chart = v1alpha1.ChartSource(revision.Chart)
	if !revision.ValuesLeftOut {
		spec.Values = revision.Values
	} else if !revision.HasValues(a.Spec.Values) {
		notes = append(notes, "the revision's plain values were not recorded; keeping the current values")
	}
	if secrets == CurrentSecrets {
		revision.ValuesFrom = configMapsOf(revision.ValuesFrom)
	}
	from, sourceNotes := restoredSources(a, revision)
	if secrets == CurrentSecrets {
		from = withCurrentSecrets(from, a.Spec.ValuesFrom)
	}
	spec.ValuesFrom = from
	return spec, append(notes, sourceNotes...)
}

func isSecret(source v1alpha1.ValuesSource) bool { return source.Kind == v1alpha1.ValuesFromSecret }

func configMapsOf(sources []v1alpha1.ValuesSource) []v1alpha1.ValuesSource {
	return slices.DeleteFunc(slices.Clone(sources), isSecret)
}

func secretsOf(sources []v1alpha1.ValuesSource) []v1alpha1.ValuesSource {
	return slices.DeleteFunc(slices.Clone(sources), func(source v1alpha1.ValuesSource) bool { return !isSecret(source) })
}

// withCurrentSecrets combines the restored ConfigMaps with the current Secrets. If the ConfigMaps change, the Secrets come
// last, so that none of them is overridden.
func withCurrentSecrets(restored, current []v1alpha1.ValuesSource) []v1alpha1.ValuesSource {
	restored = configMapsOf(restored)
	if slices.Equal(restored, configMapsOf(current)) {
		return slices.Clone(current)
	}
	return append(restored, secretsOf(current)...)
}

// HasNewerSecrets reports whether a revision's Secrets were first deployed after the current ones. That is so if a rollback
// has restored the current ones.
func HasNewerSecrets(a *v1alpha1.ZaentrumAddon, revision v1alpha1.Installation) bool {
	history := a.Status.History
	if len(history) == 0 || !SameSecrets(history[0].ValuesFrom, a.Spec.ValuesFrom) {
		return false
	}
	return secretsOrigin(history, revision) > secretsOrigin(history, history[0])
}

// secretsOrigin returns the number of the revision that introduced a revision's Secrets.
func secretsOrigin(history []v1alpha1.Installation, revision v1alpha1.Installation) int64 {
	for _, older := range history {
		isParent := older.Revision == revision.Revision-1 || older.Revision == revision.RollbackTo
		if isParent && SameSecrets(older.ValuesFrom, revision.ValuesFrom) {
			revision = older
		}
	}
	return revision.Revision
}

// SameSecrets reports whether two lists of sources have the same Secrets.
func SameSecrets(a, b []v1alpha1.ValuesSource) bool { return slices.Equal(secretsOf(a), secretsOf(b)) }

// SourceName returns KIND/NAME of an entry's object.
func SourceName(entry v1alpha1.ValuesSource) string { return string(entry.Kind) + "/" + entry.Name }

// restoredSources returns a revision's valuesFrom. An entry whose object was deleted is replaced by what the spec has in
// its place, because falling back to the chart's defaults is more likely to do harm.
func restoredSources(a *v1alpha1.ZaentrumAddon, revision v1alpha1.Installation) (from []v1alpha1.ValuesSource, notes []string) {
	note := func(text string) {
		if !slices.Contains(notes, text) {
			notes = append(notes, text)
		}
	}

	for _, entry := range revision.ValuesFrom {
		what := SourceName(entry)
		if entry.IsSecretInput() {
			what = "the revision's Secret for " + entry.TargetPath
		}

		state := SourceState(a, revision, entry)
		if state == v1alpha1.SourceChanged {
			note(what + " was modified after the revision was deployed; using its current content")
		}
		if state != v1alpha1.SourceDeleted {
			from = append(from, entry)
			continue
		}

		replaced := false
		for _, current := range a.Spec.ValuesFrom {
			if current.TargetPath == entry.TargetPath && !slices.Contains(revision.ValuesFrom, current) {
				replaced = true
				if !slices.Contains(from, current) {
					from = append(from, current)
				}
			}
		}

		switch {
		case replaced && entry.TargetPath == "":
			note(what + " no longer exists; keeping the current values documents")
		case replaced:
			note(what + " no longer exists; keeping the current value")
		case entry.IsSecretInput():
			note(what + " no longer exists; set it again if it is required")
		default:
			note(what + " no longer exists; its values are not restored")
		}
	}

	return from, notes
}

// SourceState reports what happened to the object behind one of a revision's entries. The operator tracks that, because
// the API cannot read Secrets.
func SourceState(a *v1alpha1.ZaentrumAddon, revision v1alpha1.Installation, entry v1alpha1.ValuesSource) v1alpha1.SourceState {
	if _, bound := servicesv1.BindingOf(a.Name, entry); bound {
		return "" // a binding Secret is recreated on demand, and must have the service's current credentials
	}
	for _, source := range revision.Sources {
		if source.Kind == entry.Kind && source.Name == entry.Name {
			return source.State
		}
	}
	// The revision was recorded by an earlier release.
	listed := slices.ContainsFunc(a.Status.ValuesSecrets, func(s v1alpha1.ValuesSecret) bool { return s.Name == entry.Name })
	isRequiredSecret := entry.Kind == v1alpha1.ValuesFromSecret && !entry.Optional
	exists := listed || slices.Contains(a.Spec.ValuesFrom, entry)
	if isRequiredSecret && !exists {
		return v1alpha1.SourceDeleted
	}
	return ""
}
