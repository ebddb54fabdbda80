package addon_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	kstatus "sigs.k8s.io/cli-utils/pkg/kstatus/status"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
)

// stored returns the addon as other tools read it.
func (h *fixture) stored(name string) *unstructured.Unstructured {
	h.Helper()
	u := &unstructured.Unstructured{}
	u.SetGroupVersionKind(v1alpha1.GroupVersion.WithKind(v1alpha1.KindZaentrumAddon))
	h.must(h.Get(h.Context(), h.key(name), u))
	return u
}

func (h *fixture) assertKstatus(name string, want kstatus.Status) {
	h.Helper()
	got, err := kstatus.Compute(h.stored(name))
	h.must(err)
	s := h.getAddon(name).Status
	if got.Status != want || meta.IsStatusConditionTrue(s.Conditions, v1alpha1.ConditionReady) != (want == kstatus.CurrentStatus) {
		h.Errorf("phase %q is %s, want %s: %+v", s.Phase, got.Status, want, s.Conditions)
	}
}

func TestGitOps_KstatusAgreesWithEachPhase(t *testing.T) {
	t.Parallel()
	h := newFixture(t, func(h *fixture) {
		h.pushChart("web", "1.0.0", deployment("web", "web", "1"))
		h.pushChart("web", "1.0.1", deployment("web", "web", "1"))
		h.pushChart("web", "2.0.0", deployment("web", "web", "2"))
		h.pushChart("web", "3.0.0", deployment("web", "web", "3")+"      hostNetwork: true\n")
		a := h.addon("web", "web", "1.0.0")
		a.Spec.Suspend = true
		h.must(h.Create(t.Context(), a))
		h.assertKstatus("web", kstatus.InProgressStatus) // no operator runs yet
	})
	step := func(version string, suspend bool, phase v1alpha1.Phase, want kstatus.Status) {
		t.Helper()
		h.change("web", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Chart.Version, a.Spec.Suspend = version, suspend })
		h.waitPhase("web", phase)
		h.assertKstatus("web", want)
	}
	step("1.0.0", true, v1alpha1.PhasePlanned, kstatus.InProgressStatus)
	step("1.0.0", false, v1alpha1.PhaseInstalling, kstatus.InProgressStatus)
	h.rollout("web", 1, 0)
	step("1.0.0", false, v1alpha1.PhaseDegraded, kstatus.FailedStatus)
	h.rollout("web", 1, 1)
	step("1.0.0", false, v1alpha1.PhaseReady, kstatus.CurrentStatus)
	step("1.0.0", true, v1alpha1.PhasePlanned, kstatus.CurrentStatus)
	// A plan that was left suspended must not turn a pipeline green, even if it changes no object.
	step("1.0.1", true, v1alpha1.PhasePlanned, kstatus.InProgressStatus)
	step("2.0.0", true, v1alpha1.PhasePlanned, kstatus.InProgressStatus)
	step("3.0.0", true, v1alpha1.PhasePlanFailed, kstatus.FailedStatus)
	step("3.0.0", false, v1alpha1.PhaseFailed, kstatus.FailedStatus)
	step("1.0.0", false, v1alpha1.PhaseReady, kstatus.CurrentStatus)
}

func TestGitOps_KstatusWaitsForJobs(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	values := h.jobAddon()
	h.assertKstatus("jobs", kstatus.InProgressStatus)
	first := h.finishJob(batchv1.JobComplete)
	h.assertKstatus("jobs", kstatus.CurrentStatus)

	h.waitFor("the event Ready", func() bool { return len(h.eventsOf("jobs", "Ready")) > 0 })
	if note := h.eventsOf("jobs", "Ready")[0].Note; !strings.HasSuffix(note, "components are ready") {
		t.Errorf("after the Job has finished, the event Ready reads %q", note)
	}

	values(`{"job":true,"tag":2}`)
	h.waitNewJob(first)
	h.waitMessage("jobs", v1alpha1.PhaseReady, "waiting for Job/setup to finish")
	h.assertKstatus("jobs", kstatus.InProgressStatus)
	h.finishJob(batchv1.JobFailed)
	h.assertKstatus("jobs", kstatus.FailedStatus)
}

func TestGitOps_CommitAfterRollback(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.pushChart("app", "1.0.0", configMap("one"))
	h.pushChart("app", "2.0.0", configMap("two"))
	first := h.create(h.addon("app", "app", "1.0.0"), v1alpha1.PhaseReady).Status.History[0].Chart
	set := func(version, digest string, phase v1alpha1.Phase) v1alpha1.Installation {
		t.Helper()
		h.change("app", func(a *v1alpha1.ZaentrumAddon) {
			a.Spec.Chart.Version, a.Spec.Chart.Digest, a.Spec.Suspend = version, digest, phase == v1alpha1.PhasePlanned
		})
		return h.waitPhase("app", phase).Status.History[0]
	}
	set("2.0.0", "", v1alpha1.PhaseReady)
	set("1.0.0", first.Digest, v1alpha1.PhasePlanned)
	h.pushChart("app", "1.0.0", configMap("republished"))
	if got := set("1.0.0", "", v1alpha1.PhaseReady); got.Chart != first || got.Revision != 3 {
		t.Errorf("without its digest, the rollback deployed %+v", got)
	}
	if got := set("2.0.0", "", v1alpha1.PhaseReady); got.ChartVersion != "2.0.0" || got.Revision != 4 {
		t.Errorf("the next commit deployed %+v", got)
	}
}

func TestGitOps_UnknownKeyWarns(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	a := h.example()
	a.Spec.Values = rawValues(`{"worker":{"replica":3}}`)
	warnings := strings.Join(h.create(a, v1alpha1.PhaseInstalling).Status.Plan.Warnings, "\n")
	if !strings.Contains(warnings, "worker.replica is not in the chart's schema") || strings.Contains(warnings, "database.url is not") {
		t.Errorf("warnings: %s", warnings)
	}
}

func TestRestore_KeepsValuesUnderNewUIDs(t *testing.T) {
	t.Parallel()
	source := newFixture(t)
	claims := source.create(source.example(), v1alpha1.PhaseInstalling).Status.VolumeClaims
	if len(claims) != 1 {
		t.Fatalf("volumeClaims = %q", claims)
	}
	h := newFixture(t)
	restore := func(o client.Object, name string) {
		h.must(h.Get(t.Context(), source.key(name), o))
		o.SetNamespace(h.namespace)
		o.SetUID("")
		o.SetResourceVersion("")
		o.SetOwnerReferences(nil)
		h.must(h.Create(t.Context(), o))
	}
	h.stop()
	claim, generated := &corev1.PersistentVolumeClaim{}, &corev1.Secret{}
	restore(claim, claims[0])
	restore(generated, v1alpha1.GeneratedSecretName("example"))
	a := h.example()

	// The addon itself is restored long after the collector's grace period.
	stray := h.secret("zaentrum-addon-other-values", "other", nil)
	expired := `{"metadata":{"annotations":{"` + v1alpha1.AnnotationUnreferencedSince + `":"` + time.Now().Add(-2*time.Hour).Format(time.RFC3339) + `"}}}`
	h.edit(generated, generated.Name, expired)
	h.edit(stray, stray.Name, expired)
	h.start()
	h.waitFor("a Secret without restored data to be collected", func() bool { return !h.exists(&corev1.Secret{}, stray.Name) })

	a = h.create(a, v1alpha1.PhaseFailed)
	live := &corev1.Secret{}
	if !h.exists(live, generated.Name) || len(live.OwnerReferences) > 0 {
		t.Fatal("removing the addon before adoption would keep the PVC but not its generated values")
	}
	h.change("example", func(a *v1alpha1.ZaentrumAddon) {
		metav1.SetMetaDataAnnotation(&a.ObjectMeta, v1alpha1.AnnotationAdopt, v1alpha1.AdoptRestored)
	})
	if got := h.waitPhase("example", v1alpha1.PhaseInstalling).Status.VolumeClaims; !slices.Equal(got, claims) {
		t.Errorf("the addon owns the PVCs %q, want %q", got, claims)
	}
	h.wantIntact(claim)
	h.must(h.Get(t.Context(), h.key(generated.Name), live))
	for key, value := range generated.Data {
		if !slices.Equal(live.Data[key], value) {
			t.Errorf("%s was generated again", key)
		}
	}
	h.must(h.Delete(t.Context(), a))
	h.waitDeleted("example")
	for name, o := range map[string]client.Object{claim.Name: claim, generated.Name: live, a.Spec.ValuesFrom[0].Name: &corev1.Secret{}} {
		if h.exists(o, name) {
			t.Errorf("%s was not deleted with the addon that adopted it", name)
		}
	}
}
