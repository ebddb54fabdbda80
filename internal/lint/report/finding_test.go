package report

import (
	"strings"
	"testing"
)

func TestFinding_TextAndFingerprint(t *testing.T) {
	t.Parallel()
	for want, f := range map[string]Finding{
		"m":                                {Message: "m", Renders: 5},
		"m (with a=1)":                     {Message: "m", With: []string{"a=1"}, Renders: 1},
		"m (with a=1, b=2; in 3 renders)":  {Message: "m", With: []string{"a=1", "b=2"}, Renders: 3},
		"m (first with a=1; in 3 renders)": {Message: "m", With: []string{"a=1"}, Renders: 3, First: true},
	} {
		if got := f.Text(); got != want {
			t.Errorf("%q, want %q", got, want)
		}
	}
	a, b := Finding{Rule: "render-fails", Message: "line 7"}, Finding{Rule: "render-fails", Message: "line 9"}
	if a.fingerprint() != b.fingerprint() || strings.TrimLeft(a.fingerprint(), "0123456789abcdef") != "" {
		t.Errorf("%s, %s", a.fingerprint(), b.fingerprint())
	}
}
