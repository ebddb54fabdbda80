package logs

import (
	"slices"
	"strings"
	"testing"
	"time"
	"unicode"
	"unicode/utf8"
)

const stamp = "2026-01-01T00:00:00.000000001Z "

var lineTests = map[string]struct {
	log  string
	want []string
}{
	"no final newline":  {stamp + "one\n" + stamp + "two", []string{"one", "two"}},
	"empty line":        {stamp + "\n", []string{""}},
	"tabs are kept":     {stamp + "\tmain.go:1\r\n", []string{"\tmain.go:1"}},
	"colors and titles": {stamp + "\x1b[1;31mred\x1b[0m \x1b]0;title\x07ü\n", []string{"red ü"}},
	"other controls":    {stamp + "a\x00\b\x7fb\u202ec\u2028d\u0085e\n", []string{"abcde"}},
	"invalid UTF-8":     {stamp + "a\xffb\n", []string{"a\uFFFDb"}},
	"long line": {
		stamp + strings.Repeat("x", 3*maxLineBytes) + "\n" + stamp + "next\n",
		[]string{strings.Repeat("x", maxLineBytes-len(stamp)) + "…", "next"},
	},
}

func TestScanLines(t *testing.T) {
	t.Parallel()
	for name, tc := range lineTests {
		var got []string
		err := scanLines(strings.NewReader(tc.log), func(_ time.Time, text string) { got = append(got, text) })
		if err != nil || !slices.Equal(got, tc.want) {
			t.Errorf("%s: got %q, %v; want %q", name, got, err, tc.want)
		}
	}
}

func FuzzScanLines(f *testing.F) {
	for _, tc := range lineTests {
		f.Add(tc.log)
	}
	f.Fuzz(func(t *testing.T, log string) {
		_ = scanLines(strings.NewReader(log), func(_ time.Time, text string) {
			control := func(r rune) bool { return r != '\t' && unicode.IsControl(r) }
			if !utf8.ValidString(text) || strings.ContainsFunc(text, control) || utf8.RuneCountInString(text) > maxLineBytes {
				t.Errorf("got the line %q", text)
			}
		})
	})
}
