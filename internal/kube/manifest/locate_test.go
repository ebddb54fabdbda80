package manifest

import (
	"errors"
	"strings"
	"testing"
)

func locatedLine(t *testing.T, text string) int {
	t.Helper()
	_, err := Decode([]byte(text))
	Locate(err)
	invalid, ok := errors.AsType[*DecodeError](err)
	if !ok {
		t.Fatalf("decoding %q: got %v, want a DecodeError", text, err)
	}
	return invalid.Line
}

func TestLocate(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		text string
		want int
	}{
		"text after a quote":           {"a: b\nc: \"d\" e\nf: g\n", 2},
		"the last key moved left":      {"a:\n  b: c\n  d:\n    e: f\n   g: h\ni: j\n", 5},
		"the first key moved right":    {"a:\n   b:\n    c: 1\n\n  # comment\n  d: 2\n", 2},
		"the first key moved left":     {"a:\n b:\n  - x\n  - y\n  c: 1\n", 2},
		"the second of two keys moved": {"a:\n  b: [x]\n\n\n\n c: 1\n", 6},
		"three spaces for each level":  {"a:\n   b: [x]\n\n\n  c: 1\n   d: 2\n", 5},
		"comments after the mistake":   {"a:\n  b: 1\n  c: 2\n d: 3\n" + strings.Repeat("# comment\n", 40) + "e: 4\nf: 5\n", 4},
		"after values of many lines":   {"a: [1,\n  2,\n  3]\nb: \"x\n  y\"\nc: 'd' 'e'\nf: 1\n", 6},
		"in the second document":       {"a: b\n---\nc: |\n  d\ne: {{\n", 5},
		"an unclosed quote":            {"a: \"b\nc: d\ne: f\n", 1},
		"a quote that the next closes": {"x: 1\na: \"b\nc: d\ne: \"\"\nf: g\nh: \"i\"\n", 2},
		"an unclosed bracket":          {"x: 1\na: [b, c\nd: 1\ne: 2\n", 2},
		"JSON without a comma":         {"{\n\"a\": 1,\n\"b\": {\"c\": 2},\n\"d\": 3\n\"e\": 4\n}\n", 4},
		"a tab":                        {"a: b\n\tc: d", 2},
		"an unknown alias":             {"a: b\nc: *d\ne: f\ng: h\n", 2},
		"a control character":          {"a: b\nc: d\ne: \x01\nf: g\n", 3},
		"carriage returns":             {"a:\r  b: 1\r  c: 2\r d: 3\r", 4},
		"Windows line breaks":          {"a:\r\n  b: 1\r\n  c: 2\r\n d: 3\r\n", 4},
		"a duplicate key":              {"a: 1\nb: 2\na: 3\n", 3},
	} {
		if got := locatedLine(t, tc.text); got != tc.want {
			t.Errorf("%s: got line %d, want %d", name, got, tc.want)
		}
	}
}

// fromYaml renders the error of Decode, and a render that succeeds may have failed to decode a part first.
func TestDecode_DoesNotSearchForTheLine(t *testing.T) {
	t.Parallel()
	const text = "# comment\na: 1\nb:\n  c: 1\n d: 2\n"
	if _, err := Decode([]byte(text)); err == nil || err.Error() != "line 1: not valid YAML" {
		t.Errorf("Decode: got %v, want the parser's line", err)
	}
	if _, err := DecodeRendered(text); err == nil || !strings.HasPrefix(err.Error(), "line 1: not valid YAML") {
		t.Errorf("DecodeRendered: got %v, want the parser's line", err)
	}
}

func TestLocate_LimitsTheSearch(t *testing.T) {
	t.Parallel()
	const size = 1 << 20 // of the largest values file
	line := "# " + strings.Repeat("x", 61) + "\n"
	half := strings.Repeat(line, size/2/len(line))
	middle := strings.Count(half, "\n")
	for name, tc := range map[string]struct {
		text string
		want int // 0 if any line will do
	}{
		"at the end":                {half + half + "a:\n  b: 1\n  c: 2\n d: 3\n", 2*middle + 4},
		"in the middle":             {half + "a:\n  b: 1\n  c: 2\n d: 3\ne: 4\n" + half, middle + 4},
		"followed by only comments": {half + "a:\n  b: 1\n  c: 2\n d\n" + half, 0},
		"a chain of open quotes":    {half + half + "a: " + strings.Repeat("\"\n\"", 1000), 0},
	} {
		search := newLineSearch([]byte(tc.text))
		got := search.brokenLine()
		if got == 0 || (tc.want > 0 && got != tc.want) {
			t.Errorf("%s: got line %d, want %d", name, got, tc.want)
		}
		if limit := maxSearchBytes + len(tc.text); search.parsed > limit {
			t.Errorf("%s: parsed %d bytes, want at most %d", name, search.parsed, limit)
		}
	}
}

func FuzzLocate(f *testing.F) {
	f.Add("a: \"b\nc: d")
	f.Add("a:\n   b: 1\r  c: [\n")
	f.Fuzz(func(t *testing.T, text string) {
		search := newLineSearch([]byte(text))
		if line := search.brokenLine(); line < 0 || line > len(search.lines) {
			t.Errorf("got line %d of %d", line, len(search.lines))
		}
	})
}
