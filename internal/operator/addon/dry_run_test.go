package addon_test

import (
	"net/http"
	"slices"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"

	"zaentrum.io/zae/api/v1alpha1"
)

func TestDryRun_ReusedBetweenPlanAndInstall(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		elapsed       time.Duration
		changed       bool // the second object changes together with the confirmation
		refused       bool // the cluster starts to refuse it
		taken         bool // another user creates it
		first, second int  // dry runs of each object
	}{
		"unchanged":           {elapsed: 4 * time.Second, first: 1, second: 1},
		"expired":             {elapsed: 5 * time.Second, first: 2, second: 2},
		"changed":             {changed: true, first: 1, second: 2},
		"expired and refused": {elapsed: 5 * time.Second, refused: true, first: 2, second: 2},
		"changed and refused": {changed: true, refused: true, first: 1, second: 2},
		"name taken":          {taken: true, first: 1, second: 1},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			h := newFixture(t, func(h *fixture) { h.clock.stop() })
			h.pushChart("notes", "1.0.0", configMap("first")+`
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: second}, data: { {{ .Values.key | default "a" }}: x}}`)
			a := h.addon("notes", "notes", "1.0.0")
			a.Spec.Suspend = true
			h.create(a, v1alpha1.PhasePlanned)
			h.clock.step(tc.elapsed)
			want := v1alpha1.PhaseReady
			if tc.taken {
				want = v1alpha1.PhaseFailed
				h.must(h.Create(h.Context(), &corev1.ConfigMap{Namespace: h.namespace, Name: "second"}))
			}
			if tc.refused {
				want = v1alpha1.PhaseFailed
				h.api.hook(func(r *http.Request) *http.Response {
					if r.Method == http.MethodPatch && resourcePath(r) == "configmaps/second" {
						return status(http.StatusUnprocessableEntity, "Invalid")
					}
					return nil
				})
			}
			h.change("notes", func(a *v1alpha1.ZaentrumAddon) {
				a.Spec.Suspend = false
				if tc.changed {
					a.Spec.Values = rawValues(`{"key":"b"}`)
				}
			})
			h.waitPhase("notes", want)
			for path, want := range map[string]int{"configmaps/first": tc.first, "configmaps/second": tc.second} {
				dryRuns := slices.DeleteFunc(h.api.of(path), func(r request) bool { return !r.dryRun })
				// A refused plan is retried, so its dry runs can repeat.
				if got := len(dryRuns); got < want || (got > want && !tc.refused) {
					t.Errorf("%s: got %d dry runs, want %d", path, got, want)
				}
			}
			if applied := h.exists(&corev1.ConfigMap{}, "first"); applied != (want == v1alpha1.PhaseReady) {
				t.Errorf("the phase is %s, and the first object exists: %v", want, applied)
			}
		})
	}
}
