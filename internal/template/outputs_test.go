package template

import (
	"fmt"
	"strings"
	"testing"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
)

func TestOutputs(t *testing.T) {
	t.Parallel()
	live, err := DecodeFile("live", []byte(`kind: List
items:
- {apiVersion: a/v1, kind: K, metadata: {name: ready, namespace: ns}, status: {conditions: [{}, {type: Ready, status: "True"}]}}
- {apiVersion: a/v1, kind: K, metadata: {name: leak}, status: {conditions: [{type: Ready, status: bad aHVudGVyMg==}]}}
- {apiVersion: a/v1, kind: K, metadata: {name: new}}
- {apiVersion: b/v1, kind: K, metadata: {name: other}, status: {conditions: [{type: Ready, status: "True"}]}}`))
	check(t, err)
	var params Parameters
	params.addSecret("hunter2\n")
	got, _, err := Outputs([]templatesv1.Output{{Name: "synced", APIVersion: "a/v1", Kind: "K", JSONPath: `.status.conditions[?(@.type=="Ready")].status`}}, live, &params)
	check(t, err)
	expect(t, toText(got), `{"synced":{"leak":"bad [redacted]","ns/ready":"True"}}`)

	_, _, err = Outputs([]templatesv1.Output{{Name: "a", APIVersion: "v1", Kind: "Secret", JSONPath: ".data"}}, nil, nil)
	expect(t, fmt.Sprint(err), "cannot read Secrets")
}

func TestOutputs_AreBounded(t *testing.T) {
	t.Parallel()
	var input strings.Builder
	for i := range 300 {
		input.WriteString(configMap(fmt.Sprint("c", i), strings.Repeat("x", 2000)))
	}
	live, err := DecodeFile("live", []byte(input.String()))
	check(t, err)
	got, omitted, err := Outputs([]templatesv1.Output{{Name: "a", APIVersion: "v1", Kind: "ConfigMap", JSONPath: ".data.v"}}, live, nil)
	check(t, err)
	if n := len(got["a"]); n < 100 || n > 128 || n+omitted != 300 {
		t.Errorf("kept %d values and omitted %d", n, omitted)
	}
}
