package lint_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"zaentrum.io/zae/internal/lint"
	"zaentrum.io/zae/internal/lint/report"
	"zaentrum.io/zae/internal/lint/rules"
)

func findingsOf(r *report.Report, rule string) []report.Finding {
	return slices.DeleteFunc(slices.Clone(r.Findings), func(f report.Finding) bool { return f.Rule != rule })
}

func TestCheck_Fixes(t *testing.T) {
	t.Parallel()
	pool := newPool(t)
	type files = map[string]string
	const (
		defaults, schema, tpl = "values.yaml", "values.schema.json", "templates/more.yaml"
		constrain             = "constrain live in values.schema.json, or list it under unsupported"
	)
	declared, behind := schemaOf(`"live": {"type": "boolean"}`), pod(".Values.live")
	token := schemaOf(`"token": {"type": "string", "writeOnly": true}`, `, "required": ["token"]`)
	for name, tc := range map[string]struct {
		files     files
		rule, fix string
		constrain bool
	}{
		"lint's value":     {files{defaults: "live: false", schema: declared, tpl: behind}, "allowed-kind", constrain, true},
		"the default":      {files{defaults: "live: true", schema: declared, tpl: behind}, "allowed-kind", "Render only", false},
		"a file in ci":     {files{defaults: "live: false", schema: declared, tpl: behind, "ci/values.yaml": "live: true"}, "allowed-kind", "Render only", false},
		"a probe":          {files{schema: token, tpl: "apiVersion: v1\nkind: Secret\nmetadata: {name: a}\nstringData:\n  a: {{ .Values.token }}\n"}, "secret-text", "through quote", true},
		"a missing end":    {files{tpl: "{{ if true }}"}, "render-fails", "{{ end }}", false},
		"a missing helper": {files{tpl: `{{ include "a" . }}`}, "render-fails", "_helpers.tpl", false},
		"a hyphen":         {files{tpl: "{{ .Values.a-b }}"}, "render-fails", "write index", false},
		"inside with":      {files{tpl: `{{ with "a" }}{{ .Values.a }}{{ end }}`}, "render-fails", "$.Values", false},
		"a quantity":       {files{tpl: deployment("", "resources: {limits: {memory: 128MB}}")}, "wrong-type", "such as 128Mi", false},
		"no toYaml":        {files{tpl: deployment("", `resources: {{ dict "a" 1 }}`)}, "wrong-type", "toYaml", false},
		"no list":          {files{tpl: deployment("", "args: a")}, "wrong-type", "toYaml", false},
		"a variable":       {files{defaults: "path: $(POD)", tpl: deployment("", "volumeMounts: [{name: a, mountPath: /a, subPathExpr: {{ .Values.path }} }]")}, "missing-variable", "Define POD", false},
		"the wrong level":  {files{tpl: deployment("", "hostAliases: []")}, "unknown-field", "indentation", false},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			rep := check(t, pool, lint.Source{Archive: withFiles(t, "tiny", tc.files)}, lint.Options{})
			found := findingsOf(rep, tc.rule)
			if len(found) != 1 || found[0].Severity != rules.Error {
				t.Fatalf("want one error of %s:\n%s", tc.rule, lines(rep))
			}
			if fix := found[0].Fix; !strings.Contains(fix, tc.fix) || strings.Contains(fix, "unsupported") != tc.constrain {
				t.Errorf("got the fix %q, want %q in it, and advice on the input: %t", fix, tc.fix, tc.constrain)
			}
		})
	}
}

func TestCheck_OneFindingForEachFaultyLine(t *testing.T) {
	t.Parallel()
	rep := check(t, newPool(t), lint.Source{Archive: withFiles(t, "tiny", map[string]string{
		"values.yaml":         "size: small",
		"values.schema.json":  schemaOf(`"size": {"enum": ["small", "large", "huge"]}`),
		"templates/more.yaml": `{{ if ne .Values.size "small" }}{{ fail (print "too " .Values.size) }}{{ end }}`,
	})}, lint.Options{})
	found := findingsOf(rep, "render-fails")
	if len(found) != 1 || found[0].Cause != "too large" || fmt.Sprint(found[0].With) != "[size=large]" {
		t.Fatalf("want one finding, with the cause for the input that it names:\n%s", lines(rep))
	}

	fingerprint := func() string {
		var sarif strings.Builder
		if err := report.WriteSARIF(&sarif, "", []*report.Report{{Findings: found}}); err != nil {
			t.Fatal(err)
		}
		_, rest, _ := strings.Cut(sarif.String(), `"zae/v1": "`)
		sum, _, _ := strings.Cut(rest, `"`)
		return sum
	}
	const released = "1150d324a15de61f31148a938c6df476" // of 0.11.0
	if got := fingerprint(); got != released {
		t.Errorf("got the fingerprint %s, want %s", got, released)
	}
}

func TestCheck_OmitsFindingsWithoutEffect(t *testing.T) {
	t.Parallel()
	const hook = `apiVersion: v1
kind: Pod
metadata:
  name: {{ quote .Values.name }}
  labels: {a: {{ quote .Values.undeclared }} }
  annotations:
    "helm.sh/hook": test
`
	rep := check(t, newPool(t), lint.Source{Archive: withFiles(t, "tiny", map[string]string{
		"values.yaml":              "name: a\nscaling: {enabled: false}",
		"values.schema.json":       schemaOf(`"name": {"type": "string"}`),
		"templates/tests/pod.yaml": hook,
		"templates/more.yaml":      configMap("a", "a: {{ .Values.name }}", "b: {{ if .Values.scaling.target }}x{{ end }}x", "c: x{{ .Values.typo }}"),
		lint.ConfigFile:            "unsupported: [scaling]\nignore: [{rule: undeclared-value, file: templates/tests/pod.yaml, reason: a test}]",
	})}, lint.Options{})
	got := lines(rep)
	if strings.Contains(got, "tests/") || strings.Contains(got, "scaling.target") || strings.Contains(got, "ignore-unused") {
		t.Errorf("want no finding for the test, the unsupported value or the entry that ignores one:\n%s", got)
	}
	if !strings.Contains(got, "text-unquoted ConfigMap/a") || !strings.Contains(got, "undeclared-value typo") {
		t.Errorf("want the same findings for the ConfigMap:\n%s", got)
	}
}

// Render parses a test hook before it skips it, so a password that breaks the hook's YAML prevents the install.
func TestCheck_ReportsUnquotedSecretInTestHook(t *testing.T) {
	t.Parallel()
	const hook = `apiVersion: v1
kind: Secret
metadata:
  name: login-test
  annotations:
    helm.sh/hook: test
stringData:
  token: {{ .Values.token }}
`
	rep := check(t, newPool(t), lint.Source{Archive: withFiles(t, "tiny", map[string]string{
		"values.schema.json":         schemaOf(`"token": {"type": "string", "writeOnly": true}`, `, "required": ["token"]`),
		"templates/tests/login.yaml": hook,
	})}, lint.Options{})
	if found := findingsOf(rep, "secret-text"); len(found) != 1 || found[0].Severity != rules.Error {
		t.Errorf("want one error of secret-text:\n%s", lines(rep))
	}
}
