package template

import (
	"strings"
	"testing"
	"time"

	"zaentrum.io/zae/internal/test/tier"
)

func configMap(name, value string) string {
	return "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: " + name + "\ndata:\n  v: " + value + "\n---\n"
}

func TestRender_ExtensionExcerpts(t *testing.T) {
	t.Parallel()
	r := newRenderer(t, Limits{})
	objects, errs := renderAll(t, r, testdata(t, "projects.yaml"))
	expect(t, objects, "AppProject/argocd/acme", `deletion-policy":"Orphan"`, `"spec":{"allow":[],"namespaces":["a","a-b"]}`)
	expect(t, errs, `typo: template error at gotemplate:3:4: on-delete-purge must be exactly "true" or "false", got "True"`)
	objects, errs = renderAll(t, r, testdata(t, "vault.yaml"))
	expect(t, objects, "Namespace/vault/acme", "ConfigMap/a/vault-config-web", "ConfigMap/a-b/vault-config-api", `{"region":"eu","tenant":"acme"}`)
	expect(t, errs, `typo.eso: parameter "serviceAccounts": namespaceSelector "stakater.com/tenant=typo" matches no namespace`)
}

func TestRender_GoTemplate(t *testing.T) {
	t.Parallel()
	r := newRenderer(t, Limits{})
	for _, c := range []struct{ text, want string }{
		{configMap("{{ .instance.name }}-{{ .instance.namespace }}-{{ len .instance.labels }}", "x"), "ConfigMap/home/i-home-0 "},
		{configMap("a", "{{ quote .parameters.p.big }}"), `"10737418240"`},
		{configMap("a", "{{ $x := .parameters.p.none }}{{ default `<no value>` $x | len }}"), `"v":10`},
		{configMap("a", "{{ dict `c` 1 `a` 2 `b` 3 | keys | join `` }}"), `"abc"`},
		{"{{ .parameters.typo }}", `no entry for key "typo"`},
		{"\n{{ .parameters.p.none }}", "gotemplate:2:3: cannot print nil"},
		{`{{ define "x" }}{{ range list 1 }}{{ if false }}{{ else }}{{ index dict "a" }}{{ end }}{{ end }}{{ end }}{{ template "x" }}`, "cannot print nil"},
		{configMap("a", `{{ required "set big" .parameters.p.big }}`), `"v":10737418240`},
		{`{{ required "set none" .parameters.p.none }}`, "gotemplate:1:3: set none"},
		{`{{ required "set it" "" }}`, "set it"},
		{`{{ define "x" }}{{ . }}!{{ end }}` + configMap("a", `{{ include "x" "b" | upper }}`), `"v":"B!"`},
		{`{{ define "x" }}{{ include "x" . }}{{ end }}{{ include "x" . }}`, "nested deeper than 1000"},
		{`{{ include "typo" . }}`, `template "typo" is not defined`},
		{`{{ define "x" }}x{{ end }}` + configMap("a", "{{ tpl `{{ include \"x\" . }}{{ tpl \"{{ .name }}\" . }}` .instance }}{{ tpl `` . }}"), `"v":"xi"`},
		{`{{ define "x" }}old{{ end }}` + configMap("a", "{{ tpl `{{ define \"x\" }}new{{ end }}{{ include \"x\" . }}` . }}{{ include `x` . }}"), `"v":"newold"`},
		{"{{ tpl `{{ .parameters.p.none }}` . }}", "cannot print nil"},
		{"{{ tpl `{{ .typo }}` . }}", `no entry for key "typo"`},
		{"{{ tpl `{{ env }}` . }}", `"env" not defined`},
		{"{{ tpl `{{ tpl . . }}` `{{ tpl . . }}` }}", "nested deeper than 1000"},
		{configMap("a", "{{ (fromYaml `a: {b: 10737418240}`).a.b | quote }}"), `"v":"10737418240"`},
		{configMap("a", "{{ hasKey (fromYaml `[`) `Error` }}{{ len (fromYaml ``) }}{{ (fromJson `{\"a\": \"b\"}`).a }}"), `"v":"true0b"`},
		{configMap("a\n  annotations: {templates.zaentrum.io/ownership: fields}", "x"), "must be Object or Fields"},
		{configMap("a\n  annotations: {templates.zaentrum.io/ownership: Fields}\n  finalizers: [a]", "x"), "cannot set ownerReferences or finalizers"},
		{"{apiVersion: v1, kind: Secret, metadata: {name: a, annotations: {templates.zaentrum.io/ownership: Fields}}}", "Secret does not support"},
		{"{{ env }}", `"env" not defined`},
		{"{{ expandenv }}", `"expandenv" not defined`},
		{"{{ getHostByName }}", `"getHostByName" not defined`},
		{`{{ b64dec "!" }}`, "illegal base64"},
		{`{{ mustRegexMatch "(" "" }}`, "missing closing )"},
		{"a: [", "not valid YAML"},
		{"text", "not an object"},
		{configMap("123", "x"), "must be a string"},
		{configMap("a\n  namespace: 123", "x"), "namespace must be a string"},
		{configMap("a\n  labels: {a: true}", "x"), "labels must map strings"},
		{configMap("a\n  annotations: {templates.zaentrum.io/deletion-policy: orphan}", "x"), "must be Orphan or Delete"},
		{configMap("a", "x") + configMap("a\n  namespace: home", "x"), "more than once"},
		{"{apiVersion: example.org/v1, kind: Widget, metadata: {name: a, namespace: b}}", "Widget/a "},
		{"{apiVersion: example.org/v2, kind: Widget, metadata: {name: a}}", "no matches for kind"},
		{configMap("a", "x") + "{apiVersion: v1, kind: Namespace, metadata: {name: z}}", "\"z\"}}\nConfigMap/home/a"},
		{instanceOf("t", "i", "value: 1"), "cycle: home/i > home/i"},
		{instanceOf("t", "{{ .instance.name }}i", "value: 1"), "iiii: instances are nested deeper than 4"},
		{instanceOf("missing", "j", "value: 1"), "j: template home/missing does not exist"},
		{instanceOf("u", "j", "value: 1") + instanceOf("u", "k", "value: 1") + goTemplate("u", configMap("a", "x")), "k: ConfigMap/home/a is already rendered by instance home/j"},
	} {
		objects, errs := renderAll(t, r, goTemplate("t", c.text)+instanceOf("t", "i", "value: {none: null, big: 10737418240}"))
		expect(t, objects+errs, c.want)
	}
}

func TestRender_HelmErrors(t *testing.T) {
	t.Parallel()
	r := newRenderer(t, Limits{})
	for text, want := range map[string]string{
		"- a": "single YAML mapping", "tenant: 1": "invalid chart values: tenant", "failure: explained": "explained", "{{ .typo }}": "valuesTemplate:1",
	} {
		_, errs := renderAll(t, r, helmTemplate(text)+instanceOf("t", "i", "value: 1"))
		expect(t, errs, want)
	}
}

func TestRender_TemplatesGetCopies(t *testing.T) {
	t.Parallel()
	from := accounts("name: other, jsonPath: .metadata")
	text := configMap("{{ .instance.name }}-{{ .parameters.p.name }}", "x") + `{{ $_ := set .parameters.p "name" "changed" }}`
	objects, _ := renderAll(t, newRenderer(t, Limits{}), goTemplate("t", text)+instanceOf("t", "a", from)+instanceOf("t", "b", from))
	expect(t, objects, "a-other", "b-other")
}

func TestRender_RunawayTemplateFailsAlone(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		limits     Limits
		text, want string
	}{
		{Limits{Objects: 2}, "{{ range 3 }}" + configMap("a{{ . }}", "x") + "{{ end }}", "3 objects, the limit is 2"},
		{Limits{OutputBytes: 1000}, "{{ range 1000000000000 }}x{{ end }}", "limit of 1000 bytes"},
		{Limits{OutputBytes: 1000}, `{{ define "x" }}{{ range 1000000000000 }}x{{ end }}{{ end }}{{ $_ := include "x" . }}`, "limit of 1000 bytes"},
		{Limits{CPU: 500 * time.Millisecond}, "{{ range 1000000000000 }}{{ end }}", "CPU time limit exceeded"},
		{Limits{MemoryBytes: 64 << 20}, `{{ range 100 }}{{ $_ := repeat 300000000 "x" }}{{ end }}`, "memory limit exceeded"},
	} {
		objects, errs := renderAll(t, newRenderer(t, c.limits),
			goTemplate("bad", c.text)+instanceOf("bad", "a", "value: 1")+goTemplate("good", configMap("ok", "x"))+instanceOf("good", "b", "value: 1"))
		expect(t, errs, c.want)
		expect(t, objects, "ConfigMap/home/ok")
	}
}

func TestRender_DefaultLimitsAreReachable(t *testing.T) {
	tier.Slow(t)
	text := "{{ range 50000 }}" + configMap("a{{ . }}", strings.Repeat("x", 1260)) + "{{ end }}" // 63.5 MiB
	s, resources := load(t, goTemplate("t", text)+instanceOf("t", "i", "value: 1"))
	results, err := newRenderer(t, Limits{}).RenderTree(t.Context(), s, resources, false)
	check(t, err)
	if len(results[0].Objects) != DefaultLimits.Objects {
		t.Errorf("got %d objects and error %v", len(results[0].Objects), results[0].Err)
	}
}

func TestRender_ErrorsHideSecrets(t *testing.T) {
	t.Parallel()
	r := newRenderer(t, Limits{})
	for _, c := range []struct{ from, value string }{
		{"valueFrom: {secretKeyRef: {name: login, key: password}}", ".parameters.p"},
		{"valueFrom: {secretKeyRef: {name: login, key: json}}", "(fromJson .parameters.p).token"},
		{"valueFrom: {objectFieldRef: {apiVersion: v1, kind: Secret, name: login, jsonPath: .data.password}}", "(b64dec .parameters.p)"},
	} {
		for _, input := range []string{
			goTemplate("t", "{{ fail (trunc 7 SECRET) }}"),
			goTemplate("t", "{{ range SECRET }}{{ end }}"),
			goTemplate("t", "{{ required (trunc 7 SECRET) nil }}"),
			goTemplate("t", "{{ include (trunc 7 SECRET) . }}"),
			goTemplate("t", "{{ tpl (print `{{` (trunc 6 SECRET) `}}`) . }}"),
			goTemplate("t", "{{ SECRET }}: 1\n{{ SECRET }}: 2"),
			goTemplate("t", configMap("x-{{ SECRET }}", "x")),
			goTemplate("t", instanceOf("u", "j", "{{ SECRET }}: 1")),
			goTemplate("t", instanceOf("u", "j", "value: {a: x{{ SECRET }} }")) + goTemplate("u", "{{ fail .parameters.p.a }}"),
			helmTemplate("failure: {{ trunc 7 SECRET }}"),
		} {
			if _, errs := renderAll(t, r, strings.ReplaceAll(input, "SECRET", c.value)+instanceOf("t", "i", c.from)); errs == "" || strings.Contains(errs, "canary") {
				t.Errorf("want an error without the secret, got %q for\n%s", errs, input)
			}
		}
	}
}
