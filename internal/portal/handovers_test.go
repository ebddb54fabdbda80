package portal_test

import (
	"errors"
	"net/http"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"zaentrum.io/zae/api/v1alpha1"
)

func TestTakeover_FieldsEndWhenTheyLeaveTheFile(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	b.run()
	file := func(spec string) *unstructured.Unstructured {
		u := &unstructured.Unstructured{}
		b.must(yaml.Unmarshal([]byte("{apiVersion: zaentrum.io/v1alpha1, kind: ZaentrumAddon, metadata: {name: example, namespace: "+b.namespace+
			"}, spec: {chart: {ref: '"+exampleRef+"', version: 1.2.0}, "+spec+"}}"), u))
		return u
	}
	apply := func(spec string) v1alpha1.ZaentrumAddonSpec {
		b.must(b.cluster.Apply(t.Context(), client.ApplyConfigurationFromUnstructured(file(spec)), client.FieldOwner("kubectl")))
		return b.addon("example").Spec
	}
	const exported = "values: {signUp: true}, route: {mode: Isolated, access: Roles, roles: [staff], publicPaths: [/api]}"
	b.must(b.cluster.Create(t.Context(), file(exported+", revisionHistoryLimit: 7"), client.FieldOwner("portal-api")))
	apply(exported)
	b.eventually("the API gives up its share", func() error {
		for _, entry := range b.addon("example").ManagedFields {
			if entry.Manager == "portal-api" && strings.Contains(string(entry.FieldsV1.GetRawBytes()), "f:spec") {
				return errors.New("it still owns fields")
			}
		}
		return nil
	})
	spec := apply("route: {mode: Isolated, access: SignedIn}")
	if spec.Values != nil || !spec.Route.Equal(&v1alpha1.Route{Mode: v1alpha1.RouteIsolated}) || spec.RevisionHistoryLimit != 7 {
		t.Errorf("got %+v with the route %+v; want only the field that the file never declared to stay", spec, spec.Route)
	}
	if route := apply("").Route; route != nil {
		t.Errorf("the removed route stayed: %+v", route)
	}
}

// This test is not parallel, because it changes the CRD.
func TestHost_RestrictionOutlivesItsSchema(t *testing.T) {
	h := newHostFixtureOn(t, newFixture)
	h.deployPublic(v1alpha1.Route{SignInPaths: []string{"/admin"}})
	crd := &unstructured.Unstructured{Object: map[string]any{"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition"}}
	h.must(h.cluster.Get(t.Context(), client.ObjectKey{Name: "zaentrumaddons.zaentrum.io"}, crd))
	original := crd.DeepCopy()
	var operations []string
	for _, field := range []string{"spec", "status"} {
		route := `{"op": "remove", "path": "/spec/versions/0/schema/openAPIV3Schema/properties/` + field + `/properties/route/`
		operations = append(operations, route+`properties/signInPaths"}`, route+`x-kubernetes-validations"}`)
	}
	awaitSchema := func(hasField bool) {
		h.eventually("the schema is served", func() error {
			probe := h.addon("notes")
			probe.Spec.Route.SignInPaths = []string{"/admin"}
			err := h.cluster.Update(t.Context(), probe, client.DryRunAll, client.FieldValidation("Strict"))
			if (err == nil) != hasField {
				return errors.Join(errors.New("not yet"), err)
			}
			return nil
		})
	}
	h.must(h.cluster.Patch(t.Context(), crd, client.RawPatch(types.JSONPatchType, []byte("["+strings.Join(operations, ",")+"]"))))
	defer func() {
		original.SetResourceVersion(crd.GetResourceVersion())
		h.must(h.cluster.Patch(t.Context(), original, client.MergeFrom(crd)))
		awaitSchema(true)
	}()
	awaitSchema(false)

	h.setStatus("notes", func(a *v1alpha1.ZaentrumAddon) { a.Status.Message = "after the downgrade" })
	h.eventually("the server reports the loss", func() error {
		if !strings.Contains(h.log.String(), "has lost fields of the route") {
			return errors.New("not logged")
		}
		return nil
	})
	h.must(h.visit("notes", "GET", "/admin").wantStatus(http.StatusUnauthorized))

	t.Log("later changes still apply")
	h.setRoute("notes", v1alpha1.Route{Mode: v1alpha1.RouteIsolated}, true)
	h.eventually("the narrower route", func() error { return h.visit("notes", "GET", "/").wantStatus(http.StatusUnauthorized) })
	h.deployPublic(v1alpha1.Route{})
	h.must(h.visit("notes", "GET", "/admin").wantStatus(http.StatusUnauthorized))
}
