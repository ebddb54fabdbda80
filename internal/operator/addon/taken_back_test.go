package addon_test

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/plan"
	"zaentrum.io/zae/internal/test/wait"
)

// keepOldClaim leaves the PVC db-old as kept data, and returns it.
func (h *fixture) keepOldClaim() *corev1.PersistentVolumeClaim {
	h.Helper()
	claim := h.installStateful()
	h.annotateKeepData("true")
	h.deleteDB()
	return claim
}

func (h *fixture) waitKeptClaims(want ...string) {
	h.Helper()
	wait.For(h, func() error {
		return wait.Equal("kept PVCs", fmt.Sprint(h.getAddon("db").Status.KeptVolumeClaims), fmt.Sprint(want))
	})
}

func annotateRemoval(a *v1alpha1.ZaentrumAddon) {
	choice := v1alpha1.RemovalChoice{UID: a.UID, Time: metav1.Now(), Data: v1alpha1.ChoiceDelete}
	metav1.SetMetaDataAnnotation(&a.ObjectMeta, v1alpha1.AnnotationRemoval, choice.String())
}

func annotateOptOut(a *v1alpha1.ZaentrumAddon) {
	metav1.SetMetaDataAnnotation(&a.ObjectMeta, v1alpha1.AnnotationKeepData, "false")
}

// annotateFailedInstall sets what the API server sets before it removes a failed first install.
func annotateFailedInstall(a *v1alpha1.ZaentrumAddon) {
	request, _ := json.Marshal(v1alpha1.AtomicRequest{UID: a.UID, Current: a.Generation, State: v1alpha1.AtomicRemoving})
	metav1.SetMetaDataAnnotation(&a.ObjectMeta, v1alpha1.AnnotationAtomic, string(request))
	annotateRemoval(a)
}

func TestTakenBackClaim_IsKeptAgainUntilHealthy(t *testing.T) {
	t.Parallel()
	type annotations = []func(*v1alpha1.ZaentrumAddon)
	for name, tc := range map[string]struct {
		annotate annotations
		healthy  bool
		kept     bool
	}{
		"kubectl delete":                     {kept: true},
		"kubectl delete, once healthy":       {healthy: true},
		"a removal":                          {annotate: annotations{annotateRemoval}},
		"keep-data is false":                 {annotate: annotations{annotateOptOut}},
		"a failed install":                   {annotate: annotations{annotateFailedInstall}, kept: true},
		"a failed install that is opted out": {annotate: annotations{annotateFailedInstall, annotateOptOut}, kept: true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			h := newFixture(t)
			claim := h.keepOldClaim()

			// Unlike the kept ones, this Secret has no keep label yet.
			const input = v1alpha1.ReservedPrefix + "db-values-new"
			h.must(h.Create(t.Context(), &corev1.Secret{
				Namespace: h.namespace, Name: input, Labels: map[string]string{v1alpha1.LabelAddon: "db"},
				StringData: map[string]string{"token": "a-key-of-the-data"},
			}))
			returned := h.addon("db", "db", "1.0.0")
			returned.Spec.ValuesFrom = []v1alpha1.ValuesSource{{Kind: v1alpha1.ValuesFromSecret, Name: input, ValuesKey: "token", TargetPath: "token"}}
			h.create(returned, v1alpha1.PhaseInstalling)
			if tc.healthy {
				h.rollout("db", 1, 1)
				h.waitPhase("db", v1alpha1.PhaseReady)
			}
			for _, annotate := range tc.annotate {
				h.change("db", annotate)
			}
			h.deleteDB()

			if !tc.kept {
				if h.exists(&corev1.PersistentVolumeClaim{}, "db-old") || h.exists(&corev1.Secret{}, input) {
					t.Errorf("the PVC or the secret input was not deleted; kept: %q", h.listKept())
				}
				return
			}
			h.wantIntact(claim)
			if got, want := h.listKept(), []string{"db db-old 1Gi", "db " + generatedOfDB, "db " + input + " token"}; !slices.Equal(got, want) {
				t.Errorf("kept: got %q, want %q", got, want)
			}
		})
	}
}

func TestKeptClaim_IsReportedWhileTheAddonRunsWithoutIt(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		resolve func(*fixture)
		deleted bool
	}{
		"revert":             {resolve: func(h *fixture) { h.setDBValues(`{}`) }},
		"kubectl delete pvc": {resolve: func(h *fixture) { h.must(h.Delete(h.Context(), h.claim("db-old"))) }, deleted: true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			h := newFixture(t)
			claim := h.keepOldClaim()
			slip := h.addon("db", "db", "1.0.0")
			slip.Spec.Values = rawValues(`{"claim":"new"}`)
			h.create(slip, v1alpha1.PhaseInstalling)
			h.rollout("db", 1, 1)
			h.waitClaimEvent("DataKept", "db-old")
			h.stop()
			h.start()
			h.waitPhase("db", v1alpha1.PhaseReady)
			h.waitSteadyAndReady()
			h.waitClaimEvent("DataKept", "db-old")

			a := h.getAddon("db")
			const advice = "PersistentVolumeClaim/db-old is no longer rendered, but is kept; to use it again, revert the change"
			if got := fmt.Sprint(plan.UnusedClaims(a)); got != oldClaim || !strings.Contains(a.Status.Message, advice) {
				t.Errorf("the unused PVCs are %s, and the message is %q", got, a.Status.Message)
			}
			if !slices.Equal(a.Status.VolumeClaims, []string{"db-new"}) || len(a.Status.PendingPrune) > 0 {
				t.Errorf("a removal would delete %v and %v, want only db-new", a.Status.VolumeClaims, a.Status.PendingPrune)
			}

			tc.resolve(h)
			h.waitKeptClaims()
			if tc.deleted {
				h.waitClaimEvent("DataDeleted", "db-old")
			} else {
				h.wantIntact(claim)
			}
		})
	}
}

// mountClaims creates a pod of the Deployment db as it is now.
func (h *fixture) mountClaims(ready corev1.ConditionStatus) *corev1.Pod {
	h.Helper()
	d := &appsv1.Deployment{}
	h.must(h.Get(h.Context(), h.key("db"), d))
	pod := h.pod("db-1-a", "ReplicaSet", "db-1", "uid-of-db-1", d.Spec.Template)
	pod.Status.Phase = corev1.PodRunning
	pod.Status.Conditions = []corev1.PodCondition{{Type: corev1.PodReady, Status: ready}}
	h.must(h.Status().Update(h.Context(), pod))
	return pod
}

// failedRollouts are what can happen between the creation of a PVC and the verdict on its atomic install.
var failedRollouts = map[string]struct {
	run  func(*fixture)
	kept bool
}{
	"no pod was ready": {run: func(h *fixture) { h.mountClaims(corev1.ConditionFalse) }},
	"a pod is ready":   {run: func(h *fixture) { h.mountClaims(corev1.ConditionTrue) }, kept: true},
	"a pod was ready": {kept: true, run: func(h *fixture) {
		h.must(h.Delete(h.Context(), h.mountClaims(corev1.ConditionTrue)))
	}},
	"the operator was down": {kept: true, run: func(h *fixture) {
		h.stop()
		h.start()
	}},
}

func TestAtomicRollback_KeepsNewClaimThatMayHaveBeenUsed(t *testing.T) {
	t.Parallel()
	for name, tc := range failedRollouts {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			h := newFixture(t)
			h.installStateful()
			h.setDBValues(`{"claim":"new"}`)
			h.waitPendingPrune(oldObjects)
			claim := h.claim("db-new")
			tc.run(h)
			h.waitReconciled("db")

			h.change("db", func(a *v1alpha1.ZaentrumAddon) {
				request, err := json.Marshal(v1alpha1.AtomicRequest{
					UID:          a.UID,
					Generation:   a.Generation,
					Current:      a.Generation + 1,
					State:        v1alpha1.AtomicRolledBack,
					VolumeClaims: []string{"db-old"},
					AddedClaims:  []string{"db-new"},
				})
				h.must(err)
				metav1.SetMetaDataAnnotation(&a.ObjectMeta, v1alpha1.AnnotationAtomic, string(request))
				a.Spec.Values = nil
			})
			h.waitPendingPrune(newObjects)
			if protected := plan.ProtectedClaims(h.getAddon("db")); (len(protected) > 0) != tc.kept {
				t.Errorf("during the rollback, the status reports %v as kept", protected)
			}
			h.rollout("db", 1, 1)

			if !tc.kept {
				h.waitPendingPrune("[]")
				h.waitClaimEvent("DataDeleted", "db-new")
				return
			}
			h.waitPendingPrune(newClaim)
			h.wantIntact(claim)
			h.waitMessage("db", v1alpha1.PhaseReady, "db-new is no longer rendered, but is kept")
		})
	}
}

func TestAtomicRemoval_KeepsNewClaimThatMayHaveBeenUsed(t *testing.T) {
	t.Parallel()
	for name, tc := range failedRollouts {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			h := newFixture(t)
			h.pushChartWithSchema("db", "1.0.0", generatedKeySchema, statefulTemplate)
			h.create(h.addon("db", "db", "1.0.0"), v1alpha1.PhaseInstalling)
			tc.run(h)
			h.waitReconciled("db")
			h.change("db", annotateFailedInstall)
			h.deleteDB()

			var want []string
			if tc.kept {
				want = []string{"db db-old 1Gi", "db " + generatedOfDB}
			}
			exists := h.exists(&corev1.PersistentVolumeClaim{}, "db-old")
			if got := h.listKept(); exists != tc.kept || !slices.Equal(got, want) {
				t.Errorf("the PVC exists: %t, and %q is kept; want %t and %q", exists, got, tc.kept, want)
			}
		})
	}
}

func TestDataEvents_NameEveryClaim(t *testing.T) {
	t.Parallel()
	const claims = `{{- range .Values.claims }}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: db-{{ . }}}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
{{- end }}
`
	h := newFixture(t)
	h.pushChartWithSchema("db", "1.0.0", generatedKeySchema, statefulTemplate+claims)
	a := h.addon("db", "db", "1.0.0")
	a.Spec.Values = rawValues(`{"claims":["a","b","c"]}`)
	h.create(a, v1alpha1.PhaseInstalling)

	waitEvents := func(reason string) {
		t.Helper()
		wait.For(h, func() error {
			var named []string
			for _, event := range h.eventsOf("db", reason) {
				claim, _, _ := strings.Cut(strings.TrimPrefix(event.Note, "PersistentVolumeClaim/"), " ")
				named = append(named, claim)
			}
			slices.Sort(named)
			return wait.Equal(reason+" events", fmt.Sprint(named), "[db-a db-b db-c]")
		})
	}
	h.setDBValues(`{}`)
	waitEvents("DataKept")
	h.rollout("db", 1, 1)
	h.annotateKeepData("false")
	waitEvents("DataDeleted")
}
