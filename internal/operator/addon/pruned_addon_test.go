package addon_test

import (
	"maps"
	"slices"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
)

const (
	labelFlux          = "kustomize.toolkit.fluxcd.io/name"
	annotationTracking = "argocd.argoproj.io/tracking-id"
	exampleValues      = "zaentrum-addon-example-values-a"
)

// deleteDB deletes the addon of installStateful, and does the garbage collector's work.
func (h *fixture) deleteDB() {
	h.Helper()
	a := h.getAddon("db")
	h.must(h.Delete(h.Context(), a))
	h.waitDeleted("db")
	db := metav1.ObjectMeta{Name: "db"}
	old := metav1.ObjectMeta{Name: "db-old"}
	h.collect(a.UID, &appsv1.Deployment{ObjectMeta: db}, &corev1.Service{ObjectMeta: db}, &corev1.Service{ObjectMeta: old}, &corev1.ConfigMap{ObjectMeta: old})
}

func TestGitOpsPrune_KeepsDataUnlessOptedOut(t *testing.T) {
	t.Parallel()
	flux := map[string]string{labelFlux: "apps"}
	for name, tc := range map[string]struct {
		labels, annotations map[string]string
		manager             string
		kept                bool
	}{
		"unmarked":      {},
		"label":         {labels: flux, kept: true},
		"annotation":    {annotations: map[string]string{annotationTracking: "apps"}, kept: true},
		"field manager": {manager: "argocd-controller", kept: true},
		"opted out":     {labels: flux, annotations: map[string]string{v1alpha1.AnnotationKeepData: "false"}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			h := newFixture(t)
			h.pushChartWithSchema("db", "1.0.0", generatedKeySchema, statefulTemplate)
			apply := func() {
				a := h.addon("db", "db", "1.0.0")
				a.Labels = maps.Clone(tc.labels)
				a.Annotations = maps.Clone(tc.annotations)
				h.must(h.Create(t.Context(), a, client.FieldOwner(tc.manager)))
				h.waitPhase("db", v1alpha1.PhaseInstalling)
			}
			apply()
			claim := h.claim("db-old")
			key := string(h.getSecret(generatedOfDB).Data["key"])
			if claim.Labels[labelFlux] != "" || claim.Annotations[annotationTracking] != "" {
				t.Errorf("the tool would prune the PVC: %v", claim.ObjectMeta)
			}
			h.setDBValues(`{"later":true}`) // another manager writes the spec last
			h.waitPhase("db", v1alpha1.PhaseInstalling)

			h.deleteDB()
			if !tc.kept {
				if h.exists(&corev1.PersistentVolumeClaim{}, "db-old") || h.exists(&corev1.Secret{}, generatedOfDB) ||
					h.exists(&corev1.ConfigMap{}, v1alpha1.RecordName("db")) {
					t.Error("the PVC, the generated values or the record outlived the addon")
				}
				return
			}
			if got, want := h.listKept(), []string{"db db-old 1Gi", "db " + generatedOfDB}; !slices.Equal(got, want) {
				t.Errorf("kept: got %q, want %q", got, want)
			}

			apply()
			h.wantIntact(claim)
			if string(h.getSecret(generatedOfDB).Data["key"]) != key || len(h.listKept()) > 0 {
				t.Errorf("the key changed, or the addon did not take back %q", h.listKept())
			}
		})
	}
}

func TestGitOpsPrune_AddonWithoutDataHasNoFinalizer(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.pushChart("tidy", "1.0.0", configMap("tidy"))
	a := h.addon("tidy", "tidy", "1.0.0")
	a.Labels = map[string]string{labelFlux: "apps"}
	a = h.create(a, v1alpha1.PhaseReady)
	if len(a.Finalizers) > 0 || h.exists(&corev1.ConfigMap{}, v1alpha1.RecordName("tidy")) {
		t.Errorf("the addon has a record, or the finalizers %q", a.Finalizers)
	}

	database := servicesv1.Ref{Kind: servicesv1.KindPostgres, Name: "main"}
	h.change("tidy", func(a *v1alpha1.ZaentrumAddon) {
		a.Spec.ValuesFrom = []v1alpha1.ValuesSource{h.from(database.BindingSecretName("tidy"))}
	})
	if finalizers := h.waitPhase("tidy", v1alpha1.PhaseFailed).Finalizers; len(finalizers) > 0 { // no services controller writes the Secret
		t.Errorf("with a binding, the addon has the finalizers %q", finalizers)
	}
}

// A tool that takes an addon over changes neither its generation nor its annotations.
func TestGitOpsPrune_TakeOverProtectsValuesSecrets(t *testing.T) {
	t.Parallel()
	for name, kept := range map[string]bool{"pruned": true, "removed through the API": false} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			h := newFixture(t)
			a := h.create(h.exampleWithoutData(), v1alpha1.PhaseInstalling)
			h.waitAdopted(a, exampleValues)
			before := &appsv1.Deployment{}
			h.must(h.Get(t.Context(), h.key("example"), before))

			h.change("example", func(a *v1alpha1.ZaentrumAddon) { a.Labels = map[string]string{labelFlux: "apps"} })
			h.waitFinalizer("example", true)
			h.waitReconciled("example")
			if owners := h.getSecret(exampleValues).OwnerReferences; len(owners) > 0 {
				t.Errorf("a foreground deletion would delete the Secret: %v", owners)
			}
			if after := (&appsv1.Deployment{}); !h.exists(after, "example") || after.Generation != before.Generation {
				t.Error("the Deployment was changed")
			}

			h.stop()
			if !kept {
				h.change("example", func(a *v1alpha1.ZaentrumAddon) {
					metav1.SetMetaDataAnnotation(&a.ObjectMeta, v1alpha1.AnnotationKeepData, "false")
					a.Finalizers = slices.DeleteFunc(a.Finalizers, func(f string) bool { return f == v1alpha1.FinalizerValues })
				})
			}
			h.must(h.Delete(t.Context(), a))
			h.start()
			h.waitDeleted("example")
			secret := &corev1.Secret{}
			if exists := h.exists(secret, exampleValues); exists != kept || (secret.Labels[v1alpha1.LabelKeep] == "true") != kept {
				t.Errorf("the Secret exists: %t, with the labels %v", exists, secret.Labels)
			}
		})
	}
}

func TestKeepData_Inheritance(t *testing.T) {
	t.Parallel()
	byUser := map[string]string{v1alpha1.AnnotationKeepData: "true"}
	throughAPI := map[string]string{v1alpha1.AnnotationInherit: "true"}
	for name, tc := range map[string]struct {
		removed, added map[string]string
		want           string
	}{
		"set by a user":    {removed: byUser, added: throughAPI, want: "true"},
		"set by a removal": {removed: map[string]string{v1alpha1.AnnotationKeepData: "true", v1alpha1.AnnotationKeepDataOnce: "true"}, added: throughAPI},
		"pruned":           {removed: map[string]string{annotationTracking: "apps"}, added: throughAPI},
		"from a manifest":  {removed: byUser},
		"opted out":        {removed: byUser, added: map[string]string{v1alpha1.AnnotationInherit: "true", v1alpha1.AnnotationKeepData: "false"}, want: "false"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			h := newFixture(t)
			h.installStateful()
			h.change("db", func(a *v1alpha1.ZaentrumAddon) { a.Annotations = maps.Clone(tc.removed) })
			h.deleteDB()
			plan := func() *v1alpha1.ZaentrumAddon {
				a := h.addon("db", "db", "1.0.0")
				a.Annotations = maps.Clone(tc.added)
				a.Spec.Suspend = true
				return h.create(a, v1alpha1.PhasePlanned)
			}

			// A canceled plan neither gets the annotation nor loses it for the next.
			canceled := plan()
			h.must(h.Delete(t.Context(), canceled))
			h.waitDeleted("db")
			inherits := tc.want == "true"
			effects := strings.Join(plan().Status.Plan.Effects, "\n")
			if canceled.AsksToKeepData() || strings.Contains(effects, v1alpha1.AnnotationKeepData) != inherits {
				t.Errorf("the planned addon has the annotations %v and the effects %q", canceled.Annotations, effects)
			}

			h.change("db", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Suspend = false })
			if got := h.waitPhase("db", v1alpha1.PhaseInstalling).Annotations[v1alpha1.AnnotationKeepData]; got != tc.want {
				t.Errorf("keep-data is %q, want %q", got, tc.want)
			}
			h.rollout("db", 1, 1) // until then, the PVC would be kept in any case
			h.waitPhase("db", v1alpha1.PhaseReady)
			h.deleteDB()
			if kept := h.exists(&corev1.PersistentVolumeClaim{}, "db-old"); kept != inherits {
				t.Errorf("the PVC was kept: %t, want %t", kept, inherits)
			}
		})
	}
}
