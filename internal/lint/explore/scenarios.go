package explore

import (
	"fmt"
	"slices"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/values"
	"zaentrum.io/zae/internal/values/inputs"
)

// Scenario is one combination of inputs to render.
type Scenario struct {
	Picks      []int          // choice index per param
	Extra      []Choice       // applied after Picks
	File       string         // a values file in ci/, if any
	Tree       map[string]any // the file's values
	Rendered   bool           // rendered successfully
	Auxiliary  bool           // exists only to reproduce a finding
	Batch      bool           // combines values that did not get a scenario of their own
	undeclared bool           // Tree sets values that the schema does not declare
}

// Undeclared reports whether a scenario changes a value that the schema does not declare.
func (s *Space) Undeclared(r Scenario) bool {
	return r.undeclared || (s.schemaless && len(s.Settings(r)) > 0)
}

// FileScenarios returns the scenario for a values file, without its unsupported paths. If the file mixes declared and
// undeclared values, a second scenario has only the declared ones, so that their violations remain errors.
func (s *Space) FileScenarios(name string, tree map[string]any, declares func(path []string) bool) []Scenario {
	full := Scenario{Picks: s.picksOf(), File: name, Tree: map[string]any{}}
	declared := Scenario{Picks: s.picksOf(), File: name, Tree: map[string]any{}}
	for _, a := range Flatten(nil, tree) {
		if a.Path[0] == v1alpha1.PlatformKey || s.IsUnsupported(a.Path) {
			continue
		}
		values.Set(full.Tree, a.Path, a.Value)
		if declares(a.Path) {
			values.Set(declared.Tree, a.Path, a.Value)
		} else {
			full.undeclared = true
		}
	}
	if full.undeclared && len(declared.Tree) > 0 && len(s.Validate(s.Values(declared))) == 0 {
		return []Scenario{declared, full}
	}
	return []Scenario{full}
}

// Scenarios returns up to limit distinct scenarios: the baseline, each value alone, then pairs. If there are too many
// values to try each alone, the remaining ones share scenarios, and the rest of the budget is left for minimizing. The
// booleans of a chart without a schema are combined only with Exhaustive. omitted counts the values and pairs that are
// not covered.
func (s *Space) Scenarios(limit int) (scenarios []Scenario, omitted int) {
	left := s.pairs()
	same := map[string]bool{}
	combine, batching := !s.schemaless || s.Exhaustive, false
	add := func(picks []int) bool {
		one := Scenario{Picks: picks, Batch: batching}
		if key := s.Values(one).Key(); !same[key] {
			if len(scenarios) >= limit {
				return false
			}
			same[key] = true
			scenarios = append(scenarios, one)
		}
		left.cover(picks)
		return true
	}

	add(make([]int, len(s.Params)))
	singles := s.singles()
	s.maxValidations = maxTried + len(singles)
	alone := limit - 1
	if combine && len(singles) > alone {
		alone = max(alone-batchScenarios, 0)
	}

	for i, one := range singles {
		if i >= alone {
			omitted, batching = len(singles)-i, true
			if combine {
				omitted = s.batch(singles[i:], add)
			}
			break
		}
		if picks := s.picksOf(one); s.accepts(picks) {
			add(picks)
		}
	}

	for combine && !batching && left.open > 0 && len(scenarios) < limit {
		i, j, picks := left.next()
		if !s.accepts(picks) { // another pick may conflict
			alone := make([]int, len(picks))
			alone[i], alone[j] = picks[i], picks[j]
			if picks = alone; !s.accepts(picks) {
				left.drop(i, picks[i], j, picks[j])
				continue
			}
		}
		add(picks)
	}

	return scenarios, omitted + left.open + left.beyond + s.dropped
}

// batchScenarios is the number of scenarios reserved for batches.
const batchScenarios = 12

// single is one value of one param.
type single struct{ param, choice int }

// singles lists every non-default choice. Inputs that no template reads come last.
func (s *Space) singles() []single {
	var out, unread []single
	for i, p := range s.Params {
		for c := 1; c < len(p.choices); c++ {
			if s.Reads != nil && !s.Reads(p.choices[c].Set[0].Path) {
				unread = append(unread, single{i, c})
			} else {
				out = append(out, single{i, c})
			}
		}
	}
	return append(out, unread...)
}

func (s *Space) picksOf(all ...single) []int {
	picks := make([]int, len(s.Params))
	for _, one := range all {
		picks[one.param] = one.choice
	}
	return picks
}

// batch combines values into as few valid scenarios as possible and returns how many values did not fit.
func (s *Space) batch(left []single, add func(picks []int) bool) (out int) {
	var tryBatch func(subset []single)
	tryBatch = func(subset []single) {
		picks := s.picksOf(subset...)
		switch {
		case s.accepts(picks):
			if !add(picks) {
				out += len(subset)
			}
		case len(subset) > 1:
			tryBatch(subset[:len(subset)/2])
			tryBatch(subset[len(subset)/2:])
		}
	}
	for len(left) > 0 {
		var subset, rest []single
		for _, one := range left {
			if slices.ContainsFunc(subset, func(other single) bool { return other.param == one.param }) {
				rest = append(rest, one)
			} else {
				subset = append(subset, one)
			}
		}
		tryBatch(subset)
		left = rest
	}
	return out
}

// accepts reports whether the schema accepts the picks.
func (s *Space) accepts(picks []int) bool {
	key := fmt.Sprint(picks)
	ok, known := s.accepted[key]
	s.Exhausted = s.Exhausted || len(s.accepted) >= s.maxValidations || (s.Stopped != nil && s.Stopped())
	if !known && !s.Exhausted {
		ok = len(s.Validate(s.Values(Scenario{Picks: picks}))) == 0
		s.accepted[key] = ok
	}
	return ok || (!known && s.Exhausted)
}

// WithOptionalInputs extends a scenario to set every string, list and map that the schema allows. It returns false if
// nothing changes.
func (s *Space) WithOptionalInputs(r Scenario) (Scenario, bool) {
	if r.File != "" {
		return r, false
	}
	picks := slices.Clone(r.Picks)
	key := s.Values(r).Key()
	for i, p := range s.Params {
		if picks[i] != 0 || len(p.choices) < 2 {
			continue
		}
		isFreeText := p.input.Enum == nil && (p.input.Type == inputs.TypeString || p.input.Type == inputs.TypeJSON)
		if !isFreeText || p.choices[1].Set[0].Value == nil {
			continue
		}
		picks[i] = 1
		if !s.accepts(picks) {
			picks[i] = 0
		}
	}
	full := Scenario{Picks: picks}
	return full, s.Values(full).Key() != key
}

// Without resets the picks that set the same input as one of the choices.
func (s *Space) Without(picks []int, others []Choice) []int {
	out := slices.Clone(picks)
	for i, pick := range picks {
		given := s.Params[i].choices[pick].Set
		if pick > 0 && len(given) == 1 && slices.ContainsFunc(others, func(c Choice) bool { return slices.Equal(c.Set[0].Path, given[0].Path) }) {
			out[i] = 0
		}
	}
	return out
}

// Setting is one non-default choice in a scenario.
type Setting struct {
	param, pick int // param is -1 for an extra choice
	Choice      Choice
}

// Settings returns a scenario's non-default choices, or nil for a values file.
func (s *Space) Settings(r Scenario) []Setting {
	if r.File != "" {
		return nil
	}
	return s.settings(r)
}

func (s *Space) settings(r Scenario) (out []Setting) {
	for i, pick := range r.Picks {
		if pick > 0 {
			out = append(out, Setting{i, pick, s.Params[i].choices[pick]})
		}
	}
	for _, c := range r.Extra {
		out = append(out, Setting{-1, 0, c})
	}
	return out
}

// ScenarioOf builds an auxiliary scenario from settings.
func (s *Space) ScenarioOf(settings []Setting) Scenario {
	r := Scenario{Picks: make([]int, len(s.Params)), Auxiliary: true}
	for _, p := range settings {
		if p.param < 0 {
			r.Extra = append(r.Extra, p.Choice)
		} else {
			r.Picks[p.param] = p.pick
		}
	}
	return r
}
