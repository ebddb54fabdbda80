package render

import (
	"fmt"
	"maps"
	"slices"

	helmchart "helm.sh/helm/v3/pkg/chart"

	layers "zaentrum.io/zae/internal/values"
)

// This file reimplements Helm's value coalescing, because every exported Helm function for it prints conflicting values
// to the global logger. A differential test checks that both implementations agree.

// globalKey holds the values that every subchart sees.
const globalKey = "global"

// subchartTypeError reports subchart values that are not a map.
type subchartTypeError struct{ path string }

func (m *subchartTypeError) Error() string {
	return fmt.Sprintf("values: %s must be an object: it holds subchart values", m.path)
}

// coalesce fills values in place with the defaults of the chart and its subcharts. A null deletes the default. If keep
// is set, the null is preserved for a later pass instead. at is the path prefix for errors.
func coalesce(h *helmchart.Chart, values map[string]any, keep bool, at string) error {
	applyDefaults(h, values, keep)
	for _, sub := range h.Dependencies() {
		key := sub.Name()
		if _, ok := values[key]; !ok {
			values[key] = map[string]any{}
		}
		lower, ok := values[key].(map[string]any)
		if !ok {
			return &subchartTypeError{at + key}
		}
		mergeGlobals(values, lower)
		if err := coalesce(sub, lower, keep, at+key+"."); err != nil {
			return err
		}
	}
	return nil
}

// applyDefaults fills values with one chart's defaults.
func applyDefaults(h *helmchart.Chart, values map[string]any, keep bool) {
	for key, def := range layers.CloneTree(h.Values) {
		override, exists := values[key]
		switch {
		case !exists:
			values[key] = def
		case override == nil:
			if !keep {
				delete(values, key)
			}
		default:
			over, ok1 := override.(map[string]any)
			under, ok2 := def.(map[string]any)
			if ok1 && ok2 {
				// Keep nulls so that they can delete the subchart's own defaults.
				mergeTables(over, under, keep || hasSubchart(h, key))
			}
		}
	}
}

func hasSubchart(h *helmchart.Chart, name string) bool {
	return slices.ContainsFunc(h.Dependencies(), func(sub *helmchart.Chart) bool { return sub.Name() == name })
}

// mergeTables merges the map "under" into the map "over", whose values take precedence. As in Helm, nulls in "over" are
// also written to "under".
func mergeTables(over, under map[string]any, keep bool) {
	for key, v := range over {
		if v != nil {
			continue
		}
		if under[key] != nil && !keep {
			delete(over, key)
			delete(under, key)
		} else {
			under[key] = nil
		}
	}
	for key, def := range under {
		override, exists := over[key]
		if !exists {
			over[key] = def
			continue
		}
		o, ok1 := override.(map[string]any)
		u, ok2 := def.(map[string]any)
		if ok1 && ok2 {
			mergeTables(o, u, keep)
		}
	}
}

// mergeGlobals merges a parent's globals over a subchart's.
func mergeGlobals(upper, lower map[string]any) {
	from, ok := table(upper, globalKey)
	if !ok {
		return
	}
	to, ok := table(lower, globalKey)
	if !ok {
		return
	}
	for key, v := range from {
		inherited, isTable := v.(map[string]any)
		own, exists := to[key]
		ownTable, ownIsTable := own.(map[string]any)
		switch {
		case isTable && !exists:
			to[key] = maps.Clone(inherited)
		case isTable && ownIsTable:
			// Helm copies only the first level, so the subchart's deeper keys are visible to the parent.
			merged := maps.Clone(inherited)
			mergeTables(merged, ownTable, true)
			to[key] = merged
		case isTable || ownIsTable:
			// On a type conflict the subchart keeps its value.
		default:
			to[key] = v
		}
	}
	lower[globalKey] = to
}

// table returns the map at key, an empty map if the key is missing, or false for another type.
func table(m map[string]any, key string) (map[string]any, bool) {
	v, exists := m[key]
	if !exists {
		return map[string]any{}, true
	}
	t, ok := v.(map[string]any)
	return t, ok
}

// markDeleted prepares already merged values for coalescing. It sets deleted defaults to null so that coalescing does
// not restore them. It also removes top-level nulls that came from the defaults, so that coalescing copies them back
// instead of treating them as deletions.
func markDeleted(values, defaults map[string]any, top bool) {
	for key, def := range defaults {
		v, exists := values[key]
		switch {
		case !exists:
			values[key] = nil
		case v == nil && def == nil && top:
			delete(values, key)
		default:
			over, ok1 := v.(map[string]any)
			under, ok2 := def.(map[string]any)
			if ok1 && ok2 {
				markDeleted(over, under, false)
			}
		}
	}
}
