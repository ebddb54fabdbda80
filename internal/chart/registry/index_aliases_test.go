package registry

import (
	"strings"
	"testing"
)

func TestParseIndex_LimitsAliases(t *testing.T) {
	t.Parallel()
	const head = "apiVersion: v1\nentries:\n"
	anchor := "{version: 1.0.0, description: &long " + strings.Repeat("x", 100<<10) + "}"
	aliases := func(n int) string { return "{version: 1.0.0, keywords: [" + strings.Repeat("*long, ", n) + "]}" }
	for name, tc := range map[string]struct{ index, want string }{
		"in one chart":      {head + "  notes:\n  - " + anchor + "\n  - " + aliases(100) + "\n", "line 5 of the index: too many alias expansions"},
		"to another chart":  {head + "  first:\n  - " + anchor + "\n  notes:\n  - " + aliases(100) + "\n", "line 6 of the index: too many alias expansions"},
		"in several charts": {head + "  first:\n  - " + anchor + "\n  - " + aliases(50) + "\n  notes:\n  - " + aliases(50) + "\n", "line 7 of the index: too many alias expansions"},
		"in flow style":     {"apiVersion: v1\nentries: {notes: [" + anchor + ", " + aliases(100) + "]}\n", "line 2 of the index: too many alias expansions"},
	} {
		if _, err := parseIndex(strings.NewReader(tc.index), "notes"); err == nil || !strings.Contains(err.Error(), tc.want) {
			t.Errorf("aliases %s: got %v, want %q", name, err, tc.want)
		}
	}

	index := head + "  first:\n  - " + anchor + "\n  - " + aliases(100) + "\n  notes:\n  - {version: 2.0.0}\n"
	if entries, err := parseIndex(strings.NewReader(index), "notes"); err != nil || len(entries) != 1 {
		t.Errorf("a chart without aliases in the same index: got %v, %v; want one version", entries, err)
	}
}
