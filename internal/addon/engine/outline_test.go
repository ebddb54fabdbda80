package engine_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"zaentrum.io/zae/internal/addon/engine"
	"zaentrum.io/zae/internal/values"
	"zaentrum.io/zae/internal/values/inputs"
	"zaentrum.io/zae/internal/values/valuecheck"
)

// chartWithSettings writes a chart whose map web.auth has that many defaults beside signup.
func chartWithSettings(t *testing.T, settings int, template string) string {
	t.Helper()
	var defaults strings.Builder
	defaults.WriteString("web:\n  auth:\n    signup: true\n")
	for i := range settings {
		fmt.Fprintf(&defaults, "    setting%d: x\n", i)
	}
	dir := writeChart(t, "apiVersion: v2\nname: app\nversion: 1.0.0\n", template)
	if err := os.WriteFile(filepath.Join(dir, "values.yaml"), []byte(defaults.String()), 0o600); err != nil {
		t.Fatal(err)
	}
	return dir
}

func TestPlan_OutlineCoversTheValuesOfALargeChart(t *testing.T) {
	spec := map[string]any{"web": map[string]any{"auth": map[string]any{"signup": "false"}}}
	for name, tc := range map[string]struct {
		settings int
		template string
		want     any
		warns    bool
	}{
		"a small chart":  {settings: 10, want: false},
		"a large chart":  {settings: 2500, want: false},
		"a blocked plan": {settings: 2500, template: `{{ fail "no" }}`, want: false},
		"a huge map":     {settings: 12_000, want: "false", warns: true},
	} {
		p := checkChart(t, chartWithSettings(t, tc.settings, tc.template), func(r *engine.Request) {
			r.Spec = spec
			r.From = nil
		}).Plan(nil)
		schema, err := inputs.DescribeWithOutline(nil, p.ValuesOutline)
		if err != nil {
			t.Fatal(err)
		}
		if got := values.At[any](valuecheck.Retype(spec, nil, nil, schema), "web", "auth", "signup"); got != tc.want {
			t.Errorf("%s: the text false became %#v, want %#v", name, got, tc.want)
		}
		if warns := strings.Contains(strings.Join(p.Warnings, "\n"), "too many defaults in web.auth"); warns != tc.warns {
			t.Errorf("%s: got the warnings %q", name, p.Warnings)
		}
	}
}
