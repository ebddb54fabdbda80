package catalog_test

import (
	"context"
	"testing"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/catalog"
	"zaentrum.io/zae/internal/addon/engine"
	"zaentrum.io/zae/internal/chart"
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

func TestCharts_NeedIsolationAndNoInput(t *testing.T) {
	fetcher, err := chart.NewFetcher(chart.FetcherOptions{Builtin: catalog.Charts})
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = fetcher.Close() }()
	pool, err := worker.NewPool(worker.Options{Limits: workertest.GenerousLimits()})
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = pool.Close() }()
	platform := values.DefaultPlatform()
	platform.Spec.ImagePullSecrets = []string{"mirror", "on"}
	for _, m := range fetcher.ListBuiltin() {
		for key, value := range m.Annotations {
			if value == "" {
				t.Errorf("%s lacks the annotation %s", m.Name, key)
			}
		}
		isolated := &v1alpha1.Route{Mode: v1alpha1.RouteIsolated, OIDCCallbacks: []string{"/callback"}}
		for _, route := range []*v1alpha1.Route{nil, {Mode: v1alpha1.RouteShared}, isolated} {
			got, err := (&engine.Engine{Fetch: fetcher, Worker: pool}).Check(t.Context(), engine.Request{
				Name: m.Name, Namespace: "zaentrum", Platform: platform, Route: route, Apps: values.ExampleApps("", "zaentrum"),
				Chart: v1alpha1.ChartSource{Ref: chart.BuiltinRepository + "/" + m.Name, Version: m.Version},
				From:  []values.From{{TargetPath: "database.url", Text: "postgres://db/app"}}, Generated: generate,
			})
			if err != nil {
				t.Fatalf("%s: %v", m.Name, err)
			}
			if got.Blocked() == route.Isolated() {
				t.Errorf("%s with the route %v: blocked is %t: %v %v", m.Name, route, got.Blocked(), got.ValuesErrors, got.Findings)
			}
		}
	}
}
