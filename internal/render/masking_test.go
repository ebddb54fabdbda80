package render

import (
	"strings"
	"testing"
)

func TestRender_ExplainMasksValues(t *testing.T) {
	const fail = `{{ fail (print "got " %s) }}`
	for name, tc := range map[string]struct {
		value      any
		text, want string // a text without an action is the argument of fail
	}{
		"plain":                 {"c4n4ry", ".Values.v", "got [value]"},
		"short":                 {"c4n", ".Values.v", "got [value]"},
		"upper case":            {"c4n4ry", "(upper .Values.v)", "got [value]"},
		"base64":                {"c4n4ry", "(b64enc .Values.v)", "got [value]"},
		"quoted":                {`c4 "n4" ry`, "(quote .Values.v)", `got "[value]"`},
		"JSON":                  {"c4 <n4> ry", "(toJson .Values.v)", `got "[value]"`},
		"YAML":                  {"*c4 'n4' ry", "(toYaml .Values.v)", "got '[value]'"},
		"folded YAML":           {strings.Repeat("c4n ", 40) + "y", "(toYaml .Values.v)", "got [value]"},
		"several lines":         {"c4\n  n4ry", ".Values.v", "got [value]"},
		"a number":              {int64(12345678), ".Values.v", "got [value]"},
		"an integer":            {int64(12345678), "(int .Values.v)", "got [value]"},
		"a small number":        {int64(3), ".Values.v", "got 3"},
		"in a list":             {[]any{map[string]any{"a": "c4n4ry"}}, ".Values.v", "got [map[a:[value]]]"},
		"longer than the limit": {strings.Repeat("c4n4ry", maxMessage), ".Values.v", "got [value]"},
		"part of a URL":         {"db://user:c4n4ry@host", `(index (splitList "@" .Values.v) 0 | splitList ":" | last)`, "got [value]"},
		"part of a template":    {"a{{c4n4ry}}", "{{ tpl .Values.v . }}", `function "[value]" not defined`},
		"part of a file":        {"user: a\npassword: c4n4ry\n", "{{ range (fromYaml .Values.v).password }}{{ end }}", "range can't iterate over [value]"},
		"part of a line":        {"--user a --password c4n4ry", `(splitList " " .Values.v | last)`, "got [value]"},
		"a word of the chart":   {"smtp.example.org", "{{ .Values.smtp.host }}", "<.Values.smtp.host>: nil pointer evaluating interface {}.host"},
	} {
		t.Run(name, func(t *testing.T) {
			text := tc.text
			if !strings.HasPrefix(text, "{{") {
				text = strings.Replace(fail, "%s", text, 1)
			}
			in := inputOf(chartOf(t, exampleChart("templates/worker.yaml", text)), map[string]any{"v": tc.value})
			in.Masked = ValuesToMask(map[string]any{"v": tc.value})
			_, hidden := Render(t.Context(), in)
			if len(hidden) != 1 || hidden[0].Cause != "" {
				t.Fatalf("without Explain: got %+v, want one error without a cause", hidden)
			}

			in.Explain = true
			_, errs := Render(t.Context(), in)
			if len(errs) != 1 || !strings.HasSuffix(errs[0].Cause, tc.want) || strings.Contains(errs[0].Cause, "c4n") {
				t.Fatalf("got %+v, want a cause that ends with %q", errs, tc.want)
			}
			if errs[0].Message != hidden[0].Message {
				t.Errorf("got the message %q, want %q", errs[0].Message, hidden[0].Message)
			}
		})
	}
}

func TestRender_ExplainKeepsOrdinaryWords(t *testing.T) {
	for name, tc := range map[string]struct {
		value, text, want string
	}{
		"the engine's wording": {"error", `{{ include "shop.nope" . }}`, `at <include "shop.nope" .>: error calling include:`},
		"a missing template":   {"shop", `{{ include   "shop.nope"   . }}`, `<include "shop.nope" .>: error calling include: template: no template "shop.nope"`},
		"a named template":     {"shop", `{{ define "shop.host" }}{{ .a.b }}{{ end }}{{ include "shop.host" . }}`, `executing "shop.host" at <.a.b>`},
		"a file":               {"worker", "{{ .Values.smtp.host }}", `executing "example/templates/worker.yaml" at`},
		"a key":                {"host", "{{ .Values.smtp.host }}", "<.Values.smtp.host>: nil pointer evaluating interface {}.host"},
		"a constant message":   {"database", `{{ required "set a database host" .Values.host }}`, "set a database host"},

		"the same word as a value":  {"error", `{{ fail (print "level " .Values.v) }}`, "level [value]"},
		"the chart's name":          {"example", `{{ fail (print "postgres://app:" .Values.v "@db") }}`, "postgres://app:[value]@db"},
		"a value that a file has":   {"shop", `{{ if eq .Values.v "shop" }}{{ fail .Values.v }}{{ end }}`, "[value]"},
		"a value as a name":         {"c4n4ry", "{{ include .Values.v . }}", `no template "[value]"`},
		"an action in a value":      {`{{ index "c4n4ry" 9 }}`, "{{ tpl .Values.v . }}", `at <[value] "[value]" 9>`},
		"a quotation in a value":    {"c4n at <.Values.v>: ry", "{{ fail (print .Values.v 1) }}", "[value]1"},
		"a value beside a constant": {"c4n4ry", `{{ if false }}{{ fail "not " }}{{ end }}{{ fail (print "not " .Values.v) }}`, "not [value]"},
	} {
		t.Run(name, func(t *testing.T) {
			plain := map[string]any{"v": tc.value}
			in := inputOf(chartOf(t, exampleChart("templates/worker.yaml", tc.text)), plain)
			in.Explain = true
			in.Masked = ValuesToMask(plain)
			_, errs := Render(t.Context(), in)
			if len(errs) != 1 || !strings.Contains(errs[0].Cause, tc.want) || strings.Contains(errs[0].Cause, "c4n") {
				t.Fatalf("got %+v, want a cause that contains %q", errs, tc.want)
			}
		})
	}
}

func TestRender_MasksSecretDefaults(t *testing.T) {
	for name, tc := range map[string]struct {
		secret, text, want string
	}{
		"quoted":             {"c4n4ry", `{{ fail (print "cannot use " (quote .Values.v)) }}`, `cannot use "[value]"`},
		"the chart's name":   {"example", `{{ fail (print "cannot use " .Values.v) }}`, "cannot use [value]"},
		"a constant message": {"password", `{{ fail "set a password" }}`, "set a password"},
		"an ordinary word":   {"password", "{{ .Values.db.password }}", "<.Values.db.password>: nil pointer evaluating interface {}.password"},
	} {
		t.Run(name, func(t *testing.T) {
			in := inputOf(chartOf(t, exampleChart("templates/worker.yaml", tc.text)), map[string]any{"v": tc.secret})
			in.SecretDefaults = []string{tc.secret}
			in.Explain = true
			if _, errs := Render(t.Context(), in); len(errs) != 1 || !strings.HasSuffix(errs[0].Cause, tc.want) {
				t.Errorf("with Explain: got %+v, want a cause that ends with %q", errs, tc.want)
			}

			in.Verbatim = true
			if _, errs := Render(t.Context(), in); len(errs) != 1 || !strings.HasSuffix(errs[0].Message, tc.want) {
				t.Errorf("with Verbatim: got %+v, want a message that ends with %q", errs, tc.want)
			}
		})
	}
}

func TestFromYAML_KeepsItsError(t *testing.T) {
	const want = "line 1: not valid YAML"
	if got := fromYAML("# comment\na: 1\nb:\n  c: 1\n d: 2\n")["Error"]; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
