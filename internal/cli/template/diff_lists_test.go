package template

import (
	"slices"
	"strings"
	"testing"
)

func TestDescribeItems_ShowsALateDifference(t *testing.T) {
	prefix := strings.Repeat("a", maxValue)
	other := strings.Repeat("b", maxValue)
	got := describeItems("args", []any{prefix + "old"}, []any{prefix + "new", other + "end"})
	want := []string{"args: remove " + prefix + "old", "args: add " + prefix + "new", "args: add " + other + "…"}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
