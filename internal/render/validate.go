package render

import (
	"maps"
	"strings"

	helmchart "helm.sh/helm/v3/pkg/chart"

	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/base/lru"
	layers "zaentrum.io/zae/internal/values"
	"zaentrum.io/zae/internal/values/inputs"
)

// subchartSchemas caches compiled schemas by their text, because the schema of a wrapped chart can be large.
var subchartSchemas = lru.New[*inputs.Schema](2 * inputs.MaxSchemaBytes)

func parseCached(text []byte) (*inputs.Schema, error) {
	if schema, found := subchartSchemas.Get(string(text)); found {
		return schema, nil
	}
	schema, err := inputs.Parse(text)
	if err != nil {
		return nil, err
	}
	subchartSchemas.Put(string(text), schema, int64(len(text)))
	return schema, nil
}

// Validate checks values against the schemas of the chart and its enabled subcharts and returns sorted errors. As in
// Helm, it validates after subchart defaults and imports are merged.
func Validate(in Input, schema *inputs.Schema) layers.Errors {
	h := cloneChart(in.Chart.Helm())
	values := layers.CloneTree(in.Values)
	if err := prepareValues(h, values); err != nil {
		return layers.Errors{engineError(err, h, false)}
	}
	parse := parseCached
	if in.Legacy {
		parse = inputs.ParseDraft07
	}
	return append(schema.Validate(values), validateSubcharts(parse, h, values, h.Name()+"/", "")...).Sorted()
}

// validateSubchart validates one subchart's values. Helm adds an empty global to them, which the chart would not get if it
// were installed directly. A schema may forbid that key or rely on it, so the result with fewer errors counts.
func validateSubchart(schema *inputs.Schema, at string, tree map[string]any) layers.Errors {
	found := schema.ValidateAt(at, tree)
	global, isObject := tree["global"].(map[string]any)
	if len(found) == 0 || !isObject || len(global) > 0 {
		return found
	}
	tree = maps.Clone(tree)
	delete(tree, "global")
	if without := schema.ValidateAt(at, tree); len(without) < len(found) {
		return without
	}
	return found
}

// validateSubcharts validates the subcharts of h. at is the path of h's values, ending in a dot.
func validateSubcharts(parse func([]byte) (*inputs.Schema, error), h *helmchart.Chart, values map[string]any, prefix, at string) layers.Errors {
	var found layers.Errors
	for _, sub := range h.Dependencies() {
		tree, ok := values[sub.Name()].(map[string]any)
		if !ok {
			continue // coalesce has already rejected other types
		}
		schema, err := parse(sub.Schema)
		if err != nil {
			found = append(found, layers.Error{Message: display.Name(strings.TrimPrefix(sub.ChartFullPath(), prefix)) + "/" + err.Error()})
		}
		found = append(found, validateSubchart(schema, at+sub.Name(), tree)...)
		found = append(found, validateSubcharts(parse, sub, tree, prefix, at+sub.Name()+".")...)
	}
	return found
}
