package addon_test

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/plan"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/test/wait"
)

const (
	oldClaim = "[PersistentVolumeClaim/db-old]"
	newClaim = "[PersistentVolumeClaim/db-new]"
)

// annotateKeepData sets the annotation keep-data, or removes it if value is "".
func (h *fixture) annotateKeepData(value string) {
	h.Helper()
	h.change("db", func(a *v1alpha1.ZaentrumAddon) {
		if value == "" {
			delete(a.Annotations, v1alpha1.AnnotationKeepData)
		} else {
			metav1.SetMetaDataAnnotation(&a.ObjectMeta, v1alpha1.AnnotationKeepData, value)
		}
	})
}

// protectOldClaim replaces the PVC db-old with db-new in a healthy revision that was not confirmed. It returns db-old.
func (h *fixture) protectOldClaim() *corev1.PersistentVolumeClaim {
	h.Helper()
	claim := h.installStateful()
	h.setDBValues(`{"claim":"new"}`)
	h.waitPendingPrune(oldObjects)
	h.rollout("db", 1, 1)
	h.waitPendingPrune(oldClaim)
	h.waitPhase("db", v1alpha1.PhaseReady)
	return claim
}

// waitSteadyAndReady waits until the addon is no longer rendered at every reconcile.
func (h *fixture) waitSteadyAndReady() {
	h.Helper()
	h.waitSteady("db")
	h.waitPhase("db", v1alpha1.PhaseInstalling) // waitSteady has raised the Deployment's generation
	h.rollout("db", 1, 1)
	h.waitPhase("db", v1alpha1.PhaseReady)
}

// waitClaimEvent waits until the addon has exactly one event with a reason, and checks that it names the PVC.
func (h *fixture) waitClaimEvent(reason, claim string) {
	h.Helper()
	wait.For(h, func() error { return wait.Equal(reason+" events", len(h.eventsOf("db", reason)), 1) })
	if event := h.eventsOf("db", reason)[0]; event.Series != nil || !strings.Contains(event.Note, "PersistentVolumeClaim/"+claim) {
		h.Errorf("got %+v, want a single event about %s", event, claim)
	}
}

// previewKeepData previews a spec with a value of the annotation keep-data.
func (h *fixture) previewKeepData(spec v1alpha1.ZaentrumAddonSpec, value string) *v1alpha1.Plan {
	h.Helper()
	return h.previewDB(v1alpha1.PreviewSpec{Proposed: spec, Annotations: map[string]string{v1alpha1.AnnotationKeepData: value}})
}

func (h *fixture) previewDB(spec v1alpha1.PreviewSpec) *v1alpha1.Plan {
	h.Helper()
	spec.Addon = "db"
	p := &v1alpha1.ZaentrumAddonPreview{Namespace: h.namespace, GenerateName: "p-", Spec: spec}
	h.must(h.Create(h.Context(), p))
	return h.waitPreview(p, v1alpha1.PhasePlanned).Plan
}

func TestProtectedClaim_StaysWithTheAddonUntilReverted(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	claim := h.protectOldClaim()
	h.waitSteadyAndReady()
	h.stop()
	h.start()
	h.waitReconciled("db")
	h.wantIntact(claim)
	h.waitClaimEvent("DataKept", "db-old")

	a := h.getAddon("db")
	want := "1 of 1 components are ready; PersistentVolumeClaim/db-old is no longer rendered, but is kept; to use it again, revert the change; to delete it, " +
		"run: kubectl delete -n " + h.namespace + " pvc db-old"
	if a.Status.Message != want || !a.Status.History[0].Ready {
		t.Errorf("got the message %q and healthy %t, want %q and true", a.Status.Message, a.Status.History[0].Ready, want)
	}
	if h.exists(&corev1.ConfigMap{}, "db-old") || h.exists(&corev1.Service{}, "db-old") {
		t.Error("the other obsolete objects were not pruned")
	}
	if kept := h.listKept(); len(kept) > 0 || !slices.Equal(a.Status.VolumeClaims, []string{"db-new", "db-old"}) {
		t.Errorf("the addon has the PVCs %v, and %q is kept data; want both PVCs with the addon", a.Status.VolumeClaims, kept)
	}

	revert := a.Spec
	revert.Values = nil
	if changes := h.previewKeepData(revert, "").Changes; len(changes.Adopted) > 0 || len(plan.Data(changes.Added)) > 0 {
		t.Errorf("the revert adopts %v and adds %v, want it to use the addon's own PVC", changes.Adopted, changes.Added)
	}
	h.setDBValues(`{}`)
	h.waitPendingPrune(newObjects)
	h.rollout("db", 1, 1)
	h.waitPendingPrune(newClaim)
	h.wantIntact(claim)
	if events := h.eventsOf("db", "DataDeleted"); len(events) > 0 {
		t.Errorf("nothing was deleted, but an event reports: %s", events[0].Note)
	}
}

func TestProtectedClaim_KeepDataFalseDeletesItOnceHealthy(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	claim := h.protectOldClaim()
	h.setDBValues(`{"claim":"new","next":true}`)
	h.waitPhase("db", v1alpha1.PhaseInstalling)
	h.annotateKeepData("false")
	h.waitMessage("db", v1alpha1.PhaseInstalling, "pending deletion: PersistentVolumeClaim/db-old")
	h.wantIntact(claim)

	h.rollout("db", 1, 1)
	h.waitPendingPrune("[]")
	if h.exists(&corev1.PersistentVolumeClaim{}, "db-old") {
		t.Error("the PVC was not pruned")
	}
	h.waitReconciled("db")
	h.waitClaimEvent("DataDeleted", "db-old")
}

func TestProtectedClaim_IsDeletedFromTheSteadyState(t *testing.T) {
	t.Parallel()
	for name, remove := range map[string]func(*fixture){
		"kubectl delete pvc": func(h *fixture) { h.must(h.Delete(h.Context(), h.claim("db-old"))) },
		"keep-data is false": func(h *fixture) { h.annotateKeepData("false") },
		"kubectl delete pvc while the operator is stopped": func(h *fixture) {
			h.stop()
			h.must(h.Delete(h.Context(), h.claim("db-old")))
			h.start()
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			h := newFixture(t)
			h.protectOldClaim()
			h.waitSteadyAndReady()
			remove(h)
			h.waitPendingPrune("[]")
			h.waitReconciled("db")
			h.waitClaimEvent("DataDeleted", "db-old")
			a := h.waitPhase("db", v1alpha1.PhaseReady)
			if h.exists(&corev1.PersistentVolumeClaim{}, "db-old") || strings.Contains(a.Status.Message, "is kept") {
				t.Errorf("the PVC still exists, or is reported as kept: %s", a.Status.Message)
			}
			// No controller removes kubernetes.io/pvc-protection here, so the PVC stays Terminating.
			if p := h.previewKeepData(a.Spec, "true"); strings.Contains(fmt.Sprint(p.Effects, p.Warnings), "is kept") {
				t.Errorf("a plan keeps the PVC that is being deleted: %q %q", p.Effects, p.Warnings)
			}
		})
	}
}

func TestProtectedClaim_RemovalTreatsItLikeTheOthers(t *testing.T) {
	t.Parallel()
	for _, keep := range []bool{true, false} {
		t.Run(fmt.Sprint("keep-data=", keep), func(t *testing.T) {
			t.Parallel()
			h := newFixture(t)
			h.protectOldClaim()
			h.stop()
			if keep {
				h.annotateKeepData("true")
			}
			h.must(h.Delete(t.Context(), h.getAddon("db")))
			h.start()
			h.waitDeleted("db")

			var want []string
			if keep {
				want = []string{"db db-new 1Gi", "db db-old 1Gi", "db " + generatedOfDB}
			}
			if got := h.listKept(); !slices.Equal(got, want) {
				t.Errorf("kept: got %q, want %q", got, want)
			}
			if exists := h.exists(&corev1.PersistentVolumeClaim{}, "db-old"); exists != keep {
				t.Errorf("the PVC exists: %t, want %t", exists, keep)
			}
		})
	}
}

func TestProtectedClaim_AnotherChartReleasesIt(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	claim := h.protectOldClaim()
	h.pushChartWithSchema("other", "1.0.0", generatedKeySchema, configMap("other"))
	h.change("db", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Chart = h.addon("db", "other", "1.0.0").Spec.Chart })
	h.waitPendingPrune("[]")
	h.wantIntact(claim)
	if got, want := h.listKept(), []string{"db db-new 1Gi", "db db-old 1Gi"}; !slices.Equal(got, want) {
		t.Errorf("kept: got %q, want %q", got, want)
	}
}

func TestProtectedClaim_AtomicRollbackDeletesOnlyClaimsOfTheInstall(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	claim := h.protectOldClaim()
	h.annotateKeepData("true")
	before := h.getAddon("db").Status.VolumeClaims
	h.setDBValues(`{"claim":"failed"}`)
	h.waitPendingPrune("[PersistentVolumeClaim/db-new PersistentVolumeClaim/db-old ConfigMap/db-new]")
	h.change("db", func(a *v1alpha1.ZaentrumAddon) {
		request, err := json.Marshal(v1alpha1.AtomicRequest{
			UID:          a.UID,
			Generation:   a.Generation,
			Current:      a.Generation + 1,
			State:        v1alpha1.AtomicRolledBack,
			VolumeClaims: before,
			AddedClaims:  []string{"db-failed"},
		})
		h.must(err)
		metav1.SetMetaDataAnnotation(&a.ObjectMeta, v1alpha1.AnnotationAtomic, string(request))
		a.Spec.Values = rawValues(`{"claim":"new"}`)
	})
	h.waitMessage("db", v1alpha1.PhaseInstalling, "pending deletion: PersistentVolumeClaim/db-failed")
	h.rollout("db", 1, 1)
	h.waitPendingPrune(oldClaim)

	h.wantIntact(claim)
	h.waitClaimEvent("DataDeleted", "db-failed")
	if kept := h.listKept(); len(kept) > 0 || h.exists(&corev1.PersistentVolumeClaim{}, "db-failed") {
		t.Errorf("the failed revision's PVC still exists, or %q was released", kept)
	}

	t.Log("the finished rollback does not turn a deletion into a release")
	h.annotateKeepData("false")
	h.waitPendingPrune("[]")
	if h.exists(&corev1.PersistentVolumeClaim{}, "db-old") {
		t.Errorf("the PVC was not pruned; kept data: %q", h.listKept())
	}
}

func TestProtectedClaim_Plans(t *testing.T) {
	t.Parallel()
	const kept = "PersistentVolumeClaim/db-old is no longer rendered, but is kept; to use it again, revert the change; to delete it, run: kubectl"
	h := newFixture(t)
	template := strings.Replace(statefulTemplate, "envFrom:", "volumeMounts: [{name: data, mountPath: /data}], envFrom:", 1)
	h.pushChartWithSchema("db", "1.0.0", generatedKeySchema, template)
	h.pushChartWithSchema("db", "1.0.1", generatedKeySchema, strings.Replace(template, `"old"`, `"new"`, 1))
	h.create(h.addon("db", "db", "1.0.0"), v1alpha1.PhaseInstalling)
	h.annotateKeepData("true")
	wantDeleted := func(p *v1alpha1.Plan) {
		t.Helper()
		if fmt.Sprint(p.DeletesData) != oldClaim || strings.Contains(fmt.Sprint(p.Effects, p.Warnings), "is kept") {
			t.Errorf("want the PVC deleted, but the plan deletes %v: %q %q", p.DeletesData, p.Effects, p.Warnings)
		}
	}
	wantKept := func(p *v1alpha1.Plan) {
		t.Helper()
		if len(p.DeletesData)+len(plan.Data(p.Changes.Removed)) > 0 || !strings.Contains(fmt.Sprint(p.Effects), kept) {
			t.Errorf("want the PVC kept, but the plan deletes %v: %q", p.Changes.Removed, p.Effects)
		}
	}

	t.Log("a change of values, and a new version")
	slip := h.getAddon("db").Spec
	slip.Values = rawValues(`{"claim":"new"}`)
	upgrade := h.getAddon("db").Spec
	upgrade.Chart.Version = "1.0.1"
	for _, spec := range []v1alpha1.ZaentrumAddonSpec{slip, upgrade} {
		wantDeleted(h.previewKeepData(spec, ""))
		for value, want := range map[string]func(*v1alpha1.Plan){"": wantKept, "False": wantKept, "false": wantDeleted} {
			annotations := map[string]string{v1alpha1.AnnotationKeepData: value}
			want(h.previewDB(v1alpha1.PreviewSpec{Proposed: spec, Annotations: annotations, Unconfirmed: true}))
		}
		p := h.previewKeepData(spec, "true")
		wantKept(p)
		if loss := plan.DataLoss(p); !strings.Contains(loss, "PVC db-old is no longer mounted at /data") {
			t.Errorf("got the data at risk %q, want the lost mount", loss)
		}
	}
	hold := (&apitype.AddonChart{Phase: v1alpha1.PhasePlanned, Plan: h.previewKeepData(upgrade, "true")}).Hold()
	if want := "it drops a PVC: PersistentVolumeClaim/db-old: the PVC is no longer rendered"; hold == nil || hold.String() != want {
		t.Errorf("got the hold %v, want %q", hold, want)
	}

	t.Log("a PVC that is already protected is not a change")
	h.setDBValues(`{"claim":"new"}`)
	h.waitPendingPrune(oldObjects)
	if note := h.waitDataRisks("db", 1); !strings.Contains(note, "no longer mounted") || strings.Contains(note, "is deleted") {
		t.Errorf("got the event %q, want only the lost mount", note)
	}
	h.annotateKeepData("false")
	wantKept(h.previewKeepData(slip, "true"))
	h.annotateKeepData("")
	h.rollout("db", 1, 1)
	h.waitPendingPrune(oldClaim)
	wantDeleted(h.previewKeepData(slip, "false"))
	p := h.previewKeepData(slip, "")
	if !p.ChangesNothing() || !strings.Contains(fmt.Sprint(p.Warnings), "db-old is no longer rendered, but is kept") {
		t.Errorf("the deployed spec has the changes %+v, the effects %q and the warnings %q", p.Changes, p.Effects, p.Warnings)
	}

	t.Log("a plan that renders it again says that it has data")
	revert := slip
	revert.Values = nil
	previewed := h.previewKeepData(revert, "")
	if !strings.Contains(fmt.Sprint(previewed.Effects), "db-old was kept earlier, and is used again") {
		t.Errorf("the revert has the effects %q", previewed.Effects)
	}
	h.change("db", func(a *v1alpha1.ZaentrumAddon) {
		a.Spec = revert
		a.Spec.Suspend = true
	})
	h.waitPhase("db", v1alpha1.PhasePlanned)
	h.triggerReconcile("db", 1)
	if stored := h.getAddon("db").Status.Plan; apitype.PlanDigest(stored) != apitype.PlanDigest(previewed) {
		t.Errorf("the pending revert has the effects %q, but its preview had %q", stored.Effects, previewed.Effects)
	}
}
