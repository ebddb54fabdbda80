package engine_test

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/engine"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/values/inputs"
)

const demoChart = "apiVersion: v2\nname: demo\nversion: 1.0.0\n"

func writeFiles(t *testing.T, files map[string]string) string {
	t.Helper()
	dir := t.TempDir()
	for name, text := range files {
		path := filepath.Join(dir, name)
		if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

func TestCheck_CurrentAndLegacyRules(t *testing.T) {
	src, fetcher := push(t, writeFiles(t, map[string]string{
		"Chart.yaml":            demoChart + "dependencies: [{name: sql, version: 1.0.0, alias: db}]",
		"values.yaml":           "limit: 2000000\nrequest: 500000",
		"values.schema.json":    `{"$schema":"https://json-schema.org/draft/2020-12/schema","dependentRequired":{"user":["group"]}}`,
		"templates/a.yaml":      `{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {kind: {{ if lt .Values.request .Values.limit }}{{ kindOf .Values.request }}{{ end }} }}`,
		"charts/sql/Chart.yaml": "apiVersion: v2\nname: sql\nversion: 1.0.0",
		"charts/sql/values.schema.json": `{"definitions":{"key":{"type":"string","writeOnly":true,"x-zaentrum-generate":"random-hex-32"}},
			"properties":{"password":{"$ref":"#/definitions/key"},"global":{"properties":{"token":{"type":"string","writeOnly":true}}}}}`,
		"charts/sql/templates/s.yaml": `{apiVersion: v1, kind: Secret, metadata: {name: s}, stringData: {p: {{ .Values.password | default "" | quote }} }}`,
	}))
	e := &engine.Engine{Fetch: fetcher, Worker: newPool(t)}
	plain := map[string]any{"db": map[string]any{"password": "example-value"}, "global": map[string]any{"token": "example-token"}, "user": "u"}
	for _, tc := range []struct {
		name                      string
		legacy                    bool
		spec                      map[string]any
		objects, errors, warnings []string
	}{
		{name: "generated", objects: []string{"p:generated-db.password", "kind:float64"}},
		{name: "plain", spec: plain, errors: []string{"db.password: is a secret", "global.token: is a secret", "group: is required because user is set"}},
		{name: "legacy", legacy: true, objects: []string{"p:]", "kind:int64"}, warnings: []string{"db.password will be generated at the next change"}},
		{name: "legacy, plain", legacy: true, spec: plain, objects: []string{"p:example-value"},
			warnings: []string{"next change will be refused unless this is corrected: db.password: is a secret", "corrected: group: is required"}},
	} {
		request := exampleRequest(src)
		request.Spec, request.From = tc.spec, nil
		if archive, err := e.Fetch.Fetch(t.Context(), src); err == nil && tc.legacy {
			request.Legacy = map[string]int32{archive.Digest: 0}
		}
		request.Generated = func(_ context.Context, wanted []inputs.Input) (map[string]string, error) {
			return map[string]string{wanted[0].Path: "generated-" + wanted[0].Path}, nil
		}
		got, err := e.Check(t.Context(), request)
		if err != nil {
			t.Fatal(err)
		}
		if len(got.ValuesErrors) != len(tc.errors) {
			t.Errorf("%s: errors %q", tc.name, got.ValuesErrors)
		}
		wantAll(t, tc.name, got.Objects, tc.objects)
		wantAll(t, tc.name, got.ValuesErrors.Strings(), tc.errors)
		wantAll(t, tc.name, got.Warnings, tc.warnings)
		// Clients derive their forms and their refusal of plain secrets from the plan's schema.
		schema, err := inputs.Describe([]byte(got.Plan(nil).ValuesSchema))
		if in, _ := schema.Input("db.password"); err != nil || in.Secret == tc.legacy {
			t.Errorf("%s: the plan's schema has the input %+v: %v", tc.name, in, err)
		}
	}
}

func wantAll(t *testing.T, name string, got any, want []string) {
	t.Helper()
	for _, part := range want {
		if text := fmt.Sprint(got); !strings.Contains(text, part) {
			t.Errorf("%s: want %q in %s", name, part, text)
		}
	}
}

func TestCheck_KubeVersion(t *testing.T) {
	src, fetcher := push(t, writeFiles(t, map[string]string{"Chart.yaml": demoChart + `kubeVersion: ">=1.20.0 <1.33.0"`}))
	pool := newPool(t)
	archive, err := fetcher.Fetch(t.Context(), src)
	if err != nil {
		t.Fatal(err)
	}
	for _, tc := range []struct {
		server        string
		deployed      manifest.Set
		digests       []string
		warning, fail string
	}{
		{server: "v1.32.4"},
		{server: "", warning: "its templates see v1.37.0"},
		{server: "v1.34.0", fail: "requires Kubernetes >=1.20.0 <1.33.0, but the cluster runs v1.34.0"},
		{server: "v1.34.0", deployed: manifest.Set{{}}, warning: "the cluster runs v1.34.0"},
		{server: "v1.34.0", deployed: manifest.Set{{}}, digests: []string{archive.Digest}, warning: "the cluster runs v1.34.0"},
		{server: "v1.34.0", deployed: manifest.Set{{}}, digests: []string{"sha256:previous"}, fail: "the cluster runs v1.34.0"},
	} {
		e := &engine.Engine{Fetch: fetcher, Worker: pool, ServerVersion: func(context.Context) string { return tc.server }}
		request := exampleRequest(src)
		request.Workloads, request.Deployed = tc.deployed, tc.digests
		got, err := e.Check(t.Context(), request)
		if (err != nil) != (tc.fail != "") || (err == nil && (len(got.Warnings) > 0) != (tc.warning != "")) {
			t.Fatalf("cluster %q: got %+v, %v", tc.server, got, err)
		}
		if err != nil {
			wantAll(t, tc.server, err, []string{tc.fail})
		} else {
			wantAll(t, tc.server, got.Warnings, []string{tc.warning})
		}
	}
}

func TestCheck_SignInURLsChangeNoDeployedRevision(t *testing.T) {
	src, fetcher := push(t, writeFiles(t, map[string]string{
		"Chart.yaml":       demoChart,
		"templates/a.yaml": `{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {all: {{ toJson .Values | quote }} }}`,
	}))
	e := &engine.Engine{Fetch: fetcher, Worker: newPool(t)}
	archive, err := e.Fetch.Fetch(t.Context(), src)
	if err != nil {
		t.Fatal(err)
	}
	for want, legacy := range map[int]map[string]int32{2: nil, 0: {archive.Digest: 1}} {
		request := exampleRequest(src)
		request.Route, request.Legacy = &v1alpha1.Route{Mode: v1alpha1.RouteIsolated}, legacy
		got, err := e.Check(t.Context(), request)
		if err != nil || len(got.Objects) == 0 || strings.Count(fmt.Sprint(got.Objects), "/.zae/sign-") != want {
			t.Errorf("got %+v, %v; want %d URLs", got, err, want)
		}
	}
}
