package lint

import (
	"testing"

	"zaentrum.io/zae/internal/lint/explore"
)

// Scenarios 1 to 3 set a, 4 and 5 set b, and 6 sets both.
func TestMergeEntries(t *testing.T) {
	t.Parallel()
	common := func(scenarios []int) []string {
		a, b := true, true
		for _, n := range scenarios {
			a, b = a && ((n >= 1 && n <= 3) || n == 6), b && n >= 4
		}
		var out []string
		if a {
			out = append(out, "a")
		}
		if b {
			out = append(out, "b")
		}
		return out
	}
	of := func(rule, object, path, message string, line int, scenarios ...int) entry {
		return entry{Rule: rule, File: "templates/x.yaml", Line: line, Object: object, Path: path, Message: message, scenarios: scenarios}
	}
	for name, tc := range map[string]struct {
		all  []entry
		want int
	}{
		"lines of the output":         {[]entry{of("render-fails", "", "", "line 7", 0, 0), of("render-fails", "", "", "line 9", 0, 1, 2)}, 1},
		"lines with one input":        {[]entry{of("render-fails", "", "", "line 7", 0, 1), of("render-fails", "", "", "line 9", 0, 2, 6)}, 1},
		"lines with different inputs": {[]entry{of("render-fails", "", "", "line 7", 0, 1), of("render-fails", "", "", "line 9", 0, 4)}, 2},
		"names that change":           {[]entry{of("secret-leak", "Secret/x-a", "type", "t", 0, 0), of("secret-leak", "Secret/x-b", "type", "t", 0, 4)}, 1},
		"two objects of one render":   {[]entry{of("secret-leak", "Secret/x-a", "type", "t", 0, 0, 1), of("secret-leak", "Secret/x-b", "type", "t", 0, 0, 1)}, 2},
		"two objects of one place":    {[]entry{of("secret-leak", "Secret/x-a", "type", "t", 3, 0, 1), of("secret-leak", "Secret/x-b", "type", "t", 3, 0, 1)}, 1},
		"list indexes":                {[]entry{of("secret-leak", "Job/x", "env[0].value", "t", 3, 0), of("secret-leak", "Job/x", "env[1].value", "t", 3, 1)}, 1},
		"one position is unknown":     {[]entry{of("allowed-kind", "Pod/x", "", "t", 0, 1), of("allowed-kind", "Pod/y", "", "t", 3, 2, 6)}, 1},
		"two positions":               {[]entry{of("allowed-kind", "Pod/x", "", "t", 9, 1), of("allowed-kind", "Pod/y", "", "t", 3, 2, 6)}, 2},
		"two probe strings":           {[]entry{of("text-unquoted", "Job/x", "a", "name: yes", 3, 1), of("text-unquoted", "Job/x", "a", "name: *one", 3, 2)}, 1},
		"two unquoted inputs":         {[]entry{of("text-unquoted", "Job/x", "a", "name: yes", 3, 1), of("text-unquoted", "Job/x", "a", "tag: yes", 3, 2)}, 2},
		"other fields":                {[]entry{of("secret-leak", "Job/x", "env[0].value", "t", 0, 0), of("secret-leak", "Job/x", "env[0].name", "t", 0, 1)}, 2},
		"other secrets":               {[]entry{of("secret-leak", "Job/x", "a", "one is seen", 3, 0), of("secret-leak", "Job/x", "a", "two is seen", 3, 1)}, 2},
		"guardrail messages differ":   {[]entry{of("wrong-type", "Job/x", "a", "is a number", 3, 0), of("wrong-type", "Job/x", "a", "is null", 3, 1)}, 1},
		"static findings":             {[]entry{of("input-unused", "", "a", "t", 3, explore.Always), of("input-unused", "", "a1", "t", 3, explore.Always)}, 2},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			got := mergeEntries(tc.all, common)
			if len(got) != tc.want {
				t.Fatalf("%d findings: %+v", len(got), got)
			}
			if tc.want == 1 && (got[0].Message != tc.all[0].Message || len(got[0].scenarios) != len(tc.all[0].scenarios)+len(tc.all[1].scenarios)-both(tc.all)) {
				t.Errorf("%+v", got)
			}
		})
	}
}

func both(all []entry) int {
	n := 0
	for _, row := range all[0].scenarios {
		for _, other := range all[1].scenarios {
			if row == other {
				n++
			}
		}
	}
	return n
}
