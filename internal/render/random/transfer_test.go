package random_test

import (
	"maps"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"zaentrum.io/zae/internal/render/random"
)

func TestTransferFrom(t *testing.T) {
	t.Parallel()
	const lines = "{{ $key := randAlphaNum 32 }}KEY: {{ $key }}\nURL: db://app:{{ $key }}@{{ .Values.host }}"
	source := newAddon(t)
	sourceData := source.apply(lines + "\nOTHER: {{ randAlpha 20 }}")
	target := newAddon(t)
	target.head = strings.Replace(secretHead, "name: s}", "name: s-staging}", 1)
	target.apply(lines, "host=staging.example.org")
	names := func(name string) []string { return []string{name + "-missing", name + "-staging"} }

	transfer := target.state.Record.TransferFrom(source.state.Record, names)
	if diff := cmp.Diff([]random.Field{field("OTHER")}, transfer.Unmatched); diff != "" {
		t.Errorf("the fields without a counterpart (-want +got):\n%s", diff)
	}

	maps.Copy(target.state.Record, transfer.Entries)
	want := map[string]string{"KEY": sourceData["KEY"], "URL": "db://app:" + sourceData["KEY"] + "@staging.example.org"}
	for range 2 {
		if diff := cmp.Diff(want, target.apply(lines, "host=staging.example.org")); diff != "" {
			t.Errorf("the copy's Secret (-want +got):\n%s", diff)
		}
	}

	if again := target.state.Record.TransferFrom(source.state.Record, names); len(again.Entries) > 0 {
		t.Errorf("a second transfer has %d entries, want none", len(again.Entries))
	}
}
