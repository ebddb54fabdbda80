package addon_test

import (
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
)

func TestDryRun_ReusedBetweenPlanAndInstall(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		between       func(*fixture)
		values        string // set together with the confirmation
		first, second int    // dry runs of each object
		phase         v1alpha1.Phase
	}{
		"unchanged":           {between: func(h *fixture) { h.clock.step(4 * time.Second) }, first: 1, second: 1, phase: v1alpha1.PhaseReady},
		"expired":             {between: func(h *fixture) { h.clock.step(5 * time.Second) }, first: 2, second: 2, phase: v1alpha1.PhaseReady},
		"changed":             {values: `{"key":"b"}`, first: 1, second: 2, phase: v1alpha1.PhaseReady},
		"changed and refused": {values: `{"key":"not valid"}`, first: 1, second: 2, phase: v1alpha1.PhaseFailed},
		"name taken": {first: 1, second: 1, phase: v1alpha1.PhaseFailed, between: func(h *fixture) {
			h.must(h.Create(h.Context(), &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: h.namespace, Name: "second"}}))
		}},
		"expired and refused": {first: 2, second: 2, phase: v1alpha1.PhaseFailed, between: func(h *fixture) {
			h.clock.step(5 * time.Second)
			h.api.hook(func(r *http.Request) *http.Response {
				if r.Method == http.MethodPatch && strings.HasSuffix(r.URL.Path, "/second") {
					return status(http.StatusUnprocessableEntity, "Invalid")
				}
				return nil
			})
		}},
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
			if tc.between != nil {
				tc.between(h)
			}
			h.change("notes", func(a *v1alpha1.ZaentrumAddon) {
				if a.Spec.Suspend = false; tc.values != "" {
					a.Spec.Values = rawValues(tc.values)
				}
			})
			h.waitPhase("notes", tc.phase)
			for path, want := range map[string]int{"configmaps/first": tc.first, "configmaps/second": tc.second} {
				dryRuns := slices.DeleteFunc(h.api.of(path), func(r request) bool { return !r.dryRun })
				// A refused plan is retried, so its dry runs can repeat.
				if got := len(dryRuns); got < want || (got > want && !strings.HasSuffix(name, "refused")) {
					t.Errorf("%s: got %d dry runs, want %d", path, got, want)
				}
			}
			if applied := h.exists(&corev1.ConfigMap{}, "first"); applied != (tc.phase == v1alpha1.PhaseReady) {
				t.Errorf("the phase is %s, and the first object exists: %v", tc.phase, applied)
			}
		})
	}
}
