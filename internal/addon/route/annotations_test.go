package route

import (
	"strings"
	"testing"

	"zaentrum.io/zae/api/v1alpha1"
)

func TestUnknownAnnotations(t *testing.T) {
	const unknown = " is unknown and has no effect"
	for name, tc := range map[string]struct{ key, want string }{
		"a known key":         {"zaentrum.io/roles", ""},
		"another tool's key":  {"artifacthub.io/license", ""},
		"an unknown key":      {"zaentrum.io/something-else", "annotation zaentrum.io/something-else" + unknown},
		"a misspelled key":    {"zaentrum.io/role", "annotation zaentrum.io/role" + unknown + "; did you mean zaentrum.io/roles?"},
		"a misspelled prefix": {"zentrum.io/roles", "annotation zentrum.io/roles" + unknown + "; did you mean zaentrum.io/roles?"},
	} {
		var warnings []string
		for _, annotation := range UnknownAnnotations(map[string]string{tc.key: "x"}) {
			warnings = append(warnings, annotation.String())
		}
		if got := strings.Join(warnings, "\n"); got != tc.want {
			t.Errorf("%s: got %q, want %q", name, got, tc.want)
		}
	}
}

func TestAsksForIsolation(t *testing.T) {
	for mode, want := range map[string]bool{"isolated": true, " Isolated": true, "shared": false, "": false} {
		if got := AsksForIsolation(map[string]string{v1alpha1.ChartAnnotationMode: mode}); got != want {
			t.Errorf("the mode %q: got %t, want %t", mode, got, want)
		}
	}
}
