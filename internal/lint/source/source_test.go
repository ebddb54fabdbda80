package source

import (
	"testing"
	"unicode/utf8"
)

func TestMarkers_RoundTrip(t *testing.T) {
	t.Parallel()
	for n := range maxMarks {
		if r := markRune(n); !utf8.ValidRune(r) || (r >= firstMark+maxMarks && r < secondMark) {
			t.Fatalf("%d is %U", n, r)
		}
	}
	for _, text := range []string{
		"", "a", "a: b\n\n  - c: {{ .d }}\n", "{{- if .a -}}\n  b: c\n{{- end }}\nd: e", "{{ $k }}: v\n\"{{ $k }}\": v\n", "a:\r\n- b\r\n-\r\n",
		"{{ define \"x\" }}\ny: z\nplain\n{{ end }}{ a: b }\n{{ .x }}plain\n", "{{ broken", "ä: ö\n  ü: {{ \"ß\" }}: x\n",
	} {
		for _, named := range []bool{true, false} {
			m := &markers{}
			marked := m.mark("templates/x.yaml", text, named)
			if got := m.Strip(marked).Text; got != text {
				t.Errorf("%q becomes %q", text, got)
			}
			for _, o := range m.origins {
				if o.At.Line < 1 || o.At.Column < 1 {
					t.Errorf("%q: %+v", text, o)
				}
			}
		}
	}
}

// FuzzLocate checks that locating a path in arbitrary output terminates.
func FuzzLocate(f *testing.F) {
	f.Add("apiVersion: v1\nkind: List\nitems:\n- &a {kind: x, metadata: {name: y, a.b/c: [1, {d: e}]}}\n- *a\n", "metadata[a.b/c][1].d")
	f.Add("a: \"b\nc: d", "a")
	f.Fuzz(func(_ *testing.T, text, path string) {
		for _, doc := range documents(text) {
			descend(doc, path)
		}
		m := &markers{}
		m.Strip(m.mark("templates/x.yaml", text, true))
	})
}

func FuzzDocuments(f *testing.F) {
	f.Add(`{"properties": {"a": {"$ref": "#/definitions/a", "writeOnly": true}}, "definitions": {"a": {"allOf": [{"$ref": "#"}]}}}`)
	f.Add("ignore:\n- {rule: hook, reason: x}\n- {rule: [], file: 1}\non: {y: &a [*a]}\n")
	f.Fuzz(func(_ *testing.T, text string) {
		doc := ParseSchema([]byte(text))
		doc.Property([]string{"a", "b"})
		doc.Pointer("#/properties/a/0")
		ParseYAML([]byte(text)).Position([]string{"a", "b"})
	})
}
