package render

import (
	"errors"
	"fmt"
	"maps"
	"path"
	"slices"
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
		return layers.Errors{engineError(err, h, Input{})}
	}
	return append(schema.Validate(values), validateSubcharts(in, h, values, "")...).Sorted()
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
func validateSubcharts(in Input, h *helmchart.Chart, values map[string]any, at string) layers.Errors {
	var found layers.Errors
	for _, sub := range h.Dependencies() {
		tree, ok := values[sub.Name()].(map[string]any)
		if !ok {
			continue // coalesce has already rejected other types
		}
		schema, err := subchartSchema(in, sub, at+sub.Name())
		if err != nil {
			found = append(found, layers.Error{Message: err.Error()})
		}
		found = append(found, validateSubchart(schema, at+sub.Name(), tree)...)
		found = append(found, validateSubcharts(in, sub, tree, at+sub.Name()+".")...)
	}
	return found
}

// subchartSchema returns the schema for a subchart's values at the given path, or nil if it is skipped.
func subchartSchema(in Input, sub *helmchart.Chart, at string) (*inputs.Schema, error) {
	parse := parseCached
	if in.Legacy {
		parse = inputs.ParseDraft07
	}
	schema, err := parse(sub.Schema)
	if err == nil {
		return schema, nil
	}

	dir := display.Name(strings.TrimPrefix(sub.ChartFullPath(), sub.Root().Name()+"/"))
	err = fmt.Errorf("%s/%w", dir, err)
	if in.OnSkippedSchema == nil || !errors.Is(err, inputs.ErrUnsupported) {
		return nil, err
	}
	if mayDeclareSecrets(sub) {
		return nil, fmt.Errorf("%w; the schema cannot be skipped, because it may declare secret inputs", err)
	}

	in.OnSkippedSchema(Note{
		Source:        dir + "/values.schema.json",
		Message:       fmt.Sprintf("%s, so the values under %s are not validated against it", err, display.Name(at)),
		SkippedSchema: true,
	})
	return nil, nil
}

// mayDeclareSecrets checks a chart's schema, and the JSON files in the chart that it could refer to.
func mayDeclareSecrets(h *helmchart.Chart) bool {
	if inputs.MayDeclareSecrets(h.Schema) {
		return true
	}
	return slices.ContainsFunc(h.Files, func(f *helmchart.File) bool {
		return path.Ext(f.Name) == ".json" && inputs.MayDeclareSecrets(f.Data)
	})
}
