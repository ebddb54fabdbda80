package lint_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"helm.sh/helm/v3/pkg/chartutil"

	"zaentrum.io/zae/internal/guard"
	"zaentrum.io/zae/internal/lint"
	"zaentrum.io/zae/internal/lint/rules"
)

func TestCheck_Scope(t *testing.T) {
	t.Parallel()
	pool := newPool(t)
	type files = map[string]string
	const (
		defaults, schema, tpl = "values.yaml", "values.schema.json", "templates/more.yaml"
		ci, config            = "ci/a-values.yaml", lint.ConfigFile
		off, on               = "live: false\n", "live: true\n"
	)
	declared, behind := schemaOf(`"live": {"type": "boolean"}`), pod(".Values.live")
	hostNetwork := deployment("", "args: [a]") + "      hostNetwork: {{ .Values.live }}\n"
	firstKey := configMap("ports", "a: {{ keys .Values.ports | first }}")
	set := func(v any) lint.Options { return lint.Options{Values: map[string]any{"live": v}} }
	subchart := func(more files) files {
		out := files{
			"Chart.yaml":                      tinyChart("dependencies: [{name: sub, alias: db, version: 1.0.0, condition: db.enabled}]\n"),
			defaults:                          "db: {enabled: false}\n",
			"charts/sub/Chart.yaml":           "apiVersion: v2\nname: sub\nversion: 1.0.0\n",
			"charts/sub/templates/stamp.yaml": configMap("stamp", "at: {{ now | quote }}"),
		}
		maps.Copy(out, more)
		return out
	}
	for _, tc := range []struct {
		name       string
		files      files
		opts       lint.Options
		rule, want string // want is the severity and inputs of the rule's findings
	}{
		{"default", files{defaults: on, tpl: hostNetwork}, lint.Options{}, "no-host-network", "error []"},
		{"declared switch", files{defaults: off, schema: declared, tpl: hostNetwork}, lint.Options{}, "no-host-network", "error [live=true]"},
		{"undeclared switch", files{defaults: off, tpl: hostNetwork}, lint.Options{}, "no-host-network", "warning [live=true]"},
		{"author enables", files{defaults: off, tpl: behind}, set(true), "allowed-kind", "error []"},
		{"author disables", files{defaults: on, tpl: behind}, set(false), "allowed-kind", "warning [live=true]"},
		{"author's value is invalid", files{defaults: off, schema: declared}, set("x"), "ci-refused", "error []"},
		{"unsupported switch", files{defaults: off, tpl: behind, ci: on, config: "unsupported: [live]"}, lint.Options{}, "allowed-kind", ""},
		{"unsupported input", files{defaults: off, schema: declared, tpl: behind, config: "unsupported: [live]"}, lint.Options{}, "allowed-kind", ""},
		{"unsupported default", files{defaults: on, tpl: behind, config: "unsupported: [live]"}, lint.Options{}, "allowed-kind", "error []"},
		{"invalid unsupported entry", files{config: "unsupported: [{a: b}]"}, lint.Options{}, "ignore-invalid", "error []"},
		{"undeclared ci value", files{tpl: behind, ci: on}, lint.Options{}, "allowed-kind", "warning [" + ci + "]"},
		{"declared ci value beside an undeclared one", files{defaults: "m: a", schema: schemaOf(`"m": {"type": "string"}`), tpl: pod(`eq .Values.m "b"`), ci: on + "m: b"}, lint.Options{}, "allowed-kind", "error [" + ci + "]"},
		{"undeclared pair", files{defaults: off5, tpl: pod("and .Values.a .Values.b")}, lint.Options{}, "allowed-kind", ""},
		{"undeclared pair, exhaustive", files{defaults: off5, tpl: pod("and .Values.a .Values.b")}, lint.Options{Exhaustive: true}, "allowed-kind", "warning [a=true b=true]"},
		{"allowed rule", files{tpl: deployment("", "args: [a]") + "      nodeSelector: {kubernetes.io/hostname: a}\n"}, lint.Options{AllowRules: guard.AllowList{"no-hostname-selector"}}, "no-hostname-selector", "warning []"},
		{"enabled subchart", subchart(files{defaults: "db: {enabled: true}"}), lint.Options{}, "reads-clock", "warning []"},
		{"disabled subchart", subchart(nil), lint.Options{}, "reads-clock", "info [db.enabled=true]"},
		{"unsupported subchart", subchart(files{config: "unsupported: [db]"}), lint.Options{}, "reads-clock", ""},
		{"unused helper", files{tpl: `{{ define "x" }}{{ now }}{{ end }}` + configMap("a", `a: {{ tpl (print "b") . }}`)}, lint.Options{}, "reads-clock", ""},
		{"used helper", files{tpl: `{{ define "x" }}{{ now }}{{ end }}` + configMap("a", `a: {{ include "x" . | quote }}`)}, lint.Options{}, "reads-clock", "warning []"},
		{"empty default against null", files{defaults: "note:\n", schema: schemaOf(`"note": {"type": ["string", "null"], "default": ""}`), tpl: configMap("a", "a: {{ .Values.note | quote }}")}, lint.Options{}, "default-differs", ""},
		{"one possible key", files{defaults: "ports: {web: 1}", schema: schemaOf(`"ports": {"type": "object", "additionalProperties": false, "properties": {"web": {"type": "integer"}}}`), tpl: firstKey}, lint.Options{}, "not-deterministic", ""},
		{"one default key", files{defaults: "ports: {web: 1}", tpl: firstKey}, lint.Options{}, "not-deterministic", "warning []"},
		{"two default keys", files{defaults: "ports: {web: 1, api: 2}", tpl: firstKey}, lint.Options{}, "not-deterministic", "error []"},
	} {
		t.Run(tc.name, func(t *testing.T) {
			t.Parallel()
			rep := check(t, pool, lint.Source{Archive: withFiles(t, "tiny", tc.files)}, tc.opts)
			var got []string
			for _, f := range rep.Findings {
				if f.Rule == tc.rule || f.Rule == "render-fails" || f.Rule == "chart-unreadable" {
					got = append(got, fmt.Sprintf("%s %v", f.Severity, f.With))
				}
			}
			if strings.Join(got, "; ") != tc.want {
				t.Errorf("got %q, want %q:\n%s", got, tc.want, lines(rep))
			}
		})
	}
}

func TestCheck_ReducesManySwitchesToOne(t *testing.T) {
	t.Parallel()
	defaults, properties := switchesOf(240)
	var tpl strings.Builder
	for i := 5; i < 240; i += 6 {
		fmt.Fprintf(&tpl, "{{- if .Values.b%d }}\n---\n{apiVersion: v1, kind: Pod, metadata: {name: b%[1]d}}\n{{- end }}\n", i)
	}
	for _, files := range []map[string]string{{}, {"values.schema.json": schemaOf(properties)}} {
		files["values.yaml"], files["templates/more.yaml"] = defaults, tpl.String()
		rep := check(t, newPool(t), lint.Source{Archive: withFiles(t, "tiny", files)}, lint.Options{})
		reduced := 0
		for _, f := range rep.Findings {
			if slices.Equal(f.With, []string{strings.TrimPrefix(f.Object, "Pod/") + "=true"}) {
				reduced++
			}
		}
		if reduced != 40 {
			t.Errorf("%d of 40 findings name only their switch:\n%s", reduced, lines(rep))
		}
	}
}

func TestCheck_GroupsRepeatedFindings(t *testing.T) {
	t.Parallel()
	_, properties := switchesOf(7)
	got, _ := scan(t, newPool(t), map[string]string{"values.schema.json": schemaOf(properties)}, lint.Options{MaxRenders: 1})
	if strings.Count(got, "\n") != 1 || !strings.HasSuffix(got, "b0: no template reads it; also b1, b2, b3, b4 and 2 more\n") {
		t.Error(got)
	}
}

func TestCheck_BudgetShrinksWithChartSize(t *testing.T) {
	t.Parallel()
	defaults, _ := switchesOf(30)
	src := lint.Source{Archive: withFiles(t, "tiny", map[string]string{
		"values.yaml":         defaults,
		"templates/more.yaml": "{{/*" + strings.Repeat(" ", 450_000) + "*/}}" + configMap("all", "a: {{ toJson .Values | quote }}"),
	})}
	rep := check(t, newPool(t), src, lint.Options{})
	if rep.Renders > 12 || !strings.HasSuffix(rep.Space, "not checked (use --exhaustive)") {
		t.Errorf("default: %s", rep.Space)
	}
	rep = check(t, newPool(t), src, lint.Options{Exhaustive: true})
	if rep.Renders <= 30 || strings.Contains(rep.Space, "not checked") {
		t.Errorf("exhaustive: %s", rep.Space)
	}
}

func TestCheck_HidesAuthorSecrets(t *testing.T) {
	t.Parallel()
	got, _ := scan(t, newPool(t), map[string]string{
		"values.schema.json":  schemaOf(`"token": {"type": "string", "writeOnly": true}`),
		"templates/more.yaml": "apiVersion: v1\nkind: Pod\nmetadata:\n  name: a{{ .Values.token }}\n",
	}, lint.Options{Values: map[string]any{"token": "canary-secret"}})
	if strings.Contains(got, "canary") || !strings.Contains(got, "error secret-leak") {
		t.Error(got)
	}
}

func TestCheck_HelmCreateHasNoErrors(t *testing.T) {
	t.Parallel()
	dir, err := chartutil.Create("web", t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	rep := check(t, newPool(t), lint.Source{Archive: asAddon(t, dir)}, lint.Options{})
	if rep.Count(rules.Error) > 0 || !strings.Contains(lines(rep), "warning allowed-kind Ingress/web") {
		t.Error(lines(rep))
	}
}

func TestCheck_BudgetCountsGeneratedKeys(t *testing.T) {
	t.Parallel()
	defaults, _ := switchesOf(30)
	rep := check(t, newPool(t), lint.Source{Archive: withFiles(t, "tiny", map[string]string{
		"values.yaml":         defaults,
		"templates/more.yaml": configMap("all", "a: {{ toJson .Values | quote }}", `b: {{ genPrivateKey "ecdsa" | quote }}`),
	})}, lint.Options{})
	if rep.Renders > 12 || !strings.Contains(rep.Space, "not checked") {
		t.Error(rep.Space)
	}
}

func TestCheck_AlwaysRendersCIFiles(t *testing.T) {
	t.Parallel()
	defaults, _ := switchesOf(12)
	src := lint.Source{Archive: withFiles(t, "tiny", map[string]string{
		"values.yaml":        defaults,
		"ci/lan-values.yaml": "network: lan",
		"templates/pod.yaml": `{{ if .Values.network }}{apiVersion: v1, kind: Pod, metadata: {name: lan}}{{ end }}`,
		"templates/key.yaml": `{apiVersion: v1, kind: Secret, metadata: {name: key}, stringData: {key: {{ genPrivateKey "ecdsa" | quote }} }}`,
	})}
	pool := newPool(t)
	for _, limit := range []int{0, 1} {
		got := lines(check(t, pool, src, lint.Options{MaxRenders: limit}))
		if !strings.Contains(got, "allowed-kind Pod/lan") || strings.Contains(got, "random-function") {
			t.Errorf("limit %d: want a finding for the Pod, and none for the kept key:\n%s", limit, got)
		}
	}
}

func TestCheck_BudgetIgnoresKeysInUnusedBranches(t *testing.T) {
	t.Parallel()
	defaults, _ := switchesOf(12)
	_, space := scan(t, newPool(t), map[string]string{
		"values.yaml":         defaults,
		"templates/more.yaml": configMap("all", "a: {{ toJson .Values | quote }}", `{{ if false }}b: {{ genCA "a" 1 }}{{ end }}`),
	}, lint.Options{})
	if !strings.Contains(space, "value sets: 13;") {
		t.Errorf("want the defaults and all 12 switches, got %s", space)
	}
}
