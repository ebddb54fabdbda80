package addons

import (
	"encoding/json"
	"maps"
	"slices"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/portal/cluster"
	"zaentrum.io/zae/internal/portal/httpx"
	schema "zaentrum.io/zae/internal/values/inputs"
)

// chartInputs returns the planned chart's inputs and groups, or nil without a usable schema. The schema is untrusted,
// so it is only described here and never evaluated.
func chartInputs(plan *v1alpha1.Plan) ([]apitype.Input, []schema.Group) {
	described := planSchema(plan)
	if described == nil {
		return nil, nil
	}
	list := described.Inputs()
	planned := described.AlignStates(plan.Inputs)
	out := make([]apitype.Input, len(list))
	for i, in := range list {
		value, _ := cluster.JSONTree(json.RawMessage(planned[i].ChartValue)) // nil if the plan has none
		out[i] = apitype.Input{Input: in, Order: i, State: planned[i].State, ChartValue: value}
	}
	return out, described.Groups()
}

// DefaultInputs returns the inputs of a chart that is not installed, with the states that they have without any values.
func DefaultInputs(summary *chart.Summary) []apitype.Input {
	plan := &v1alpha1.Plan{ValuesSchema: string(summary.Schema)}
	plan.Inputs = planSchema(plan).States(summary.Defaults, func([]string) (any, bool) { return nil, false })
	list, _ := chartInputs(plan)
	return nonNil(list)
}

// planSchema returns the planned chart's schema, or nil if it is missing or invalid.
func planSchema(plan *v1alpha1.Plan) *schema.Schema {
	if plan == nil || plan.ValuesSchema == "" {
		return nil
	}
	s, err := schema.Describe([]byte(plan.ValuesSchema))
	if err != nil {
		return nil
	}
	return s
}

// rejectPlainSecrets rejects plain values at paths that the current plan's schema marks as secret. It skips requests
// for a different chart, and unchanged values, which the operator already reports in every plan.
func rejectPlainSecrets(a *v1alpha1.ZaentrumAddon, ref string, tree map[string]any) error {
	if ref != a.Spec.Chart.Ref || a.Status.ObservedGeneration < a.Generation {
		return nil
	}
	s := planSchema(a.Status.Plan)
	found := s.PlainSecretValues(tree)
	if len(found) == 0 {
		return nil
	}
	existing := s.PlainSecretValues(cluster.Values(a))
	for _, path := range slices.Sorted(maps.Keys(found)) {
		if old, exists := existing[path]; exists && jsonEqual(old, found[path]) {
			continue
		}
		rejection := httpx.Invalid("values: %s is a secret and cannot be set as a plain value", path)
		if in, known := s.Input(path); !known || in.Unaddressable {
			return rejection.WithHint("remove it from values; the chart declares it at a path that cannot be set as a secret input")
		}
		return rejection.WithHint("move it to secretValues, or reference one of the addon's Secrets in secretRefs")
	}
	return nil
}

func jsonEqual(a, b any) bool {
	encodedA, err := json.Marshal(a)
	if err != nil {
		return false
	}
	encodedB, err := json.Marshal(b)
	if err != nil {
		return false
	}
	return string(encodedA) == string(encodedB)
}
