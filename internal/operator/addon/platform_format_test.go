package addon_test

import (
	"fmt"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/lenient"
	"zaentrum.io/zae/internal/operator"
	"zaentrum.io/zae/internal/test/clustertest"
	"zaentrum.io/zae/internal/test/tier"
)

func (h *fixture) patchStatus(name, status string) {
	h.Helper()
	h.must(h.Status().Patch(h.Context(), h.stored(name), client.RawPatch(types.MergePatchType, []byte(`{"status":`+status+`}`))))
}

func (h *fixture) assertStoredChanges(name, field, want string) {
	h.Helper()
	if got, _, _ := unstructured.NestedSlice(h.stored(name).Object, "status", "plan", "changes", field); fmt.Sprint(got) != want {
		h.Errorf("%s is stored as %v, want %s", field, got, want)
	}
}

func TestPlatformFormat_ForeignStatusAffectsNoAddon(t *testing.T) {
	t.Parallel()
	stored := map[string]string{"strings": `{"added":["Service/x"]}`, "garbage": `{"removed":[7]}`, "plain": "{}"}
	h := newFixture(t, func(h *fixture) {
		for name, changes := range stored {
			h.pushChart(name, "1.0.0", "")
			a := h.addon(name, name, "1.0.0")
			a.Spec.Suspend = true
			h.must(h.Create(t.Context(), a))
			h.patchStatus(name, `{"plan":{"changes":`+changes+`}}`)
		}
	})
	for name := range stored {
		if a := h.waitPhase(name, v1alpha1.PhasePlanned); a.StatusError != "" {
			t.Errorf("%s: %s", name, a.StatusError)
		}
		h.assertStoredChanges(name, "added", "[map[kind:Service name:"+name+"]]")
	}
}

func TestPlatformFormat_CompatWritesStrings(t *testing.T) {
	t.Parallel()
	h := newFixture(t, func(h *fixture) { h.platformCompat = true })
	h.pushChart("web", "1.0.0", deployment("web", "web", "1")+"---\n"+configMap("old"))
	h.pushChart("web", "2.0.0", deployment("web", "web", "2")+"---\n"+configMap("new"))
	h.create(h.addon("web", "web", "1.0.0"), v1alpha1.PhaseInstalling)
	h.change("web", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Chart.Version, a.Spec.Suspend = "2.0.0", true })
	h.waitPhase("web", v1alpha1.PhasePlanned)
	h.assertStoredChanges("web", "added", "[ConfigMap/new]")
	h.assertStoredChanges("web", "removed", "[ConfigMap/old]")
	h.assertStoredChanges("web", "images", "[Deployment/web: example/x:1 → example/x:2]")
	writes := len(h.api.of("zaentrumaddons/web/status"))
	if h.waitReconciled("web"); len(h.api.of("zaentrumaddons/web/status")) != writes {
		t.Error("an unchanged status was written again")
	}
}

// The CRD is changed, so this test needs its own API server.
func TestPlatformFormat_ForeignCRD(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	clustertest.Need(t)
	env, config, err := clustertest.Start(configure)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = env.Stop() })
	c, err := lenient.NewClient(config, client.Options{Scheme: operator.Scheme()})
	if err != nil {
		t.Fatal(err)
	}
	h := newFixtureOn(t, config, c, func(h *fixture) {
		crd := &unstructured.Unstructured{Object: map[string]any{"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition"}}
		crd.SetName("zaentrumaddons.zaentrum.io")
		const root = `"path":"/spec/versions/0/schema/openAPIV3Schema/properties`
		h.must(h.Patch(t.Context(), crd, client.RawPatch(types.JSONPatchType, []byte(`[
			{"op":"replace",`+root+`/status/properties/plan/properties/changes/properties/added","value":{"type":"array","items":{"type":"string"}}},
			{"op":"remove",`+root+`/status/properties/history"},
			{"op":"replace",`+root+`/spec/properties/suspend","value":{"x-kubernetes-preserve-unknown-fields":true}}]`))))
		h.must(h.Create(t.Context(), h.addon("tiny", "tiny", "0.1.0")))
		h.waitFor("the changed CRD", func() bool {
			return h.Patch(t.Context(), h.stored("tiny"), client.RawPatch(types.MergePatchType, []byte(`{"spec":{"suspend":"yes"}}`))) == nil
		})
	})
	if h.waitMessage("tiny", v1alpha1.PhaseFailed, "cannot decode spec.suspend"); h.exists(&corev1.Service{}, "tiny") {
		t.Error("an undecodable spec was applied")
	}
	h.pushChart("app", "1.0.0", "")
	a := h.addon("app", "app", "1.0.0")
	a.Spec.Suspend = true
	h.create(a, v1alpha1.PhasePlanFailed)
	h.waitMessage("app", v1alpha1.PhasePlanFailed, "rejects status.plan.changes.added; install this version's CRD, or run the operator with --compat=platform")
	if h.stop(); len(h.eventsOf("app", v1alpha1.ReasonStatusRejected)) != 1 {
		t.Error("want one event")
	}
	h.platformCompat = true
	h.start()
	h.waitPhase("app", v1alpha1.PhasePlanned)
	h.change("app", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Suspend = false })
	h.waitPhase("app", v1alpha1.PhaseReady)
}
