package lint

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"zaentrum.io/zae/internal/values"
)

// slot is a sample string in a value set.
type slot struct {
	path   string // including list indexes
	text   string
	secret bool
	input  string // path of the enclosing input
}

// stringClass is a kind of string that is special in YAML. The first one that the schema accepts is used.
type class struct {
	texts  []string
	breaks string
}

// specialChars contains every kind of special character except a newline.
const anyStart = "Zs'\"x: #{\\y}"

// stringClasses starts with a class that combines all others. The rest identify the cause once that one fails.
var classes = []class{
	{[]string{anyStart + "\n!Qx", anyStart + "!Qx"}, "a value with quotes, colons, backslashes or newlines is not preserved"},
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
func (l *linter) slots(g given) []slot {
	var out []slot
	add := func(input, path, text string, secret bool) {
		if len(text) >= minSlot && len(out) < maxSlots && !strings.ContainsAny(text, " \n") && !l.knows(text) &&
			!slices.ContainsFunc(out, func(s slot) bool { return strings.Contains(s.text, text) || strings.Contains(text, s.text) }) {
			out = append(out, slot{path, text, secret, input})
		}
	}
	each := func(tree map[string]any) {
		for _, in := range l.space.schema.Inputs() {
			if in.Unaddressable || in.Enum != nil {
				continue
			}
			if v, ok := values.Get(tree, strings.Split(in.Path, ".")); ok {
				givenTexts(v, in.Path, func(path, text string) {
					_, secret := g.secrets[path]
					add(in.Path, path, text, secret)
				})
			}
		}
	}
	each(g.spec)
	for _, from := range g.from {
		if from.TargetPath != "" {
			add(from.TargetPath, from.TargetPath, from.Text, true)
		} else {
			each(from.Document)
		}
	}
	return out
}

// walkStrings visits the strings in a value with their paths.
func givenTexts(v any, path string, visit func(path, text string)) {
	switch v := v.(type) {
	case string:
		visit(path, v)
	case []any:
		for i, item := range v {
			givenTexts(item, fmt.Sprintf("%s[%d]", path, i), visit)
		}
	case map[string]any:
		for _, key := range slices.Sorted(maps.Keys(v)) {
			givenTexts(v[key], path+"."+key, visit)
		}
	}
}

// chartContains reports whether any file of the chart contains text.
func (l *linter) knows(text string) bool {
	for _, file := range l.text {
		if strings.Contains(file, text) {
			return true
		}
	}
	return false
}

// replace returns a copy of the values in which strings are replaced according to the map.
func (g given) with(other map[string]string) given {
	out := g
	out.spec, _ = swapped(g.spec, other).(map[string]any)
	out.from = nil
	for _, from := range g.from {
		from.Text, _ = swapped(from.Text, other).(string)
		from.Document, _ = swapped(from.Document, other).(map[string]any)
		out.from = append(out.from, from)
	}
	return out
}

// probeStrings maps each slot's sample to a string of the class that the schema accepts.
func (l *linter) awkward(g given, slots []slot, number int) map[string]string {
	texts := classes[number].texts
	if number == anyClass {
		texts = slices.Concat(texts, classes[plainClass].texts, classes[quoteClass].texts, classes[lineClass].texts, classes[typeClass].texts)
	}
	out := map[string]string{}
	for _, s := range slots {
		if text, ok := l.takesText(g, s, texts); ok {
			out[s.text] = text
		}
	}
	return out
}

// firstAccepted returns the first of the strings that the schema accepts for a slot.
func (l *linter) takesText(g given, s slot, texts []string) (string, bool) {
	in, known := l.space.schema.Input(s.input)
	if !known {
		return "", false
	}
	whole := s.path == s.input
	for _, text := range texts {
		if whole {
			text = fit(text, in)
		}
		v := any(text)
		if !whole { // the slot is inside a list or map
			now, _ := g.get(s.input)
			v = swapped(now, map[string]string{s.text: text})
		}
		if l.space.made.accepts(in, v) {
			return text, true
		}
	}
	return "", false
}

// get returns the value of an input that is not itself a secret.
func (g given) get(path string) (any, bool) {
	keys := strings.Split(path, ".")
	if v, ok := values.Get(g.spec, keys); ok {
		return v, true
	}
	for _, from := range g.from {
		if v, ok := values.Get(from.Document, keys); ok && from.TargetPath == "" {
			return v, true
		}
	}
	return nil, false
}

// probeQuoting reports strings that the templates do not preserve.
func (l *linter) probeTexts(ctx context.Context, g given, platform map[string]any) error {
	slots := l.slots(g)
	if len(slots) == 0 || l.space.tired {
		return nil
	}
	base, problems, err := l.try(ctx, g, platform, true)
	if err != nil || len(problems) > 0 {
		return err
	}
	texts := &textProbe{linter: l, platform: platform, given: g, before: base.Texts}
	broken, err := texts.class(ctx, slots, anyClass)
	if err != nil || len(broken) == 0 {
		return err
	}
	encoded := func(o outlet) bool { return o.encoded }
	for _, o := range broken {
		if encoded(o) {
			l.tellText(o, anyClass, g)
		}
	}
	broken = slices.DeleteFunc(broken, encoded)
	for n := typeClass; n <= lineClass && len(broken) > 0; n++ {
		var suspects []slot
		for _, s := range slots {
			if slices.ContainsFunc(broken, func(b outlet) bool { return b.slot == s }) {
				suspects = append(suspects, s)
			}
		}
		found, err := texts.class(ctx, suspects, n)
		if err != nil {
			return err
		}
		for _, o := range found {
			l.tellText(o, n, g)
		}
		broken = slices.DeleteFunc(broken, func(b outlet) bool {
			return slices.ContainsFunc(found, func(o outlet) bool { return o.same(b) })
		})
	}
	for _, o := range broken {
		l.tellText(o, anyClass, g)
	}
	return nil
}

// addQuotingFinding reports a field that does not preserve a class of strings.
func (l *linter) tellText(o outlet, number int, g given) {
	one := Finding{Rule: "text-unquoted", Object: o.object, File: o.file, Path: o.path, Message: o.slot.path + ": " + classes[number].breaks}
	if strings.Contains(one.Message, "%q") {
		one.Message = fmt.Sprintf(one.Message, o.text)
	}
	switch {
	case o.slot.secret:
		one.Rule = "secret-text"
	case number == lineClass || number != typeClass && !o.whole:
		one.Severity = Info // realistic values are unlikely to trigger it
	}
	if o.encoded {
		one.Message = o.slot.path + ": written to data without base64 encoding"
	}
	l.addLocated(one, static).values = &g
}
