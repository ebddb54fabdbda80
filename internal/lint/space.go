package lint

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/inputs"
	"zaentrum.io/zae/internal/values"
	"zaentrum.io/zae/internal/worker"
)

// choice is one value of an input, or the values that satisfy one schema alternative.
type choice struct {
	label string // such as worker.mode=host; empty for the default
	set   []assignment
}

// param is a dimension of the space: an input or a set of schema alternatives. Its first choice is the default.
type param struct {
	input    inputs.Input // zero for alternatives
	choices  []choice
	unpaired int // number of trailing choices that are not combined in pairs
}

// scenario is one combination of inputs to render.
type Scenario struct {
	picks     []int          // choice index per param
	extra     []choice       // applied after Picks
	file      string         // a values file in ci/, if any
	tree      map[string]any // the file's values
	rendered  bool           // rendered successfully
	auxiliary bool           // exists only to reproduce a finding
}

// Space is the set of inputs that a chart accepts.
type Space struct {
	schema         *inputs.Schema
	defaults       map[string]any
	subcharts      []string
	sampler        Sampler
	params         []param
	overrides      []assignment    // overrides for invalid defaults
	accepted       map[string]bool // validation results by picks
	maxValidations int             // size limit of accepted
	dropped        int             // values omitted because of maxParams or maxChoices
	exhausted      bool            // validation is too expensive and is left to the worker
	stopped        func() bool
}

const (
	maxTried   = 500  // combinations to validate before rendering
	maxChoices = 200  // values per input
	maxParams  = 1000 // inputs to vary
	maxPaired  = 150  // inputs to combine in pairs
)

// newSpace builds a chart's input space. defaults includes subchart defaults, parsers maps value paths to the template
// function that parses them, and stopped, which may be nil, reports cancellation.
func newSpace(schema *inputs.Schema, c *chart.Chart, defaults map[string]any, parsers map[string]string, stopped func() bool) *Space {
	s := &Space{stopped: stopped, schema: schema, defaults: defaults, subcharts: c.Subcharts, accepted: map[string]bool{}, maxValidations: maxTried}
	s.sampler = Sampler{schema: schema, salt: "first", parsers: parsers}
	if doc := parseSchema(c.Schema); doc.root != nil {
		s.sampler.doc = doc
	}
	s.params = s.alternativeParams()
	forks := len(s.params)
	for _, in := range schema.Inputs() {
		switch {
		case in.Unaddressable || in.Generate != "" || stopped != nil && stopped():
			continue
		case len(s.params) == maxParams:
			s.dropped++
			continue
		}
		if p := s.param(in); len(p.choices) > 1 {
			s.params = append(s.params, p)
		}
	}
	if c.Schema == nil {
		s.addSwitches(nil, s.defaults)
	}
	s.chooseDefaultBranches(forks)
	return s
}

// chooseDefaultBranches makes one alternative the default wherever the schema requires one.
func (s *Space) chooseDefaultBranches(forks int) {
	first := Scenario{picks: make([]int, len(s.params))}
	problems := len(s.validate(s.values(first)))
	for i := range forks {
		if problems == 0 {
			return
		}
		p, best := &s.params[i], 0
		for c := 1; c < len(p.choices); c++ {
			p.choices[0].set = p.choices[c].set
			if n := len(s.validate(s.values(first))); n < problems {
				best, problems = c, n
			}
		}
		p.choices[0].set = nil
		if best > 0 {
			p.choices[0].set = p.choices[best].set
			p.choices = slices.Delete(p.choices, best, best+1)
		}
	}
}

// param lists the values to try for an input: enum members, booleans, numeric limits, each type, null, or a sample.
func (s *Space) param(in inputs.Input) param {
	p := param{input: in, choices: []choice{{}}}
	path := strings.Split(in.Path, ".")
	current, found := values.Get(s.defaults, path)
	add := func(text string, v any) {
		if !slices.ContainsFunc(p.choices[1:], func(c choice) bool { return equal(c.set[0].value, v) }) {
			p.choices = append(p.choices, choice{text, []assignment{{path, v}}})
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
			v, _ := s.sampler.value(in) // already in the baseline
			shapes[shape(v)] = true
		}
		for _, v := range s.sampler.shapes(in) {
			if (!found || !equal(current, v)) && !shapes[shape(v)] && s.sampler.accepts(in, v) {
				shapes[shape(v)] = true
				add(in.Path+shapeLabel(v), v)
			}
		}
	case !in.Required || found:
		if v, ok := s.sampler.value(in); ok {
			add(in.Path+" set", v)
		}
	}
	if in.Enum == nil {
		tried = append(tried, s.sampler.enumerated(path)...)
	}
	if len(tried) > maxChoices {
		s.dropped += len(tried) - maxChoices
		tried = tried[:maxChoices]
	}
	for _, v := range tried {
		if (!found || !equal(current, v)) && s.sampler.accepts(in, v) {
			add(in.Path+"="+Label(v), v)
		}
	}
	if s.sampler.nullable(in) {
		add(in.Path+"=null", nil)
	}
	if in.Type == inputs.TypeJSON {
		n := len(p.choices)
		for _, c := range s.sampler.variants(in) {
			if !found || !equal(current, c.set[0].value) {
				add(c.label, c.set[0].value)
			}
		}
		p.unpaired = len(p.choices) - n
	}
	return p
}

// addSwitches adds a param that flips each boolean in the defaults.
func (s *Space) addSwitches(path []string, tree map[string]any) {
	for _, key := range slices.Sorted(maps.Keys(tree)) {
		at := slices.Concat(path, []string{key})
		switch v := tree[key].(type) {
		case map[string]any:
			if at[0] != v1alpha1.PlatformKey {
				s.addSwitches(at, v)
			}
		case bool:
			if len(s.params) == maxParams {
				s.dropped++
				continue
			}
			dotted := strings.Join(at, ".")
			s.params = append(s.params, param{
				input:   inputs.Input{Path: dotted, Type: inputs.TypeBoolean},
				choices: []choice{{}, {dotted + "=" + Label(!v), []assignment{{at, !v}}}},
			})
		}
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

// shapeLabel describes a sample value without quoting it.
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
	return slices.DeleteFunc(s.sampler.candidates(in), func(v any) bool { return !isLimit(in, v) })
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
		return sanitize(text)
	}
	text, err := json.Marshal(v)
	if err != nil {
		return "?"
	}
	return sanitize(string(text))
}

// scenarios returns up to limit distinct scenarios: the baseline, then each value alone (or batched, if they do not
// fit), then pairs. omitted counts the values and pairs that are not covered.
func (s *Space) scenarios(limit int) (scenarios []Scenario, omitted int) {
	left := s.pairs()
	same := map[string]bool{}
	add := func(picks []int) bool {
		one := Scenario{picks: picks}
		if key := s.values(one).key(); !same[key] {
			if len(scenarios) >= limit {
				return false
			}
			same[key] = true
			scenarios = append(scenarios, one)
		}
		left.cover(picks)
		return true
	}
	add(make([]int, len(s.params)))
	singles := s.singles()
	s.maxValidations = maxTried + len(singles)
	alone := limit - 1
	if len(singles) > alone {
		alone = max(alone-batchScenarios, 0)
	}
	for i, one := range singles {
		if i >= alone {
			omitted = s.batch(singles[i:], add)
			break
		}
		if picks := s.picksOf(one); s.accepts(picks) {
			add(picks)
		}
	}
	for left.open > 0 && len(scenarios) < limit {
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

func (s *Space) singles() []single {
	var out []single
	for i, p := range s.params {
		for c := 1; c < len(p.choices); c++ {
			out = append(out, single{i, c})
		}
	}
	return out
}

func (s *Space) picksOf(all ...single) []int {
	picks := make([]int, len(s.params))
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
	s.exhausted = s.exhausted || len(s.accepted) >= s.maxValidations || s.stopped != nil && s.stopped()
	if !known && !s.exhausted {
		ok = len(s.validate(s.values(Scenario{picks: picks}))) == 0
		s.accepted[key] = ok
	}
	return ok || !known && s.exhausted
}

// pairs tracks the value pairs that no scenario covers yet.
type pairs struct {
	sizes  []int
	left   [][]bool // indexed by param pair, then by choice pair
	open   int
	all    int // number of params
	beyond int // pairs omitted because of maxPaired
}

func (s *Space) pairs() *pairs {
	p := &pairs{all: len(s.params)}
	others := 0
	for i, one := range s.params {
		n := len(one.choices) - one.unpaired
		if i < maxPaired {
			p.sizes = append(p.sizes, n)
		} else {
			p.beyond += (n - 1) * others
		}
		others += n - 1
	}
	n := len(p.sizes)
	p.left = make([][]bool, n*n)
	for i := range n {
		for j := i + 1; j < n; j++ {
			p.left[i*n+j] = slices.Repeat([]bool{true}, p.sizes[i]*p.sizes[j])
			p.open += p.sizes[i] * p.sizes[j]
		}
	}
	return p
}

func (p *pairs) at(i, a, j, b int) *bool {
	if i > j {
		i, a, j, b = j, b, i, a
	}
	return &p.left[i*len(p.sizes)+j][a*p.sizes[j]+b]
}

func (p *pairs) cover(picks []int) {
	n := min(len(picks), len(p.sizes))
	for i := range n {
		for j := i + 1; j < n; j++ {
			if picks[i] < p.sizes[i] && picks[j] < p.sizes[j] {
				p.drop(i, picks[i], j, picks[j])
			}
		}
	}
}

// drop marks a pair as covered or impossible.
func (p *pairs) drop(i, a, j, b int) {
	if at := p.at(i, a, j, b); *at {
		*at = false
		p.open--
	}
}

// next returns picks that cover the first open pair, of params i and j, and greedily as many others as possible.
func (p *pairs) next() (i, j int, picks []int) {
	n := len(p.sizes)
	for i := range n {
		for j := i + 1; j < n; j++ {
			k := slices.Index(p.left[i*n+j], true)
			if k < 0 {
				continue
			}
			picks = make([]int, p.all)
			for x := range n {
				picks[x] = -1
			}
			picks[i], picks[j] = k/p.sizes[j], k%p.sizes[j]
			for x := range n {
				if picks[x] < 0 {
					picks[x] = p.best(picks[:n], x)
				}
			}
			return i, j, picks
		}
	}
	return 0, 0, make([]int, p.all)
}

func (p *pairs) best(picks []int, x int) int {
	best, limit := 0, -1
	for c := range p.sizes[x] {
		n := 0
		for y, pick := range picks {
			if y != x && pick >= 0 && *p.at(x, c, y, pick) {
				n++
			}
		}
		if n > limit {
			best, limit = c, n
		}
	}
	return best
}

// job returns the render job for the values.
func (g ValueSet) job(name string, platform map[string]any) worker.Job {
	namespace, _ := platform["namespace"].(string)
	return worker.Job{Name: name, Namespace: namespace, Spec: g.spec, From: g.from, Generated: g.generated, Platform: platform}
}

// labels describes how a scenario differs from the baseline.
func (s *Space) labels(r Scenario) []string {
	var out []string
	if r.file != "" {
		out = append(out, r.file)
	}
	for i, pick := range r.picks {
		if pick > 0 {
			out = append(out, s.params[i].choices[pick].label)
		}
	}
	for _, c := range r.extra {
		out = append(out, c.label)
	}
	return out
}

// trigger returns the labels of the smallest scenario among at, and whether others trigger the finding without them.
func (s *Space) trigger(scenarios []Scenario, at []int) (with []string, others bool) {
	if s == nil {
		return nil, false
	}
	if !slices.ContainsFunc(at, func(n int) bool { return n != onAltPlatform }) {
		return []string{altPlatformLabel}, false
	}
	smallest, ok := s.smallest(scenarios, at)
	if !ok {
		return nil, false
	}
	with = s.labels(scenarios[smallest])
	return with, slices.ContainsFunc(at, func(n int) bool { return n >= 0 && !containsAll(s.labels(scenarios[n]), with) })
}

// common returns the labels that all scenarios among at share.
func (s *Space) common(scenarios []Scenario, at []int) []string {
	if s == nil {
		return nil
	}
	var common []string
	for i, n := range slices.DeleteFunc(slices.Clone(at), func(n int) bool { return n == onAltPlatform }) {
		if n < 0 || n >= len(scenarios) {
			return nil
		}
		labels := s.labels(scenarios[n])
		if i == 0 {
			common = labels
			continue
		}
		common = slices.DeleteFunc(slices.Clone(common), func(one string) bool { return !slices.Contains(labels, one) })
	}
	return common
}

func containsAll(all, subset []string) bool {
	return !slices.ContainsFunc(subset, func(one string) bool { return !slices.Contains(all, one) })
}

// coverageSummary describes what was rendered and what was left out.
func coverageSummary(renders, scenarios, skipped, omitted int) string {
	text := fmt.Sprintf("renders: %d, value sets: %d", renders, scenarios)
	if skipped > 0 {
		text += fmt.Sprintf(" (%d rejected by the schema)", skipped)
	}
	if omitted > 0 {
		text += fmt.Sprintf("; %d values and value pairs not checked (use --exhaustive or --max-renders)", omitted)
	}
	return text
}
