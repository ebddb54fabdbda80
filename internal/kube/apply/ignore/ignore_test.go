package ignore

import (
	"reflect"
	"testing"

	"sigs.k8s.io/yaml"
)

func tree(t *testing.T, text string) (out map[string]any) {
	t.Helper()
	if err := yaml.Unmarshal([]byte(text), &out); err != nil {
		t.Fatal(err)
	}
	return out
}

func TestPreserve(t *testing.T) {
	for name, tt := range map[string]struct{ path, desired, live, want string }{
		"by name":           {"r[*].t", `r: [{name: new, t: 0}, {name: a}]`, `r: [{name: a, t: 1}, {name: old, t: 2}]`, `r: [{name: new, t: 0}, {name: a, t: 1}]`},
		"by position":       {"r[*].t", `r: [{}, {}]`, `r: [{t: 1}]`, `r: [{t: 1}, {}]`},
		"whole list":        {".r[*]", `r: [1]`, `r: [2, 3]`, `r: [2, 3]`},
		"removed":           {"a.b", `{a: {b: 1}, c: 1}`, `{}`, `c: 1`},
		"missing parent":    {`a["b.c/d"]`, `{}`, `a: {b.c/d: 1, e: 2}`, `a: {b.c/d: 1}`},
		"wrong type":        {"a.b", `a: 1`, `a: {b: 1}`, `a: 1`},
		"foreign finalizer": {"metadata.finalizers", `metadata: {}`, `metadata: {finalizers: [a]}`, `metadata: {}`},
		"rendered label":    {"metadata.labels[a.b]", `metadata: {labels: {a.b: c}}`, `metadata: {labels: {a.b: d}}`, `metadata: {labels: {a.b: d}}`},
	} {
		fields, err := Parse([]string{tt.path})
		if err != nil {
			t.Fatal(err)
		}
		got := tree(t, tt.desired)
		fields.Preserve(got, tree(t, tt.live))
		if !reflect.DeepEqual(got, tree(t, tt.want)) {
			t.Errorf("%s: got %v, want %s", name, got, tt.want)
		}
	}
}

func TestParse_RejectsInvalidPaths(t *testing.T) {
	for _, text := range []string{"", "a..b", "a[", "[*]", "a[0].b", "a.*", "kind", "metadata", "metadata.name"} {
		if _, err := Parse([]string{text}); err == nil {
			t.Errorf("%q was accepted", text)
		}
	}
}

func FuzzParse(f *testing.F) {
	f.Add("a[*].b")
	f.Add(`c["d"][*]`)
	f.Fuzz(func(t *testing.T, text string) {
		const doc = `{a: [{name: x, b: 1}, 2], c: {d: [1], e: {}}}`
		fields, _ := Parse([]string{text})
		got := tree(t, doc)
		fields.Copy(got, tree(t, doc))
		if !reflect.DeepEqual(got, tree(t, doc)) {
			t.Errorf("copying from an equal object changed it to %v", got)
		}
	})
}
