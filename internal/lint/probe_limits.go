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
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/lint/explore"
	"zaentrum.io/zae/internal/lint/report"
	"zaentrum.io/zae/internal/lint/rules"
	"zaentrum.io/zae/internal/values"
	"zaentrum.io/zae/internal/values/inputs"
)

// trial is a probe value for an input.
type trial struct {
	path   string
	value  any
	sample string // the sample that value replaces; if empty, the field is found by value
	input  string // the enclosing list or map input, if any
}

// Probe numbers exceed 32 bits or are negative. They are spaced so that each input gets a distinct number.
const (
	hugeNumber        = int64(3_000_000_019)
	negativeNumber    = int64(-1_000_003)
	trialSpacing      = int64(1_000_000)
	exponentThreshold = int64(1_000_000) // floats at least this large print with an exponent
)

// arbitraryString is safe in YAML but is not a valid name, image or quantity.
const arbitraryString = "An Odd Text"

// probeLimits tries extreme numbers and empty or arbitrary strings wherever the schema allows them.
func (l *linter) probeLimits(ctx context.Context, vals explore.ValueSet) error {
	above, below := l.rangeTrials()
	fractions := l.fractionTrials()
	empty, odd := l.stringTrials(vals)
	if len(above)+len(below)+len(fractions)+len(empty)+len(odd) == 0 || l.space.Exhausted {
		return nil
	}

	base, problems, err := l.renderProbe(ctx, vals, false)
	if err != nil || len(problems) > 0 {
		return err
	}

	p := &trialProbe{linter: l, values: vals, base: base.Objects, before: map[string]bool{}}
	for _, f := range l.opts.AllowRules.Apply(guard.Check(l.facts(base.Objects, false, l.platform))) {
		p.before[violationKey(f)] = true
	}

	for _, t := range []struct {
		rule, how string
		trials    []trial
	}{
		{"number-unbounded", "the schema allows very large numbers", above},
		{"number-unbounded", "the schema allows negative numbers", below},
		{"number-unbounded", allowsFractions, fractions},
		{"text-not-narrowed", allowsAnyString, odd},
		{"text-not-narrowed", "the schema allows an empty string", empty},
	} {
		if err := p.run(ctx, t.rule, t.how, t.trials); err != nil {
			return err
		}
	}

	return nil
}

// stringTrials returns empty and arbitrary replacements for the strings in a value set, including nested ones.
func (l *linter) stringTrials(vals explore.ValueSet) (empty, odd []trial) {
	found := map[string]bool{}
	for _, s := range l.slots(vals) {
		in, ok := l.space.Schema.Input(s.input)
		if !ok || s.secret || (in.Type != inputs.TypeString && in.Type != inputs.TypeJSON) {
			continue
		}

		found[s.path] = true
		t := trial{path: s.path, sample: s.text}
		if s.path != s.input {
			t.input = s.input
		}
		if text, ok := l.firstAccepted(vals, s, []string{""}); ok && text == "" {
			t.value = ""
			empty = append(empty, t)
		}
		if text, ok := l.firstAccepted(vals, s, []string{arbitraryString}); ok && text == arbitraryString {
			t.value = arbitraryString
			odd = append(odd, t)
		}
	}

	for i, in := range l.space.Inputs {
		v, there := values.Get(vals.Spec, strings.Split(in.Path, "."))
		if text, ok := v.(string); !there || !ok || text == "" || in.Type != inputs.TypeString || found[in.Path] || len(odd) >= maxSlots {
			continue
		}
		if t := (trial{path: in.Path, value: arbitraryString + " " + strconv.Itoa(i)}); l.space.Sampler.Accepts(in, t.value) {
			odd = append(odd, t)
		}
	}

	return empty, odd
}

const (
	allowsFractions = "the schema allows fractions"
	allowsAnyString = "the schema allows any string"
	invalidField    = ", but the field does not: "
)

// fractionTrials returns a distinct fraction for each input that allows one.
func (l *linter) fractionTrials() []trial {
	var out []trial
	for i, in := range l.space.Inputs {
		if in.Enum != nil || in.Type != inputs.TypeNumber || len(out) >= maxSlots {
			continue
		}
		for _, bound := range []json.Number{in.Minimum, in.ExclusiveMinimum, in.Maximum, "1"} {
			smallest, err := bound.Float64()
			if err != nil {
				continue
			}
			by := float64(i%100+100) / 512 // exact as a float
			if bound == in.Maximum {
				by = -by
			}
			if t := (trial{path: in.Path, value: smallest + by}); l.space.Sampler.Accepts(in, t.value) {
				out = append(out, t)
				break
			}
		}
	}
	return out
}

// rangeTrials returns distinct large and negative numbers for the integer inputs that allow them.
func (l *linter) rangeTrials() (above, below []trial) {
	for i, in := range l.space.Inputs {
		if in.Enum != nil || in.Type != inputs.TypeInteger || len(above)+len(below) >= maxSlots {
			continue
		}
		step := int64(1)
		if n, err := in.MultipleOf.Int64(); err == nil && n > 0 && n < trialSpacing {
			step = n
		}
		n := int64(i%1000) * trialSpacing
		if t := (trial{path: in.Path, value: (hugeNumber + n) / step * step}); l.space.Sampler.Accepts(in, t.value) {
			above = append(above, t)
		}
		if t := (trial{path: in.Path, value: (negativeNumber - n) / step * step}); l.space.Sampler.Accepts(in, t.value) {
			below = append(below, t)
		}
	}
	return above, below
}

// withTrials returns a copy of the values with the trials applied.
func withTrials(vals explore.ValueSet, trials ...trial) explore.ValueSet {
	out := vals
	out.Spec = values.CloneTree(vals.Spec)
	for _, t := range trials {
		if t.input == "" {
			values.Set(out.Spec, strings.Split(t.path, "."), t.value)
			continue
		}
		keys := strings.Split(t.input, ".")
		if whole, found := values.Get(out.Spec, keys); found {
			values.Set(out.Spec, keys, values.ReplaceStrings(whole, map[string]string{t.sample: fmt.Sprint(t.value)}))
		}
	}
	return out
}

// trialProbe applies trials to a value set that renders.
type trialProbe struct {
	*linter
	values explore.ValueSet
	base   manifest.Set
	before map[string]bool
}

// run applies all trials at once, then one at a time if rendering fails.
func (p *trialProbe) run(ctx context.Context, rule, cause string, trials []trial) error {
	if len(trials) == 0 || !p.budget.allows(1) {
		return nil
	}
	problems, err := p.renderTrials(ctx, rule, cause, trials)
	if err != nil || len(problems) == 0 || p.isSchemaError(problems) {
		return err
	}
	if len(trials) == 1 {
		p.addFailure(rule, trials[0], cause, problems[0])
		return nil
	}
	for i, t := range trials {
		if i >= maxRetries || !p.budget.allows(1) {
			break
		}
		problems, err := p.renderTrials(ctx, rule, cause, []trial{t})
		switch {
		case err != nil:
			return err
		case len(problems) > 0 && !p.isSchemaError(problems):
			p.addFailure(rule, t, cause, problems[0])
		}
	}
	return nil
}

// renderTrials reports the fields that the trials make invalid, and returns any render errors.
func (p *trialProbe) renderTrials(ctx context.Context, rule, cause string, trials []trial) (values.Errors, error) {
	result, problems, err := p.renderProbe(ctx, withTrials(p.values, trials...), false)
	if err != nil || len(problems) > 0 {
		return problems, err
	}
	p.checkFormatting(result.Objects, trials, explore.Always)

	for _, f := range p.opts.AllowRules.Apply(guard.Check(p.facts(result.Objects, false, p.platform))) {
		if f.Level != guard.Refuse || p.before[violationKey(f)] {
			continue
		}
		if isNotBase64(f) && p.hasFinding(f.Rule, f.Kind+"/"+f.Name, f.Path) {
			continue
		}

		in := result.Objects
		if trials[0].sample != "" {
			in = p.base
		}

		t, object, ok := blame(in, f, trials)
		becameNull := t.value == "" && p.hasFinding("text-unquoted", object, f.Path)
		if !ok || p.probed[rule+"\x00"+t.path] || becameNull {
			continue
		}
		p.probed[rule+"\x00"+t.path] = true

		found := report.Finding{Rule: rule, File: f.Source, Object: object, Path: f.Path, Message: t.path + ": " + cause + invalidField + f.Message}
		switch {
		case cause == allowsFractions:
			found.Severity, found.Fix = rules.Warning, "Declare the input as an integer, or pipe it through int."
		case rule == "text-not-narrowed" && isNotQuantity(f):
			found.Fix = quantityFix
		case isNotBase64(f):
			found.Fix = base64Fix
		}

		p.addLocated(found, explore.Always).values = &p.values
	}

	return nil, nil
}

// hasFinding reports whether a field already has a warning or an error of the rule.
func (l *linter) hasFinding(rule, object, path string) bool {
	return slices.ContainsFunc(l.findings.list, func(f *entry) bool {
		return f.Rule == rule && f.Severity != rules.Info && f.Object == report.Sanitize(object) && f.Path == path
	})
}

// blame returns the trial whose value is in the violating field, and the Kind/name of that field's object.
func blame(set manifest.Set, f guard.Finding, trials []trial) (trial, string, bool) {
	for _, o := range set {
		if id := o.ID(); id.Kind != f.Kind || o.Source != f.Source {
			continue
		}
		for _, leaf := range leaves(o) {
			if leaf.path != f.Path {
				continue
			}
			for _, t := range trials {
				if text := cmp.Or(t.sample, fmt.Sprint(t.value)); leaf.text == text || (t.sample != "" && strings.Contains(leaf.text, text)) {
					return t, o.ID().String(), true
				}
			}
		}
	}
	return trial{}, "", false
}

// addFailure reports a trial that fails to render, once per input.
func (p *trialProbe) addFailure(rule string, t trial, cause string, problem values.Error) {
	if !p.probed[rule+"\x00"+t.path] {
		p.probed[rule+"\x00"+t.path] = true
		p.addProbeFailure(rule, t.path, cause, problem, withTrials(p.values, t))
	}
}

func violationKey(f guard.Finding) string {
	return f.Rule + "\x00" + f.Kind + "\x00" + f.Source + "\x00" + f.Path
}
