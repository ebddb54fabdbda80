package render

import (
	"strings"
	"testing"
)

// The expected values are those of Helm 4.
func TestRender_Helm4Functions(t *testing.T) {
	for expression, want := range map[string]string{
		`mustToYaml .Values.m`:                          "a: 1",
		`.Values.m | mustToToml | trim`:                 "a = 1.0",
		`mustToJson .Values.m`:                          `{"a":1}`,
		`durationSeconds "1m30s"`:                       "90",
		`.Values.seconds | durationMinutes`:             "1.5",
		`durationMilliseconds (mustToDuration " 1.5 ")`: "1500",
		`durationDays "36h"`:                            "1.5",
		`durationWeeks 604800`:                          "1",
		`durationHours "soon"`:                          "0",
		`durationHours .Values.missing`:                 "0",
		`durationRoundTo "95s" "1m" | toString`:         "2m0s",
		`durationTruncateTo "95s" "x" | toString`:       "1m35s",
		`include "timeout" 2`:                           "2000000",
		`print "durationSeconds " (durationSeconds 1)`:  "durationSeconds 1",
		`list (durationSeconds 1) (lookup "v1" "Secret" "a" "b") (lookup "v1" "Secret" "" "") | toJson`: "[1,{},{}]",
	} {
		c := chartOf(t, exampleChart("values.yaml", "m: {a: 1}\nseconds: 90", "templates/a.yaml", "got: {{ "+expression+" | quote }}",
			"templates/_helpers.tpl", `{{ define "timeout" }}{{ durationMicroseconds . }}{{ end }}`))
		if got := mustRender(t, inputOf(c, nil))[0].Tree["got"]; got != want {
			t.Errorf("%s: got %q, want %q", expression, got, want)
		}
	}
	c := chartOf(t, exampleChart("templates/a.yaml", `got: {{ mustToDuration "soon" }}`))
	in := inputOf(c, nil)
	in.Verbatim = true
	if _, errs := renderStrings(t.Context(), in); len(errs) != 1 || !strings.Contains(errs[0], `<mustToDuration "soon">`) {
		t.Errorf("mustToDuration of an invalid duration: got the errors %q", errs)
	}
}
