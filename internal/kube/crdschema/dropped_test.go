package crdschema

import (
	"strings"
	"testing"

	"k8s.io/apiextensions-apiserver/pkg/apis/apiextensions"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	structural "k8s.io/apiextensions-apiserver/pkg/apiserver/schema"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/pruning"
	"sigs.k8s.io/yaml"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func newCRD(t *testing.T, version, schema string) *apiextensionsv1.CustomResourceDefinition {
	crd := &apiextensionsv1.CustomResourceDefinition{}
	must(t, yaml.Unmarshal([]byte("spec: {versions: [{name: "+version+", schema: {openAPIV3Schema: {"+schema+"}}}]}"), crd))
	return crd
}

// prune returns the fields that Kubernetes' own code drops from an object.
func prune(t *testing.T, schema *apiextensionsv1.JSONSchemaProps, text string) []string {
	var object any
	must(t, yaml.Unmarshal([]byte(text), &object))
	var internal apiextensions.JSONSchemaProps
	must(t, apiextensionsv1.Convert_v1_JSONSchemaProps_To_apiextensions_JSONSchemaProps(schema, &internal, nil))
	converted, err := structural.NewStructural(&internal)
	must(t, err)
	return pruning.PruneWithOptions(object, converted, false, structural.UnknownFieldPathOptions{TrackUnknownFieldPaths: true})
}

func TestDropped_AgreesWithKubernetes(t *testing.T) {
	const (
		open   = "x-kubernetes-preserve-unknown-fields: true"
		nested = "properties: {a: {properties: {b: {}}}, c: {}}"
		object = "{a: {b: 1}, c: 1}"
	)
	for name, tc := range map[string]struct{ from, to, object, want string }{
		"unchanged":            {nested, nested, object, ""},
		"all removed":          {nested, "", object, "v1.a v1.c"},
		"schemaless":           {nested, open, object, ""},
		"declared beside open": {nested, open + ", properties: {a: {}}", object, "v1.a.b"},
		"becomes a map":        {nested, "additionalProperties: true", object, "v1.a.b"},
		"becomes an open map":  {nested, "additionalProperties: {" + open + "}", object, ""},
		"in a list":            {"items: {" + nested + "}", "items: {properties: {c: {}}}", "[" + object + "]", "v1[*].a"},
		"schemaless list":      {"items: {" + nested + "}", open, "[" + object + "]", ""},
		"no longer a map":      {"additionalProperties: {type: string}", nested, "{d: e}", "v1[*]"},
	} {
		to := newCRD(t, "v1", tc.to)
		got := Dropped(newCRD(t, "v1", tc.from), to)
		pruned := prune(t, Of(to, "v1"), tc.object)
		if strings.Join(got, " ") != tc.want || len(got) != len(pruned) {
			t.Errorf("%s: got %q, want %q; Kubernetes prunes %q", name, got, tc.want, pruned)
		}
	}
}

func TestDropped_Version(t *testing.T) {
	if got := Dropped(newCRD(t, "v1", ""), newCRD(t, "v2", "")); strings.Join(got, " ") != "v1" {
		t.Errorf("got %q, want v1", got)
	}
}
