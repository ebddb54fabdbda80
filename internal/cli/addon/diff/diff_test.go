package diff

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/base/display"
)

const addonFile = `apiVersion: zaentrum.io/v1alpha1
kind: ZaentrumAddon
metadata: {name: example}
spec:
  chart: {ref: "oci://registry.example.org/example", version: 1.2.0}
  values: {size: 9007199254740993}
`

func TestParseRequest(t *testing.T) {
	edit := func(from, to string) string { return strings.ReplaceAll(addonFile, from, to) }
	two := edit("name: example", "name: other") + "---\n" + addonFile
	for title, tt := range map[string]struct{ file, name, err string }{
		"plain":   {file: addonFile},
		"Windows": {file: "\ufeff" + edit("\n", "\r\n")},
		"JSON escapes": {file: `{"apiVersion": "zaentrum.io\/v1alpha1", "kind": "ZaentrumAddon", "metadata": {"name": "example"},
	"spec": {"chart": {"ref": "oci:\/\/registry.example.org\/example"}, "values": {"size": 9007199254740993, "mood": "\ud83d\ude00"}}}`},
		"tab":             {file: edit("  chart", "\tchart"), err: "indented with a tab"},
		"with a Secret":   {file: "kind: Secret\n---\n" + addonFile},
		"list":            {file: "kind: List\nitems:\n- " + edit("\n", "\n  ")},
		"selected":        {file: two, name: "example"},
		"several":         {file: two, err: "other, example"},
		"wrong name":      {file: two, name: "third", err: "named third"},
		"values file":     {file: "replicas: 2", err: "with -f"},
		"misspelled":      {file: edit("values", "valeus"), err: `unknown field "spec.valeus"`},
		"numeric version": {file: edit("1.2.0", "1.10"), err: "spec.chart.version has the wrong type"},
		"no spec":         {file: edit("spec", "status"), err: "spec.chart.ref is required"},
		"unquoted true":   {file: edit("name: example", "name: example, annotations: {zaentrum.io/keep-data: true}"), err: "in quotes"},
		"unquoted number": {file: edit("name: example", "name: example, annotations: {argocd.argoproj.io/sync-wave: 1}")},
		"no annotations":  {file: edit("name: example", "name: example, annotations: ")},
		"other version":   {file: edit("v1alpha1", "v2"), err: "apiVersion must be"},
	} {
		got, _, err := parseRequest([]byte(tt.file), tt.name)
		if (tt.err != "" && !strings.Contains(fmt.Sprint(err), tt.err)) ||
			(tt.err == "" && (err != nil || got.Name != "example" || got.Spec.Values["size"] != int64(9007199254740993))) {
			t.Errorf("%s: got %+v, %v", title, got, err)
		}
	}
}

func FuzzParseRequest(f *testing.F) {
	f.Add([]byte(addonFile))
	f.Add([]byte("items: [1, {kind: ZaentrumAddon, metadata: 2}]"))
	f.Fuzz(func(t *testing.T, data []byte) {
		if got, _, err := parseRequest(data, ""); err == nil && (got.Name == "" || got.Spec.Chart.Ref == "") {
			t.Errorf("accepted %+v", got)
		}
	})
}

func TestFieldLines(t *testing.T) {
	for _, tt := range []struct{ before, after, want string }{
		{"1", `"1"`, `- f: 1|+ f: "1"`},
		{"", "1", "+ f: 1"},
		{v1alpha1.Masked, "", "- f: (masked)"},
		{v1alpha1.Masked, v1alpha1.Masked, "! f: changed (masked)"},
		{`"a\nb\nc\nd\ne"`, `"a\nb\nc\nd\nE"`, "! f:|    b|    c|    d|-   e|+   E"},
	} {
		if got := strings.Join(fieldLines(v1alpha1.FieldDiff{Path: "f", Old: tt.before, New: tt.after}), "|"); got != tt.want {
			t.Errorf("got %q, want %q", got, tt.want)
		}
	}
}

func TestMarkdown_ContainsChartText(t *testing.T) {
	field := v1alpha1.FieldDiff{Path: "a\n```", Old: "\"```\\na\"", New: "\"```\\n@admin\\r```\""}
	r := &report{Name: "example", Changed: true, Diff: []v1alpha1.ObjectDiff{{Fields: slices.Repeat([]v1alpha1.FieldDiff{field}, 5000)}}}
	got := r.markdown(display.Printable)
	fences := 0
	for _, line := range strings.FieldsFunc(got, func(r rune) bool { return r == '\n' || r == '\r' }) {
		if strings.HasPrefix(strings.TrimSpace(line), "```") && !strings.HasPrefix(line, "    ") {
			fences++
		}
	}
	if fences != 2 || len(got) > 65536 || !strings.Contains(got, "more lines") {
		t.Errorf("%d fences in %d bytes", fences, len(got))
	}
}
