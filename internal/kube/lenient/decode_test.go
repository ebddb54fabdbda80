package lenient

import (
	"encoding/json"
	"testing"

	"github.com/google/go-cmp/cmp"

	"zaentrum.io/zae/api/v1alpha1"
)

func decode[T any](t *testing.T, text string) *T {
	t.Helper()
	out := new(T)
	if err := json.Unmarshal([]byte(text), out); err != nil {
		t.Fatal(err)
	}
	return out
}

func TestDecode_IsolatesMalformedResources(t *testing.T) {
	items := decode[addonList](t, `{"items":[
		{"metadata":{"name":"a"},"spec":{"chart":{"ref":"r"},"suspend":"yes","valuesFrom":[{"name":"s"}]},"status":{"phase":"Ready"}},
		{"spec":{"chart":{"ref":"r"}},"status":{"phase":"Ready","plan":{"objects":7},"jobs":[{"startTime":"soon"}]}},
		{"spec":{"suspend":true}}]}`).Items
	want := []v1alpha1.ZaentrumAddon{
		{Status: v1alpha1.ZaentrumAddonStatus{Phase: v1alpha1.PhaseReady}, SpecError: "cannot decode spec.suspend: unexpected type or format"},
		{Spec: v1alpha1.ZaentrumAddonSpec{Chart: v1alpha1.ChartSource{Ref: "r"}}, Status: v1alpha1.ZaentrumAddonStatus{Phase: v1alpha1.PhaseReady},
			StatusError: "cannot decode status.jobs, status.plan: unexpected type or format"},
		{Spec: v1alpha1.ZaentrumAddonSpec{Suspend: true}},
	}
	want[0].Name, want[0].Spec.ValuesFrom = "a", []v1alpha1.ValuesSource{{Name: "s"}}
	if d := cmp.Diff(want, items); d != "" {
		t.Error(d)
	}
	if z := decode[platformList](t, `{"items":[{"metadata":{"name":"p"},"spec":{"tls":true}}]}`).Items[0]; z.Name != "p" || z.SpecError == "" {
		t.Errorf("platform = %+v", z)
	}
}

func FuzzDecode(f *testing.F) {
	f.Add(`{"chart":1}`, `{"plan":{"changes":{"added":["Service/a"],"images":["Job/b: i:1 → i:2"]}}}`)
	f.Add(`[]`, `{"plan":{"changes":{"added":[null,"",1]}}}`)
	f.Fuzz(func(t *testing.T, spec, status string) {
		text := `{"metadata":{"name":"a"},"spec":` + spec + `,"status":` + status + `}`
		if json.Valid([]byte(spec)) && json.Valid([]byte(status)) && json.Valid([]byte(text)) && decode[addon](t, text).Name != "a" {
			t.Error("the name was lost")
		}
	})
}

func BenchmarkDecode(b *testing.B) {
	data, _ := json.Marshal(v1alpha1.ZaentrumAddon{Status: v1alpha1.ZaentrumAddonStatus{
		Plan: &v1alpha1.Plan{Objects: make([]v1alpha1.ObjectRef, 100)}, History: make([]v1alpha1.Installation, v1alpha1.MaxHistory),
	}})
	for name, into := range map[string]func() any{"strict": func() any { return &v1alpha1.ZaentrumAddon{} }, "lenient": func() any { return &addon{} }} {
		b.Run(name, func(b *testing.B) {
			for b.Loop() {
				if err := json.Unmarshal(data, into()); err != nil {
					b.Fatal(err)
				}
			}
		})
	}
}
