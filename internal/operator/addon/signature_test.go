package addon_test

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/chart/trust"
	"zaentrum.io/zae/internal/test/signtest"
)

func (h *fixture) sign(s *signtest.Signer, chart, version string) {
	h.Helper()
	s.SignChart(trust.Bundle, h.registry.Host+"/charts/"+chart+":"+version)
}

func (h *fixture) waitWarning(name, text string) {
	h.Helper()
	h.waitFor("a warning with "+text, func() bool {
		plan := h.getAddon(name).Status.Plan
		return plan != nil && slices.ContainsFunc(plan.Warnings, func(w string) bool { return strings.Contains(w, text) })
	})
}

// expectDriftCorrection deletes a ConfigMap and waits until it is recreated.
func (h *fixture) expectDriftCorrection(configMap string) {
	h.Helper()
	h.must(h.Delete(h.Context(), &corev1.ConfigMap{Namespace: h.namespace, Name: configMap}))
	h.waitFor("drift is corrected", func() bool { return h.exists(&corev1.ConfigMap{}, configMap) })
}

func TestSignature_PushThenSign(t *testing.T) {
	t.Parallel()
	signer := signtest.New(t, "release")
	h := newFixture(t, func(h *fixture) { h.trust, h.resync = signer.Policy("*", "enforce"), time.Second })
	h.pushChart("notes", "1.0.0", configMap("first"))
	a := h.create(h.addon("notes", "notes", "1.0.0"), v1alpha1.PhaseFailed)
	if c := meta.FindStatusCondition(a.Status.Conditions, v1alpha1.ConditionPlanned); c.Reason != v1alpha1.ReasonUnverified || h.exists(&corev1.ConfigMap{}, "first") {
		t.Fatalf("the unsigned chart was not refused: %+v", c)
	}
	h.sign(signer, "notes", "1.0.0")
	plan := h.waitPhase("notes", v1alpha1.PhaseReady).Status.Plan
	if plan.Chart.Signature.Signer != "release" || strings.Contains(strings.Join(plan.Warnings, " "), "not verified") {
		t.Errorf("got the signature %v and the warnings %q", plan.Chart.Signature, plan.Warnings)
	}

	// The addon follows its tag, but only to signed content.
	h.pushChart("notes", "1.0.0", configMap("second"))
	h.waitMessage("notes", v1alpha1.PhaseReady, "keeping the deployed content")
	h.expectDriftCorrection("first")
	if h.exists(&corev1.ConfigMap{}, "second") {
		t.Error("unsigned content was applied")
	}
	h.sign(signer, "notes", "1.0.0")
	h.waitFor("the signed content is applied", func() bool { return h.exists(&corev1.ConfigMap{}, "second") })
}

func TestSignature_DeployedChartStaysMaintained(t *testing.T) {
	t.Parallel()
	signer := signtest.New(t, "release")
	h := newFixture(t, func(h *fixture) { h.trust = signer.Policy("*", "warn") })
	h.pushChart("notes", "1.0.0", configMap("first"))
	h.pushChart("notes", "2.0.0", configMap("second"))
	first := h.create(h.addon("notes", "notes", "1.0.0"), v1alpha1.PhaseReady).Status.History[0]
	h.waitWarning("notes", "the chart is not verified: it has no cosign signature")

	h.stop()
	h.trust, h.cacheDir = signer.Policy("*", "enforce"), t.TempDir()
	h.start()
	h.waitWarning("notes", "the deployed chart is still maintained")
	h.expectDriftCorrection("first")

	setChart := func(chart v1alpha1.AppliedChart) {
		h.change("notes", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Chart = v1alpha1.ChartSource(chart) })
	}
	setChart(v1alpha1.AppliedChart{Ref: first.Chart.Ref, Version: "2.0.0"})
	h.waitMessage("notes", v1alpha1.PhaseFailed, "refused by the trust policy")
	h.sign(signer, "notes", "2.0.0")
	h.waitPhase("notes", v1alpha1.PhaseReady)

	// The unsigned revision comes back only as the rollback of an atomic upgrade.
	setChart(first.Chart)
	h.waitMessage("notes", v1alpha1.PhaseFailed, "refused by the trust policy")
	h.change("notes", func(a *v1alpha1.ZaentrumAddon) {
		request, err := json.Marshal(v1alpha1.AtomicRequest{State: v1alpha1.AtomicRollingBack, UID: a.UID, Current: a.Generation, Revision: first.Revision})
		h.must(err)
		metav1.SetMetaDataAnnotation(&a.ObjectMeta, v1alpha1.AnnotationAtomic, string(request))
	})
	if got := h.waitPhase("notes", v1alpha1.PhaseReady).Status.LastAppliedChart; got.Digest != first.Chart.Digest {
		t.Errorf("deployed %v, want %v", got, first.Chart)
	}
}

func TestSignature_RuleOfTheListingRepository(t *testing.T) {
	t.Parallel()
	const repo = "https://charts.example.test/stable"
	h := newFixture(t, func(h *fixture) { h.trust = signtest.New(t, "release").Policy(repo, "enforce") })
	h.pushChart("notes", "1.0.0", configMap("first"))
	a := h.addon("notes", "notes", "1.0.0")
	a.Spec.Suspend = true
	h.create(a, v1alpha1.PhasePlanned)
	h.waitWarning("notes", "no rule of the trust policy matches")

	h.change("notes", func(a *v1alpha1.ZaentrumAddon) {
		metav1.SetMetaDataAnnotation(&a.ObjectMeta, chart.AnnotationOrigins, fmt.Sprintf(`{%q: {"repo": %q, "chart": "notes"}}`, a.Spec.Chart.Ref, repo))
	})
	h.waitMessage("notes", v1alpha1.PhasePlanFailed, "refused by the trust policy")
}
