package addon_test

import (
	"fmt"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/plan"
	"zaentrum.io/zae/internal/apitype"
)

// planDBValues suspends the addon db with other values, and returns the plan.
func (h *fixture) planDBValues(values string) *v1alpha1.Plan {
	h.Helper()
	h.change("db", func(a *v1alpha1.ZaentrumAddon) {
		a.Spec.Values = rawValues(values)
		a.Spec.Suspend = true
	})
	return h.waitPhase("db", v1alpha1.PhasePlanned).Status.Plan
}

// installPlan does to the addon db what the API's install call does.
func (h *fixture) installPlan() {
	h.Helper()
	h.change("db", func(a *v1alpha1.ZaentrumAddon) {
		confirmed := v1alpha1.FormatConfirmedDeletions(a.UID, a.Generation+1, a.Status.Plan.DeletesData)
		metav1.SetMetaDataAnnotation(&a.ObjectMeta, v1alpha1.AnnotationConfirmedDeletions, confirmed)
		a.Spec.Suspend = false
	})
}

func (h *fixture) waitConfirmationEnded() {
	h.Helper()
	h.waitFor("the confirmation to end", func() bool {
		return h.getAddon("db").Annotations[v1alpha1.AnnotationConfirmedDeletions] == ""
	})
}

// confirmOldClaim installs a plan that deletes the PVC db-old, and leaves its rollout unfinished. It returns db-old, and a
// function that chooses between that PVC and db-new through a values Secret, and so within the generation.
func (h *fixture) confirmOldClaim() (claim *corev1.PersistentVolumeClaim, setClaim func(string)) {
	h.Helper()
	claim = h.installStateful()
	// The switch is a boolean, because a name that depends on a secret string is redacted.
	h.pushChartWithSchema("db", "1.0.1", generatedKeySchema,
		strings.Replace(statefulTemplate, `.Values.claim | default "old"`, `.Values.old | ternary "old" "new"`, 1))
	source := h.secret("zaentrum-addon-db-source", "db", map[string]string{"values.yaml": "old: false"})
	h.change("db", func(a *v1alpha1.ZaentrumAddon) {
		a.Spec.Chart.Version = "1.0.1"
		a.Spec.ValuesFrom = []v1alpha1.ValuesSource{{Kind: v1alpha1.ValuesFromSecret, Name: source.Name, ValuesKey: "values.yaml"}}
		a.Spec.Suspend = true
	})
	h.waitPhase("db", v1alpha1.PhasePlanned)
	h.installPlan()
	h.waitMessage("db", v1alpha1.PhaseInstalling, "pending deletion: PersistentVolumeClaim/db-old")
	return claim, func(name string) {
		h.Helper()
		edited := source.DeepCopy()
		edited.Data["values.yaml"] = fmt.Appendf(nil, "old: %t", name == "old")
		h.must(h.Patch(h.Context(), edited, client.MergeFrom(&corev1.Secret{ObjectMeta: source.ObjectMeta})))
	}
}

func TestConfirmedDeletion_EndsWithTheDeletion(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	claim, _ := h.confirmOldClaim()
	h.stop()
	h.start()
	h.waitReconciled("db")
	h.wantIntact(claim)

	h.rollout("db", 1, 1)
	h.waitPendingPrune("[]")
	if h.exists(&corev1.PersistentVolumeClaim{}, "db-old") {
		t.Error("the PVC was not deleted")
	}
	h.waitConfirmationEnded()
	// No controller removes kubernetes.io/pvc-protection here, so the PVC stays Terminating.
	if p := h.planDBValues(`{"next":true}`); len(plan.Data(p.Changes.Removed))+len(p.DeletesData) > 0 {
		t.Errorf("the next plan deletes %v, although that PVC is already being deleted", p.Changes.Removed)
	}
	if events := h.eventsOf("db", "DataKept"); len(events) > 0 {
		t.Errorf("nothing was kept, but an event reports: %s", events[0].Note)
	}
}

func TestConfirmedDeletion_NeverAppliesToALaterChange(t *testing.T) {
	t.Parallel()
	for name, later := range map[string]func(h *fixture, setClaim func(string)){
		"another generation": func(h *fixture, _ func(string)) { h.setDBValues(`{"next":true}`) },
		"a values Secret renders it and drops it": func(h *fixture, setClaim func(string)) {
			setClaim("old")
			h.waitPendingPrune(newObjects)
			setClaim("new")
		},
		"the apply that renders it fails": func(h *fixture, setClaim func(string)) {
			h.refuseWrites("deployments/db")
			setClaim("old")
			h.waitMessage("db", v1alpha1.PhaseFailed, "Deployment/db")
			setClaim("new")
			h.waitPhase("db", v1alpha1.PhaseInstalling)
		},
		"a guardrail refuses the render that has it": func(h *fixture, setClaim func(string)) {
			taken := &corev1.Service{Namespace: h.namespace, Name: "db-old"}
			taken.Spec.Ports = []corev1.ServicePort{{Port: 80}}
			h.must(h.Create(h.Context(), taken))
			setClaim("old")
			h.waitMessage("db", v1alpha1.PhaseFailed, "Service/db-old")
			if a := h.getAddon("db"); fmt.Sprint(plan.ProtectedClaims(a)) != oldClaim {
				h.Errorf("after a refused revert, %v are pending deletion, and the PVC is not listed as kept", a.Status.PendingPrune)
			}
			setClaim("new")
			h.waitPhase("db", v1alpha1.PhaseInstalling)
		},
		"keep-data is set and removed": func(h *fixture, _ func(string)) {
			h.annotateKeepData("true")
			h.waitConfirmationEnded()
			h.annotateKeepData("")
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			h := newFixture(t)
			claim, setClaim := h.confirmOldClaim()
			later(h, setClaim)
			h.waitPendingPrune(oldObjects)
			h.rollout("db", 1, 1)
			h.waitPendingPrune(oldClaim)
			h.waitMessage("db", v1alpha1.PhaseReady, "db-old is no longer rendered, but is kept")
			h.wantIntact(claim)
		})
	}
}

func TestConfirmedDeletion_InPreviews(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.confirmOldClaim()
	spec := h.getAddon("db").Spec
	if got := fmt.Sprint(h.previewDB(v1alpha1.PreviewSpec{Proposed: spec, Unconfirmed: true}).DeletesData); got != oldClaim {
		t.Errorf("a file with the stored spec deletes %s, want the confirmed %s", got, oldClaim)
	}

	spec.Values = rawValues(`{"next":true}`)
	previewed := h.previewDB(v1alpha1.PreviewSpec{Proposed: spec})
	if len(previewed.DeletesData) > 0 {
		t.Errorf("an unrelated change deletes %v", previewed.DeletesData)
	}
	if stored := h.planDBValues(`{"next":true}`); apitype.PlanDigest(stored) != apitype.PlanDigest(previewed) {
		t.Errorf("the stored plan has the effects %q, but its preview had %q", stored.Effects, previewed.Effects)
	}
}

func TestProtectedClaim_SurvivesAnUnrelatedPlan(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	claim := h.protectOldClaim()
	if got := fmt.Sprint(h.planDBValues(`{"claim":"third"}`).DeletesData); got != newClaim {
		t.Errorf("the plan deletes %s, want only %s, which it drops", got, newClaim)
	}
	h.installPlan()
	h.waitPhase("db", v1alpha1.PhaseInstalling)
	h.rollout("db", 1, 1)
	h.waitPendingPrune(oldClaim)
	h.wantIntact(claim)
}

func TestProtectedClaim_ResumingConfirmsNothing(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	claim := h.installStateful()
	h.planDBValues(`{"claim":"new"}`)
	h.change("db", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Suspend = false })
	h.waitPendingPrune(oldObjects)
	h.rollout("db", 1, 1)
	h.waitPendingPrune(oldClaim)
	h.wantIntact(claim)
}

func TestProtectedClaim_RollbackKeepsIt(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.installStateful()
	h.change("db", func(a *v1alpha1.ZaentrumAddon) {
		metav1.SetMetaDataAnnotation(&a.ObjectMeta, v1alpha1.AnnotationRollback, fmt.Sprintf("%d:1", a.Generation+1))
		a.Spec.Values = rawValues(`{"claim":"new"}`)
		a.Spec.Suspend = true
	})
	p := h.waitPhase("db", v1alpha1.PhasePlanned).Status.Plan
	if len(p.DeletesData) > 0 || !strings.Contains(fmt.Sprint(p.Effects), "db-old is no longer rendered, but is kept") {
		t.Errorf("the rollback deletes %v, and has the effects %q", p.DeletesData, p.Effects)
	}
}
