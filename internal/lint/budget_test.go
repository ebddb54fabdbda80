package lint

import "testing"

func TestBudget(t *testing.T) {
	const planned = 20
	for name, tc := range map[string]struct {
		options           Options
		size, keys, files int
		overrun           bool
		renders           int
		summary           string
	}{
		"small chart":         {size: 1, renders: planned},
		"large chart":         {size: budgetBytes, renders: 12, summary: "8 values and value pairs not checked (use --exhaustive)"},
		"keys":                {size: 1, keys: 2, renders: 5, summary: "15 values and value pairs not checked (use --exhaustive)"},
		"files exceed it":     {size: budgetBytes, keys: 2, files: planned, renders: planned},
		"exhaustive":          {options: Options{Exhaustive: true}, size: budgetBytes, keys: 2, renders: planned},
		"explicit limit":      {options: Options{MaxRenders: 7, Exhaustive: true}, keys: 2, renders: 7, summary: "13 values and value pairs not checked"},
		"overruns stop files": {size: 1, files: planned, overrun: true, renders: 2, summary: "18 of the value sets in ci/ not checked"},
	} {
		t.Run(name, func(t *testing.T) {
			b := newBudget(tc.options, tc.size)
			b.plan(planned, 0)
			for i := range planned {
				switch isFile := i < tc.files; {
				case b.admit(isFile):
					b.charge(tc.keys, tc.overrun)
				case isFile:
					b.skipFile()
				default:
					b.skipValues(1)
				}
			}
			if got := b.summary(false); b.renders != tc.renders || got != tc.summary {
				t.Errorf("got %d renders and %q, want %d and %q", b.renders, got, tc.renders, tc.summary)
			}
			if want := tc.summary == ""; b.complete() != want || (b.allows(1) && !want) {
				t.Errorf("complete = %t and allows(1) = %t with the summary %q", b.complete(), b.allows(1), tc.summary)
			}
		})
	}
}
