package render

import (
	"fmt"
	"io"
	"log"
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
func coalesce(h *helmchart.Chart, values map[string]any, keep bool) (merged map[string]any, err error) {
	if !keep && len(h.Dependencies()) == 0 {
		return coalesceLeaf(layers.CloneTree(values), layers.CloneTree(h.Values)), nil
	}
	merge := chartutil.CoalesceValues
	if keep {
		merge = chartutil.MergeValues
	}
	quietly(func() { merged, err = merge(h, values) })
	if err != nil { // Helm's error quotes the value
		return nil, &subchartTypeError{mistypedSubchart(h, merged)}
	}
	return merged, nil
}

// coalesceLeaf is coalesce, in place, for a chart without subcharts. It avoids Helm's slow copy by reflection.
func coalesceLeaf(values, defaults map[string]any) map[string]any {
	for key, v := range values {
		if _, found := defaults[key]; found && v == nil { // at the top level, a null also deletes a null default
			delete(values, key)
			delete(defaults, key)
		}
	}
	quietly(func() { chartutil.CoalesceTables(values, defaults) })
	return values
}

// mistypedSubchart returns the path of the first subchart whose values are not a map, or "".
func mistypedSubchart(h *helmchart.Chart, values map[string]any) string {
	for _, sub := range h.Dependencies() {
		lower, ok := values[sub.Name()].(map[string]any)
		if !ok {
			return sub.Name()
		}
		if path := mistypedSubchart(sub, lower); path != "" {
			return sub.Name() + "." + path
		}
	}
	return ""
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
