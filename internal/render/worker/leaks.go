package worker

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/render/random"
	"zaentrum.io/zae/internal/values"
)

// minLeak is the shortest secret to search for; shorter ones match by accident.
const minLeak = 8

// credentials returns the values that belong only in a Secret, by path: those that the schema declares as secret, and
// those that were read from a Secret.
func (l *loaded) credentials(j Job, merged map[string]any) map[string]string {
	found := l.secretsIn(j, merged)
	for _, in := range l.schema.Inputs() {
		fromSecret := slices.ContainsFunc(j.From, func(f values.From) bool { return f.Secret && f.TargetPath == in.Path })
		if !in.Secret && !fromSecret { // a generated identifier
			delete(found, in.Path)
		}
	}
	for _, f := range j.From {
		if in, _ := l.schema.Input(f.TargetPath); f.Identifier && !in.Secret {
			delete(found, f.TargetPath)
		}
	}
	byPath := slices.Collect(maps.Values(found))
	for location, secret := range l.documentSecrets(j) {
		if !slices.Contains(byPath, secret) {
			found[location] = secret
		}
	}
	return found
}

// findLeaks reports the first field of each object that has a secret input, or the random key of a Secret, outside a
// Secret's data.
func (r *Result) findLeaks(inputs map[string]string, keys map[string]random.Field) {
	for _, path := range slices.Sorted(maps.Keys(inputs)) {
		if found := leaksOf(r.Objects, "secret input "+path, inputs[path]); len(found) > 0 {
			r.Leaks = append(r.Leaks, found...)
			r.LeakedInputs = append(r.LeakedInputs, path)
		}
	}
	var ofKeys []string
	for key, field := range keys {
		if slices.ContainsFunc(r.Random.Derived, func(text string) bool { return strings.Contains(text, key) }) {
			ofKeys = append(ofKeys, leaksOf(r.Objects, "the random key of "+field.String(), key)...)
		}
	}
	slices.Sort(ofKeys)
	r.Leaks = display.LimitLines(append(r.Leaks, slices.Compact(ofKeys)...), maxListed)
}

func leaksOf(set manifest.Set, name, secret string) (leaks []string) {
	if len(secret) < minLeak {
		return nil
	}
	for _, o := range set {
		if field, found := findSecret(o.Tree, "", secret, o.ID().Kind == "Secret"); found {
			leaks = append(leaks, fmt.Sprintf("%s: %s is exposed outside a Secret's data (%s)", o.ID(), name, field))
		}
	}
	return leaks
}

// findSecret returns the first path whose key or value contains secret.
func findSecret(v any, at, secret string, isSecret bool) (string, bool) {
	switch v := v.(type) {
	case string:
		return at, strings.Contains(v, secret)
	case []any:
		for i, item := range v {
			if field, found := findSecret(item, fmt.Sprintf("%s[%d]", at, i), secret, false); found {
				return field, true
			}
		}
	case map[string]any:
		for _, key := range slices.Sorted(maps.Keys(v)) {
			if isSecret && (key == "data" || key == "stringData") {
				continue
			}
			if strings.Contains(key, secret) {
				return at, true
			}
			path := strings.TrimPrefix(at+"."+key, ".")
			if field, found := findSecret(v[key], path, secret, false); found {
				return field, true
			}
		}
	}
	return "", false
}
