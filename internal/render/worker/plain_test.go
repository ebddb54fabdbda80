package worker_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"zaentrum.io/zae/internal/render/worker"
	"zaentrum.io/zae/internal/values"
)

func TestRender_RefusesSecretsInPlainValues(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "plain")
	for file, text := range map[string]string{
		"Chart.yaml": "apiVersion: v2\nname: plain\nversion: 1.0.0\n",
		"values.schema.json": `{"properties":{"url":{"type":"string","writeOnly":true},"m":{"additionalProperties":{"writeOnly":true}},
			"users":{"items":{"properties":{"password":{"writeOnly":true}}}},"d.t":{"writeOnly":true}}}`,
		"templates/cm.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: plain}\n",
	} {
		path := filepath.Join(dir, file)
		if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	j := job(t, "plain")
	j.From = nil
	j.Spec = map[string]any{
		"url": canary, "m": map[string]any{"a": canary, "b": nil}, "d.t": canary,
		"users": []any{map[string]any{"name": "x"}, map[string]any{"password": canary}},
	}
	got, err := new(worker.Direct).Render(t.Context(), archive(t, dir), j)
	if err != nil {
		t.Fatal(err)
	}
	const what = ": is a secret; remove it from values and pass it with --set-secret or valuesFrom"
	if d := cmp.Diff([]string{"d.t" + what, "m.a" + what, "url" + what, "users[1].password" + what}, got.ValuesErrors.Strings()); d != "" {
		t.Error(d)
	}
	if len(got.Objects) > 0 || strings.Contains(strings.Join(got.ValuesErrors.Strings(), ""), canary) {
		t.Error("the chart rendered, or an error contains the secret")
	}
}

func TestRender_ReportsExposedSecrets(t *testing.T) {
	pool := newPool(t, worker.Options{})
	for dir, want := range map[string][]string{
		"hostile/secret-in-names": {
			"ConfigMap/" + canary + ": secret input token is exposed outside a Secret's data (metadata.name)",
			"Deployment/worker: secret input token is exposed outside a Secret's data (spec.template.spec.containers[0].image)",
		},
		"example/1.2.0": nil,
	} {
		_, r := tryAll(t, pool, archive(t, examples+dir))
		if r == nil {
			t.Fatalf("%s is not rendered", dir)
		}
		if d := cmp.Diff(want, r.Leaks); d != "" {
			t.Errorf("%s: %s", dir, d)
		}
	}
}

func TestRender_ReportsExposedSecretsWithoutSchema(t *testing.T) {
	a := secretChart(t, `{"type":"string"}`, "url: {{ .Values.url }}")
	for name, tc := range map[string]struct {
		from values.From
		want string
	}{
		"a key of a Secret":    {values.From{TargetPath: "url", Text: canary, Secret: true}, "input url is exposed"},
		"a document":           {values.From{Document: map[string]any{"url": canary}, Secret: true}, `["url"] is exposed`},
		"a database name":      {values.From{TargetPath: "url", Text: canary, Secret: true, Identifier: true}, ""},
		"a key of a ConfigMap": {values.From{TargetPath: "url", Text: canary}, ""},
	} {
		got, err := new(worker.Direct).Render(t.Context(), a, worker.Job{From: []values.From{tc.from, {TargetPath: "s", Text: "x"}}})
		if err != nil || len(got.Objects) == 0 {
			t.Fatalf("%s: got %+v, %v", name, got, err)
		}
		if text := strings.Join(got.Leaks, "\n"); !strings.Contains(text, tc.want) || (text == "") != (tc.want == "") {
			t.Errorf("%s: got %q, want %q", name, text, tc.want)
		}
	}
}

func TestRender_ReturnsNotesOnEveryRun(t *testing.T) {
	pool := newPool(t, worker.Options{})
	a := secretChart(t, `{"type":"string"}`, "many: {{ gt .Values.n 1 }}")
	for range 2 {
		got, err := pool.Render(t.Context(), a, worker.Job{Spec: map[string]any{"s": "x", "n": int64(2)}})
		if err != nil || len(got.Notes) != 1 || len(got.Warnings) > 0 {
			t.Errorf("got %+v, %v; want one note and no nondeterminism warning", got, err)
		}
	}
}
