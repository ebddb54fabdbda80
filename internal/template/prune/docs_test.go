package prune

import (
	"os"
	"strings"
	"testing"
)

func TestRules_MatchTheReference(t *testing.T) {
	page, err := os.ReadFile("../../../docs/reference/templates.md")
	if err != nil {
		t.Fatal(err)
	}
	_, section, _ := strings.Cut(string(page), "\n### Order of the rules\n")
	section, _, _ = strings.Cut(section, "\n#")
	var rows []string
	for line := range strings.Lines(section) {
		if strings.HasPrefix(line, "| `") {
			rows = append(rows, line)
		}
	}
	if len(rows) != len(Rules) {
		t.Fatalf("the deletion table has %d rows, want one for each of the %d rules", len(rows), len(Rules))
	}
	outcomes := map[Action]string{Keep: "stays", Retire: "stays", Orphan: "is orphaned", Narrow: "is narrowed", Delete: "is deleted"}
	for i, rule := range Rules {
		cells := strings.Split(rows[i], " | ")
		if cells[0] != "| `"+string(rule.Reason)+"`" || !strings.HasPrefix(cells[len(cells)-1], outcomes[rule.Action]) {
			t.Errorf("row %d is %q, want the reason %s and an object that %s", i+1, rows[i], rule.Reason, outcomes[rule.Action])
		}
	}
}
