package addon_test

import (
	"testing"

	"helm.sh/helm/v3/pkg/chartutil"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/catalog"
	"zaentrum.io/zae/internal/addon/route"
	"zaentrum.io/zae/internal/chart"
)

func TestAnyUser_LetsOpenShiftAssignIt(t *testing.T) {
	t.Parallel()
	h := newFixture(t, func(h *fixture) {
		h.builtin = catalog.Charts
		h.apps = route.ExampleApps("example.org", h.namespace)
	})
	a := h.addon("webdav", "", "")
	metadata, err := chartutil.LoadChartfile("../../../catalog/webdav/Chart.yaml")
	h.must(err)
	a.Spec.Chart = v1alpha1.ChartSource{Ref: chart.BuiltinRepository + "/webdav", Version: metadata.Version}
	a.Spec.Route = &v1alpha1.Route{Mode: v1alpha1.RouteIsolated}
	h.create(a, v1alpha1.PhaseInstalling)
	security := func() *corev1.PodSecurityContext {
		var d appsv1.Deployment
		h.must(h.Get(t.Context(), h.key("webdav"), &d))
		return d.Spec.Template.Spec.SecurityContext
	}
	if s := security(); s.RunAsUser == nil || s.FSGroup == nil {
		t.Errorf("without OpenShift, the pod has no user or group: %v", s)
	}

	var namespace corev1.Namespace
	h.must(h.Get(t.Context(), client.ObjectKey{Name: h.namespace}, &namespace))
	namespace.Annotations = map[string]string{"openshift.io/sa.scc.uid-range": "1000700000/10000"}
	h.must(h.Update(t.Context(), &namespace))
	h.triggerReconcile("webdav", 1)
	h.waitFor("a non-root pod without a fixed user", func() bool {
		s := security()
		return s.RunAsUser == nil && s.RunAsGroup == nil && s.FSGroup == nil && *s.RunAsNonRoot
	})

	h.registry.Push("../../../catalog/webdav")
	mirrored := h.addon("webdav", "webdav", metadata.Version)
	mirrored.Spec.Route = a.Spec.Route
	comparison := h.waitPreview(h.createPreview(mirrored, ""), v1alpha1.PhasePlanned).Plan.Comparison
	if !comparison.Harmless {
		t.Errorf("the same chart from another source differs from the deployed one: %+v", comparison)
	}
}
