package portal_test

import (
	"bytes"
	"io"
	"maps"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
)

// createMarked creates an addon with data, whose only GitOps mark is Argo CD's field manager.
func (b *fixture) createMarked(name string, annotations map[string]string) {
	b.t.Helper()
	b.must(b.cluster.Create(b.t.Context(), &v1alpha1.ZaentrumAddon{
		Namespace:   b.namespace,
		Name:        name,
		Annotations: annotations,
		Finalizers:  []string{v1alpha1.FinalizerData, v1alpha1.FinalizerValues},
		Spec:        v1alpha1.ZaentrumAddonSpec{Chart: exampleChart()},
	}, client.FieldOwner("argocd-controller")))
}

func retentionAnnotations(a *v1alpha1.ZaentrumAddon) map[string]string {
	annotations := maps.Clone(a.Annotations)
	maps.DeleteFunc(annotations, func(key, _ string) bool {
		return !strings.HasPrefix(key, "zaentrum.io/keep-") && key != v1alpha1.AnnotationRemoval
	})
	return annotations
}

func TestDelete_MarkedAddon(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	for name, tc := range map[string]struct {
		query, annotation  string
		values, data, once bool
	}{
		"default":    {},
		"values":     {query: "?keepValues=true", values: true}, // as a failed atomic install does
		"data":       {query: "?keepData=true", values: true, data: true, once: true},
		"opted-out":  {query: "?keepData=true", annotation: "false", values: true, data: true, once: true},
		"annotation": {annotation: "true", values: true, data: true},
		"override":   {query: "?keepData=false", annotation: "true"},
	} {
		b.createMarked(name, map[string]string{v1alpha1.AnnotationKeepData: tc.annotation})
		var removal apitype.Removal
		b.expect(http.MethodGet, chartPath(name)+"/removal", nil, http.StatusOK, &removal)
		if removal.Impact.KeepData != (tc.annotation == "true") {
			t.Errorf("%s: the removal reports keepData %t", name, removal.Impact.KeepData)
		}

		for range 2 { // a repeated request agrees with the first
			var out apitype.DeleteAnswer
			b.expect(http.MethodDelete, chartPath(name)+tc.query, nil, http.StatusOK, &out)
			if out.KeptData != tc.data || out.KeptValues != tc.values {
				t.Errorf("%s: the response is %+v", name, out)
			}
		}
		a := b.addon(name)
		once := a.Annotations[v1alpha1.AnnotationKeepDataOnce] == "true"
		if v1alpha1.DeletionKeepsData(a) != tc.data || a.KeepsValues() != tc.values || once != tc.once {
			t.Errorf("%s: the addon is deleted with the annotations %v", name, a.Annotations)
		}
	}
}

// isRealDeletion reports whether a request deletes an object, and is not a dry run.
func isRealDeletion(r *http.Request) bool {
	if r.Method != http.MethodDelete {
		return false
	}
	options, _ := io.ReadAll(r.Body)
	r.Body = io.NopCloser(bytes.NewReader(options))
	return !bytes.Contains(options, []byte("dryRun"))
}

func TestDelete_FailureRestoresTheAnnotations(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	keepData := func(value string) map[string]string { return map[string]string{v1alpha1.AnnotationKeepData: value} }
	for name, tc := range map[string]struct {
		query        string
		before, want map[string]string
		meanwhile    func(*v1alpha1.ZaentrumAddon)
	}{
		"unset":    {},
		"keep":     {query: "?keepData=true"},
		"opted-in": {query: "?keepData=true", before: keepData("false"), want: keepData("false")},
		"override": {query: "?keepData=false", before: keepData("true"), want: keepData("true")},
		"edited":   {want: keepData("true"), meanwhile: func(a *v1alpha1.ZaentrumAddon) { a.Annotations = keepData("true") }},
	} {
		b.createMarked(name, tc.before)
		b.transport.intercept(func(r *http.Request) *http.Response {
			if !isRealDeletion(r) {
				return nil
			}
			if tc.meanwhile != nil {
				a := b.addon(name)
				tc.meanwhile(a)
				b.must(b.cluster.Update(t.Context(), a))
			}
			return failure(http.StatusInternalServerError, metav1.StatusReasonInternalError)
		})

		response := b.do(http.MethodDelete, chartPath(name)+tc.query, nil)
		if got := retentionAnnotations(b.addon(name)); response.status == http.StatusOK || !maps.Equal(got, tc.want) {
			t.Errorf("%s: after %s, the annotations are %v, want %v", name, response, got, tc.want)
		}
	}
}

func TestDelete_FailedRetryRestoresTheAnnotation(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	b.createMarked("example", nil)
	var raced atomic.Bool
	b.transport.intercept(func(r *http.Request) *http.Response {
		if isRealDeletion(r) && raced.CompareAndSwap(false, true) {
			a := b.addon("example")
			a.Spec.Suspend = true
			b.must(b.cluster.Update(t.Context(), a))
		}
		return nil
	})

	b.expectProblem(b.do(http.MethodDelete, chartPath("example")+"?generation=1", nil), http.StatusConflict, "conflict")
	if a := b.addon("example"); !raced.Load() || !a.KeepsData() {
		t.Errorf("a prune would delete the data: %v", a.Annotations)
	}
}

func TestDelete_LostResponseKeepsTheAnnotation(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	b.createMarked("example", nil)
	b.transport.intercept(func(r *http.Request) *http.Response {
		if !isRealDeletion(r) {
			return nil
		}
		b.must(b.cluster.Delete(t.Context(), b.addon("example")))
		return failure(http.StatusInternalServerError, metav1.StatusReasonInternalError)
	})

	b.do(http.MethodDelete, chartPath("example"), nil)
	if a := b.addon("example"); a.DeletionTimestamp == nil || a.KeepsData() {
		t.Errorf("deleted at %v with the annotations %v, want the choice to stay", a.DeletionTimestamp, a.Annotations)
	}
}

// A choice to delete that is never written needs no withdrawal.
func TestDelete_RefusalWritesNothing(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	b.createMarked("example", nil)
	before := b.addon("example").ResourceVersion
	b.transport.intercept(func(r *http.Request) *http.Response {
		if r.Method != http.MethodDelete {
			return nil
		}
		return failure(http.StatusForbidden, metav1.StatusReasonForbidden)
	})

	response := b.do(http.MethodDelete, chartPath("example"), nil)
	if a := b.addon("example"); response.status == http.StatusOK || a.ResourceVersion != before {
		t.Errorf("after %s, the addon has changed: %v", response, a.ObjectMeta)
	}
}

func TestDelete_UnwithdrawnChoiceLiftsNoProtection(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	b.createMarked("example", nil)
	var down atomic.Bool
	b.transport.intercept(func(r *http.Request) *http.Response {
		if down.Load() || isRealDeletion(r) {
			down.Store(true)
			return failure(http.StatusInternalServerError, metav1.StatusReasonInternalError)
		}
		return nil
	})

	response := b.do(http.MethodDelete, chartPath("example"), nil)
	a := b.addon("example")
	if response.status == http.StatusOK || a.Annotations[v1alpha1.AnnotationRemoval] == "" {
		t.Fatalf("after %s, the annotations are %v, want the choice", response, a.Annotations)
	}
	if a.Annotations[v1alpha1.AnnotationKeepData] != "" || !slices.Contains(a.Finalizers, v1alpha1.FinalizerValues) {
		t.Errorf("the failed removal has left %v and the finalizers %q", a.Annotations, a.Finalizers)
	}

	a.DeletionTimestamp = &metav1.Time{Time: a.CreationTimestamp.Add(time.Hour)}
	if !a.KeepsData() {
		t.Errorf("a prune an hour later would delete the data: %v", a.Annotations)
	}
}
