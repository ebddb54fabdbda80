package fieldset

import (
	"encoding/json"
	"reflect"
	"strconv"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
)

const deployment = `{"f:metadata":{"f:labels":{".":{},"f:data":{},"f:example.com/a\u0026b":{}}},` +
	`"f:spec":{"f:replicas":{},"f:template":{"f:spec":{"f:containers":{"k:{\"name\":\"app\"}":{".":{},"f:image":{}}},"f:hostname":{}}}}}`

// forms returns the same fields in each form in which a caller can receive them.
func forms(t *testing.T, text string) map[string]Fields {
	t.Helper()
	return map[string]Fields{
		"typed":                   Of(metav1.ManagedFieldsEntry{FieldsV1: metav1.NewFieldsV1(text)}),
		"typed, compacted":        Of(metav1.ManagedFieldsEntry{FieldsV1: metav1.NewFieldsV1(strconv.Quote(text))}),
		"unstructured":            OfUnstructured(map[string]any{"fieldsV1": decode(t, text)}),
		"unstructured, compacted": OfUnstructured(map[string]any{"fieldsV1": text}),
	}
}

func decode(t *testing.T, text string) (tree map[string]any) {
	t.Helper()
	if err := json.Unmarshal([]byte(text), &tree); err != nil {
		t.Fatal(err)
	}
	return tree
}

// setOwns is the definition of Owns in terms of fieldpath.
func setOwns(set *fieldpath.Set, names []string) bool {
	var path fieldpath.Path
	below := set
	for _, name := range names {
		element := fieldpath.PathElement{FieldName: &name}
		path = append(path, element)
		below = below.WithPrefix(element)
	}
	return len(path) > 0 && (set.Has(path) || !below.Empty())
}

func TestOwns(t *testing.T) {
	for name, tc := range map[string]struct {
		path []string
		want bool
	}{
		"a leaf":                        {[]string{"spec", "replicas"}, true},
		"the parent of a field":         {[]string{"spec", "template"}, true},
		"a top-level field":             {[]string{"spec"}, true},
		"a map that is itself owned":    {[]string{"metadata", "labels"}, true},
		"a field after a list":          {[]string{"spec", "template", "spec", "hostname"}, true},
		"an escaped name":               {[]string{"metadata", "labels", "example.com/a&b"}, true},
		"a missing field":               {[]string{"spec", "selector"}, false},
		"a name at a deeper level":      {[]string{"data"}, false},
		"a name under a later sibling":  {[]string{"metadata", "replicas"}, false},
		"a name after the parent's end": {[]string{"metadata", "spec"}, false},
		"the prefix of a name":          {[]string{"spec", "replica"}, false},
		"a field below a leaf":          {[]string{"spec", "replicas", "template"}, false},
		"a field of a list item":        {[]string{"spec", "template", "spec", "containers", "image"}, false},
		"an empty path":                 {nil, false},
	} {
		for form, fields := range forms(t, deployment) {
			if got := fields.Owns(tc.path...); got != tc.want {
				t.Errorf("%s (%s): Owns(%q) = %t, want %t", name, form, tc.path, got, tc.want)
			}
			set, _ := fields.Set()
			if got := setOwns(set, tc.path); got != tc.want {
				t.Errorf("%s (%s): Set() has %q = %t, want %t", name, form, tc.path, got, tc.want)
			}
		}
	}
}

func TestFields_MissingOrInvalid(t *testing.T) {
	for name, fields := range map[string]Fields{
		"a typed entry without fields":         Of(metav1.ManagedFieldsEntry{}),
		"an unstructured entry without fields": OfUnstructured(map[string]any{}),
		"a nil entry":                          OfUnstructured(nil),
		"a number":                             OfUnstructured(map[string]any{"fieldsV1": int64(1)}),
		"a list":                               FromJSON(`["f:spec"]`),
		"truncated JSON":                       FromJSON(`{"f:metadata":{`),
	} {
		if fields.Owns("spec") {
			t.Errorf("%s: Owns(spec) = true, want false", name)
		}
		if set, ok := fields.Set(); ok || !set.Empty() {
			t.Errorf("%s: Set() = %v, %t; want an empty set and false", name, set, ok)
		}
		if tree := fields.Tree(); tree == nil || len(tree) > 0 {
			t.Errorf("%s: Tree() = %#v, want an empty map", name, tree)
		}
	}
}

func TestCompact(t *testing.T) {
	for name, tc := range map[string]struct{ entry, want map[string]any }{
		"an object": {map[string]any{"fieldsV1": decode(t, deployment)}, map[string]any{"fieldsV1": deployment}},
		"a string":  {map[string]any{"fieldsV1": deployment}, map[string]any{"fieldsV1": deployment}},
		"a number":  {map[string]any{"fieldsV1": int64(1)}, map[string]any{"fieldsV1": int64(1)}},
		"no fields": {map[string]any{"manager": "a"}, map[string]any{"manager": "a"}},
		"nil":       {nil, nil},
	} {
		Compact(tc.entry)
		if !reflect.DeepEqual(tc.entry, tc.want) {
			t.Errorf("%s: got %v, want %v", name, tc.entry, tc.want)
		}
	}
}

func TestTree_EditsACopy(t *testing.T) {
	const want = `{"f:metadata":{}}`
	for form, fields := range forms(t, `{"f:metadata":{},"f:spec":{}}`) {
		tree := fields.Tree()
		delete(tree, "f:spec")
		if got := EncodeTree(tree).GetRawString(); got != want {
			t.Errorf("%s: encoded the edited tree as %s, want %s", form, got, want)
		}
		if !fields.Owns("spec") {
			t.Errorf("%s: editing the tree changed the entry", form)
		}
	}
}
