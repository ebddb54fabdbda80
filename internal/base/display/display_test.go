package display

import (
	"strings"
	"testing"
)

func TestText(t *testing.T) {
	for _, c := range []struct{ name, got, want string }{
		{"Truncate at the limit", Truncate("abc", 3), "abc"},
		{"Truncate within a character", Truncate("aäb", 2), "a…"},
		{"Fit", Fit("abcdefg", 6), "abc…"},
		{"TruncateRunes", TruncateRunes("äöüß", 3), "äöü…"},
		{"FitRunes at the limit", FitRunes("äöü", 3), "äöü"},
		{"FitRunes", FitRunes("äöüß", 3), "äö…"},
		{"Printable", Printable("a\r\x1b\u202e\ufeff\u200db"), "a \u200db"},
		{"Visible", Visible("a\n\x1b\u202e\u200db"), "a b"},
		{"Name", Name("a\nb") + Name("ä b"), `"a\nb"ä b`},
		{"JoinFirst", JoinFirst([]string{"a", "b", "c"}, 2), "a, b and 1 more"},
	} {
		if c.got != c.want {
			t.Errorf("%s: got %q, want %q", c.name, c.got, c.want)
		}
	}
}

func TestDistance(t *testing.T) {
	for word, want := range map[string]int{"list": 0, "lsit": 1, "lst": 1, "lists": 1, "last": 1, "": 4} {
		if got := Distance(word, "list"); got != want {
			t.Errorf("Distance(%q, list) = %d, want %d", word, got, want)
		}
	}
}

func TestNearest(t *testing.T) {
	t.Parallel()
	known := []string{"version", "values", "set", "set-secret", "worker.replicas"}
	for word, want := range map[string]string{
		"ersion": "version", "vesion": "version", "Version": "version", "set-secrt": "set-secret", "worker.replica": "worker.replicas",
		"x": "", "colour": "", "": "", strings.Repeat("a", 1000): "",
	} {
		if got := Nearest(word, known); got != want {
			t.Errorf("%q: got %q, want %q", word, got, want)
		}
	}
}
