package values

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func wideMap(keys int) map[string]any {
	wide := map[string]any{}
	for i := range keys {
		wide[fmt.Sprint("key", i)] = i
	}
	return wide
}

func TestFitOutline_CutsWhatDoesNotFit(t *testing.T) {
	defaults := tree(t, `{b: {c: {d: {e: {f: {g: {h: {i: {j: [true]}}}}}}}}}`)
	if got := FitOutline(defaults, nil); got.Cut || got.JSON != Outline(defaults) {
		t.Errorf("a small chart: got %+v, want the whole outline", got)
	}

	defaults["a"] = wideMap(5000)
	defaults["l"] = make([]any, maxOutline)
	want := FittedOutline{JSON: `{"a":{},"b":{"c":{"d":{"e":{"f":{"g":{"h":{"i":{"j":[false]}}}}}}}},"l":[]}`, Cut: true}
	if diff := cmp.Diff(want, FitOutline(defaults, nil)); diff != "" {
		t.Errorf("(-want +got):\n%.500s", diff)
	}
}

func TestFitOutline_KeepsTheDefaultsOfSetValues(t *testing.T) {
	defaults := map[string]any{}
	for i := range 200 {
		defaults[fmt.Sprint("chart", i)] = map[string]any{"auth": wideMap(100), "list": []any{wideMap(100), true}}
	}
	if got := FitOutline(defaults, nil); len(got.JSON) > maxOutline {
		t.Errorf("the outline has %d bytes without any value", len(got.JSON))
	}

	for name, path := range map[string][]string{
		"a value":         {"chart99", "auth", "key7"},
		"an unknown key":  {"chart99", "auth", "kye7"},
		"a bare key":      {"chart99", "auth"},
		"a key with dots": {"chart99.auth.key7"},
		"a list":          {"chart99", "list"},
	} {
		got := FitOutline(defaults, [][]string{path})
		needed := strings.Split(strings.Join(path, "."), ".")[:2]
		want := encodeOutline(placeholder(At[any](defaults, needed...)))
		if encodeOutline(At[any](tree(t, got.JSON), needed...)) != want || len(got.Unchecked) > 0 {
			t.Errorf("%s: the outline lacks %v, and %v is unchecked", name, needed, got.Unchecked)
		}
	}
}

func TestFitOutline_ReportsUncheckedValues(t *testing.T) {
	wide := wideMap(20_000)
	got := FitOutline(map[string]any{"a": wide, "b": 1}, [][]string{{"a", "key1"}, {"a", "key2"}, {"b"}})
	want := FittedOutline{JSON: `{"a":{},"b":0}`, Cut: true, Unchecked: [][]string{{"a"}}}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("(-want +got):\n%.500s", diff)
	}
	if got := FitOutline(wide, [][]string{{"key1"}}); got.JSON != "" || len(got.Unchecked) != 1 {
		t.Errorf("a wide top level: got %d bytes, and %v is unchecked", len(got.JSON), got.Unchecked)
	}
}
