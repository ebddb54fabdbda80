package addon_test

import (
	"fmt"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/kube/certmanager"
	"zaentrum.io/zae/internal/operator/addon"
	"zaentrum.io/zae/internal/test/upstreamtest"
)

// The test writes cert-manager's status. The tests on the real node run its controllers.
func TestCertificates_Lifecycle(t *testing.T) {
	t.Parallel()
	h := newFixture(t, withApps, func(h *fixture) {
		h.certificates = addon.CertificatesAddons
		upstreamtest.InstallCRDs(t, h.config, "cert-manager")
		h.must(h.Create(t.Context(), &corev1.ConfigMap{
			Namespace: h.namespace, Name: certmanager.Settings,
			Data: map[string]string{"ingress": "{kind: Ingress, metadata: {name: ADDON_HOST}, spec: {rules: [{host: ADDON_HOST}]}}"},
		}))
	})
	routed := func() bool {
		return h.Get(t.Context(), client.ObjectKey{Namespace: h.namespace, Name: "web.example.org"}, &networkingv1.Ingress{}) == nil
	}
	waitReason := func(reason string) {
		t.Helper()
		h.waitFor("the reason "+reason, func() bool {
			c := meta.FindStatusCondition(h.getAddon("web").Status.Conditions, v1alpha1.ConditionCertificateReady)
			return c != nil && c.Reason == reason
		})
	}
	a := h.isolated("web")
	a.Spec.Suspend = true
	previewed := h.waitPreview(h.createPreview(a, ""), v1alpha1.PhasePlanned).Plan
	plan := h.create(a, v1alpha1.PhasePlanned).Status.Plan
	if apitype.PlanDigest(previewed) != apitype.PlanDigest(plan) {
		t.Errorf("previewed %+v\nstored %+v", previewed, plan)
	}
	if routed() || !strings.Contains(fmt.Sprint(plan.Effects), "becomes public") {
		t.Fatalf("a plan must announce the certificate without requesting it: %v", plan.Effects)
	}
	h.change("web", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Suspend = false })
	h.waitFor("the Ingress", routed)
	waitReason("Pending")

	certificate := &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": certmanager.APIVersion, "kind": "Certificate",
		"metadata": map[string]any{"namespace": h.namespace, "name": certmanager.SecretPrefix + "web.example.org"},
		"spec":     map[string]any{"secretName": "tls", "issuerRef": map[string]any{"name": "ca"}},
	}}
	h.must(h.Create(t.Context(), certificate))
	setStatus := func(status string) {
		h.must(h.Status().Patch(t.Context(), certificate, client.RawPatch(types.MergePatchType, []byte(`{"status": {`+status+`}}`))))
	}
	setStatus(`"lastFailureTime": "2020-01-01T00:00:00Z", "conditions": [{"type": "Issuing", "status": "False", "message": "refused"}]`)
	waitReason("Failed")
	h.change("web", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Route.Access = v1alpha1.AccessPublic })
	h.waitFor("the retry", func() bool {
		h.must(h.Get(t.Context(), client.ObjectKeyFromObject(certificate), certificate))
		return strings.Contains(fmt.Sprint(certificate.Object["status"]), "status:True type:Issuing")
	})
	setStatus(`"notAfter": "2999-01-01T00:00:00Z", "conditions": [{"type": "Ready", "status": "True"}]`)
	waitReason("Issued")

	h.must(h.DeleteAllOf(t.Context(), &networkingv1.Ingress{}, client.InNamespace(h.namespace)))
	h.waitFor("the Ingress to be recreated", routed)
	h.must(h.Delete(t.Context(), h.getAddon("web")))
	h.waitFor("the Ingress to be deleted", func() bool { return !routed() })
}
