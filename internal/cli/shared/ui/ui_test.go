package ui

import (
	"bytes"
	"encoding/json"
	"strings"
	"testing"
	"unicode"
	"unicode/utf8"

	"github.com/google/go-cmp/cmp"

	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/kube/manifest"
)

func TestTable_WrapsWithoutTruncating(t *testing.T) {
	t.Parallel()
	for width := range 30 {
		var out bytes.Buffer
		p := &Printer{Writer: &out, Redactor: new(Redactor), Width: width}
		tab := Table{Indent: "  "}
		tab.Row("name", Style(Bad, "a long text in the middle"), "the end")
		tab.Row("ä", "", "")
		tab.Row("x", "y", "a reason")
		tab.Print(p)
		for line := range strings.Lines(out.String()) {
			if n := len([]rune(strings.TrimRight(line, "\n"))); width > 2 && n > width {
				t.Errorf("width %d: %d characters in %q", width, n, line)
			}
		}
		letters := func(s string) int { return len(strings.Join(strings.Fields(s), "")) }
		if got, want := letters(out.String()), letters("name a long text in the middle the end ä x y a reason"); got != want {
			t.Errorf("width %d: %d letters, want %d, in\n%s", width, got, want, out.String())
		}
	}
}

func TestShellQuote(t *testing.T) {
	t.Parallel()
	for word, want := range map[string]string{"a.b=1": "a.b=1", "a=b c": "'a=b c'", `a="it's"`: `'a="it'\''s"'`, "a=$(x)": "'a=$(x)'"} {
		if got := ShellQuote(word); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

// FuzzPrintable checks that no control character survives.
func FuzzPrintable(f *testing.F) {
	for _, s := range []string{"a\x1b[31mb", "\u009b31m", "a\u202eb", "a\r\nb", "\xff\x9b", "\x00", "\u2066x"} {
		f.Add(s)
	}
	f.Fuzz(func(t *testing.T, s string) {
		for _, r := range display.Printable(s) {
			if unicode.IsControl(r) || display.IsControl(r) {
				t.Fatalf("%q holds %U", display.Printable(s), r)
			}
		}
		doc, err := json.Marshal(map[string]string{"text": s})
		if err != nil {
			return
		}
		var indented bytes.Buffer
		if err := json.Indent(&indented, doc, "", "  "); err != nil {
			t.Fatal(err)
		}
		shown := EscapeControls(indented.String())
		for _, r := range shown {
			if r != '\n' && display.IsControl(r) {
				t.Fatalf("%q holds %U", shown, r)
			}
		}
		var back, want map[string]string
		if err := json.Unmarshal([]byte(shown), &back); err != nil {
			t.Fatalf("%q is no longer JSON: %v", shown, err)
		}
		if err := json.Unmarshal(doc, &want); err != nil || back["text"] != want["text"] {
			t.Fatalf("%q became %q", want["text"], back["text"])
		}
	})
}

// FuzzYAML checks that output round-trips and has no control characters.
func FuzzYAML(f *testing.F) {
	for _, s := range []string{"", "a", "yes", "1e3", "0x10", "- a", "a: b", "#", "a\nb", "a\n\n", " a\nb", "\ta\nb", "a\x1b[2J", "\u202eabc", "~", "!!x", "&a", "'", "\"", "\r\n", "|", "1Gi", ".5", "2001-01-01", "=", "<<", "\ufeff", "a \nb"} {
		f.Add(s, s)
	}
	f.Fuzz(func(t *testing.T, key, text string) {
		if !utf8.ValidString(key) || !utf8.ValidString(text) {
			return
		}
		want := map[string]any{"l": []any{text, int64(1), 1.5, nil, true}, "m": map[string]any{key: text}}
		out, err := YAML(want)
		if err != nil {
			t.Fatal(err)
		}
		if strings.ContainsFunc(out, func(r rune) bool { return r != '\n' && display.IsControl(r) }) {
			t.Errorf("control characters in %q", out)
		}
		docs, err := manifest.Decode([]byte(out))
		if err != nil || len(docs) != 1 {
			t.Fatalf("%q: %v", out, err)
		}
		if d := cmp.Diff(any(want), docs[0]); d != "" {
			t.Errorf("%q: %s", out, d)
		}
	})
}

func TestRedactor_CoversEncodings(t *testing.T) {
	t.Parallel()
	p := &Printer{Redactor: NewRedactor()}
	for _, secret := range []string{"PG://us er:p\"w\nLine-Two", "line-two-longer", "abcd", "abcdefgh", "c4n4ry>>???"} {
		p.Redactor.Add(SecretForms(secret)...)
	}
	for _, text := range []string{
		"PG://us er:p\"w\nLine-Two", "UEc6Ly91cyBlcjpwIncKTGluZS1Ud28=", "PG%3A%2F%2Fus+er%3Ap%22w%0ALine-Two", "pg://us er:p\"w\nline-two",
		`PG://us er:p\"w\nLine-Two`, "Line-Two", "line-two-longer", "abcdefgh", "ab\x00cdefgh", "YzRuNHJ5Pj4/Pz8=", "YzRuNHJ5Pj4_Pz8=",
	} {
		if got := p.Sanitize("<" + text + ">"); got != "<[secret]>" {
			t.Errorf("%q: got %s", text, got)
		}
	}
}

func TestSecretForms_KeepUpperCaseWords(t *testing.T) {
	t.Parallel()
	r := NewRedactor()
	r.Add(SecretForms("password")...)
	r.Add(SecretForms("hunter-2")...)
	if got, want := r.Redact("DB_PASSWORD password HUNTER-2"), "DB_PASSWORD [secret] [secret]"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
