package static

import (
	"strings"
	"testing"

	"zaentrum.io/zae/internal/lint/report"
	"zaentrum.io/zae/internal/lint/source"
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
		"recursion":                {`{{ define "t" }}{{ .Values.a.b }}{{ if .x }}{{ include "t" . }}{{ end }}{{ end }}{{ include "t" . }}`, false},
		"index":                    {`{{ index .Values "a" "b" }}`, false},
		"index by something":       {`{{ index .Values.a .Values.key }}`, true},
		"get":                      {`{{ get .Values.a "b" }}`, false},
		"dig":                      {`{{ dig "a" "b" "x" .Values }}`, false},
		"hasKey":                   {`{{ if hasKey .Values.a "b" }}x{{ end }}`, false},
		"required":                 {`{{ required "x" .Values.a.b }}`, false},
		"in parentheses":           {`{{ (.Values.a).b }}`, false},
		"a merge":                  {`{{ (merge (dict) .Values.a).b }}`, false},
		"tpl of a literal":         {`{{ tpl "{{ .Values.a.b }}" . }}`, false},
		"tpl of a value":           {`{{ tpl .Values.x . }}`, true},
		"everything":               {`{{ toYaml .Values }}`, true},
		"computed template name":   {`{{ include (printf "%s" .Values.x) . }}`, true},
		"syntax error":             {`{{ if }}`, true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := Analyze([]render.Source{{File: "templates/x.yaml", Text: tc.text}})
			if !r.Reads([]string{"a", "b"}) {
				t.Errorf("a.b is not read: %+v", r.list)
			}
			if got := r.Reads([]string{"a", "c"}); got != tc.c {
				t.Errorf("a.c is read: %v, %+v", got, r.list)
			}
		})
	}
}

func TestAnalyze_SkipsUncalledPartials(t *testing.T) {
	t.Parallel()
	helpers := render.Source{File: "templates/_h.tpl", Partial: true, Text: `{{ define "t" }}{{ .Values.a }}{{ end }}{{ define "u" }}{{ .Values.b }}{{ end }}`}
	r := Analyze([]render.Source{helpers, {File: "templates/x.yaml", Text: "x:\n  y: {{ include \"t\" . }}"}})
	if !r.Reads([]string{"a"}) || r.Reads([]string{"b"}) {
		t.Errorf("%+v", r.list)
	}
	if at := r.list[0]; at.file != "templates/_h.tpl" || at.at != (source.Position{Line: 1, Column: 20}) {
		t.Errorf("%+v", at)
	}
}

func TestAnalyze_SubchartPaths(t *testing.T) {
	t.Parallel()
	r := Analyze([]render.Source{{File: "charts/s/templates/x.yaml", Values: []string{"s"}, Text: `{{ .Values.a }}{{ .Values.global.g }}`}})
	for path, want := range map[string]bool{"s.a": true, "a": false, "global.g": true, "s.global.g": true, "s.global.h": false} {
		if got := r.Reads(strings.Split(path, ".")); got != want {
			t.Errorf("%s: %v", path, got)
		}
	}
}

func TestAnalyze_Limits(t *testing.T) {
	t.Parallel()
	for name, text := range map[string]string{
		"lists in lists": `{{ $x := list . .Values.a }}` + strings.Repeat(`{{ $x = dict "a" $x "b" $x }}`, 60) + `{{ $x }}`,
		"calls in calls": `{{ define "t" }}{{ include "t" (dict "a" . "b" .) }}{{ end }}{{ include "t" . }}`,
		"deep":           strings.Repeat(`{{ if .Values.x }}`, source.MaxActions+1) + strings.Repeat(`{{ end }}`, source.MaxActions+1),
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			if r := Analyze([]render.Source{{File: "templates/x.yaml", Text: text}}); !r.all {
				t.Error("analysis did not give up")
			}
		})
	}
}

func FuzzAnalyze(f *testing.F) {
	f.Add(`{{ define "t" }}{{ .a.b }}{{ end }}{{ include "t" (dict "a" .Values) | default (list .) }}{{ (index .Values "x").y }}`)
	f.Add(`{{ with $x := .Values.a }}{{ range $i, $e := . }}{{ $e }}{{ else }}{{ tpl "{{ now }}" $ }}{{ end }}{{ end }}{{ lookup }}{{ dig }}{{ get . }}`)
	f.Fuzz(func(t *testing.T, text string) {
		sources := []render.Source{{File: "templates/x.yaml", Text: text}}
		r := Analyze(sources)
		checker := &Checker{Usage: r, document: source.ParseSchema(nil), calls: map[string][]report.Finding{}}
		checker.Calls(sources[0].File)
		for _, one := range r.list {
			if one.at.Line < 1 || one.at.Column < 1 {
				t.Errorf("%+v", one)
			}
		}
	})
}
