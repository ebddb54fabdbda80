package catalog_test

import (
	"context"
	"fmt"
	"regexp"
	"strings"
	"testing"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/catalog"
	"zaentrum.io/zae/internal/addon/engine"
	"zaentrum.io/zae/internal/addon/route"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/chart/registry"
	"zaentrum.io/zae/internal/render/worker"
	"zaentrum.io/zae/internal/test/workertest"
	"zaentrum.io/zae/internal/values"
	"zaentrum.io/zae/internal/values/inputs"
)

func TestMain(m *testing.M) { workertest.Main(m) }

func generate(_ context.Context, wanted []inputs.Input) (map[string]string, error) {
	generated := map[string]string{}
	for _, in := range wanted {
		generated[in.Path] = "generated-value"
	}
	return generated, nil
}

func newEngine(t *testing.T) (*engine.Engine, *registry.Fetcher) {
	t.Helper()
	fetcher, err := registry.NewFetcher(registry.FetcherOptions{Builtin: catalog.Charts})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = fetcher.Close() })
	pool, err := worker.NewPool(worker.Options{Limits: workertest.GenerousLimits()})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = pool.Close() })
	return &engine.Engine{Fetch: fetcher, Worker: pool}, fetcher
}

var isolated = &v1alpha1.Route{Mode: v1alpha1.RouteIsolated, Access: v1alpha1.AccessSignedIn, OIDCCallbacks: []string{"/callback"}}

func request(name, version string, chosen *v1alpha1.Route) engine.Request {
	platform := values.DefaultPlatform()
	platform.Spec.ImagePullSecrets = []string{"mirror", "on"}
	return engine.Request{
		Name: name, Namespace: "zaentrum", Platform: platform, Route: chosen, Apps: route.ExampleApps("", "zaentrum"),
		Chart: v1alpha1.ChartSource{Ref: chart.BuiltinRepository + "/" + name, Version: version},
		From:  []values.From{{TargetPath: "database.url", Text: "postgres://db/app"}}, Generated: generate,
	}
}

func TestCharts_NeedIsolationAndNoInput(t *testing.T) {
	e, fetcher := newEngine(t)
	for _, m := range listCharts(t, fetcher) {
		for key, value := range m.Annotations {
			if value == "" {
				t.Errorf("%s lacks the annotation %s", m.Name, key)
			}
		}
		for _, route := range []*v1alpha1.Route{nil, {Mode: v1alpha1.RouteShared}, isolated} {
			got, err := e.Check(t.Context(), request(m.Name, m.Version, route))
			if err != nil {
				t.Fatalf("%s: %v", m.Name, err)
			}
			if got.Blocked() == route.Isolated() {
				t.Errorf("%s with the route %v: blocked is %t: %v %v", m.Name, route, got.Blocked(), got.ValuesErrors, got.Findings)
			}
			if got.Blocked() && !strings.Contains(fmt.Sprint(got.ValuesErrors), "pass --mode isolated") {
				t.Errorf("%s with the route %v: the refusal does not name the fix: %v", m.Name, route, got.ValuesErrors)
			}
		}
	}
}

func TestCharts_HaveInputsForImageAndLimits(t *testing.T) {
	e, fetcher := newEngine(t)
	for _, m := range listCharts(t, fetcher) {
		render := func(spec map[string]any) string {
			r := request(m.Name, m.Version, isolated)
			r.Spec = spec
			got, err := e.Check(t.Context(), r)
			if err != nil || got.Blocked() {
				t.Fatalf("%s with %v: %v %+v", m.Name, spec, err, got)
			}
			var trees []any
			for _, o := range got.Objects {
				trees = append(trees, o.Tree)
			}
			return fmt.Sprint(trees)
		}
		_, rest, _ := strings.Cut(render(nil), " image:")
		if image, _, _ := strings.Cut(rest, " "); !strings.Contains(image, m.AppVersion) {
			t.Errorf("%s has the appVersion %s, but runs %s", m.Name, m.AppVersion, image)
		}
		objects := render(map[string]any{
			"image": map[string]any{"repository": "mirror:5000/app", "tag": "99"}, "memory": "7Gi", "storage": map[string]any{"size": "77Gi"},
		})
		want := []string{"image:mirror:5000/app:99", "memory:7Gi"}
		if strings.Contains(objects, "kind:PersistentVolumeClaim") {
			want = append(want, "storage:77Gi")
		}
		for _, field := range want {
			if !strings.Contains(objects, field) {
				t.Errorf("%s does not render %s", m.Name, field)
			}
		}
	}
}

func TestCharts_RefusePassThroughWithoutOwnSignIn(t *testing.T) {
	e, fetcher := newEngine(t)
	checksRequests := map[string]bool{"actual": true, "gitea": true, "miniflux": true, "radicale": true, "webdav": true}
	route := *isolated
	route.PassThrough = true
	for _, m := range listCharts(t, fetcher) {
		got, err := e.Check(t.Context(), request(m.Name, m.Version, &route))
		if err != nil {
			t.Fatalf("%s: %v", m.Name, err)
		}
		if got.Blocked() == checksRequests[m.Name] || strings.Contains(fmt.Sprint(got.Warnings), "annotation") {
			t.Errorf("%s: blocked is %t: %v %q", m.Name, got.Blocked(), got.Findings, got.Warnings)
		}
	}
}

func TestCharts_AcceptKubernetesQuantities(t *testing.T) {
	e, fetcher := newEngine(t)
	// Kubernetes would read "30" as bytes and "512m" as half a byte, which no user means.
	valid := map[string]bool{
		"1.5Gi": true, "0.5Gi": true, "2G": true, "500M": true, "1048576Ki": true, "1e9": true, "1073741824": true,
		"30GB": false, "2gi": false, "30": false, "512m": false, "0Gi": false, "": false,
	}
	for _, m := range listCharts(t, fetcher) {
		for size, want := range valid {
			r := request(m.Name, m.Version, isolated)
			r.Spec = map[string]any{"memory": size, "storage": map[string]any{"size": size}}
			got, err := e.Check(t.Context(), r)
			if err != nil {
				t.Fatalf("%s with %q: %v", m.Name, size, err)
			}
			if got.Blocked() == want {
				t.Errorf("%s with %q: blocked is %t: %v %v", m.Name, size, got.Blocked(), got.ValuesErrors, got.Findings)
			}
		}
	}
}

func TestCharts_DescribeEachInput(t *testing.T) {
	_, fetcher := newEngine(t)
	for _, m := range listCharts(t, fetcher) {
		text, err := catalog.Charts.ReadFile(m.Name + "/values.schema.json")
		if err != nil {
			t.Fatal(err)
		}
		schema, err := inputs.Parse(text)
		if err != nil {
			t.Fatalf("%s: %v", m.Name, err)
		}
		for _, in := range schema.Inputs() {
			if in.Title == "" || in.Description == "" {
				t.Errorf("%s: %s lacks a title or description", m.Name, in.Path)
			}
			if in.Pattern != "" && len(in.Examples) == 0 {
				t.Errorf("%s: %s has a pattern but no example", m.Name, in.Path)
			}
			for _, example := range in.Examples {
				if !regexp.MustCompile(in.Pattern).MatchString(fmt.Sprint(example)) {
					t.Errorf("%s: %s refuses its example %v", m.Name, in.Path, example)
				}
			}
		}
	}
}

func listCharts(t *testing.T, fetcher *registry.Fetcher) []chart.Metadata {
	t.Helper()
	charts, err := fetcher.ListBuiltin()
	if err != nil {
		t.Fatal(err)
	}
	return charts
}
