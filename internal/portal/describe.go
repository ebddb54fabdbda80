package portal

import (
	"encoding/json"
	"maps"
	"slices"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	schema "zaentrum.io/zae/internal/inputs"
)

// chartInputs are what the planned chart asks for, with the plan's word on where each value comes from and what the chart
// has itself, and the groups that they are in; nil when the plan has no schema that can be read. The schema is a chart's and may be made to harm:
// it is only described.
func chartInputs(plan *v1alpha1.Plan) ([]apitype.Input, []schema.Group) {
	described := describe(plan)
	if described == nil {
		return nil, nil
	}
	list := described.Inputs()
	told := described.Told(plan.Inputs)
	out := make([]apitype.Input, len(list))
	for i, in := range list {
		out[i] = apitype.Input{Input: in, Order: i, State: told[i].State, ChartValue: chartValue(told[i])}
	}
	return out, described.Groups()
}

// chartValue is what the plan says that the chart has for an input; nil for nothing.
func chartValue(told v1alpha1.PlanInput) any {
	if told.ChartValue == "" {
		return nil
	}
	v, err := plain(json.RawMessage(told.ChartValue))
	if err != nil {
		return nil
	}
	return v
}

// describe is the schema of the planned chart; nil when there is none that can be read.
func describe(plan *v1alpha1.Plan) *schema.Schema {
	if plan == nil || plan.ValuesSchema == "" {
		return nil
	}
	s, err := schema.Describe([]byte(plan.ValuesSchema))
	if err != nil {
		return nil
	}
	return s
}

// noPlainSecrets refuses values that put a secret among the plain ones, as far as the plan of the addon as it is
// tells what is secret. A request for another chart is not judged by the plan of this one, and what stands there
// already is not judged again: the operator says so in every plan.
func noPlainSecrets(a *v1alpha1.ZaentrumAddon, ref string, tree map[string]any) error {
	if ref != a.Spec.Chart.Ref || a.Status.ObservedGeneration < a.Generation {
		return nil
	}
	s := describe(a.Status.Plan)
	found := s.PlainSecretValues(tree)
	if len(found) == 0 {
		return nil
	}
	stands := s.PlainSecretValues(specValues(a))
	for _, path := range slices.Sorted(maps.Keys(found)) {
		if was, there := stands[path]; there && same(was, found[path]) {
			continue
		}
		refusal := invalid("values: %s is a secret and cannot be set as a plain value", path)
		if in, known := s.Input(path); !known || in.Unaddressable {
			return refusal.WithHint("remove it from values; the chart declares it at a path that cannot be set as a secret input")
		}
		return refusal.WithHint("move it to secretValues, or reference one of the addon's Secrets in secretRefs")
	}
	return nil
}

// specValues are the plain values that the addon has.
func specValues(a *v1alpha1.ZaentrumAddon) map[string]any {
	if a.Spec.Values == nil {
		return nil
	}
	tree, err := plain(json.RawMessage(a.Spec.Values.Raw))
	if err != nil {
		return nil
	}
	object, _ := tree.(map[string]any)
	return object
}

// same tells whether two values are the same as JSON.
func same(was, now any) bool {
	before, errBefore := json.Marshal(was)
	after, errNow := json.Marshal(now)
	return errBefore == nil && errNow == nil && string(before) == string(after)
}
