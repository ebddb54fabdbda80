package render

import (
	"slices"
	"strings"
	"testing"
)

func TestRender_NumberTypes(t *testing.T) {
	const defaults = "two: 2\nbelow: 999999\nmillion: 1000000\nlist: [{port: 9000}]\n"
	for _, tc := range []struct {
		expression, want string
		warns            bool
	}{
		{`gt .Values.two 1.0`, "true", false},
		{`kindOf (first .Values.list).port`, "float64", false},
		{`kindOf .Values.db.port`, "float64", false},
		{`printf "--port=%.0f" .Values.override`, "--port=80", false},
		{`printf "%T %v" .Values.below .Values.million`, "float64 1000000", false},
		{`printf "%d %T" (int .Values.two) .Values.two`, "2 float64", false},
		{`print "%!d(float64=1) " (kindOf .Values.two)`, "%!d(float64=1) float64", false},
		{`printf "%.0f" .Values.million`, "1000000", false},
		{`gt .Values.million 1.0`, "true", false},
		{`gt .Values.two 1`, "true", true},
		{`printf "%03d" .Values.two`, "002", true},
		{`printf "%d" .Values.two | b64enc`, "Mg==", true},
		{`printf "a%d" .Values.two | b64enc`, "YTI=", true},
		{`printf "ab%d" .Values.two | b64enc`, "YWIy", true},
	} {
		t.Run(tc.expression, func(t *testing.T) {
			c := chartOf(t, withSubcharts("values.yaml", defaults, "templates/a.yaml", "got: {{ "+tc.expression+" | quote }}"))
			in, warned := inputOf(c, map[string]any{"override": int64(80)}), false
			in.Warn = func(warnings Notes) { warned = slices.Contains(warnings.Strings(), integerWarning) }
			if got := mustRender(t, in)[0].Tree["got"]; got != tc.want || warned != tc.warns {
				t.Errorf("got %q, warning %t; want %q, %t", got, warned, tc.want, tc.warns)
			}
		})
	}
}

func TestRender_IntegerWarningHasTheLocation(t *testing.T) {
	c := chartOf(t, exampleChart("values.yaml", "two: 2", "templates/a.yaml", "a: 1\nb: {{ gt .Values.two 1 }}"))
	in := inputOf(c, nil)
	var got Notes
	in.Warn = func(warnings Notes) { got = warnings }

	mustRender(t, in)

	if len(got) != 1 || !strings.HasSuffix(got[0].HelmFailsAt, "templates/a.yaml:2:6") {
		t.Errorf("got %+v, want one warning at templates/a.yaml:2:6", got)
	}
}

func TestRender_NumberFallbackReportsRealError(t *testing.T) {
	for _, one := range []string{"1", "1.0"} {
		c := chartOf(t, exampleChart("values.yaml", "two: 2", "templates/a.yaml", "a: {{ gt .Values.two "+one+" }}\n{{ fail `x` }}"))
		if _, errs := renderStrings(t.Context(), inputOf(c, nil)); len(errs) != 1 || !strings.HasSuffix(errs[0], "a.yaml:2:3") {
			t.Errorf("comparing with %s: got %q, want the error on line 2", one, errs)
		}
	}
}
