package random

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/render"
	"zaentrum.io/zae/internal/values"
)

func TestVaryJointly_EqualsSingleRenders(t *testing.T) {
	const (
		helper   = `{{ define "keys" }}{a: {{ randAlpha 9 }}, b: x{{ uuidv4 }}, idle: {{ default (randAlpha 9) "set" }} }{{ end }}`
		secret   = "---\n" + `{kind: Secret, metadata: {name: s}, stringData: {{ include "keys" . }} }` + "\n"
		checksum = "---\n" + `{kind: ConfigMap, metadata: {name: c}, data: {sum: x{{ include "keys" . | sha256sum }} }}` + "\n"
		twice    = "---\n" + `{kind: ConfigMap, metadata: {name: d}, data: {{ include "keys" . }}, more: {{ include "keys" . }} }` + "\n"
		unstable = "---\n" + `{kind: ConfigMap, metadata: {name: u}, data: {id: x{{ tpl "{{ uuidv4 }}" . }} }}` + "\n"
	)
	for name, tc := range map[string]struct {
		objects string
		shared  int
	}{
		"a Secret and its checksum":     {secret + checksum, 6},
		"two groups in one object":      {twice, 0},
		"one of those and another":      {twice + secret, 6},
		"an object that always differs": {secret + checksum + unstable, 0},
	} {
		t.Run(name, func(t *testing.T) {
			k := keeperOf(t, helper+tc.objects)
			must := func(r *rendering, errs values.Errors) *rendering {
				t.Helper()
				if len(errs) > 0 {
					t.Fatal(errs)
				}
				return r
			}
			traced := &trace{first: must(k.run(t.Context(), &render.Tape{})), other: must(k.run(t.Context(), &render.Tape{}))}
			varied := k.varyJointly(t.Context(), traced)
			if len(varied) != tc.shared {
				t.Errorf("%d calls shared a render, want %d", len(varied), tc.shared)
			}
			for id, got := range varied {
				want := must(k.vary(t.Context(), traced, []render.Call{{ID: id}}))
				if d := cmp.Diff(want.objects, got.objects); d != "" {
					t.Errorf("call %v (-alone +jointly):\n%s", id, d)
				}
			}
		})
	}
}

func keeperOf(t *testing.T, template string) *Keeper {
	t.Helper()
	archive, err := chart.Repack("notes", []chart.File{
		{Name: "Chart.yaml", Data: []byte("apiVersion: v2\nname: notes\nversion: 1.0.0\n")},
		{Name: "templates/all.yaml", Data: []byte(template)},
	})
	if err != nil {
		t.Fatal(err)
	}
	loaded, err := chart.Load(archive)
	if err != nil {
		t.Fatal(err)
	}
	return &Keeper{Input: render.Input{Chart: loaded, Name: "notes"}}
}
