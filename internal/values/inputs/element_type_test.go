package inputs

import (
	"slices"
	"testing"
)

func TestInputs_ElementTypes(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct{ schema, list, of string }{
		"a list of strings":                  {`{"type":"array","items":{"type":"string"}}`, "string", ""},
		"a list of integers, by reference":   {`{"type":"array","items":{"$ref":"#/definitions/port"}}`, "integer", ""},
		"numbers that are integers":          {`{"type":"array","items":{"type":"number"},"allOf":[{"items":{"type":"integer"}}]}`, "integer", ""},
		"a list of an enum":                  {`{"type":"array","items":{"enum":["a","b"]}}`, "string", ""},
		"a list of text or nothing":          {`{"type":["array","null"],"items":{"type":["string","null"]}}`, "string", ""},
		"a list of anything":                 {`{"type":"array"}`, "", ""},
		"a list of objects":                  {`{"type":"array","items":{"type":"object"}}`, "", ""},
		"a list of several types":            {`{"type":"array","items":{"type":["string","integer"]}}`, "", ""},
		"a list of alternatives":             {`{"type":"array","items":{"type":"string","oneOf":[{"const":"a"},{"const":"b"}]}}`, "", ""},
		"a tuple":                            {`{"type":"array","items":[{"type":"string"}]}`, "", ""},
		"a list of secrets":                  {`{"type":"array","items":{"type":"string","writeOnly":true}}`, "", ""},
		"a list or a string":                 {`{"type":["array","string"],"items":{"type":"string"}}`, "", ""},
		"a list with alternatives":           {`{"type":"array","items":{"type":"string"},"anyOf":[{"maxItems":1},{"minItems":3}]}`, "", ""},
		"a map of strings":                   {`{"type":"object","additionalProperties":{"type":"string"}}`, "", "string"},
		"a map of booleans, by pattern":      {`{"type":"object","patternProperties":{"^x-":{"type":"boolean"}},"additionalProperties":false}`, "", "boolean"},
		"a map by pattern of two types":      {`{"type":"object","patternProperties":{"^x-":{"type":"boolean"},"^y-":{"type":"string"}}}`, "", ""},
		"a map of anything":                  {`{"type":"object","additionalProperties":true}`, "", ""},
		"a map of lists":                     {`{"type":"object","additionalProperties":{"type":"array","items":{"type":"string"}}}`, "", ""},
		"a map of secrets":                   {`{"type":"object","additionalProperties":{"type":"string","writeOnly":true}}`, "", ""},
		"a map beside names that are denied": {`{"type":"object","properties":{"no":false},"additionalProperties":{"type":"string"}}`, "", ""},
		"a string":                           {`{"type":"string","items":{"type":"string"}}`, "", ""},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s, err := Parse([]byte(`{"definitions":{"port":{"type":"integer"}},"properties":{"x":` + tc.schema + `}}`))
			if err != nil {
				t.Fatal(err)
			}
			in, _ := s.Input("x")
			if in.ListOf != tc.list || in.MapOf != tc.of {
				t.Errorf("list of %q, map of %q", in.ListOf, in.MapOf)
			}
		})
	}
}

func TestInputs_KeysForAmbiguousPaths(t *testing.T) {
	t.Parallel()
	s, err := Parse([]byte(`{"properties":{"a":{"properties":{"b":{}}},"c.d":{"properties":{"e":{},"":{"properties":{"f.g":{}}}}}}}`))
	if err != nil {
		t.Fatal(err)
	}
	want := [][]string{nil, {"c.d", "e"}, {"c.d", "", "f.g"}}
	for i, in := range s.Inputs() {
		if !slices.Equal(in.Keys, want[i]) || in.Unaddressable != (want[i] != nil) {
			t.Errorf("%s: %q", in.Path, in.Keys)
		}
	}
	wantGroups := [][]string{nil, {"c.d"}, {"c.d", ""}}
	for i, g := range s.Groups() {
		if !slices.Equal(g.Keys, wantGroups[i]) {
			t.Errorf("%s: %q", g.Path, g.Keys)
		}
	}
}
