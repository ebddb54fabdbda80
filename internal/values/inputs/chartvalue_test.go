package inputs

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"zaentrum.io/zae/api/v1alpha1"
)

func TestStates_ChartValue(t *testing.T) {
	const one = `{"properties":{"a":{"default":"suggested"}}}`
	long := strings.Repeat("x", maxChartValue-2)
	for rule, tc := range map[string]struct{ schema, defaults, given, want string }{
		"a string":                              {one, `{"a":"x"}`, `{}`, `"x"`},
		"an empty string":                       {one, `{"a":""}`, `{}`, `""`},
		"a string as it is written":             {one, `{"a":"<a href=\"b\">\n&"}`, `{}`, `"<a href=\"b\">\n&"`},
		"a number":                              {one, `{"a":1}`, `{}`, `1`},
		"a large number":                        {one, `{"a":9007199254740993}`, `{}`, `9007199254740993`},
		"zero":                                  {one, `{"a":0}`, `{}`, `0`},
		"off":                                   {one, `{"a":false}`, `{}`, `false`},
		"an object, in order":                   {one, `{"a":{"c":[1,null],"b":{}}}`, `{}`, `{"b":{},"c":[1,null]}`},
		"also where something else is set":      {one, `{"a":"x"}`, `{"a":"y"}`, `"x"`},
		"also where null is set":                {one, `{"a":"x"}`, `{"a":null}`, `"x"`},
		"never what the schema suggests":        {one, `{}`, `{}`, ``},
		"not a null":                            {one, `{"a":null}`, `{}`, ``},
		"not what is set":                       {one, `{}`, `{"a":"y"}`, ``},
		"not a secret one":                      {`{"properties":{"a":{"type":"string","writeOnly":true}}}`, `{"a":"x"}`, `{}`, ``},
		"not a secret one of an alternative":    {`{"properties":{"a":{"type":"string"}},"if":{"required":["b"]},"then":{"properties":{"a":{"writeOnly":true}}}}`, `{"a":"x"}`, `{}`, ``},
		"not one that is in a secret object":    {`{"properties":{"g":{"writeOnly":true,"properties":{"a":{"type":"string"}}}}}`, `{"g":{"a":"x"}}`, `{}`, ``},
		"not one with secrets in it":            {`{"properties":{"a":{"type":"array","items":{"properties":{"key":{"writeOnly":true}}}}}}`, `{"a":[{"key":"x"}]}`, `{}`, ``},
		"not a generated one":                   {`{"properties":{"a":{"type":"string","x-zaentrum-generate":"random-hex-32"}}}`, `{"a":"x"}`, `{}`, ``},
		"nothing where a string is around it":   {`{"properties":{"g":{"properties":{"a":{"type":"string"}}}}}`, `{"g":"x"}`, `{}`, ``},
		"the longest":                           {one, `{"a":"` + long + `"}`, `{}`, `"` + long + `"`},
		"not what is longer":                    {one, `{"a":"` + long + `x"}`, `{}`, ``},
		"not what only its escapes make longer": {one, `{"a":"` + strings.Repeat(`\"`, maxChartValue/2) + `"}`, `{}`, ``},
	} {
		t.Run(rule, func(t *testing.T) {
			states := parse(t, tc.schema).States(decode(t, tc.defaults), at(decode(t, tc.given)))
			if d := cmp.Diff(tc.want, states[0].ChartValue); d != "" {
				t.Error(d)
			}
		})
	}
}

func TestStates_LimitsChartValues(t *testing.T) {
	properties, defaults := map[string]any{}, map[string]any{}
	for i := range 500 {
		path := fmt.Sprintf("a%03d", i)
		properties[path], defaults[path] = map[string]any{"type": "string"}, strings.Repeat("x", 300)
	}
	defaults["a499"] = "short"
	schema, err := json.Marshal(map[string]any{"properties": properties})
	if err != nil {
		t.Fatal(err)
	}
	s := parse(t, string(schema))
	length, told := 0, 0
	states := s.States(defaults, at(nil))
	for _, in := range states {
		if length += len(in.ChartValue); in.ChartValue != "" {
			told++
		}
	}
	if length > maxChartValues || told < 100 || states[0].ChartValue == "" || states[499].State != v1alpha1.InputFromChart {
		t.Errorf("%d bytes of %d values; %+v", length, told, states[499])
	}
	if d := cmp.Diff(states, s.States(defaults, at(nil))); d != "" {
		t.Error(d)
	}
}

func TestAlignStates_DuplicatePaths(t *testing.T) {
	s := parse(t, `{"properties":{"a.b":{"type":"string","writeOnly":true},"a":{"properties":{"b":{"type":"string"}}},"c":{"type":"string"}}}`)
	plan := s.States(decode(t, `{"a.b":"secret","a":{"b":"x"}}`), at(nil))
	if d := cmp.Diff(plan, s.AlignStates(append([]v1alpha1.PlanInput{{Path: "gone", ChartValue: "1"}}, plan...))); d != "" {
		t.Error(d)
	}
	if d := cmp.Diff([]v1alpha1.PlanInput{plan[0], {}, {}}, s.AlignStates(plan[:1])); d != "" {
		t.Errorf("a plan that was cut: %s", d)
	}
	if (*Schema)(nil).AlignStates(plan) != nil {
		t.Error("a nil schema has inputs")
	}
}
