package capability

import (
	"encoding/json"
	"strings"
	"testing"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"zaentrum.io/zae/internal/test/upstreamtest"
)

// crdWith returns a CRD whose spec has exactly the listed fields.
func crdWith(kind schema.GroupVersionKind, fields string) *apiextensionsv1.CustomResourceDefinition {
	properties := map[string]apiextensionsv1.JSONSchemaProps{}
	for name := range strings.FieldsSeq(fields) {
		properties[name] = apiextensionsv1.JSONSchemaProps{Type: "string"}
	}
	crd := upstreamtest.Schemaless(kind)
	crd.Spec.Versions[0].Schema.OpenAPIV3Schema = &apiextensionsv1.JSONSchemaProps{
		Type: "object", Properties: map[string]apiextensionsv1.JSONSchemaProps{"spec": {Type: "object", Properties: properties}},
	}
	return crd
}

func TestEnsure_DoesNotDowngradeOrphanedCRDs(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	pin := func(version, file, fields string) {
		data, err := json.Marshal(crdWith(f.kind("Widget"), fields))
		f.check(err)
		f.pin(version, map[string]string{file: string(data)})
		f.start()
	}
	orphan := crdWith(f.kind("Widget"), "size selector unused")
	orphan.Annotations = map[string]string{"meta.helm.sh/release-name": "gone", "meta.helm.sh/release-namespace": "default"}
	f.create(orphan)
	widget := f.createWidget(func(o metav1.Object) {
		o.(*unstructured.Unstructured).Object["spec"] = map[string]any{"selector": "mine"}
	})

	pin("1.0.1", "templates/widget.yaml", "size unused added")
	f.expectContains(f.ensure(ReasonCRDsNewer).Message, "would drop spec.selector from Widget "+f.d.ID+"/data")
	pin("1.0.2", "crds/widget.yaml", "size selector")
	f.expectContains(f.ensure(ReasonCRDsNewer).Message, "is older than CRD "+orphan.Name+": it lacks v1.spec.unused")
	if writes := f.writes(); len(writes) > 0 {
		t.Errorf("wrote %v while the pin was too old", writes)
	}

	pin("1.1.0", "templates/widget.yaml", "size selector added") // newer, although it removes a field
	f.ensureUntil(f.atPin)
	if !f.exists(widget) || widget.Object["spec"].(map[string]any)["selector"] != "mine" {
		t.Errorf("the object lost its field: %v", widget.Object)
	}
}

func TestDescribeDowngrade(t *testing.T) {
	type crd struct{ fields, version, generator string }
	build := func(c crd) *apiextensionsv1.CustomResourceDefinition {
		out := crdWith(schema.GroupVersionKind{Group: "example.org", Version: "v1", Kind: "Widget"}, c.fields)
		out.Labels = map[string]string{"app.kubernetes.io/version": c.version}
		out.Annotations = map[string]string{"controller-gen.kubebuilder.io/version": c.generator}
		return out
	}
	for _, test := range []struct {
		live, pinned crd
		older        bool
	}{
		{crd{"a", "", ""}, crd{"a", "", ""}, false},
		{crd{"a", "", ""}, crd{"a b", "", ""}, false},
		{crd{"a b", "", ""}, crd{"a", "", ""}, true},
		{crd{"a", "v1.2.0", ""}, crd{"a", "v1.1.0", ""}, true},
		{crd{"a b", "v1.1.0", ""}, crd{"a", "v1.2.0", ""}, false},
		{crd{"a b", "", "v0.21.0"}, crd{"a c", "", "v0.20.0"}, true},
		{crd{"a b", "", "v0.20.0"}, crd{"a", "", "v0.21.0"}, false},
	} {
		if got := describeDowngrade([]crdUpdate{{build(test.live), build(test.pinned)}}); (got != "") != test.older {
			t.Errorf("%+v: got %q", test, got)
		}
	}
}
