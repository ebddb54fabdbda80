package lint

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"zaentrum.io/zae/internal/guard"
	"zaentrum.io/zae/internal/inputs"
	"zaentrum.io/zae/internal/lazy"
	"zaentrum.io/zae/internal/manifest"
	"zaentrum.io/zae/internal/values"
)

// trial is a probe value for an input.
type trial struct {
	path  string
	value any
	was   string // the sample that value replaces; if empty, the field is found by value
	input string // the enclosing list or map input, if any
}

// Probe numbers exceed 32 bits or are negative. They are spaced so that each input gets its own.
const (
	farAbove = int64(3_000_000_019)
	farBelow = int64(-1_000_003)
	apart    = int64(1_000_000)
	longest  = int64(1_000_000) // floats from here on print with an exponent
)

// arbitraryString is safe in YAML but is not a valid name, image or quantity.
const oddText = "An Odd Text"

// probeLimits tries extreme numbers and empty or arbitrary strings wherever the schema allows them.
func (l *linter) probeNumbers(ctx context.Context, g given, platform map[string]any) error {
	above, below := l.unbounded()
	fractions := l.fractions()
	empty, odd := l.oddTexts(g)
	if len(above)+len(below)+len(fractions)+len(empty)+len(odd) == 0 || l.space.tired {
		return nil
	}
	base, problems, err := l.try(ctx, g, platform, false)
	if err != nil || len(problems) > 0 {
		return err
	}
	p := &trialProbe{linter: l, given: g, platform: platform, base: base.Objects, before: map[string]bool{}}
	for _, f := range guard.Check(l.facts(base.Objects, false, platform)) {
		p.before[refusalKey(f)] = true
	}
	for _, one := range []struct {
		rule, how string
		trials    []trial
	}{
		{"number-unbounded", "the schema allows very large numbers", above},
		{"number-unbounded", "the schema allows negative numbers", below},
		{"number-unbounded", fractionHow, fractions},
		{"text-not-narrowed", allowsAnyString, odd},
		{"text-not-narrowed", "the schema allows an empty string", empty},
	} {
		if err := p.try(ctx, one.rule, one.how, one.trials); err != nil {
			return err
		}
	}
	return nil
}

// stringTrials returns empty and arbitrary replacements for the strings in a value set, including nested ones.
func (l *linter) oddTexts(g given) (empty, odd []trial) {
	found := map[string]bool{}
	for _, s := range l.slots(g) {
		in, ok := l.space.schema.Input(s.input)
		if !ok || s.secret || in.Type != inputs.TypeString && in.Type != inputs.TypeJSON {
			continue
		}
		found[s.path] = true
		one := trial{path: s.path, was: s.text}
		if s.path != s.input {
			one.input = s.input
		}
		if text, ok := l.takesText(g, s, []string{""}); ok && text == "" {
			one.value = ""
			empty = append(empty, one)
		}
		if text, ok := l.takesText(g, s, []string{oddText}); ok && text == oddText {
			one.value = oddText
			odd = append(odd, one)
		}
	}
	for i, in := range l.space.schema.Inputs() {
		v, there := values.Get(g.spec, strings.Split(in.Path, "."))
		if text, ok := v.(string); !there || !ok || text == "" || in.Unaddressable || in.Type != inputs.TypeString || found[in.Path] || len(odd) >= maxSlots {
			continue
		}
		if one := (trial{path: in.Path, value: oddText + " " + strconv.Itoa(i)}); l.space.made.accepts(in, one.value) {
			odd = append(odd, one)
		}
	}
	return empty, odd
}

const (
	fractionHow     = "the schema allows fractions"
	allowsAnyString = "the schema allows any string"
	invalidField    = ", but the field does not: "
)

// fractionTrials returns a distinct fraction for each input that allows one.
func (l *linter) fractions() []trial {
	var out []trial
	for i, in := range l.space.schema.Inputs() {
		if in.Unaddressable || in.Enum != nil || in.Type != inputs.TypeNumber || len(out) >= maxSlots {
			continue
		}
		for _, bound := range []json.Number{in.Minimum, in.ExclusiveMinimum, in.Maximum, "1"} {
			least, err := bound.Float64()
			if err != nil {
				continue
			}
			by := float64(i%100+100) / 512 // exact as a float
			if bound == in.Maximum {
				by = -by
			}
			if one := (trial{path: in.Path, value: least + by}); l.space.made.accepts(in, one.value) {
				out = append(out, one)
				break
			}
		}
	}
	return out
}

// rangeTrials returns distinct large and negative numbers for the integer inputs that allow them.
func (l *linter) unbounded() (above, below []trial) {
	for i, in := range l.space.schema.Inputs() {
		if in.Unaddressable || in.Enum != nil || in.Type != inputs.TypeInteger || len(above)+len(below) >= maxSlots {
			continue
		}
		step := int64(1)
		if n, err := in.MultipleOf.Int64(); err == nil && n > 0 && n < apart {
			step = n
		}
		n := int64(i%1000) * apart
		if one := (trial{path: in.Path, value: (farAbove + n) / step * step}); l.space.made.accepts(in, one.value) {
			above = append(above, one)
		}
		if one := (trial{path: in.Path, value: (farBelow - n) / step * step}); l.space.made.accepts(in, one.value) {
			below = append(below, one)
		}
	}
	return above, below
}

// withTrials returns a copy of the values with the trials applied.
func trying(g given, trials ...trial) given {
	out := g
	out.spec = values.CloneTree(g.spec)
	for _, one := range trials {
		if one.input == "" {
			values.Set(out.spec, strings.Split(one.path, "."), one.value)
			continue
		}
		keys := strings.Split(one.input, ".")
		if whole, there := values.Get(out.spec, keys); there {
			values.Set(out.spec, keys, swapped(whole, map[string]string{one.was: fmt.Sprint(one.value)}))
		}
	}
	return out
}

// trialProbe applies trials to a value set that renders.
type trialProbe struct {
	*linter
	given    given
	platform map[string]any
	base     manifest.Set
	before   map[string]bool
}

// run applies all trials at once, then one at a time if rendering fails.
func (p *trialProbe) try(ctx context.Context, rule, how string, trials []trial) error {
	if len(trials) == 0 || p.spare() < 1 {
		return nil
	}
	problems, err := p.together(ctx, rule, how, trials)
	if err != nil || len(problems) == 0 || p.refusesValues(problems) {
		return err
	}
	if len(trials) == 1 {
		p.tell(rule, trials[0], how, problems[0])
		return nil
	}
	for i, one := range trials {
		if i >= maxSuspicions || p.spare() < 1 || p.over >= maxOverruns {
			break
		}
		problems, err := p.together(ctx, rule, how, []trial{one})
		switch {
		case err != nil:
			return err
		case len(problems) > 0 && !p.refusesValues(problems):
			p.tell(rule, one, how, problems[0])
		}
	}
	return nil
}

// renderTrials reports the fields that the trials make invalid, and returns any render errors.
func (p *trialProbe) together(ctx context.Context, rule, how string, trials []trial) ([]string, error) {
	result, problems, err := p.linter.try(ctx, trying(p.given, trials...), p.platform, false)
	if err != nil || len(problems) > 0 {
		return problems, err
	}
	p.misprints(result.Objects, trials, static)
	for _, f := range guard.Check(p.facts(result.Objects, false, p.platform)) {
		if f.Level != guard.Refuse || p.before[refusalKey(f)] {
			continue
		}
		in := result.Objects
		if trials[0].was != "" {
			in = p.base
		}
		one, object, ok := blamed(in, f, trials)
		if !ok || p.probed[rule+"\x00"+one.path] || one.value == "" && p.isUnquoted(object, f.Path) {
			continue
		}
		p.probed[rule+"\x00"+one.path] = true
		found := Finding{Rule: rule, File: f.Source, Object: object, Path: f.Path, Message: one.path + ": " + how + invalidField + f.What}
		switch {
		case how == fractionHow:
			found.Severity, found.Fix = Warning, "Declare the input as an integer, or pipe it through int."
		case rule == "text-not-narrowed" && strings.HasSuffix(f.What, "a quantity"):
			found.Fix = quantityFix
		}
		p.addLocated(found, static).values = &p.given
	}
	return nil, nil
}

// isUnquoted reports whether the field already has a text-unquoted finding, which explains why "" became null.
func (l *linter) isUnquoted(object, path string) bool {
	return slices.ContainsFunc(l.f.list, func(f *shown) bool {
		return f.Rule == "text-unquoted" && f.Severity != Info && f.Object == clean(object) && f.Path == path
	})
}

// blame returns the trial whose value is in the violating field, and the object.
func blamed(set manifest.Set, f guard.Finding, trials []trial) (trial, string, bool) {
	for _, o := range set {
		if id := o.ID(); id.Kind != f.Kind || o.Source != f.Source {
			continue
		}
		for _, leaf := range leaves(o) {
			if leaf.path != f.Path {
				continue
			}
			for _, one := range trials {
				if text := cmp.Or(one.was, fmt.Sprint(one.value)); leaf.text == text || one.was != "" && strings.Contains(leaf.text, text) {
					return one, o.ID().String(), true
				}
			}
		}
	}
	return trial{}, "", false
}

// addFailure reports a trial that fails to render, once per input.
func (p *trialProbe) tell(rule string, t trial, how, problem string) {
	if !p.probed[rule+"\x00"+t.path] {
		p.probed[rule+"\x00"+t.path] = true
		p.tellRefused(rule, t.path, how, problem, trying(p.given, t))
	}
}

func refusalKey(f guard.Finding) string {
	return f.Rule + "\x00" + f.Kind + "\x00" + f.Source + "\x00" + f.Path
}

var (
	// verbError matches printf's output for a mismatched verb.
	verbError = lazy.Regexp(`%!(?:[a-zA-Z]\(|\(EXTRA |\(NOVERB\)|\(BADINDEX\))`)
	// goMap matches a map of samples in Go syntax.
	goMap = lazy.Regexp(`map\[[^\]]*(?:zae[0-9]|(?i:zs[0-9a-f]{8}))`)
)

// checkFormatting reports values that were rendered in Go's default format.
func (l *linter) misprints(set manifest.Set, numbers []trial, number int) {
	for _, o := range set {
		for _, leaf := range leaves(o) {
			what := ""
			switch {
			case leaf.key:
			case verbError().MatchString(leaf.text) && !l.knows(leaf.text):
				what = "a printf verb does not match its argument"
			case goMap().MatchString(leaf.text):
				what = "a map is rendered in Go syntax"
			default:
				i := slices.IndexFunc(numbers, func(one trial) bool { return exponent(leaf, one.value) })
				if i >= 0 {
					what = numbers[i].path + " is rendered in scientific notation"
				}
			}
			if what != "" {
				l.finding("value-misprinted", o, leaf.path, what, number)
			}
		}
	}
}

// hasExponent reports whether the field contains the integer v in scientific notation.
func exponent(f leaf, v any) bool {
	n, ok := v.(int64)
	if !ok || n < longest && n > -longest {
		return false
	}
	text := strconv.FormatFloat(float64(n), 'g', -1, 64)
	return strings.Contains(text, "e+") && strings.Contains(f.text, text)
}

// largeIntegers returns the inputs that would print with an exponent as floats.
func (l *linter) wholeNumbers(g given) []trial {
	var out []trial
	for _, in := range l.space.schema.Inputs() {
		if in.Unaddressable || in.Type != inputs.TypeInteger && in.Type != inputs.TypeNumber {
			continue
		}
		v, there := l.space.effective(g, strings.Split(in.Path, "."))
		if n, ok := v.(int64); ok && there && (n >= longest || n <= -longest) {
			out = append(out, trial{path: in.Path, value: n})
		}
	}
	return out
}
