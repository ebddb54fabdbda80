package manifest

import (
	"errors"
	"strings"
	"testing"

	"go.yaml.in/yaml/v3"
)

func TestUnmarshal_RepeatedKeys(t *testing.T) {
	t.Parallel()
	repeated := "{b: 1, " + strings.Repeat("a: 1, ", 300) + "}"
	for name, tc := range map[string]struct {
		text   string
		errors int
	}{
		"in a field":                 {"read: " + repeated, 1},
		"behind an alias":            {"skipped: {x: 1, x: 1, y: &a " + repeated + "}\nread: *a", 1},
		"in a merge":                 {"skipped: &a " + repeated + "\nread: {<<: *a}", 1},
		"in a field that is skipped": {"skipped: " + repeated + "\nread: {a: 1}", 0},
		"in different mappings":      {"read: {a: {a: 1}, b: {a: 1}}", 0},
		"an empty text":              {"", 0},
	} {
		var into struct{ Read map[string]any }
		err := Unmarshal([]byte(tc.text), &into)
		got := 0
		if typeErr, ok := errors.AsType[*yaml.TypeError](err); ok {
			got = len(typeErr.Errors)
		} else if err != nil {
			t.Errorf("%s: %v", name, err)
		}
		if got != tc.errors {
			t.Errorf("%s: got %d errors, want %d", name, got, tc.errors)
		}
	}
}
