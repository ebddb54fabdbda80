package portal_test

import (
	"fmt"
	"slices"
	"testing"

	"k8s.io/apimachinery/pkg/runtime"

	templatesv1 "zaentrum.io/zae/api/templates/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/test/tier"
)

func TestTemplateInstances_Search(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	b.grant("api-templates.yaml", apitype.PathTemplateInstances)
	create := func(name string, child bool) *templatesv1.TemplateInstance {
		i := &templatesv1.TemplateInstance{Namespace: b.namespace, Name: name}
		i.Spec.TemplateRef.Name = "quota"
		i.Spec.Parameters = []templatesv1.Parameter{{Name: "token", Value: &runtime.RawExtension{Raw: []byte(`"` + canary + `"`)}}}
		if child {
			i.Labels = map[string]string{templatesv1.LabelOwner: "uid"}
			i.Annotations = map[string]string{templatesv1.AnnotationOwner: b.namespace + "/root"}
		}
		b.must(b.cluster.Create(t.Context(), i))
		return i
	}
	root := create("root", false)
	root.Labels = map[string]string{"kustomize.toolkit.fluxcd.io/name": "tenants"}
	b.must(b.cluster.Update(t.Context(), root))
	children := tier.Pick(20, 1000)
	for n := range children - 1 {
		create(fmt.Sprintf("child-%03d", n), true)
	}
	failed := create("zeta", true)
	failed.Status = templatesv1.TemplateInstanceStatus{
		Phase: templatesv1.PhaseFailed, Message: "CRD is missing", Outputs: map[string]map[string]string{"synced": {"acme/app": "False"}},
		AppliedObjects: []string{"Secret/acme/db"}, Random: []templatesv1.RandomFields{{Kind: "Secret", Namespace: "acme", Name: "db", Kept: []string{"key"}}},
	}
	b.must(b.cluster.Status().Update(t.Context(), failed))

	for query, want := range map[string]struct {
		names           []string
		matched, failed int
	}{
		"limit=3":             {[]string{"zeta", "root", "child-000"}, children + 1, 1},
		"limit=2&parent=root": {[]string{"zeta", "child-000"}, children, 1},
		"limit=2&tree=true":   {[]string{"root", "zeta", "child-000"}, children + 1, 1},
		"q=crd&tree=true":     {[]string{"zeta"}, 1, 1},
		"q=child-017":         {[]string{"child-017"}, 1, 0},
		"q=missing+crd":       {[]string{"zeta"}, 1, 1},
		"q=synced%3Dfalse":    {[]string{"zeta"}, 1, 1},
		"q=token":             {},
	} {
		var got apitype.TemplateInstances
		b.expect("GET", apitype.PathTemplateInstances+"?"+query, nil, 200, &got)
		sameName := func(i apitype.TemplateInstanceSummary, name string) bool { return i.Name == name }
		if !slices.EqualFunc(got.Instances, want.names, sameName) || got.Matched != want.matched || got.Failed != want.failed {
			t.Errorf("%s: got %+v, want %+v", query, got, want)
		}
	}
	var one apitype.TemplateInstance
	b.expect("GET", apitype.PathTemplateInstances+"/zeta", nil, 200, &one)
	if one.Parent != "root" || !slices.Equal(one.Outputs, []apitype.TemplateOutput{{Name: "synced", Object: "acme/app", Value: "False"}}) {
		t.Errorf("got %+v", one)
	}
	if got := fmt.Sprint(one.AppliedObjects, one.Random); got != "[Secret/acme/db] [{Secret/acme/db [key] []}]" {
		t.Errorf("objects and random fields = %s", got)
	}
	failed.Status.HeldPrune = &templatesv1.HeldPrune{Count: 3, Nested: 9, Data: &templatesv1.DataList{Count: 2, Objects: []string{"Namespace/a"}}}
	b.must(b.cluster.Status().Update(t.Context(), failed))
	b.expect("GET", apitype.PathTemplateInstances+"/zeta", nil, 200, &one)
	if one.HeldDeletions != 12 || one.DataDeletions != 2 || !slices.Equal(one.DataToDelete, []string{"Namespace/a"}) {
		t.Errorf("with held deletions, got %+v", one)
	}
	var marked apitype.TemplateInstance
	b.expect("GET", apitype.PathTemplateInstances+"/root", nil, 200, &marked)
	if !marked.KeepsData || one.KeepsData {
		t.Errorf("keepsData is %t for a root that Flux manages, and %t for its child", marked.KeepsData, one.KeepsData)
	}
	expectChildren := func(failed, held int) {
		t.Helper()
		var root apitype.TemplateInstance
		b.expect("GET", apitype.PathTemplateInstances+"/root", nil, 200, &root)
		var list apitype.TemplateInstances
		b.expect("GET", apitype.PathTemplateInstances+"?q=root", nil, 200, &list)
		if root.FailedChildren != failed || root.HeldChildren != held || list.Instances[0] != root.TemplateInstanceSummary {
			t.Errorf("got %+v and %+v, want %d failed and %d held children", root, list, failed, held)
		}
	}
	expectChildren(1, 0)
	failed.Status.Phase = templatesv1.PhasePending
	b.must(b.cluster.Status().Update(t.Context(), failed))
	expectChildren(0, 1)
	b.expectProblem(b.do("GET", apitype.PathTemplateInstances+"/other", nil), 404, "not-found")
	b.expectProblem(b.do("GET", apitype.PathTemplateInstances+"?limit=0", nil), 400, "malformed")
	b.expectProblem(b.do("DELETE", apitype.PathTemplateInstances+"/zeta", nil), 405, "malformed")
}
