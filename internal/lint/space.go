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
	set   []assign
}

// param is a dimension of the space: an input or a set of schema alternatives. Its first choice is the default.
type param struct {
	input   inputs.Input // zero for alternatives
	choices []choice
	alone   int // number of trailing choices that are not combined in pairs
}

// scenario is one combination of inputs to render.
type row struct {
	picks    []int          // choice index per param
	also     []choice       // applied after Picks
	file     string         // a values file in ci/, if any
	tree     map[string]any // the file's values
	rendered bool           // rendered successfully
	narrows  bool           // exists only to reproduce a finding
}

// space is the set of inputs that a chart accepts.
type space struct {
	schema    *inputs.Schema
	defaults  map[string]any
	subcharts []string
	made      maker
	params    []param
	repairs   []assign        // overrides for invalid defaults
	accepted  map[string]bool // validation results by picks
	most      int             // size limit of accepted
	dropped   int             // values omitted because of maxParams or maxChoices
	tired     bool            // validation is too expensive and is left to the worker
	stopped   func() bool
}

const (
	maxTried   = 500  // combinations to validate before rendering
	maxChoices = 200  // values per input
	maxParams  = 1000 // inputs to vary
	maxPaired  = 150  // inputs to combine in pairs
)

// newSpace builds a chart's input space. defaults includes subchart defaults, parsers maps value paths to the template
// function that parses them, and stopped, which may be nil, reports cancellation.
func newSpace(schema *inputs.Schema, c *chart.Chart, defaults map[string]any, forms map[string]string, stopped func() bool) *space {
	s := &space{stopped: stopped, schema: schema, defaults: defaults, subcharts: c.Subcharts, accepted: map[string]bool{}, most: maxTried}
	s.made = maker{schema: schema, salt: "first", forms: forms}
	if doc := newSchemaDoc(c.Schema); doc.root != nil {
		s.made.doc = doc
	}
	s.params = s.forks()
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
		s.switches(nil, s.defaults)
	}
	s.settle(forks)
	return s
}

// chooseDefaultBranches makes one alternative the default wherever the schema requires one.
func (s *space) settle(forks int) {
	first := row{picks: make([]int, len(s.params))}
	problems := len(s.problems(s.give(first)))
	for i := range forks {
		if problems == 0 {
			return
		}
		p, best := &s.params[i], 0
		for c := 1; c < len(p.choices); c++ {
			p.choices[0].set = p.choices[c].set
			if n := len(s.problems(s.give(first))); n < problems {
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
func (s *space) param(in inputs.Input) param {
	p := param{input: in, choices: []choice{{}}}
	path := strings.Split(in.Path, ".")
	now, there := values.Get(s.defaults, path)
	add := func(text string, v any) {
		if !slices.ContainsFunc(p.choices[1:], func(c choice) bool { return sameValue(c.set[0].value, v) }) {
			p.choices = append(p.choices, choice{text, []assign{{path, v}}})
		}
	}
	var tried []any
	switch {
	case in.Enum != nil:
		tried = in.Enum
	case in.Type == inputs.TypeBoolean:
		tried = []any{false, true}
	case in.Type == inputs.TypeInteger || in.Type == inputs.TypeNumber:
		tried = s.bounds(in)
	case in.Type == inputs.TypeJSON:
		shapes := map[string]bool{"null": true}
		if in.Required && !there {
			v, _ := s.made.value(in) // already in the baseline
			shapes[shape(v)] = true
		}
		for _, v := range s.made.described(in) {
			if (!there || !sameValue(now, v)) && !shapes[shape(v)] && s.made.accepts(in, v) {
				shapes[shape(v)] = true
				add(in.Path+shapeText(v), v)
			}
		}
	case !in.Required || there:
		if v, ok := s.made.value(in); ok {
			add(in.Path+" set", v)
		}
	}
	if in.Enum == nil {
		tried = append(tried, s.made.listed(path)...)
	}
	if len(tried) > maxChoices {
		s.dropped += len(tried) - maxChoices
		tried = tried[:maxChoices]
	}
	for _, v := range tried {
		if (!there || !sameValue(now, v)) && s.made.accepts(in, v) {
			add(in.Path+"="+label(v), v)
		}
	}
	if s.made.takesNull(in) {
		add(in.Path+"=null", nil)
	}
	if in.Type == inputs.TypeJSON {
		n := len(p.choices)
		for _, c := range s.made.variants(in) {
			if !there || !sameValue(now, c.set[0].value) {
				add(c.label, c.set[0].value)
			}
		}
		p.alone = len(p.choices) - n
	}
	return p
}

// addSwitches adds a param that flips each boolean in the defaults.
func (s *space) switches(path []string, tree map[string]any) {
	for _, key := range slices.Sorted(maps.Keys(tree)) {
		at := slices.Concat(path, []string{key})
		switch v := tree[key].(type) {
		case map[string]any:
			if at[0] != v1alpha1.PlatformKey {
				s.switches(at, v)
			}
		case bool:
			if len(s.params) == maxParams {
				s.dropped++
				continue
			}
			dotted := strings.Join(at, ".")
			s.params = append(s.params, param{
				input:   inputs.Input{Path: dotted, Type: inputs.TypeBoolean},
				choices: []choice{{}, {dotted + "=" + label(!v), []assign{{at, !v}}}},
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
func shapeText(v any) string {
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
		return "=" + label(v)
	default:
		return " set"
	}
}

// limits returns the smallest and largest values of a numeric input.
func (s *space) bounds(in inputs.Input) []any {
	return slices.DeleteFunc(s.made.candidates(in), func(v any) bool { return !bounded(in, v) })
}

// isLimit reports whether v is an inclusive limit of the input or next to an exclusive one.
func bounded(in inputs.Input, v any) bool {
	text := label(v)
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

// label formats a value for a finding.
func label(v any) string {
	if text, ok := v.(string); ok && text != "" {
		return clean(text)
	}
	text, err := json.Marshal(v)
	if err != nil {
		return "?"
	}
	return clean(string(text))
}

// scenarios returns up to limit distinct scenarios: the baseline, then each value alone (or batched, if they do not
// fit), then pairs. omitted counts the values and pairs that are not covered.
func (s *space) rows(most int) (rows []row, more int) {
	left := s.pairs()
	same := map[string]bool{}
	add := func(picks []int) bool {
		one := row{picks: picks}
		if key := s.give(one).key(); !same[key] {
			if len(rows) >= most {
				return false
			}
			same[key] = true
			rows = append(rows, one)
		}
		left.cover(picks)
		return true
	}
	add(make([]int, len(s.params)))
	singles := s.singles()
	s.most = maxTried + len(singles)
	alone := most - 1
	if len(singles) > alone {
		alone = max(alone-packed, 0)
	}
	for i, one := range singles {
		if i >= alone {
			more = s.pack(singles[i:], add)
			break
		}
		if picks := s.picking(one); s.takes(picks) {
			add(picks)
		}
	}
	for left.open > 0 && len(rows) < most {
		i, j, picks := left.next()
		if !s.takes(picks) { // another pick may conflict
			alone := make([]int, len(picks))
			alone[i], alone[j] = picks[i], picks[j]
			if picks = alone; !s.takes(picks) {
				left.drop(i, picks[i], j, picks[j])
				continue
			}
		}
		add(picks)
	}
	return rows, more + left.open + left.beyond + s.dropped
}

// batchScenarios is the number of scenarios reserved for batches.
const packed = 12

// single is one value of one param.
type single struct{ param, choice int }

func (s *space) singles() []single {
	var out []single
	for i, p := range s.params {
		for c := 1; c < len(p.choices); c++ {
			out = append(out, single{i, c})
		}
	}
	return out
}

func (s *space) picking(all ...single) []int {
	picks := make([]int, len(s.params))
	for _, one := range all {
		picks[one.param] = one.choice
	}
	return picks
}

// batch combines values into as few valid scenarios as possible and returns how many values did not fit.
func (s *space) pack(left []single, add func(picks []int) bool) (out int) {
	var together func(some []single)
	together = func(some []single) {
		picks := s.picking(some...)
		switch {
		case s.takes(picks):
			if !add(picks) {
				out += len(some)
			}
		case len(some) > 1:
			together(some[:len(some)/2])
			together(some[len(some)/2:])
		}
	}
	for len(left) > 0 {
		var some, rest []single
		for _, one := range left {
			if slices.ContainsFunc(some, func(other single) bool { return other.param == one.param }) {
				rest = append(rest, one)
			} else {
				some = append(some, one)
			}
		}
		together(some)
		left = rest
	}
	return out
}

// accepts reports whether the schema accepts the picks.
func (s *space) takes(picks []int) bool {
	key := fmt.Sprint(picks)
	ok, known := s.accepted[key]
	s.tired = s.tired || len(s.accepted) >= s.most || s.stopped != nil && s.stopped()
	if !known && !s.tired {
		ok = len(s.problems(s.give(row{picks: picks}))) == 0
		s.accepted[key] = ok
	}
	return ok || !known && s.tired
}

// pairs tracks the value pairs that no scenario covers yet.
type pairs struct {
	sizes  []int
	left   [][]bool // indexed by param pair, then by choice pair
	open   int
	all    int // number of params
	beyond int // pairs omitted because of maxPaired
}

func (s *space) pairs() *pairs {
	p := &pairs{all: len(s.params)}
	others := 0
	for i, one := range s.params {
		n := len(one.choices) - one.alone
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
	best, most := 0, -1
	for c := range p.sizes[x] {
		n := 0
		for y, pick := range picks {
			if y != x && pick >= 0 && *p.at(x, c, y, pick) {
				n++
			}
		}
		if n > most {
			best, most = c, n
		}
	}
	return best
}

// job returns the render job for the values.
func (g given) job(name string, platform map[string]any) worker.Job {
	namespace, _ := platform["namespace"].(string)
	return worker.Job{Name: name, Namespace: namespace, Spec: g.spec, From: g.from, Generated: g.generated, Platform: platform}
}

// labels describes how a scenario differs from the baseline.
func (s *space) says(r row) []string {
	var out []string
	if r.file != "" {
		out = append(out, r.file)
	}
	for i, pick := range r.picks {
		if pick > 0 {
			out = append(out, s.params[i].choices[pick].label)
		}
	}
	for _, c := range r.also {
		out = append(out, c.label)
	}
	return out
}

// trigger returns the labels of the smallest scenario among at, and whether others trigger the finding without them.
func (s *space) shows(rows []row, at []int) (with []string, others bool) {
	if s == nil {
		return nil, false
	}
	if !slices.ContainsFunc(at, func(n int) bool { return n != elsewhere }) {
		return []string{elsewhereText}, false
	}
	least, ok := s.least(rows, at)
	if !ok {
		return nil, false
	}
	with = s.says(rows[least])
	return with, slices.ContainsFunc(at, func(n int) bool { return n >= 0 && !holdsAll(s.says(rows[n]), with) })
}

// common returns the labels that all scenarios among at share.
func (s *space) common(rows []row, at []int) []string {
	if s == nil {
		return nil
	}
	var common []string
	for i, n := range slices.DeleteFunc(slices.Clone(at), func(n int) bool { return n == elsewhere }) {
		if n < 0 || n >= len(rows) {
			return nil
		}
		says := s.says(rows[n])
		if i == 0 {
			common = says
			continue
		}
		common = slices.DeleteFunc(slices.Clone(common), func(one string) bool { return !slices.Contains(says, one) })
	}
	return common
}

func holdsAll(all, some []string) bool {
	return !slices.ContainsFunc(some, func(one string) bool { return !slices.Contains(all, one) })
}

// coverageSummary describes what was rendered and what was left out.
func spaceText(renders, rows, skipped, more int) string {
	text := fmt.Sprintf("renders: %d, value sets: %d", renders, rows)
	if skipped > 0 {
		text += fmt.Sprintf(" (%d rejected by the schema)", skipped)
	}
	if more > 0 {
		text += fmt.Sprintf("; %d values and value pairs not checked (use --exhaustive or --max-renders)", more)
	}
	return text
}
