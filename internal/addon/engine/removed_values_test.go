package engine_test

import (
	"slices"
	"testing"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/compare"
	"zaentrum.io/zae/internal/addon/engine"
	"zaentrum.io/zae/internal/addon/plan"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/values"
)

func TestComparison_WarnsOfValuesThatASubchartRemoves(t *testing.T) {
	t.Parallel()
	const schema = `{"properties": {"app": {"type": "object", "additionalProperties": true, "properties": {"tag": {"type": "string"}}}}}`
	pool := newPool(t)
	entries := map[string]any{"a": "1", "b": "2"}
	version := func(number, defaults string) *compare.Version {
		archive, err := chart.Repack("notes", []chart.File{
			{Name: "Chart.yaml", Data: []byte("{apiVersion: v2, name: notes, version: " + number + "}")},
			{Name: "values.schema.json", Data: []byte(schema)},
			{Name: "charts/app/Chart.yaml", Data: []byte("{apiVersion: v2, name: app, version: 1.0.0}")},
			{Name: "charts/app/values.yaml", Data: []byte(defaults)},
			{Name: "charts/app/templates/all.yaml", Data: []byte("{apiVersion: v1, kind: ConfigMap, metadata: {name: notes}}")},
		})
		if err != nil {
			t.Fatal(err)
		}
		checked, err := (&engine.Engine{Fetch: oneArchive{archive}, Worker: pool}).Check(t.Context(), engine.Request{
			Name: "notes", Namespace: "zaentrum", Platform: values.DefaultPlatform(),
			Chart: v1alpha1.ChartSource{Ref: "oci://registry.example.org/notes", Version: number},
			Spec:  map[string]any{"app": map[string]any{"extraArgs": []any{"-v"}, "env": entries, "labels": entries, "tag": "1", "undeclared": "x"}},
			From:  []values.From{{TargetPath: "app.password", Text: "correct-horse"}},
		})
		if err != nil {
			t.Fatal(err)
		}
		return checked.Version()
	}
	before := version("1.0.0", `{extraArgs: [], env: {}, labels: {}, password: "", tag: "", unset: 1}`)
	after := version("2.0.0", `{args: [], labels: {team: x}}`)
	var warned []string
	for _, e := range plan.Summarize(&v1alpha1.Plan{Comparison: compare.Plan(before, after)}).Entries {
		if e.Place == plan.PlaceWarning {
			warned = append(warned, e.Subject)
		}
	}
	if want := []string{"app.env", "app.extraArgs", "app.password"}; !slices.Equal(warned, want) {
		t.Errorf("got warnings for %q, want %q", warned, want)
	}
}
