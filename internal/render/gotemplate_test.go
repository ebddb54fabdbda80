package render

import (
	"strings"
	"testing"
)

func TestGoTemplate_ErrorsOmitValuesUnlessVerbatim(t *testing.T) {
	const location = "template error at tenant:1:3"
	const nesting = location + ": include and tpl are nested deeper than 1000 levels"
	const printsNil = location + ": cannot print nil; check the value with if, or set a default"
	// verbatim is a part of the verbatim error.
	for name, tc := range map[string]struct{ text, want, verbatim string }{
		"fail":                   {`{{ fail .secret }}`, location, location + ": " + canary},
		"required":               {`{{ required .secret .none }}`, location, location + ": " + canary},
		"a name that is a value": {`{{ include .secret . }}`, location, canary},
		"a value that is parsed": {`{{ tpl (print "{{ " .secret " }}") . }}`, location, canary},
		"a missing key":          {`{{ .missing }}`, location, `no entry for key "missing"`},
		"nil":                    {`{{ .none }}`, printsNil, printsNil},
		"endless nesting":        {`{{ include "a" . }}{{ define "a" }}{{ include "a" . }}{{ end }}`, nesting, nesting},
	} {
		template, err := ParseGoTemplate("tenant", tc.text)
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		template.Tape = &Tape{}
		data := map[string]any{"secret": canary, "none": nil}

		if _, err := template.Execute(data, 1000, false); err == nil || err.Error() != tc.want {
			t.Errorf("%s: got %v, want %s", name, err, tc.want)
		}
		if _, err := template.Execute(data, 1000, true); err == nil || !strings.Contains(err.Error(), tc.verbatim) {
			t.Errorf("%s: got the verbatim error %v, want one with %q", name, err, tc.verbatim)
		}
	}
}

// A syntax error cannot quote a value, because none has been read.
func TestParseGoTemplate_ExplainsSyntaxErrors(t *testing.T) {
	const want = `template error at tenant:2: function "nothing" not defined`
	if _, err := ParseGoTemplate("tenant", "a: b\n{{ nothing }}"); err == nil || err.Error() != want {
		t.Errorf("got %v, want %s", err, want)
	}
}

func TestGoTemplate_LimitsAliasesInAllDocuments(t *testing.T) {
	const text = "{{ range until 10 }}---\na: [&k {{ repeat 10000 \"x\" }}{{ repeat 100 \", *k\" }}]\n{{ end }}"
	template, err := ParseGoTemplate("tenant", text)
	if err != nil {
		t.Fatal(err)
	}
	template.Tape = &Tape{}

	const want = "output of tenant: line 18: too many alias expansions: they add more than 8 MiB"
	if _, err := template.Execute(nil, 1<<20, false); err == nil || err.Error() != want {
		t.Errorf("got %v, want %s", err, want)
	}
}
