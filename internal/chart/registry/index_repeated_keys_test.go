package registry

import (
	"strings"
	"testing"
)

func TestParseIndex_RefusesRepeatedKeysInLinearMemory(t *testing.T) {
	const head = "apiVersion: v1\nentries:\n  notes:\n  - version: 1.0.0\n"
	for place, line := range map[string]string{"a version": "    digest: a\n", "the top level": "generated: a\n"} {
		allocations := func(repeats int) float64 {
			return testing.AllocsPerRun(1, func() {
				if _, err := parseIndex(strings.NewReader(head+strings.Repeat(line, repeats)), "notes"); err == nil {
					t.Errorf("%s: a repeated key was accepted", place)
				}
			})
		}
		few := allocations(50)
		if many := allocations(500); many > 12*few {
			t.Errorf("%s: %.0f allocations for 50 repeats, and %.0f for 500", place, few, many)
		}
	}
}
