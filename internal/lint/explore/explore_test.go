package explore

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/values/inputs"
)

func spaceOf(t *testing.T, schema string, defaults map[string]any) *Space {
	t.Helper()
	return NewSpace(parsedSchema(t, schema), &chart.Chart{Schema: []byte(schema), Defaults: defaults}, defaults, Options{})
}

func parsedSchema(t *testing.T, schema string) *inputs.Schema {
	t.Helper()
	s, err := inputs.Parse([]byte(schema))
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func TestScenarios_CoverAllPairs(t *testing.T) {
	t.Parallel()
	s := spaceOf(t, `{"properties": {
		"a": {"enum": ["x", "y", "z"]}, "b": {"type": "boolean"}, "c": {"type": "integer", "minimum": 1, "maximum": 5},
		"d": {"type": "string"}, "e": {"type": "number", "exclusiveMinimum": 0}, "f": {"enum": [1, 2]}}}`, map[string]any{"b": true})
	sizes := []int{4, 2, 3, 2, 2, 3}
	if len(s.Params) != len(sizes) {
		t.Fatalf("%d params", len(s.Params))
	}
	scenarios, more := s.Scenarios(1000)
	if more != 0 {
		t.Errorf("%d pairs are left", more)
	}
	seen := map[string]bool{}
	for _, r := range scenarios {
		for i := range r.Picks {
			for j := range i {
				seen[fmt.Sprint(i, r.Picks[i], j, r.Picks[j])] = true
			}
		}
	}
	want := 0
	for i := range sizes {
		if len(s.Params[i].choices) != sizes[i] {
			t.Errorf("%s: %d choices", s.Params[i].input.Path, len(s.Params[i].choices))
		}
		for j := range i {
			want += sizes[i] * sizes[j]
		}
	}
	if len(seen) != want {
		t.Errorf("%d of %d pairs", len(seen), want)
	}
	if all := 4 * 2 * 3 * 2 * 2 * 3; len(scenarios) > all/8 {
		t.Errorf("%d rows of %d", len(scenarios), all)
	}
	if slices.Max(scenarios[0].Picks) != 0 {
		t.Error("the first scenario is not the baseline")
	}
	few, more := s.Scenarios(4)
	if len(few) != 4 || more == 0 {
		t.Errorf("%d rows, %d left", len(few), more)
	}
}

func TestScenarios_CoverAlternatives(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		schema string
		rows   []string
	}{
		"one of": {`{"oneOf": [{"required": ["a"]}, {"required": ["b"]}], "properties": {"a": {"enum": ["x"]}, "b": {"type": "string"}}}`, []string{"", "b set"}},
		"one of in a group": {`{"required": ["g"], "properties": {"g": {"type": "object", "properties": {"a": {"type": "integer", "minimum": 3}, "b": {"type": "string"}},
			"oneOf": [{"required": ["a"], "properties": {"b": false}}, {"required": ["b"], "properties": {"a": false}}]}}}`, []string{"", "g.b set"}},
		"any of": {`{"anyOf": [{"required": ["a"]}, {"required": ["b"]}], "properties": {"a": {"type": "string"}, "b": {"type": "string"}}}`,
			[]string{"", "b set", "b set"}},
		"const discriminator": {`{"required": ["kind"], "properties": {"kind": {"type": "string"}}, "oneOf": [
			{"properties": {"kind": {"const": "plain"}}}, {"required": ["path"], "properties": {"kind": {"const": "file"}, "path": {"type": "string"}}}]}`,
			[]string{"", "kind=file, path set", "path set"}},
		"a condition": {`{"properties": {"a": {"type": "string"}}, "if": {"properties": {"a": {"const": "on"}}, "required": ["a"]}, "then": {"required": ["b"], "properties": {"b": {"type": "integer", "minimum": 2}}}}`,
			[]string{"", "a=on, b set", "a set", "b=2", "a=on, b set, a set, b=2"}},
		"negated condition": {`{"properties": {"a": {"type": "boolean"}, "b": {"type": "string", "minLength": 2}}, "if": {"not": {"properties": {"a": {"const": false}}}}, "then": {"required": ["b"]}}`,
			[]string{"", "a=false", "a=true", "b set", "a=false, b set"}},
		"null":          {`{"properties": {"a": {"type": ["string", "null"], "minLength": 1}}}`, []string{"", "a set", "a=null"}},
		"several types": {`{"properties": {"a": {"type": ["string", "integer", "array"], "items": {"type": "string"}}}}`, []string{"", "a as a string", "a as a number", "a set", "a=[]"}},
		"list items": {`{"required": ["a"], "properties": {"a": {"type": "array", "items": {"type": "object", "required": ["n"], "properties": {"n": {"type": "string"}}}}}}`,
			[]string{"", "a=[]"}},
		"a map of anything":     {`{"properties": {"a": {"type": "object"}}}`, []string{"", "a={}"}},
		"required and nullable": {`{"required": ["a"], "properties": {"a": {"type": ["string", "null"]}}}`, []string{"", "a=null"}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := spaceOf(t, tc.schema, nil)
			scenarios, more := s.Scenarios(1000)
			var got []string
			for _, r := range scenarios {
				got = append(got, strings.Join(s.Labels(r), ", "))
				if problems := s.Validate(s.Values(r)); len(problems) > 0 {
					t.Errorf("%v: %q", got[len(got)-1], problems)
				}
			}
			if !slices.Equal(got, tc.rows) || more != 0 {
				t.Errorf("%q, %d more", got, more)
			}
		})
	}
}

func TestValues_NestedSecrets(t *testing.T) {
	t.Parallel()
	s := spaceOf(t, `{"required": ["users"], "properties": {"users": {"type": "array", "items": {"type": "object", "required": ["name", "password"],
		"properties": {"name": {"type": "string"}, "password": {"type": "string", "writeOnly": true}}}}}}`, nil)
	scenarios, _ := s.Scenarios(1)
	g := s.Values(scenarios[0])
	if len(g.Spec) > 0 || len(g.From) != 1 || g.From[0].Document == nil || len(g.Secrets) != 2 || g.Secrets["users[1].password"] == "" {
		t.Errorf("%+v", g)
	}
	other := s.WithOtherSecrets(g)
	for path, text := range g.Secrets {
		if other.Secrets[path] == text || len(other.Secrets[path]) == len(text) {
			t.Errorf("%s is the same", path)
		}
		if swappedText := fmt.Sprint(other.From[0].Document); strings.Contains(swappedText, text) || !strings.Contains(swappedText, other.Secrets[path]) {
			t.Errorf("%s", swappedText)
		}
	}
}

func TestTrigger(t *testing.T) {
	t.Parallel()
	s := spaceOf(t, `{"properties": {"a": {"enum": ["x", "y"]}, "b": {"type": "boolean"}}}`, nil)
	scenarios := []Scenario{{Picks: []int{0, 0}}, {Picks: []int{1, 0}}, {Picks: []int{1, 2}}, {Picks: []int{2, 2}}, {Picks: []int{0, 0}, File: "ci/values.yaml"}}
	for want, at := range map[string][]int{"": {0, 1}, "a=x": {1, 2}, "first a=x b=true": {2, 3}, "a=x b=true": {2}, "ci/values.yaml": {4}, "first a=x": {1, 3}} {
		with, first := s.Trigger(scenarios, at)
		if first {
			with = append([]string{"first"}, with...)
		}
		if got := strings.Join(with, " "); got != want {
			t.Errorf("%v: %q, want %q", at, got, want)
		}
	}
	if got, _ := s.Trigger(scenarios, []int{Always}); got != nil {
		t.Errorf("static: %q", got)
	}
	for want, at := range map[string][]int{"b=true": {2, 3}, "a=x b=true": {2}, "": {0, 2}} {
		if got := strings.Join(s.Common(scenarios, at), " "); got != want {
			t.Errorf("%v have %q in common, not %q", at, got, want)
		}
	}
}

func TestSampler_SatisfiesSchema(t *testing.T) {
	t.Parallel()
	for name, schema := range map[string]string{
		"plain":     `{"type": "string"}`,
		"long":      `{"type": "string", "minLength": 100}`,
		"short":     `{"type": "string", "maxLength": 3}`,
		"a pattern": `{"type": "string", "pattern": "^[A-Z]{3}-[0-9]{4}(-x)?$"}`,
		"choices":   `{"type": "string", "pattern": "^(alpha|beta)$"}`,
		"uri":       `{"type": "string", "format": "uri"}`,
		"email":     `{"type": "string", "format": "email"}`,
		"hostname":  `{"type": "string", "format": "hostname"}`,
		"ipv4":      `{"type": "string", "format": "ipv4"}`,
		"date-time": `{"type": "string", "format": "date-time"}`,
		"uuid":      `{"type": "string", "format": "uuid"}`,
		"integer":   `{"type": "integer", "minimum": 7, "multipleOf": 5}`,
		"exclusive": `{"type": "integer", "exclusiveMinimum": 6, "maximum": 7}`,
		"number":    `{"type": "number", "exclusiveMaximum": -3}`,
		"list":      `{"type": "array", "minItems": 1}`,
		"const":     `{"const": "only this"}`,
		"both":      `{"type": ["string", "null"], "minLength": 2}`,
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := parsedSchema(t, `{"required": ["a"], "properties": {"a": `+schema+`}}`)
			in, _ := s.Input("a")
			m := Sampler{Schema: s}
			v, ok := m.Value(in)
			if !ok {
				t.Fatalf("nothing for %s", schema)
			}
			if got := s.Validate(map[string]any{"a": v}); got != nil {
				t.Errorf("%v: %q", v, got)
			}
		})
	}
}

// FuzzScenarios checks that any schema gives deterministic scenarios within the limit.
func FuzzScenarios(f *testing.F) {
	f.Add(`{"required": ["a"], "properties": {"a": {"type": ["string", "null"]}, "b": {"type": "array", "items": {"$ref": "#/properties/b"}, "minItems": 2}}}`)
	f.Add(`{"oneOf": [{"required": ["a"]}, {"required": ["b"], "properties": {"b": {"oneOf": [{"const": 1}, {"$ref": "#"}]}}}], "properties": {"a": {"type": "object", "additionalProperties": {"$ref": "#"}}}}`)
	f.Add(`{"if": {"properties": {"m": {"const": "x"}}}, "then": {"required": ["n"]}, "else": {"properties": {"n": false}}, "properties": {"m": {"type": "string"}, "n": {"type": "object", "minProperties": 3, "propertyNames": {"pattern": "^[a-z]{2}$"}}}}`)
	f.Add(`{"anyOf": [{"allOf": [{"$ref": "#/anyOf/0"}]}], "properties": {"s": {"type": "array", "contains": {"type": "object", "required": ["w"], "properties": {"w": {"type": "string", "writeOnly": true}}}}}}`)
	f.Fuzz(func(t *testing.T, text string) {
		schema, err := inputs.Parse([]byte(text))
		if err != nil {
			return
		}
		defaults := map[string]any{"a": int64(1)}
		s := NewSpace(schema, &chart.Chart{Schema: []byte(text), Defaults: defaults}, defaults, Options{})
		scenarios, more := s.Scenarios(30)
		if len(scenarios) == 0 || len(scenarios) > 30 || more < 0 {
			t.Fatalf("%d rows, %d more", len(scenarios), more)
		}
		for i, r := range scenarios {
			one, again := s.Values(r), s.Values(r)
			if !Equal(one.Spec, again.Spec) || !Equal(one.Secrets, again.Secrets) {
				t.Errorf("scenario %d is not deterministic", i)
			}
		}
	})
}

func FuzzPattern(f *testing.F) {
	f.Add(`^([A-Z]{3}|x+)-.$`)
	f.Fuzz(func(_ *testing.T, text string) {
		matching(text, 1)
	})
}

func TestElideSentinels(t *testing.T) {
	for _, m := range []Sampler{{}, {long: true}} {
		if got := ElideSentinels("a-" + m.Sentinel("name") + "-b"); got != "a-…-b" {
			t.Errorf("long=%t: got %q", m.long, got)
		}
	}
}
