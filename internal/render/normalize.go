package render

import (
	"fmt"
	"math"
	"reflect"
	"slices"
	"strings"

	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/values"
)

// stringMaps are the maps in which the API server reads null as "".
var stringMaps = []string{
	"data", "stringData", "binaryData", "metadata.labels", "metadata.annotations",
	"spec.template.metadata.labels", "spec.template.metadata.annotations",
	"spec.selector.matchLabels", "spec.template.spec.nodeSelector",
}

// normalize rewrites constructs that helm install accepts into their equivalents for server-side apply, and returns
// warnings. It runs before the guardrails so that they check what is applied.
func normalize(o manifest.Object) (warnings Notes) {
	mapScalars(o.Tree, func(v any) any {
		// Helm sends JSON, in which 2.0 and 1e+06 become integers.
		if f, ok := v.(float64); ok && f == math.Trunc(f) && math.Abs(f) < 1<<53 {
			return int64(f)
		}
		return v
	})

	paths := stringMaps
	if o.ID().Kind == "Service" {
		paths = slices.Concat(paths, []string{"spec.selector"})
	}
	for _, path := range paths {
		m, _ := values.Lookup(o.Tree, path).(map[string]any)
		for key, v := range m {
			if v == nil {
				m[key] = ""
			}
		}
	}

	pod := asMap(values.Lookup(o.Tree, "spec.template.spec"))
	dedupe(pod, "hostAliases", "ip", func(first, next map[string]any, _ []any) bool {
		next["hostnames"] = slices.Concat(asList(first["hostnames"]), asList(next["hostnames"]))
		return true
	})

	for _, c := range slices.Concat(asList(pod["initContainers"]), asList(pod["containers"])) {
		dedupe(asMap(c), "ports", "containerPort", func(first, next map[string]any, _ []any) bool {
			return reflect.DeepEqual(first, next)
		})

		dedupe(asMap(c), "env", "name", func(first, _ map[string]any, following []any) bool {
			name, ok := first["name"].(string)
			if !ok || !inlineEnv(name, first, following) {
				return false
			}

			message := fmt.Sprintf("env %s is set more than once; the last value is used", shown(name))
			warnings = append(warnings, Note{Object: shown(o.ID().String()), Source: o.Source, Message: message})
			return true
		})
	}

	return slices.Compact(warnings)
}

// dedupe removes each entry of parent[field] whose key is repeated by a later entry, if drop returns true. drop
// receives the entry as first and its duplicate as next; following holds the entries after first, up to and including
// next. The guardrails refuse any duplicates that remain.
func dedupe(parent map[string]any, field, key string, drop func(first, next map[string]any, following []any) bool) {
	list := asList(parent[field])
	var kept []any
	for i, entry := range list {
		id := asMap(entry)[key]
		rest := list[i+1:]
		j := slices.IndexFunc(rest, func(e any) bool { return id != nil && reflect.DeepEqual(asMap(e)[key], id) })
		if j < 0 || !drop(asMap(entry), asMap(rest[j]), rest[:j+1]) {
			kept = append(kept, entry)
		}
	}
	if len(kept) < len(list) {
		parent[field] = kept
	}
}

// inlineEnv expands $(name) to env's value in the following entries, so that env can be dropped. It returns false if
// the value is referenced but known only at run time.
func inlineEnv(name string, env map[string]any, following []any) bool {
	value, _ := env["value"].(string)
	expand := strings.NewReplacer("$$", "$$", "$("+name+")", value)
	for _, e := range following {
		text, _ := asMap(e)["value"].(string)
		expanded := expand.Replace(text)
		if expanded == text {
			continue
		}
		if env["valueFrom"] != nil || strings.Contains(value, "$") {
			return false
		}
		asMap(e)["value"] = expanded
	}
	return true
}

func asMap(v any) map[string]any {
	m, _ := v.(map[string]any)
	return m
}

func asList(v any) []any {
	list, _ := v.([]any)
	return list
}
