// Package explore derives sample values from a chart's schema and chooses the combinations to render.
package explore

import (
	"bytes"
	"encoding/json"
	"slices"
	"strconv"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/lint/report"
	"zaentrum.io/zae/internal/lint/source"
	"zaentrum.io/zae/internal/values"
	"zaentrum.io/zae/internal/values/inputs"
)

// Choice is one value of an input, or the values that satisfy one schema alternative.
type Choice struct {
	Label string // such as worker.mode=host; empty for the default
	Set   []Assignment
}

// param is a dimension of the space: an input or a set of schema alternatives. Its first choice is the default.
type param struct {
	input    inputs.Input // zero for alternatives
	choices  []Choice
	unpaired int // number of trailing choices that are not combined in pairs
}

// Options restrict and guide exploration. The zero value is valid.
type Options struct {
	Base        map[string]any           // values that every scenario starts from
	Unsupported [][]string               // paths that are never varied, including everything below them
	Exhaustive  bool                     // also combine the booleans of a chart without a schema
	Parsers     map[string]string        // by path, the template function that parses the value
	Reads       func(path []string) bool // reports whether any template reads a value
	Foreign     func(path []string) bool // reports whether a value is varied only if the schema declares it
	Stopped     func() bool              // reports cancellation
}

// Space is the set of inputs that a chart accepts.
type Space struct {
	Options
	Inputs         []inputs.Input // the inputs that may be varied
	Schema         *inputs.Schema
	Defaults       map[string]any
	Subcharts      []string
	Sampler        Sampler
	Params         []param
	Overrides      []Assignment    // overrides for invalid defaults
	accepted       map[string]bool // validation results by picks
	maxValidations int             // maximum number of entries in the accepted map
	dropped        int             // values omitted because of maxParams or maxChoices
	Exhausted      bool            // validation is too expensive and is left to the worker
	schemaless     bool            // no schema, so all params are booleans from the values
}

const (
	maxTried   = 500  // combinations to validate before rendering
	maxChoices = 200  // values per input
	maxParams  = 1000 // inputs to vary
	maxPaired  = 150  // inputs to combine in pairs
)

// NewSpace builds a chart's input space. The defaults argument includes the subcharts' defaults.
func NewSpace(schema *inputs.Schema, c *chart.Chart, defaults map[string]any, o Options) *Space {
	s := &Space{
		Options:    o,
		Schema:     schema,
		Defaults:   defaults,
		Subcharts:  c.Subcharts,
		schemaless: c.Schema == nil,
		Sampler:    Sampler{Schema: schema, Salt: "first", parsers: o.Parsers},
		accepted:   map[string]bool{},
	}

	if doc := source.ParseSchema(c.Schema); doc.Root != nil {
		s.Sampler.doc = doc
	}

	s.Base = s.withSampleSecrets(o.Base)
	s.Inputs = slices.DeleteFunc(schema.Inputs(), func(in inputs.Input) bool {
		return in.Unaddressable || s.IsUnsupported(strings.Split(in.Path, "."))
	})
	s.Params = s.alternativeParams()

	forks := len(s.Params)
	for _, in := range s.Inputs {
		switch {
		case in.Generate != "" || (s.Stopped != nil && s.Stopped()):
			continue
		case len(s.Params) == maxParams:
			s.dropped++
			continue
		}
		if p := s.param(in); len(p.choices) > 1 {
			s.Params = append(s.Params, p)
		}
	}

	if s.schemaless {
		s.addSwitches()
	}

	s.chooseDefaultBranches(forks)
	return s
}

// IsUnsupported reports whether a path is at or below one that the author lists as unsupported.
func (s *Space) IsUnsupported(path []string) bool {
	return slices.ContainsFunc(s.Unsupported, func(prefix []string) bool { return slices.Equal(prefix, path[:min(len(path), len(prefix))]) })
}

// withSampleSecrets replaces the secrets in the author's values, so that no finding can reveal a real one.
func (s *Space) withSampleSecrets(base map[string]any) map[string]any {
	base = values.CloneTree(base)
	for _, in := range s.Schema.Inputs() {
		path := strings.Split(in.Path, ".")
		if (in.Secret || in.HoldsSecrets || in.Generate != "") && values.Delete(base, path) {
			if v, ok := s.Sampler.Value(in); ok && in.Generate == "" {
				values.Set(base, path, v)
			}
		}
	}
	return base
}

// chooseDefaultBranches makes one alternative the default wherever the schema requires one.
func (s *Space) chooseDefaultBranches(forks int) {
	first := Scenario{Picks: make([]int, len(s.Params))}
	problems := len(s.Validate(s.Values(first)))
	for i := range forks {
		if problems == 0 {
			return
		}
		p, best := &s.Params[i], 0
		for c := 1; c < len(p.choices); c++ {
			p.choices[0].Set = p.choices[c].Set
			if n := len(s.Validate(s.Values(first))); n < problems {
				best, problems = c, n
			}
		}
		p.choices[0].Set = nil
		if best > 0 {
			p.choices[0].Set = p.choices[best].Set
			p.choices = slices.Delete(p.choices, best, best+1)
		}
	}
}

// param lists the values to try for an input: enum members, booleans, numeric limits, each type, null, or a sample.
func (s *Space) param(in inputs.Input) param {
	p := param{input: in, choices: []Choice{{}}}
	path := strings.Split(in.Path, ".")
	current, found := s.Effective(ValueSet{Spec: s.Base}, path)
	add := func(text string, v any) {
		if !slices.ContainsFunc(p.choices[1:], func(c Choice) bool { return Equal(c.Set[0].Value, v) }) {
			p.choices = append(p.choices, Choice{text, []Assignment{{path, v}}})
		}
	}

	var tried []any
	switch {
	case in.Enum != nil:
		tried = in.Enum
	case in.Type == inputs.TypeBoolean:
		tried = []any{false, true}
	case in.Type == inputs.TypeInteger || in.Type == inputs.TypeNumber:
		tried = s.limits(in)
	case in.Type == inputs.TypeJSON:
		shapes := map[string]bool{"null": true}
		if in.Required && !found {
			v, _ := s.Sampler.Value(in) // already in the baseline
			shapes[shape(v)] = true
		}
		for _, v := range s.Sampler.shapes(in) {
			if (!found || !Equal(current, v)) && !shapes[shape(v)] && s.Sampler.Accepts(in, v) {
				shapes[shape(v)] = true
				add(in.Path+shapeLabel(v), v)
			}
		}
	case !in.Required || found:
		if v, ok := s.Sampler.Value(in); ok {
			add(in.Path+" set", v)
		}
	}

	if in.Enum == nil {
		tried = append(tried, s.Sampler.enumerated(path)...)
	}
	if len(tried) > maxChoices {
		s.dropped += len(tried) - maxChoices
		tried = tried[:maxChoices]
	}

	for _, v := range tried {
		if (!found || !Equal(current, v)) && s.Sampler.Accepts(in, v) {
			add(in.Path+"="+Label(v), v)
		}
	}

	if s.Sampler.nullable(in) {
		add(in.Path+"=null", nil)
	}

	if in.Type == inputs.TypeJSON {
		n := len(p.choices)
		for _, c := range s.Sampler.variants(in) {
			if !found || !Equal(current, c.Set[0].Value) {
				add(c.Label, c.Set[0].Value)
			}
		}
		p.unpaired = len(p.choices) - n
	}

	return p
}

// addSwitches adds a param that flips each boolean that a template reads. Switches that are off and near the top level
// usually enable whole features, so they come first in case the budget runs out.
func (s *Space) addSwitches() {
	switches := slices.DeleteFunc(Flatten(nil, values.Merge(values.CloneTree(s.Defaults), s.Base)), func(a Assignment) bool {
		if s.Foreign != nil && s.Foreign(a.Path) {
			return true
		}
		_, isBool := a.Value.(bool)
		return !isBool || a.Path[0] == v1alpha1.PlatformKey || s.IsUnsupported(a.Path) || (s.Reads != nil && !s.Reads(a.Path))
	})
	rank := func(a Assignment) int {
		n := len(a.Path)
		if name := a.Path[n-1]; name == "enabled" || name == "create" {
			n--
		}
		if a.Value == true {
			n += 2
		}
		return n
	}
	slices.SortStableFunc(switches, func(a, b Assignment) int { return rank(a) - rank(b) })
	s.dropped += max(len(switches)-maxParams, 0)
	for _, a := range switches[:min(len(switches), maxParams)] {
		a.Value = a.Value == false
		s.Params = append(s.Params, param{choices: []Choice{{}, {strings.Join(a.Path, ".") + "=" + Label(a.Value), []Assignment{a}}}})
	}
}

// shape describes a value's type and whether it is empty.
func shape(v any) string {
	switch v := v.(type) {
	case []any:
		return "list " + strconv.FormatBool(len(v) > 0)
	case map[string]any:
		return "map " + strconv.FormatBool(len(v) > 0)
	case string:
		return "text"
	case bool:
		return "boolean"
	case nil:
		return "null"
	default:
		return "number"
	}
}

// shapeLabel describes a sample value without printing its contents.
func shapeLabel(v any) string {
	switch shape(v) {
	case "list false":
		return "=[]"
	case "map false":
		return "={}"
	case "text":
		return " as a string"
	case "number":
		return " as a number"
	case "boolean":
		return "=" + Label(v)
	default:
		return " set"
	}
}

// limits returns the smallest and largest values of a numeric input.
func (s *Space) limits(in inputs.Input) []any {
	return slices.DeleteFunc(s.Sampler.candidates(in), func(v any) bool { return !isLimit(in, v) })
}

// isLimit reports whether v is an inclusive limit of the input or next to an exclusive one.
func isLimit(in inputs.Input, v any) bool {
	text := Label(v)
	if text == in.Minimum.String() || text == in.Maximum.String() {
		return true
	}
	f, err := strconv.ParseFloat(text, 64)
	if err != nil {
		return false
	}
	for _, b := range []json.Number{in.ExclusiveMinimum, in.ExclusiveMaximum} {
		if g, err := b.Float64(); err == nil && (f == g+1 || f == g-1) {
			return true
		}
	}
	return false
}

// Label formats a value for a finding.
func Label(v any) string {
	if text, ok := v.(string); ok && text != "" {
		return report.Sanitize(text)
	}
	text, err := json.Marshal(v)
	if err != nil {
		return "?"
	}
	return report.Sanitize(string(text))
}

// Equal reports whether two values have the same JSON encoding.
func Equal(a, b any) bool {
	left, err1 := json.Marshal(a)
	right, err2 := json.Marshal(b)
	return err1 == nil && err2 == nil && bytes.Equal(left, right)
}

// Repair overrides invalid defaults with samples so that linting can continue. It reports whether it changed anything.
func (s *Space) Repair(problems values.Errors, files *source.Files) bool {
	n := len(s.Overrides)
	for _, problem := range problems {
		path := problem.Path
		keys := strings.Split(path, ".")
		if slices.ContainsFunc(s.Overrides, func(a Assignment) bool { return slices.Equal(a.Path, keys) }) {
			continue
		}
		if in, known := s.Schema.Input(path); known {
			if v, ok := s.Sampler.Value(in); ok && !in.Unaddressable {
				s.Overrides = append(s.Overrides, Assignment{keys, v})
			}
		} else if _, doc, declared := files.Declaration(path); declared != nil {
			b := &builder{doc: doc, sampler: s.Sampler}
			if v, ok := b.value(b.apply(declared), "", path, 0); ok {
				s.Overrides = append(s.Overrides, Assignment{keys, v})
			}
		}
	}
	clear(s.accepted)
	return len(s.Overrides) > n
}
