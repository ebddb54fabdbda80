package portal_test

import (
	"errors"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
)

func TestDelete_KeepData(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	for name, tc := range map[string]struct {
		query, annotation string
		kept              bool
	}{
		"default":    {},
		"parameter":  {query: "?keepData=true&keepValues=false", kept: true},
		"annotation": {query: "?keepValues=false", annotation: "true", kept: true}, // as an older client sends it
		"override":   {query: "?keepData=false", annotation: "true"},
	} {
		b.must(b.cluster.Create(t.Context(), &v1alpha1.ZaentrumAddon{
			Namespace: b.namespace, Name: name, Finalizers: []string{"example.org/hold"},
			Annotations: map[string]string{v1alpha1.AnnotationKeepData: tc.annotation},
			Spec:        v1alpha1.ZaentrumAddonSpec{Chart: exampleChart()},
		}))
		var removal apitype.Removal
		b.expect(http.MethodGet, chartPath(name)+"/removal", nil, http.StatusOK, &removal)
		if removal.Impact.KeepData != (tc.annotation == "true") {
			t.Errorf("%s: the removal reports keepData %t", name, removal.Impact.KeepData)
		}
		b.expectRejected(http.MethodDelete, chartPath(name)+"?keepData=yes", nil, http.StatusBadRequest, "malformed")
		var out apitype.DeleteAnswer
		b.expect(http.MethodDelete, chartPath(name)+tc.query, nil, http.StatusOK, &out)
		a := b.addon(name)
		held := slices.Contains(a.Finalizers, v1alpha1.FinalizerData) // set even though no operator runs
		if got := []bool{out.KeptData, out.KeptValues, a.KeepsData(), a.KeepsValues(), held}; slices.Contains(got, !tc.kept) {
			t.Errorf("%s: keptData, keptValues, both annotations and the finalizer are %v, want all %t", name, got, tc.kept)
		}
	}
	b.expectRejected(http.MethodDelete, chartPath("parameter")+"?keepData=false", nil, http.StatusConflict, "being-deleted")
}

func TestWrite_RepeatedRefusedChangeIsPlannedAgain(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	b.createAddon("example", v1alpha1.ZaentrumAddonSpec{Chart: exampleChart(), Suspend: true})
	refuse := func(a *v1alpha1.ZaentrumAddon) {
		planned(a)
		a.Status.Plan.Violations, a.Status.Plan.Replan = []string{"Secret/example: exists"}, a.Annotations[v1alpha1.AnnotationReplan]
	}
	replanning := func() bool {
		var doc apitype.AddonChart
		b.expect(http.MethodGet, chartPath("example"), nil, http.StatusOK, &doc)
		return doc.Replanning
	}
	for range 2 {
		b.setStatus("example", refuse)
		if replanning() {
			t.Fatal("the operator has answered, but the plan is reported as outdated")
		}
		b.patchExample(`{"adopt":"helm:example"}`)
		if !replanning() {
			t.Fatal("the old refusal is reported as the result of the repeated request")
		}
	}
}

func TestListKept_AsksTheOperator(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	answered := make(chan reply, 1)
	go func() { answered <- b.do(http.MethodGet, apitype.PathKept, nil) }()
	var previews v1alpha1.ZaentrumAddonPreviewList
	b.eventually("the request is stored", func() error {
		if err := b.cluster.List(t.Context(), &previews, client.InNamespace(b.namespace)); err != nil || len(previews.Items) > 0 {
			return err
		}
		return errors.New("no preview")
	})
	request := &previews.Items[0]
	before := request.DeepCopy()
	request.Status = v1alpha1.PreviewStatus{
		Phase: v1alpha1.PhasePlanned, ObservedGeneration: request.Generation,
		Kept: []v1alpha1.KeptObject{{Addon: "example", Kind: "PersistentVolumeClaim", Name: "left", CreatedAt: metav1.Now()}},
	}
	b.must(b.cluster.Status().Patch(t.Context(), request, client.MergeFrom(before)))
	if got := <-answered; !before.Spec.ListKept || got.status != http.StatusOK || !strings.Contains(got.String(), `"name":"left"`) {
		t.Errorf("listKept is %t, and the response is %s", before.Spec.ListKept, got)
	}
}

func TestGet_NamesProtectedClaims(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	claim := v1alpha1.ObjectRef{Kind: "PersistentVolumeClaim", Name: "old"}
	note := "PersistentVolumeClaim/old is no longer rendered, but is kept; to use it again, revert the change; to delete it, " +
		"run: kubectl delete -n " + b.namespace + " pvc old"
	for name, keep := range map[string]bool{"kept": true, "pruned": false} {
		b.must(b.cluster.Create(t.Context(), &v1alpha1.ZaentrumAddon{
			Namespace:   b.namespace,
			Name:        name,
			Annotations: map[string]string{v1alpha1.AnnotationKeepData: strconv.FormatBool(keep)},
			Spec:        v1alpha1.ZaentrumAddonSpec{Chart: exampleChart()},
		}))
		b.setStatus(name, func(a *v1alpha1.ZaentrumAddon) {
			a.Status.PendingPrune = []v1alpha1.ObjectRef{claim, {Kind: "ConfigMap", Name: "old"}}
		})

		var want apitype.AddonChart
		if keep {
			want.ProtectedClaims = []v1alpha1.ObjectRef{claim}
			want.ProtectedClaimsNote = note
		}
		var got apitype.AddonChart
		b.expect(http.MethodGet, chartPath(name), nil, http.StatusOK, &got)
		if !slices.Equal(got.ProtectedClaims, want.ProtectedClaims) || got.ProtectedClaimsNote != want.ProtectedClaimsNote {
			t.Errorf("%s: got %v and %q, want %v and %q",
				name, got.ProtectedClaims, got.ProtectedClaimsNote, want.ProtectedClaims, want.ProtectedClaimsNote)
		}
	}
}
