package inputs

import (
	"reflect"
	"testing"
)

func TestInputs_HaveExamplesUnlessSecret(t *testing.T) {
	schema, err := Parse([]byte(`{"properties": {
		"size": {"type": "string", "examples": ["1Gi", "2G"]},
		"port": {"type": "integer", "examples": [80]},
		"token": {"type": "string", "writeOnly": true, "examples": ["real-token"]}}}`))
	if err != nil {
		t.Fatal(err)
	}
	got := map[string][]any{}
	for _, in := range schema.Inputs() {
		got[in.Path] = in.Examples
	}
	want := map[string][]any{"size": {"1Gi", "2G"}, "port": {int64(80)}, "token": nil}
	if !reflect.DeepEqual(got, want) {
		t.Errorf("got the examples %v, want %v", got, want)
	}
}
