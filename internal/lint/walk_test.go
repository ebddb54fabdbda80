package lint

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/inputs"
	"zaentrum.io/zae/internal/render"
)

// Every template reads a.b. Only some also read a.c.
func TestAnalyze_FollowsExpressions(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		text string
		c    bool // a.c is read, too
	}{
		"a path":                   {`{{ .Values.a.b }}`, false},
		"from the root":            {`{{ range list 1 2 }}{{ $.Values.a.b }}{{ end }}`, false},
		"in a pipe":                {`{{ .Values.a.b | default "x" | quote }}`, false},
		"with":                     {`{{ with .Values.a }}{{ .b }}{{ end }}`, false},
		"with and all of it":       {`{{ with .Values.a }}{{ toYaml . }}{{ end }}`, true},
		"with else":                {`{{ with .Values.x }}{{ .c }}{{ else }}{{ .Values.a.b }}{{ end }}`, false},
		"a variable":               {`{{ $a := .Values.a }}{{ $a.b }}`, false},
		"a variable set inside":    {`{{ $a := .Values.x }}{{ if .Values.y }}{{ $a = .Values.a }}{{ end }}{{ $a.b }}`, false},
		"range over it":            {`{{ range $k, $v := .Values.a }}{{ $k }}{{ end }}`, true},
		"include":                  {`{{ define "t" }}{{ .Values.a.b }}{{ end }}{{ include "t" . }}`, false},
		"include with a part":      {`{{ define "t" }}{{ .b }}{{ end }}{{ include "t" .Values.a }}`, false},
		"include with a dict":      {`{{ define "t" }}{{ .top.Values.a.b }}{{ end }}{{ include "t" (dict "top" $ "x" 1) }}`, false},
		"include with a dict of a": {`{{ define "t" }}{{ .it.b }}{{ end }}{{ include "t" (dict "it" .Values.a) }}`, false},
		"template":                 {`{{ define "t" }}{{ .b }}{{ end }}{{ template "t" .Values.a }}`, false},
		"itself again":             {`{{ define "t" }}{{ .Values.a.b }}{{ if .x }}{{ include "t" . }}{{ end }}{{ end }}{{ include "t" . }}`, false},
		"index":                    {`{{ index .Values "a" "b" }}`, false},
		"index by something":       {`{{ index .Values.a .Values.key }}`, true},
		"get":                      {`{{ get .Values.a "b" }}`, false},
		"dig":                      {`{{ dig "a" "b" "x" .Values }}`, false},
		"hasKey":                   {`{{ if hasKey .Values.a "b" }}x{{ end }}`, false},
		"required":                 {`{{ required "x" .Values.a.b }}`, false},
		"in parentheses":           {`{{ (.Values.a).b }}`, false},
		"a merge":                  {`{{ (merge (dict) .Values.a).b }}`, false},
		"tpl of what is written":   {`{{ tpl "{{ .Values.a.b }}" . }}`, false},
		"tpl of a value":           {`{{ tpl .Values.x . }}`, true},
		"everything":               {`{{ toYaml .Values }}`, true},
		"a name that is made":      {`{{ include (printf "%s" .Values.x) . }}`, true},
		"nothing that parses":      {`{{ if }}`, true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := analyze([]render.Source{{File: "templates/x.yaml", Text: tc.text}})
			if !r.reads([]string{"a", "b"}) {
				t.Errorf("a.b is not read: %+v", r.list)
			}
			if got := r.reads([]string{"a", "c"}); got != tc.c {
				t.Errorf("a.c is read: %v, %+v", got, r.list)
			}
		})
	}
}

func TestAnalyze_SkipsUncalledPartials(t *testing.T) {
	t.Parallel()
	helpers := render.Source{File: "templates/_h.tpl", Partial: true, Text: `{{ define "t" }}{{ .Values.a }}{{ end }}{{ define "u" }}{{ .Values.b }}{{ end }}`}
	r := analyze([]render.Source{helpers, {File: "templates/x.yaml", Text: "x:\n  y: {{ include \"t\" . }}"}})
	if !r.reads([]string{"a"}) || r.reads([]string{"b"}) {
		t.Errorf("%+v", r.list)
	}
	if at := r.list[0]; at.file != "templates/_h.tpl" || at.at != (position{1, 20}) {
		t.Errorf("%+v", at)
	}
}

func TestAnalyze_SubchartPaths(t *testing.T) {
	t.Parallel()
	r := analyze([]render.Source{{File: "charts/s/templates/x.yaml", Values: []string{"s"}, Text: `{{ .Values.a }}{{ .Values.global.g }}`}})
	for path, want := range map[string]bool{"s.a": true, "a": false, "global.g": true, "s.global.g": true, "s.global.h": false} {
		if got := r.reads(strings.Split(path, ".")); got != want {
			t.Errorf("%s: %v", path, got)
		}
	}
}

func TestAnalyze_Limits(t *testing.T) {
	t.Parallel()
	for name, text := range map[string]string{
		"lists in lists": `{{ $x := list . .Values.a }}` + strings.Repeat(`{{ $x = dict "a" $x "b" $x }}`, 60) + `{{ $x }}`,
		"calls in calls": `{{ define "t" }}{{ include "t" (dict "a" . "b" .) }}{{ end }}{{ include "t" . }}`,
		"deep":           strings.Repeat(`{{ if .Values.x }}`, maxActions+1) + strings.Repeat(`{{ end }}`, maxActions+1),
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			if r := analyze([]render.Source{{File: "templates/x.yaml", Text: text}}); !r.all {
				t.Error("analysis did not give up")
			}
		})
	}
}

func spaceOf(t *testing.T, schema string, defaults map[string]any) *Space {
	t.Helper()
	return newSpace(parsedSchema(t, schema), &chart.Chart{Schema: []byte(schema), Defaults: defaults}, defaults, nil, nil)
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
	if len(s.params) != len(sizes) {
		t.Fatalf("%d params", len(s.params))
	}
	scenarios, more := s.scenarios(1000)
	if more != 0 {
		t.Errorf("%d pairs are left", more)
	}
	seen := map[string]bool{}
	for _, r := range scenarios {
		for i := range r.picks {
			for j := range i {
				seen[fmt.Sprint(i, r.picks[i], j, r.picks[j])] = true
			}
		}
	}
	want := 0
	for i := range sizes {
		if len(s.params[i].choices) != sizes[i] {
			t.Errorf("%s: %d choices", s.params[i].input.Path, len(s.params[i].choices))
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
	if slices.Max(scenarios[0].picks) != 0 {
		t.Error("the first scenario is not the baseline")
	}
	few, more := s.scenarios(4)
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
		"a kind that is told by a constant": {`{"required": ["kind"], "properties": {"kind": {"type": "string"}}, "oneOf": [
			{"properties": {"kind": {"const": "plain"}}}, {"required": ["path"], "properties": {"kind": {"const": "file"}, "path": {"type": "string"}}}]}`,
			[]string{"", "kind=file, path set", "path set"}},
		"a condition": {`{"properties": {"a": {"type": "string"}}, "if": {"properties": {"a": {"const": "on"}}, "required": ["a"]}, "then": {"required": ["b"], "properties": {"b": {"type": "integer", "minimum": 2}}}}`,
			[]string{"", "a=on, b set", "a set", "b=2", "a=on, b set, a set, b=2"}},
		"a condition that cannot be said": {`{"properties": {"a": {"type": "boolean"}, "b": {"type": "string", "minLength": 2}}, "if": {"not": {"properties": {"a": {"const": false}}}}, "then": {"required": ["b"]}}`,
			[]string{"", "a=false", "a=true", "b set", "a=false, b set"}},
		"null":          {`{"properties": {"a": {"type": ["string", "null"], "minLength": 1}}}`, []string{"", "a set", "a=null"}},
		"several types": {`{"properties": {"a": {"type": ["string", "integer", "array"], "items": {"type": "string"}}}}`, []string{"", "a as a string", "a as a number", "a set", "a=[]"}},
		"what is in a list": {`{"required": ["a"], "properties": {"a": {"type": "array", "items": {"type": "object", "required": ["n"], "properties": {"n": {"type": "string"}}}}}}`,
			[]string{"", "a=[]"}},
		"a map of anything":         {`{"properties": {"a": {"type": "object"}}}`, []string{"", "a={}"}},
		"a null that is in the way": {`{"required": ["a"], "properties": {"a": {"type": ["string", "null"]}}}`, []string{"", "a=null"}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := spaceOf(t, tc.schema, nil)
			scenarios, more := s.scenarios(1000)
			var got []string
			for _, r := range scenarios {
				got = append(got, strings.Join(s.labels(r), ", "))
				if problems := s.validate(s.values(r)); len(problems) > 0 {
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
	scenarios, _ := s.scenarios(1)
	g := s.values(scenarios[0])
	if len(g.spec) > 0 || len(g.from) != 1 || g.from[0].Document == nil || len(g.secrets) != 2 || g.secrets["users[1].password"] == "" {
		t.Errorf("%+v", g)
	}
	other := s.withOtherSecrets(g)
	for path, text := range g.secrets {
		if other.secrets[path] == text || len(other.secrets[path]) == len(text) {
			t.Errorf("%s is the same", path)
		}
		if swappedText := fmt.Sprint(other.from[0].Document); strings.Contains(swappedText, text) || !strings.Contains(swappedText, other.secrets[path]) {
			t.Errorf("%s", swappedText)
		}
	}
}

func TestTrigger(t *testing.T) {
	t.Parallel()
	s := spaceOf(t, `{"properties": {"a": {"enum": ["x", "y"]}, "b": {"type": "boolean"}}}`, nil)
	scenarios := []Scenario{{picks: []int{0, 0}}, {picks: []int{1, 0}}, {picks: []int{1, 2}}, {picks: []int{2, 2}}, {picks: []int{0, 0}, file: "ci/values.yaml"}}
	for want, at := range map[string][]int{"": {0, 1}, "a=x": {1, 2}, "first a=x b=true": {2, 3}, "a=x b=true": {2}, "ci/values.yaml": {4}, "first a=x": {1, 3}} {
		with, first := s.trigger(scenarios, at)
		if first {
			with = append([]string{"first"}, with...)
		}
		if got := strings.Join(with, " "); got != want {
			t.Errorf("%v: %q, not %q", at, got, want)
		}
	}
	if got, _ := s.trigger(scenarios, []int{always}); got != nil {
		t.Errorf("static: %q", got)
	}
	for want, at := range map[string][]int{"b=true": {2, 3}, "a=x b=true": {2}, "": {0, 2}} {
		if got := strings.Join(s.common(scenarios, at), " "); got != want {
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
			m := Sampler{schema: s}
			v, ok := m.value(in)
			if !ok {
				t.Fatalf("nothing for %s", schema)
			}
			if got := s.Validate(map[string]any{"a": v}); got != nil {
				t.Errorf("%v: %q", v, got)
			}
		})
	}
}

func TestNeedles_MatchEncodings(t *testing.T) {
	t.Parallel()
	secret := Sampler{salt: "first"}.sentinel("a.b")
	if !regexp.MustCompile(`^Zs[0-9a-f]{16}Qx$`).MatchString(secret) {
		t.Fatal(secret)
	}
	for _, form := range encodings(secret) {
		low := strings.ToLower(form)
		if !slices.ContainsFunc(needles(secret), func(n needle) bool { return strings.Contains(low, n.text) }) {
			t.Errorf("%s is not found", form)
		}
	}
	for _, other := range []string{Sampler{salt: "second"}.sentinel("a.b"), Sampler{salt: "first"}.sentinel("a.c"), "nothing of the kind"} {
		low := strings.ToLower(other)
		if slices.ContainsFunc(needles(secret), func(n needle) bool { return strings.Contains(low, n.text) }) {
			t.Errorf("%s is found", other)
		}
	}
}
