package render

import (
	"fmt"
	"io"
	"log"
	"maps"
	"slices"
	"sync"

	helmchart "helm.sh/helm/v3/pkg/chart"
	"helm.sh/helm/v3/pkg/chartutil"

	layers "zaentrum.io/zae/internal/values"
)

// logMu serializes the changes of the standard logger.
var logMu sync.Mutex

// quietly runs one of Helm's functions for merging values, all of which print conflicting values to the standard logger.
func quietly(merge func()) {
	logMu.Lock()
	defer logMu.Unlock()
	defer log.SetOutput(log.Writer())
	log.SetOutput(io.Discard)
	merge()
}

// subchartTypeError reports subchart values that are not a map.
type subchartTypeError struct{ path string }

func (m *subchartTypeError) Error() string {
	return fmt.Sprintf("values: %s must be an object: it holds subchart values", m.path)
}

// coalesce returns a copy of values with the defaults of the chart and its subcharts. A null deletes the default. If keep
// is set, the null is preserved for a later pass instead.
//
// It has the results of Helm's CoalesceValues and MergeValues, which copy by reflection and take longer than the templates.
func coalesce(h *helmchart.Chart, values map[string]any, keep bool) (merged map[string]any, err error) {
	merged = layers.CloneTree(values)
	quietly(func() { err = coalesceInto(merged, h, "", keep) })
	return merged, err
}

// coalesceInto is coalesce in place. path is the chart's values prefix, ending in a dot.
func coalesceInto(values map[string]any, h *helmchart.Chart, path string, keep bool) error {
	addDefaults(values, h, keep)
	for _, sub := range h.Dependencies() {
		lower, isMap := mapOrEmpty(values, sub.Name())
		if !isMap {
			return &subchartTypeError{path + sub.Name()}
		}
		values[sub.Name()] = lower
		inheritGlobals(lower, values)
		if err := coalesceInto(lower, sub, path+sub.Name()+".", keep); err != nil {
			return err
		}
	}
	return nil
}

func addDefaults(values map[string]any, h *helmchart.Chart, keep bool) {
	for key, def := range layers.CloneTree(h.Values) {
		value, isSet := values[key]
		over, valueIsMap := value.(map[string]any)
		under, defaultIsMap := def.(map[string]any)
		areMaps := valueIsMap && defaultIsMap
		isSubchart := slices.ContainsFunc(h.Dependencies(), func(sub *helmchart.Chart) bool { return sub.Name() == key })
		switch {
		case !isSet:
			values[key] = def
		case value == nil && !keep:
			delete(values, key)
		case areMaps && (keep || isSubchart): // a null must also reach the subchart's own defaults
			chartutil.MergeTables(over, under)
		case areMaps:
			chartutil.CoalesceTables(over, under)
		}
	}
}

// inheritGlobals overrides a subchart's globals with its parent's, except where only one of them is a map.
func inheritGlobals(values, parent map[string]any) {
	own, ownIsMap := mapOrEmpty(values, chartutil.GlobalKey)
	inherited, inheritedIsMap := mapOrEmpty(parent, chartutil.GlobalKey)
	if !ownIsMap || !inheritedIsMap {
		return
	}
	for key, value := range inherited {
		current, isSet := own[key]
		over, valueIsMap := value.(map[string]any)
		under, currentIsMap := current.(map[string]any)
		if isSet && valueIsMap != currentIsMap {
			continue
		}
		if valueIsMap {
			value = chartutil.MergeTables(maps.Clone(over), under) // as in Helm, deeper maps stay shared
		}
		own[key] = value
	}
	values[chartutil.GlobalKey] = own
}

// mapOrEmpty returns the map under a key, or a new one if the key is missing.
func mapOrEmpty(tree map[string]any, key string) (m map[string]any, isMap bool) {
	value, found := tree[key]
	if !found {
		return map[string]any{}, true
	}
	m, isMap = value.(map[string]any)
	return m, isMap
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
			over, valueIsMap := v.(map[string]any)
			under, defaultIsMap := def.(map[string]any)
			if valueIsMap && defaultIsMap {
				markDeleted(over, under, false)
			}
		}
	}
}
