package lint

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"zaentrum.io/zae/internal/lint/explore"
	"zaentrum.io/zae/internal/lint/report"
	"zaentrum.io/zae/internal/lint/rules"
	"zaentrum.io/zae/internal/render"
	"zaentrum.io/zae/internal/values"
)

// slot is a sample string in a value set.
type slot struct {
	path   string // including list indexes
	text   string
	secret bool
	input  string // path of the enclosing input
}

// stringClass is a kind of string that is special in YAML. A probe uses the first of its texts that the schema accepts.
type stringClass struct {
	texts   []string
	message string
}

// specialChars contains every kind of special character except a newline.
const specialChars = "Zs'\"x: #{\\y}"

// stringClasses starts with a class that combines all others. The rest identify the cause if a template does not
// preserve the combined string.
var stringClasses = []stringClass{
	{[]string{specialChars + "\n!Qx", specialChars + "!Qx"}, "a value with quotes, colons, backslashes or newlines is not preserved"},
	{[]string{"yes", "0123", "1e3", "null", "true", "1.10", "0x1F", "12345678", "~"}, "not quoted: a value such as %q changes type"},
	{[]string{"one: two #three", "one: two", "one #two", "*one", "&one", "!one", "%one", "@one", "{one"}, "not quoted: a value such as %q is truncated or breaks the YAML"},
	{[]string{"one'two\"three\\d", "one'two\"three", "one\\d", "one\"two", "one'two"}, "not escaped: a value with quotes or backslashes breaks the YAML"},
	{[]string{"first\nsecond: line", "first\nsecond"}, "a multi-line value breaks the YAML"},
}

// Indexes into stringClasses.
const (
	anyClass = iota
	typeClass
	plainClass
	quoteClass
	lineClass
)

const (
	minSlot  = 8 // shorter strings cannot be recognized in the output
	maxSlots = 60
)

// slots returns the sample strings that can be recognized in the output.
func (l *linter) slots(vals explore.ValueSet) []slot {
	var out []slot
	add := func(input, path, text string, secret bool) {
		if len(text) >= minSlot && len(out) < maxSlots && !strings.ContainsAny(text, " \n") && !l.chartContains(text) &&
			!slices.ContainsFunc(out, func(s slot) bool { return strings.Contains(s.text, text) || strings.Contains(text, s.text) }) {
			out = append(out, slot{path, text, secret, input})
		}
	}

	each := func(tree map[string]any) {
		for _, in := range l.space.Inputs {
			if in.Enum != nil {
				continue
			}
			if v, ok := values.Get(tree, strings.Split(in.Path, ".")); ok {
				walkStrings(v, in.Path, func(path, text string) {
					_, secret := vals.Secrets[path]
					add(in.Path, path, text, secret)
				})
			}
		}
	}

	each(vals.Spec)
	for _, from := range vals.From {
		if from.TargetPath != "" {
			add(from.TargetPath, from.TargetPath, from.Text, true)
		} else {
			each(from.Document)
		}
	}

	return out
}

// walkStrings visits the strings in a value with their paths.
func walkStrings(v any, path string, visit func(path, text string)) {
	switch v := v.(type) {
	case string:
		visit(path, v)
	case []any:
		for i, item := range v {
			walkStrings(item, fmt.Sprintf("%s[%d]", path, i), visit)
		}
	case map[string]any:
		for _, key := range slices.Sorted(maps.Keys(v)) {
			walkStrings(v[key], path+"."+key, visit)
		}
	}
}

// chartContains reports whether any file of the chart contains text.
func (l *linter) chartContains(text string) bool {
	for _, file := range l.Text {
		if strings.Contains(file, text) {
			return true
		}
	}
	return false
}

// probeStrings maps each slot's sample to a string of the class that the schema accepts.
func (l *linter) probeStrings(vals explore.ValueSet, slots []slot, class int) map[string]string {
	texts := stringClasses[class].texts
	if class == anyClass {
		texts = slices.Concat(texts, stringClasses[plainClass].texts, stringClasses[quoteClass].texts, stringClasses[lineClass].texts, stringClasses[typeClass].texts)
	}
	out := map[string]string{}
	for _, s := range slots {
		if text, ok := l.firstAccepted(vals, s, texts); ok {
			out[s.text] = text
		}
	}
	return out
}

// firstAccepted returns the first of the strings that the schema accepts for a slot.
func (l *linter) firstAccepted(vals explore.ValueSet, s slot, texts []string) (string, bool) {
	in, known := l.space.Schema.Input(s.input)
	if !known {
		return "", false
	}
	whole := s.path == s.input
	for _, text := range texts {
		if whole {
			text = explore.FitLength(text, in)
		}
		v := any(text)
		if !whole { // the slot is inside a list or map
			current, _ := vals.Get(s.input)
			v = values.ReplaceStrings(current, map[string]string{s.text: text})
		}
		if l.space.Sampler.Accepts(in, v) {
			return text, true
		}
	}
	return "", false
}

// probeQuoting reports strings that the templates do not preserve.
func (l *linter) probeQuoting(ctx context.Context, vals explore.ValueSet) error {
	slots := l.slots(vals)
	if len(slots) == 0 || l.space.Exhausted {
		return nil
	}

	base, problems, err := l.renderProbe(ctx, vals, true)
	if err != nil || len(problems) > 0 {
		return err
	}

	texts := &quotingProbe{linter: l, values: vals, before: base.Texts}
	broken, err := texts.run(ctx, slots, anyClass)
	if err != nil || len(broken) == 0 {
		return err
	}

	encoded := func(o sink) bool { return o.encoded }
	for _, o := range broken {
		if encoded(o) && !l.hasFinding("wrong-type", o.object, o.path) {
			l.addQuotingFinding(o, anyClass, vals)
		}
	}

	broken = slices.DeleteFunc(broken, encoded)
	for n := typeClass; n <= lineClass && len(broken) > 0; n++ {
		var suspects []slot
		for _, s := range slots {
			if slices.ContainsFunc(broken, func(b sink) bool { return b.slot == s }) {
				suspects = append(suspects, s)
			}
		}

		found, err := texts.run(ctx, suspects, n)
		if err != nil {
			return err
		}

		for _, o := range found {
			l.addQuotingFinding(o, n, vals)
		}

		broken = slices.DeleteFunc(broken, func(b sink) bool {
			return slices.ContainsFunc(found, func(o sink) bool { return o.same(b) })
		})
	}

	for _, o := range broken {
		l.addQuotingFinding(o, anyClass, vals)
	}
	return nil
}

// addQuotingFinding reports a field that does not preserve a class of strings.
func (l *linter) addQuotingFinding(o sink, class int, vals explore.ValueSet) {
	message := stringClasses[class].message
	if class == typeClass || class == plainClass { // their messages quote the text
		message = fmt.Sprintf(message, o.text)
	}
	f := report.Finding{Rule: "text-unquoted", Object: o.object, File: o.file, Path: o.path, Message: o.slot.path + ": " + message}
	switch {
	case o.slot.secret:
		f.Rule = "secret-text"
	case class == lineClass || (class != typeClass && !o.whole):
		f.Severity = rules.Info // realistic values are unlikely to trigger it
	}
	if o.encoded {
		f.Message = o.slot.path + ": written to data without base64 encoding"
		f.Fix = base64Fix
	}
	added := l.addLocated(f, explore.Always)
	added.values = &vals
}

// quotingProbe compares a scenario's output with its output for strings that are special in YAML.
type quotingProbe struct {
	*linter
	values explore.ValueSet
	before []render.Text
}

// run renders with one class of probe strings and returns the fields that do not preserve them.
func (p *quotingProbe) run(ctx context.Context, slots []slot, class int) ([]sink, error) {
	others := p.probeStrings(p.values, slots, class)
	if len(others) == 0 {
		return nil, nil
	}
	result, problems, err := p.renderProbe(ctx, p.values.Replace(others), true)
	if err != nil {
		return nil, err
	}
	if len(problems) > 0 {
		return nil, p.isolateFailure(ctx, slots, others, class, problems)
	}
	var out []sink
	for _, before := range p.before {
		i := slices.IndexFunc(result.Texts, func(t render.Text) bool { return t.File == before.File })
		if i >= 0 {
			out = append(out, corruptedSinks(before, result.Texts[i].Text, slots, others)...)
		}
	}
	return out, nil
}

// isolateFailure retries each probe string alone and reports the inputs that make rendering fail.
func (p *quotingProbe) isolateFailure(ctx context.Context, slots []slot, others map[string]string, class int, problems values.Errors) error {
	if p.isSchemaError(problems) {
		return nil
	}
	tried := 0
	for _, s := range slots {
		text, ok := others[s.text]
		narrowed := class == anyClass && !strings.HasPrefix(text, specialChars) // the schema already constrains it
		if !ok || narrowed || p.probed[s.path] || tried == maxRetries || !p.budget.allows(1) {
			continue
		}
		alone := p.values.Replace(map[string]string{s.text: text})
		if len(others) > 1 {
			tried++
			var err error
			if _, problems, err = p.renderProbe(ctx, alone, true); err != nil {
				return err
			}
		}
		if len(problems) > 0 && !p.isSchemaError(problems) {
			p.probed[s.path] = true
			p.addProbeFailure("text-not-narrowed", s.path, "the schema allows quotes, colons and backslashes", problems[0], alone)
		}
	}
	return nil
}
