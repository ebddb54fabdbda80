package worker

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/values"
	"zaentrum.io/zae/internal/values/inputs"
)

// minLeak is the shortest secret to search for; shorter ones match by accident.
const minLeak = 8

// leaks reports the first field of each object that contains a secret input outside a Secret's data.
func leaks(set manifest.Set, in []inputs.Input, merged map[string]any) []string {
	var out []string
	for _, input := range in {
		if !input.Secret || input.Unaddressable {
			continue
		}
		v, _ := values.Get(merged, strings.Split(input.Path, "."))
		secret, _ := v.(string)
		if len(secret) < minLeak {
			continue
		}
		for _, o := range set {
			if field, found := findSecret(o.Tree, "", secret, o.ID().Kind == "Secret"); found {
				out = append(out, fmt.Sprintf("%s: secret input %s is exposed outside a Secret's data (%s)", o.ID(), input.Path, field))
			}
		}
	}
	return out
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
