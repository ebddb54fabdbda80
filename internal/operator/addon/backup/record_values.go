package backup

import (
	"encoding/json"
	"reflect"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/carryover"
	"zaentrum.io/zae/internal/values"
)

// This file reads the values of a record. What cannot be decoded counts as unset; the plan of its spec reports that.

// plainValues decodes spec.values.
func (rec *record) plainValues() map[string]any {
	if rec.Addon.Spec.Values == nil {
		return map[string]any{}
	}
	decoded, _ := values.DecodeJSON(rec.Addon.Spec.Values.Raw)
	tree, _ := decoded.(map[string]any)
	return values.CloneTree(tree)
}

// secret returns nil if the record does not have it.
func (rec *record) secret(name string) *corev1.Secret {
	i := slices.IndexFunc(rec.Secrets, func(s corev1.Secret) bool { return s.Name == name })
	if i < 0 {
		return nil
	}
	return &rec.Secrets[i]
}

// generatedSecrets returns the Secret with the generated values, if the record has it.
func (rec *record) generatedSecrets() []corev1.Secret {
	if s := rec.secret(v1alpha1.GeneratedSecretName(rec.Addon.Name)); s != nil {
		return []corev1.Secret{*s}
	}
	return nil
}

func (rec *record) isBinding(source v1alpha1.ValuesSource) bool {
	_, bound := servicesv1.BindingOf(rec.Addon.Name, source)
	return bound
}

// isSecret reports whether an entry of valuesFrom reads a Secret other than a binding.
func (rec *record) isSecret(source v1alpha1.ValuesSource) bool {
	return source.Kind == v1alpha1.ValuesFromSecret && !rec.isBinding(source)
}

// binds reports whether a binding sets a path.
func (rec *record) binds(path string) bool {
	return slices.ContainsFunc(rec.Addon.Spec.ValuesFrom, func(s v1alpha1.ValuesSource) bool { return rec.isBinding(s) && s.TargetPath == path })
}

// read returns the content of an entry of valuesFrom. That of a binding is the service's name.
func (rec *record) read(source v1alpha1.ValuesSource) (text string, found bool) {
	if binding, bound := servicesv1.BindingOf(rec.Addon.Name, source); bound {
		return binding.Source(), true
	}
	if s := rec.secret(source.Name); s != nil && source.Kind == v1alpha1.ValuesFromSecret {
		data, found := s.Data[source.Key()]
		return string(data), found
	}
	for _, c := range rec.ConfigMaps {
		if c.Name != source.Name || source.Kind != v1alpha1.ValuesFromConfigMap {
			continue
		}
		if data, found := c.BinaryData[source.Key()]; found {
			return string(data), true
		}
		text, found = c.Data[source.Key()]
	}
	return text, found
}

// valuesOf returns the values that an entry of valuesFrom sets.
func (rec *record) valuesOf(source v1alpha1.ValuesSource) map[string]any {
	text, found := rec.read(source)
	if !found {
		return nil
	}
	if source.TargetPath == "" {
		document, _ := values.Decode([]byte(text))
		return document
	}
	tree := map[string]any{}
	if path, err := values.ParsePath(source.TargetPath); err == nil {
		values.Set(tree, path, text)
	}
	return tree
}

// splitValues returns the record's secret inputs, and its other values. inline has the paths of the secret inputs that
// spec.values may hold.
func (rec *record) splitValues(inline [][]string) (secret, plain map[string]any) {
	secret = map[string]any{}
	plain = rec.plainValues()
	for _, path := range inline {
		if value, found := values.Get(plain, path); found {
			values.Set(secret, path, value)
			values.Delete(plain, path)
		}
	}
	for _, source := range rec.Addon.Spec.ValuesFrom {
		if rec.isSecret(source) {
			values.Overlay(secret, rec.valuesOf(source))
		} else {
			values.Overlay(plain, rec.valuesOf(source))
		}
	}
	return secret, plain
}

// secretSource returns the entry of valuesFrom that sets the secret at a path.
func (rec *record) secretSource(path []string) (_ v1alpha1.ValuesSource, found bool) {
	for _, source := range slices.Backward(rec.Addon.Spec.ValuesFrom) {
		if _, sets := values.Get(rec.valuesOf(source), path); sets && rec.isSecret(source) {
			return source, true
		}
	}
	return v1alpha1.ValuesSource{}, false
}

// secretName names the secret at a path. The keys in a Secret's values document may be secret too, so that is named as a whole.
func (rec *record) secretName(path []string) string {
	source, found := rec.secretSource(path)
	if !found {
		return values.JoinPath(path)
	}
	if source.TargetPath == "" {
		return "values in " + carryover.SourceName(source)
	}
	return source.TargetPath
}

// withSecretsOf returns a copy of the record with the secret inputs of another. Its generated values and its bindings stay,
// because they belong to its data.
func (rec *record) withSecretsOf(other *record, inline [][]string) (*record, error) {
	out := *rec
	generated := v1alpha1.GeneratedSecretName(rec.Addon.Name)
	otherInputs := slices.DeleteFunc(slices.Clone(other.Secrets), func(s corev1.Secret) bool { return s.Name == generated })
	out.Secrets = slices.Concat(otherInputs, rec.generatedSecrets())
	out.Addon.Spec.ValuesFrom = rec.sourcesWithSecretsOf(other)
	if len(inline) == 0 {
		return &out, nil
	}

	tree := rec.plainValues()
	otherTree := other.plainValues()
	for _, path := range inline {
		values.Delete(tree, path)
		if value, found := values.Get(otherTree, path); found {
			values.Set(tree, path, value)
		}
	}
	raw, err := json.Marshal(tree)
	if err != nil {
		return nil, err
	}
	out.Addon.Spec.Values = &runtime.RawExtension{Raw: raw}
	return &out, nil
}

// sourcesWithSecretsOf returns the valuesFrom for withSecretsOf.
func (rec *record) sourcesWithSecretsOf(other *record) []v1alpha1.ValuesSource {
	own := rec.Addon.Spec.ValuesFrom
	others := other.Addon.Spec.ValuesFrom
	sources := slices.DeleteFunc(slices.Clone(own), rec.isSecret)
	for _, source := range others {
		// A binding that has replaced a secret input is kept like a new value of it.
		replacesSecret := other.isBinding(source) && slices.ContainsFunc(own, func(s v1alpha1.ValuesSource) bool {
			return rec.isSecret(s) && s.TargetPath == source.TargetPath
		})
		if (other.isSecret(source) || replacesSecret) && !rec.binds(source.TargetPath) {
			sources = append(sources, source)
		}
	}

	isNew := func(s v1alpha1.ValuesSource) bool { return !slices.Contains(others, s) }
	if len(sources) == len(others) && !slices.ContainsFunc(sources, isNew) { // their order then stays too
		return slices.Clone(others)
	}
	return sources
}

// changedPaths returns the sorted paths of the values that only one tree has, or that differ. Empty objects do not count.
func changedPaths(a, b map[string]any) [][]string {
	var changed [][]string
	for _, pair := range [][2]map[string]any{{a, b}, {b, a}} {
		for _, path := range values.LeafPaths(pair[0]) {
			value, _ := values.Get(pair[0], path)
			other, found := values.Get(pair[1], path)
			_, isEmptyObject := value.(map[string]any)
			if !isEmptyObject && (!found || !reflect.DeepEqual(value, other)) {
				changed = append(changed, path)
			}
		}
	}
	slices.SortFunc(changed, slices.Compare)
	return slices.CompactFunc(changed, slices.Equal)
}
