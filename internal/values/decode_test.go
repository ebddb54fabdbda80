package values

import (
	"encoding/json"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/google/go-cmp/cmp"
)

func TestDecodeFile(t *testing.T) {
	for text, want := range map[string]string{
		`{"t":"a\/b"}`:                              "t: a/b",
		`{"t":"\ud83c\udfac"}`:                      "t: 🎬",
		"\ufeff\t{\r\n\t\"t\"\r\n:\"a\\/\"}":        "t: a/",
		"\xff\xfet\x00:\x00 \x00\xe9\x00":           "t: é",
		"a: {x: 1, z: 1}\n---\n---\na: {z: null}\n": "a: {x: 1, z: null}",
	} {
		got, err := DecodeFile([]byte(text))
		if d := cmp.Diff(tree(t, want), got); err != nil || d != "" {
			t.Errorf("%q: %v %s", text, err, d)
		}
	}
}

func TestDecode_ErrorsNameTheCause(t *testing.T) {
	for text, want := range map[string]string{
		"a: 1\nb: c4n4ry\xe9\n":          "line 2: not UTF-8",
		"a:\n\tb: c4n4ry\n":              "indented with a tab",
		"```yaml\na: c4n4ry\n```\n":      "line 1 is a Markdown code fence",
		"// c4n4ry\n{\"a\": 1}":          "comments start with #",
		"a:\u00a0c4n4ry\n":               "no-break space",
		"a: *c4n4ry\n":                   "quote values that start with *",
		"a: c4n4ry: x\n":                 "mapping values are not allowed",
		"a: \"c4n4ry\\q\"\n":             "unknown escape",
		"{\"a\": 1,\n\"a\": \"c4n4ry\"}": "line 2: duplicate key",
	} {
		if _, err := Decode([]byte(text)); err == nil || !strings.Contains(err.Error(), want) || strings.Contains(err.Error(), "c4n4ry") {
			t.Errorf("%q: got %v, want %q", text, err, want)
		}
	}
}

// FuzzDecode checks that arbitrary input does not panic, and that any string survives as a JSON key and value.
func FuzzDecode(f *testing.F) {
	for _, seed := range []string{"", "<<", "no", `a": "b`, "\x00\x7f\u0085\u2028\ufeff🎬", strings.Repeat("k", 2000), "a:\n\t- b", "\xff\xfea"} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, s string) {
		_, _ = DecodeFile([]byte(s))
		want := map[string]any{s: []any{s, 1e-9, int64(-1), nil}}
		data, _ := json.MarshalIndent(want, "\t", "\t")
		if got, err := Decode(data); err != nil || (utf8.ValidString(s) && !cmp.Equal(want, got)) {
			t.Errorf("%s: got %v, %v", data, got, err)
		}
	})
}

func TestOutline(t *testing.T) {
	got := Outline(tree(t, `{a: {pw: c4n4ry, e: "", n: 7, b: true}, l: [c4n4ry, 1], m: {}, z: null}`))
	if want := `{"a":{"b":false,"e":"","n":0,"pw":"x"},"l":["x",0],"m":{},"z":null}`; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
