package worker

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/kube/manifest"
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

// leaks reports the first field of each object that contains a secret outside a Secret's data.
func leaks(set manifest.Set, secrets map[string]string) []string {
	var out []string
	for _, path := range slices.Sorted(maps.Keys(secrets)) {
		secret := secrets[path]
		if len(secret) < minLeak {
			continue
		}
		for _, o := range set {
			if field, found := findSecret(o.Tree, "", secret, o.ID().Kind == "Secret"); found {
				out = append(out, fmt.Sprintf("%s: secret input %s is exposed outside a Secret's data (%s)", o.ID(), path, field))
			}
		}
	}
	return display.LimitLines(out, maxListed)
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
