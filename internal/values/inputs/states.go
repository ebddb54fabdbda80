package inputs

import "zaentrum.io/zae/api/v1alpha1"

// States reports where each input's value comes from, in document order. defaults is the chart's values.yaml, and user
// reads the merged spec.values and spec.valuesFrom, including nulls.
//
// A null removes the chart's default. An empty string counts as set, except for a generated input. InputMissing takes
// only simple conditions into account; Validate is authoritative.
func (s *Schema) States(defaults map[string]any, user func(path []string) (any, bool)) []v1alpha1.PlanInput {
	if s == nil {
		return nil
	}
	l := lookup{defaults, user}
	out := make([]v1alpha1.PlanInput, len(s.inputs))
	room := maxChartValues
	for i, in := range s.inputs {
		out[i] = v1alpha1.PlanInput{Path: in.Path, State: l.state(in, s.details[i])}
		if !in.Secret && !in.HoldsSecrets && in.Generate == "" {
			out[i].ChartValue = chartValue(defaults, s.details[i].path, &room)
		}
	}
	return out
}

// AlignStates returns a plan's entries in the order of Inputs, with a zero entry for any input that the plan lacks. Inputs
// with the same dotted path are matched in order.
func (s *Schema) AlignStates(plan []v1alpha1.PlanInput) []v1alpha1.PlanInput {
	if s == nil {
		return nil
	}
	byPath := make(map[string][]v1alpha1.PlanInput, len(plan))
	for _, state := range plan {
		byPath[state.Path] = append(byPath[state.Path], state)
	}
	out := make([]v1alpha1.PlanInput, len(s.inputs))
	for i, in := range s.inputs {
		if found := byPath[in.Path]; len(found) > 0 {
			out[i], byPath[in.Path] = found[0], found[1:]
		}
	}
	return out
}

type lookup struct {
	defaults map[string]any
	user     func(path []string) (any, bool)
}

func (l lookup) state(in Input, d detail) v1alpha1.InputState {
	v, isSet := l.user(d.path)
	if isSet && v != nil && (in.Generate == "" || v != "") {
		return v1alpha1.InputSet
	}
	if in.Generate != "" && !l.blocked(d.path) {
		return v1alpha1.InputGenerated
	}
	chart, exists := l.chart(d.path)
	required := in.Required || (in.RequiredInGroup && !in.Conditional && l.present(d.path[:len(d.path)-1]))
	for _, c := range d.when {
		required = required || c.holds(l.value)
	}
	empty := chart == "" && in.MinLength != "" && in.MinLength != "0"
	switch {
	case exists && (!required || !empty):
		return v1alpha1.InputFromChart
	case required:
		return v1alpha1.InputMissing
	case in.Default != nil:
		return v1alpha1.InputDefault
	default:
		return v1alpha1.InputUnset
	}
}

// blocked reports whether the user replaced a parent of path with a non-object, which prevents generating a value. It
// must agree with values.Layers.
func (l lookup) blocked(path []string) bool {
	for i := 1; i < len(path); i++ {
		v, isSet := l.user(path[:i])
		if !isSet || v == nil || v == "" {
			return false
		}
		if _, isObject := v.(map[string]any); !isObject {
			return true
		}
	}
	return false
}

// chart returns the chart's default, unless the user removed it with null or replaced one of its parents.
func (l lookup) chart(path []string) (any, bool) {
	var at any = l.defaults
	for i, key := range path {
		m, ok := at.(map[string]any)
		if !ok {
			return nil, false
		}
		if at, ok = m[key]; !ok {
			return nil, false
		}
		if over, isSet := l.user(path[:i+1]); isSet {
			if _, isObject := over.(map[string]any); !isObject && (i+1 < len(path) || over == nil) {
				return nil, false
			}
		}
	}
	return at, at != nil
}

// value returns the effective value, ignoring generated values.
func (l lookup) value(path []string) (any, bool) {
	if v, isSet := l.user(path); isSet {
		return v, v != nil
	}
	return l.chart(path)
}

// present reports whether an object exists at path.
func (l lookup) present(path []string) bool {
	if len(path) == 0 {
		return true
	}
	v, exists := l.value(path)
	_, isObject := v.(map[string]any)
	return exists && isObject
}
