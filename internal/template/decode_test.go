package template

import (
	"fmt"
	"strings"
	"testing"
)

const jsonNamespace = `{"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "a"}}`

var decodeCases = map[string]string{
	jsonNamespace + "\n" + jsonNamespace + "\r\n":                                              "[Namespace/a Namespace/a]",
	"\ufeff" + jsonNamespace + `{"kind": "List", "items": [` + "\n\t" + jsonNamespace + "]}":   "[Namespace/a Namespace/a]",
	jsonNamespace + "\n---\n" + jsonNamespace:                                                  "[Namespace/a Namespace/a]",
	`{"apiVersion": "v1", "kind": "NamespaceList", "items": [{"metadata": {"name": "b"}}]}`:    "[Namespace/b]",
	`{"apiVersion": "v1", "kind": "NamespaceList", "items": null}`:                             "[]",
	`{apiVersion: v1, kind: List, items: [{kind: List, items: [` + jsonNamespace + `]}]}`:      "[Namespace/a]",
	`{apiVersion: example.org/v1, kind: AllowList, metadata: {name: c}}`:                       "[AllowList/c]",
	`{apiVersion: v1, kind: List, items: [{metadata: {name: b}}]}`:                             "apiVersion and kind are required",
	jsonNamespace + "\n" + jsonNamespace + "\n" + `{"data": canary`:                            "document 3 is not valid JSON",
	jsonNamespace + "\n" + `{"apiVersion": "v1", "kind": "Namespace", "metadata": {"a": "b"}}`: "document 2: Namespace: metadata.name is required",
	"a: [": "not valid YAML",
}

func TestDecodeFile(t *testing.T) {
	for input, want := range decodeCases {
		set, err := DecodeFile("input", []byte(input))
		got := fmt.Sprint(set.IDs())
		if err != nil {
			got = err.Error()
		}
		if !strings.Contains(got, want) || strings.Contains(got, "canary") {
			t.Errorf("%s: got %s, want %s", input, got, want)
		}
	}
}

func FuzzDecodeFile(f *testing.F) {
	for input := range decodeCases {
		f.Add([]byte(input))
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		set, _ := DecodeFile("input", data)
		for _, id := range set.IDs() {
			if id.APIVersion == "" || id.Kind == "" || id.Name == "" {
				t.Errorf("accepted an object without an identity: %#v", id)
			}
		}
	})
}
