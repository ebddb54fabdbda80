package render

import (
	"errors"
	"strings"
	"testing"

	"zaentrum.io/zae/internal/base/display"
)

// costly lists functions that can exhaust time or memory, which only a worker limits.
var costly = []string{
	"repeat", "until", "seq", "indent", "gen", "crypt", "tpl", "nospace", "wrap", "%", "derive", "htpasswd", "range", "template", "include", "rand", "block",
}

// FuzzSanitiser checks that no error text, template or file name can leak a value or forge a location.
func FuzzSanitiser(f *testing.F) {
	places := []string{"", "example/templates/worker.yaml", "example/templates/worker.yaml:1:2", "example/templates/worker.yaml:x", "gotpl:1:1", "example/templates/worker.yaml:99999999:1"}
	for _, prefix := range append([]string{"", "x"}, errorPrefixes...) {
		for _, location := range places {
			f.Add(prefix+location+"): "+canary, "a: b", "worker.yaml")
			f.Add(prefix+location+": executing "+canary, "{{ fail .Values.secret }}", "a.yaml")
		}
	}
	for _, text := range []string{
		"{{ .Values.secret.x }}", "a: {{ .Values.secret }}: b", "{{ tpl .Values.secret . }}", "{{ index .Values.list 3 }}",
		"{{ required .Values.secret nil }}", "{{ include .Values.secret . }}", "{{ .Values.map | toYaml }}\n- x", "{{ template \"x\" .Values.secret }}",
		"{{ range .Values.list }}{{ .x }}{{ end }}", "{{ fromYaml .Values.secret }}", "{{ .Files.Get .Values.secret }}", "{{ printf \"%d\" .Values.secret }}: {{ .Values.secret }}: x",
		"{{ semver .Values.secret }}", "{{ .Values.secret | toDate \"x\" | date \"y\" }}", "{{ regexMatch .Values.secret \"(\" }}", "{{ mustRegexMatch \"(\" .Values.secret }}", "{{ set .Values.secret \"a\" 1 }}",
		"{{ lookup .Values.secret \"\" \"\" \"\" }}", "{{ get .Values.secret \"x\" }}", "{{ mustFromJson .Values.secret }}", "{{ genSignedCert .Values.secret nil nil 1 nil }}", "{{ merge .Values.map .Values.secret }}",
		"{{ mustToJson . }}: x: y", "{{ call .Values.secret }}", "{{ slice .Values.secret 99 }}", "{{ len .Values.missing }}{{ .Values.secret }}", "{{ htpasswd .Values.secret \"\\x00\" }}", "{{ derivePassword 1 \"long\" .Values.secret .Values.secret .Values.secret.x }}",
		"{{ if }}", "{{", "{{ define \"x\" }}", "kind: List\nitems: {{ .Values.secret }}", "{{ .Values.secret }}: 1\n{{ .Values.secret }}: 2", "- {{ .Values.secret }}",
	} {
		f.Add("", text, "a.yaml")
	}
	for _, name := range []string{"a: b.yaml", "a:1:1): z.yaml", "a\u202e.yaml", "execution error at (b:1:1)", "sub/a.yaml", "a)", "a:1", "a:1:1", "a:9:9): " + "x", "template: a.yaml", "_a.tpl", "a\nb"} {
		f.Add("execution error at (example/templates/"+name+":1:1): "+canary, "{{ fail .Values.secret }}", name)
		f.Add("parse error at ("+name+"): "+canary, "a: {{ .Values.secret }}: b", name)
	}
	f.Fuzz(func(t *testing.T, failure, text, name string) {
		for _, c := range costly {
			if strings.Contains(text, c) && !strings.HasPrefix(text, "{{ "+c) {
				return
			}
		}
		if strings.Contains(text+name, canary) || len(text) > 2000 || len(name) > 200 {
			return
		}
		c := tryChart(t, exampleChart("templates/"+name, text))
		if c == nil {
			return
		}
		h := c.Helm()
		assertLocation(t, engineError(errors.New(failure), h, Input{}).String(), templateNames(h))
		overrides := map[string]any{"secret": canary, "list": []any{canary, map[string]any{"x": canary}}, "map": map[string]any{"a": canary, "b": map[string]any{canary: canary}}}
		_, errs := renderStrings(t.Context(), inputOf(c, overrides))
		for _, e := range errs {
			if strings.Contains(e, canary) {
				t.Errorf("%q in %q: %q", text, name, e)
			}
			if strings.HasPrefix(e, "template error") {
				assertLocation(t, e, templateNames(h))
			}
		}
	})
}

// assertLocation requires "template error", optionally followed by an existing template and a position.
func assertLocation(t *testing.T, e string, names []string) {
	t.Helper()
	rest, ok := strings.CutPrefix(e, "template error")
	if !ok {
		t.Errorf("%q is not a template error", e)
	}
	if rest == "" {
		return
	}
	rest = strings.TrimPrefix(strings.TrimPrefix(rest, " at "), " in ")
	for _, name := range names {
		position, ok := strings.CutPrefix(rest, display.Name(name))
		if ok && len(position) <= len(":1234567:1234567") && strings.Trim(position, ":0123456789") == "" {
			return
		}
	}
	t.Errorf("%q is not a location in %q", e, names)
}
