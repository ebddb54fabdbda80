package chart

import (
	"strings"
	"testing"
)

func TestRepeatedKeys_CostLinearMemory(t *testing.T) {
	metadata := func(repeats int) []byte {
		return []byte("apiVersion: v2\nname: a\nversion: 1.0.0\n" + strings.Repeat("keywords: [a]\n", repeats))
	}
	for name, read := range map[string]func(repeats int){
		"the summary": func(repeats int) {
			if _, err := decodeMetadata(File{"Chart.yaml", metadata(repeats)}); err == nil {
				t.Error("the summary accepted a repeated key")
			}
		},
		"a directory": func(repeats int) {
			if err := checkDirectory([]File{{"Chart.yaml", metadata(repeats)}}); err != nil {
				t.Errorf("a directory that Helm accepts: %v", err)
			}
		},
		"release notes": func(repeats int) {
			text := "- A fix\n- kind: fixed\n" + strings.Repeat("  description: a\n", repeats)
			if notes := ReleaseNotes(map[string]string{AnnotationChanges: text}); len(notes) != 1 {
				t.Errorf("got the notes %+v, want only the valid one", notes)
			}
		},
	} {
		few := testing.AllocsPerRun(1, func() { read(50) })
		many := testing.AllocsPerRun(1, func() { read(500) })
		if many > 12*few {
			t.Errorf("%s: %.0f allocations for 50 repeats, and %.0f for 500", name, few, many)
		}
	}
}
