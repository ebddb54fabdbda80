package addon_test

import (
	"fmt"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/test/wait"
)

func configMaps(value string, names ...string) string {
	var out []string
	for _, name := range names {
		out = append(out, configMap(name)+"data: {a: "+value+"}\n")
	}
	return strings.Join(out, "---\n")
}

func TestPrune_WaitsForCompleteApply(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.pushChart("pr", "1.0.0", configMaps("one", "pr-a", "pr-b"))
	h.pushChart("pr", "2.0.0", configMaps("two", "pr-b", "pr-c"))
	h.create(h.addon("pr", "pr", "1.0.0"), v1alpha1.PhaseReady)
	h.api.hook(func(r *http.Request) *http.Response {
		if isWrite(r) && resourcePath(r) == "configmaps/pr-c" {
			return status(http.StatusInternalServerError, "InternalError")
		}
		return nil
	})
	h.change("pr", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Chart.Version = "2.0.0" })
	h.waitMessage("pr", v1alpha1.PhaseFailed, "ConfigMap/pr-c")
	if !h.exists(&corev1.ConfigMap{}, "pr-a") {
		t.Error("pruned while an object was not applied")
	}
	if got := h.getAddon("pr").Status.LastAppliedChart; got.Version != "1.0.0" {
		t.Errorf("lastAppliedChart is %s", got.Version)
	}
	h.api.hook(nil)
	h.waitPhase("pr", v1alpha1.PhaseReady)
	if h.exists(&corev1.ConfigMap{}, "pr-a") || !h.exists(&corev1.ConfigMap{}, "pr-c") {
		t.Error("the upgrade was not finished")
	}
}

func TestPrune_ReportsUndeletableObjects(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		hold, release func(h *fixture)
	}{
		"a finalizer": {
			func(h *fixture) {
				h.must(h.Patch(h.Context(), &corev1.ConfigMap{Namespace: h.namespace, Name: "pr-a"},
					client.RawPatch(types.MergePatchType, []byte(`{"metadata":{"finalizers":["example.org/hold"]}}`))))
			},
			func(h *fixture) {
				h.must(h.Patch(h.Context(), &corev1.ConfigMap{Namespace: h.namespace, Name: "pr-a"},
					client.RawPatch(types.MergePatchType, []byte(`{"metadata":{"finalizers":null}}`))))
			},
		},
		"a refusal": {
			func(h *fixture) {
				h.api.hook(func(r *http.Request) *http.Response {
					if r.Method == http.MethodDelete && resourcePath(r) == "configmaps/pr-a" {
						return status(http.StatusForbidden, "Forbidden")
					}
					return nil
				})
			},
			func(h *fixture) { h.api.hook(nil) },
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			h := newFixture(t)
			h.pushChart("pr", "1.0.0", configMaps("one", "pr-a", "pr-b"))
			h.pushChart("pr", "2.0.0", configMaps("two", "pr-b"))
			h.create(h.addon("pr", "pr", "1.0.0"), v1alpha1.PhaseReady)
			tc.hold(h)
			h.change("pr", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Chart.Version = "2.0.0" })
			wantMessage := func() error {
				a := h.getAddon("pr")
				if a.Status.ObservedGeneration != a.Generation || !strings.Contains(a.Status.Message, "ConfigMap/pr-a") {
					return fmt.Errorf("%s at generation %d of %d: %s", a.Status.Phase, a.Status.ObservedGeneration, a.Generation, a.Status.Message)
				}
				return nil
			}
			wait.For(h, wantMessage)
			h.triggerReconcile("pr", 3)
			h.pushChart("witness", "1.0.0", configMap("witness"))
			h.create(h.addon("witness", "witness", "1.0.0"), v1alpha1.PhaseReady)
			wait.For(h, wantMessage) // a slow fetch can replace the message briefly
			tc.release(h)
			wait.For(h, func() error {
				a := h.getAddon("pr")
				if h.exists(&corev1.ConfigMap{}, "pr-a") || a.Status.Phase != v1alpha1.PhaseReady || strings.Contains(a.Status.Message, "pr-a") {
					return fmt.Errorf("%s: %s", a.Status.Phase, a.Status.Message)
				}
				return nil
			})
		})
	}
}

// Another client creates an object between the operator's read and its write.
func TestApply_ConcurrentCreateIsViolation(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.pushChart("pr", "1.0.0", configMaps("ours", "pr-a", "pr-b", "pr-c"))
	var appeared atomic.Bool
	h.api.hook(func(r *http.Request) *http.Response {
		if isWrite(r) && resourcePath(r) == "configmaps/pr-b" && appeared.CompareAndSwap(false, true) {
			theirs := &corev1.ConfigMap{Namespace: h.namespace, Name: "pr-b", Data: map[string]string{"a": "theirs"}}
			if err := h.Create(r.Context(), theirs); err != nil {
				t.Error(err)
			}
		}
		return nil
	})
	a := h.create(h.addon("pr", "pr", "1.0.0"), v1alpha1.PhaseFailed)
	if v := strings.Join(a.Status.Plan.Violations, "\n"); !strings.Contains(v, "ConfigMap/pr-b") || !appeared.Load() {
		t.Errorf("violations: %q", v)
	}
	now := &corev1.ConfigMap{}
	h.must(h.Get(t.Context(), h.key("pr-b"), now))
	if now.Data["a"] != "theirs" || len(now.ManagedFields) != 1 || len(now.OwnerReferences) > 0 {
		t.Errorf("the foreign object was modified: %v", now)
	}
	h.must(h.Delete(t.Context(), now))
	h.triggerReconcile("pr", 1)
	h.waitPhase("pr", v1alpha1.PhaseReady)
}
