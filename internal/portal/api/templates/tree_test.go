package templates

import (
	"fmt"
	"strings"
	"testing"

	"zaentrum.io/zae/internal/apitype"
)

func TestTree(t *testing.T) {
	all := []apitype.TemplateInstanceSummary{
		{Name: "alone"},
		{Name: "foreign", Parent: "other/root", HeldDeletions: 1},
		{Name: "root"},
		{Name: "broken", Parent: "t999", Phase: "Failed"},
	}
	for n := range 1000 {
		all = append(all, apitype.TemplateInstanceSummary{Name: fmt.Sprintf("t%03d", n), Parent: "root"})
	}
	index := childIndex{}
	for _, s := range all {
		index.add(apitype.TemplateInstance{TemplateInstanceSummary: s})
	}

	for limit, want := range map[int]string{
		100: "root+990 .t999 ..broken .t000 .t001 .t002 .t003 .t004 .t005 .t006 .t007 .t008 foreign alone, 0 omitted",
		2:   "root+998 .t999+1 .t000 foreign, 1 omitted",
	} {
		built := tree{all: index, found: index, nestedLeft: limit}
		omitted := built.add(topLevel(all), 0, limit)
		var rows []string
		for _, s := range built.rows {
			row := fmt.Sprintf("%s%s+%d", strings.Repeat(".", s.Depth), s.Name, s.ChildrenOmitted)
			rows = append(rows, strings.TrimSuffix(row, "+0"))
		}
		if got := fmt.Sprintf("%s, %d omitted", strings.Join(rows, " "), omitted); got != want {
			t.Errorf("limit %d: got %s, want %s", limit, got, want)
		}
	}
}
