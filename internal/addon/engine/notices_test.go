package engine_test

import (
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"zaentrum.io/zae/internal/guard"
)

// Like the platform's example chart, the examples use image tags and write to the media PVC. Nothing else may warn.
func TestCheck_ExampleNotices(t *testing.T) {
	for dir, want := range map[string][]string{
		exampleDir:                        {"media-writable", "pinned-digest", "pinned-digest", "pinned-digest"},
		"../../../examples/example/1.3.0": {"media-writable", "pinned-digest", "pinned-digest", "pinned-digest"},
		"../../../examples/tiny":          {"pinned-digest"},
	} {
		var got []string
		for _, n := range checkChart(t, dir, nil).Notices {
			if n.Level != guard.Warn {
				t.Errorf("%s: %s blocks", dir, n)
			}
			got = append(got, n.Rule)
		}
		slices.Sort(got)
		if d := cmp.Diff(want, got); d != "" {
			t.Errorf("%s: %s", dir, d)
		}
	}
}
