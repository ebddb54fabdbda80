package addon_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/test/wait"
)

func TestKeepValues_OrphansSecrets(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.create(h.exampleWithoutData(), v1alpha1.PhaseInstalling)
	keep := func(value string) {
		h.change("example", func(a *v1alpha1.ZaentrumAddon) {
			metav1.SetMetaDataAnnotation(&a.ObjectMeta, v1alpha1.AnnotationKeepValues, value)
		})
	}
	owned := func(want int) {
		t.Helper()
		wait.For(h, func() error {
			if owners := h.getSecret("zaentrum-addon-example-values-a").OwnerReferences; len(owners) != want {
				return fmt.Errorf("the Secret has %d owners, not %d", len(owners), want)
			}
			return nil
		})
	}
	h.waitFinalizer("example", false)
	owned(1)
	keep("true")
	h.waitFinalizer("example", true)
	owned(0)      // so that even a foreground deletion keeps them
	keep("false") // leaves no trace
	h.waitFinalizer("example", false)
	owned(1)
	declined := h.secret("zaentrum-addon-example-values-declined", "example", map[string]string{"database.url": canary})
	keep("true")
	h.waitFinalizer("example", true)
	a := h.waitPhase("example", v1alpha1.PhaseInstalling)
	h.must(h.Delete(t.Context(), a))
	h.waitDeleted("example")
	if s := h.getSecret("zaentrum-addon-example-values-a"); s.Labels[v1alpha1.LabelKeep] != "true" || len(s.OwnerReferences) > 0 {
		t.Errorf("labels %v, owners %v", s.Labels, s.OwnerReferences)
	}
	h.must(client.IgnoreNotFound(h.Get(t.Context(), client.ObjectKeyFromObject(declined), declined)))
	if declined.Labels[v1alpha1.LabelKeep] == "true" {
		t.Error("an unreferenced Secret was kept")
	}
}

// Release 0.9.0 left an addon with generated values without a finalizer, as the owner of its Secrets.
func TestDataFinalizer_IsAddedWithoutARollout(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	a := h.create(h.exampleWithKey(), v1alpha1.PhaseInstalling)
	h.stop()
	secrets := []string{"zaentrum-addon-example-values-a", "zaentrum-addon-example-generated"}
	h.edit(a, "example", `{"metadata":{"finalizers":null}}`)
	for _, name := range secrets {
		h.edit(&corev1.Secret{}, name, fmt.Sprintf(
			`{"metadata":{"ownerReferences":[{"apiVersion":"zaentrum.io/v1alpha1","kind":"ZaentrumAddon","name":"example","uid":%q}]}}`, a.UID))
	}
	before := &appsv1.Deployment{}
	h.must(h.Get(t.Context(), h.key("example"), before))
	// A suspended addon applies nothing, but needs the finalizer too.
	h.change("example", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Suspend = true })
	h.start()
	if a := h.waitPhase("example", v1alpha1.PhasePlanned); !controllerutil.ContainsFinalizer(a, v1alpha1.FinalizerData) {
		t.Errorf("finalizers: %v", a.Finalizers)
	}
	for _, name := range secrets {
		if owners := h.getSecret(name).OwnerReferences; len(owners) > 0 {
			t.Errorf("%s would be garbage collected: %v", name, owners)
		}
	}
	h.change("example", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Suspend = false })
	h.waitPhase("example", v1alpha1.PhaseInstalling)
	after := &appsv1.Deployment{}
	h.must(h.Get(t.Context(), h.key("example"), after))
	if after.ResourceVersion != before.ResourceVersion {
		t.Error("the Deployment was changed")
	}

	h.must(h.Delete(t.Context(), a))
	h.waitDeleted("example")
	for _, name := range secrets {
		h.wantSecret(false, name, "deleted without keep-values")
	}
}

func TestKeepValues_SkippedWithoutPlatform(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.create(h.exampleWithoutData(), v1alpha1.PhaseInstalling)
	h.change("example", func(a *v1alpha1.ZaentrumAddon) {
		metav1.SetMetaDataAnnotation(&a.ObjectMeta, v1alpha1.AnnotationKeepValues, "true")
		controllerutil.AddFinalizer(a, v1alpha1.FinalizerValues)
	})
	h.must(h.Delete(t.Context(), h.platform("platform")))
	h.must(h.Delete(t.Context(), h.addon("example", "", "")))
	h.waitDeleted("example")
	s := &corev1.Secret{}
	h.must(h.Get(t.Context(), h.key("zaentrum-addon-example-values-a"), s))
	if s.Labels[v1alpha1.LabelKeep] == "true" {
		t.Error("the Secret was kept without a platform")
	}
}

func TestKeepValues_IsReversible(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	a := h.exampleWithoutData()
	a.Labels, a.Annotations = map[string]string{"mine": "yes"}, map[string]string{"mine": "yes"}
	a.Finalizers = []string{"example.org/mine"}
	a = h.create(a, v1alpha1.PhaseInstalling)
	defer func() {
		h.must(h.Patch(t.Context(), h.getAddon("example"), client.RawPatch(types.MergePatchType, []byte(`{"metadata":{"finalizers":null}}`))))
	}()
	secrets := []string{"zaentrum-addon-example-values-a"}
	h.waitAdopted(a, secrets...)
	type shape struct {
		Labels, Annotations map[string]string
		Owners              []metav1.OwnerReference
		Finalizers          []string
	}
	check := func() map[string]shape {
		out := map[string]shape{}
		a := h.getAddon("example")
		out["example"] = shape{a.Labels, a.Annotations, a.OwnerReferences, a.Finalizers}
		for _, name := range secrets {
			s := h.getSecret(name)
			out[name] = shape{s.Labels, s.Annotations, s.OwnerReferences, s.Finalizers}
		}
		return out
	}
	before := check()
	h.change("example", func(a *v1alpha1.ZaentrumAddon) {
		metav1.SetMetaDataAnnotation(&a.ObjectMeta, v1alpha1.AnnotationKeepValues, "true")
	})
	h.waitFinalizer("example", true)
	h.change("example", func(a *v1alpha1.ZaentrumAddon) { delete(a.Annotations, v1alpha1.AnnotationKeepValues) })
	h.waitFinalizer("example", false)
	h.waitAdopted(a, secrets...)
	if after := check(); !equality.Semantic.DeepEqual(before, after) {
		t.Errorf("before %+v\nafter  %+v", before, after)
	}
}

// A foreground deletion removes owned objects without waiting for the finalizer.
func TestKeepValues_OrphansBeforeFinalizer(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	a := h.create(h.exampleWithoutData(), v1alpha1.PhaseInstalling)
	secrets := []string{"zaentrum-addon-example-values-a"}
	h.waitAdopted(a, secrets...)
	var early []string
	h.api.hook(func(r *http.Request) *http.Response {
		if isWrite(r) && resourcePath(r) == "zaentrumaddons/example" {
			for _, name := range secrets {
				s := &corev1.Secret{}
				if err := h.Get(r.Context(), h.key(name), s); err != nil || len(s.OwnerReferences) > 0 {
					early = append(early, fmt.Sprintf("%s: %v %v", name, err, s.OwnerReferences))
				}
			}
		}
		return nil
	})
	h.change("example", func(a *v1alpha1.ZaentrumAddon) {
		metav1.SetMetaDataAnnotation(&a.ObjectMeta, v1alpha1.AnnotationKeepValues, "true")
	})
	h.waitFinalizer("example", true)
	h.stop()
	if len(early) > 0 {
		t.Errorf("the finalizer was set while the addon owned its values: %q", early)
	}
}

// kubectl replace drops finalizers.
func TestKeepValues_RestoresFinalizer(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.pushChart("tidy", "1.0.0", configMap("tidy"))
	a := h.addon("tidy", "tidy", "1.0.0")
	a.Annotations = map[string]string{v1alpha1.AnnotationKeepValues: "true"}
	h.create(a, v1alpha1.PhaseReady)
	h.waitFinalizer("tidy", true)
	h.must(h.Patch(t.Context(), a, client.RawPatch(types.MergePatchType, []byte(`{"metadata":{"finalizers":null}}`))))
	h.waitFinalizer("tidy", true)
}

// The name is too long for a label value.
func TestKeepValues_LongAddonName(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	a := h.addon(strings.Repeat("a", 64), "tiny", "0.1.0")
	a.Annotations = map[string]string{v1alpha1.AnnotationKeepValues: "true"}
	h.create(a, v1alpha1.PhaseFailed)
	h.must(h.Delete(t.Context(), a))
	h.waitDeleted(a.Name)
}

// Even brief ownership is unsafe, because the operator could stop before removing it.
func TestKeepValues_NeverOwnsGeneratedSecret(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.pushGeneratingChart("gen", "1.0.0", "key")
	var owners []metav1.OwnerReference
	seen := false
	h.api.hook(func(r *http.Request) *http.Response {
		if resourcePath(r) == "services/gen" && !seen { // the first request after the value is stored
			s := &corev1.Secret{}
			if err := h.Get(r.Context(), h.key(v1alpha1.GeneratedSecretName("gen")), s); err == nil {
				seen, owners = true, s.OwnerReferences
			}
		}
		return nil
	})
	a := h.addon("gen", "gen", "1.0.0")
	a.Annotations = map[string]string{v1alpha1.AnnotationKeepValues: "true"}
	h.create(a, v1alpha1.PhaseReady)
	h.stop()
	if !seen || len(owners) > 0 {
		t.Errorf("seen: %t, owners %v", seen, owners)
	}
}

func TestKeepValues_SkippedInTerminatingNamespace(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	a := h.create(h.exampleWithKey(), v1alpha1.PhaseInstalling)
	h.change("example", func(a *v1alpha1.ZaentrumAddon) {
		metav1.SetMetaDataAnnotation(&a.ObjectMeta, v1alpha1.AnnotationKeepValues, "true")
	})
	h.waitFinalizer("example", true)
	// No namespace controller runs here: its contents stay until the test deletes them.
	h.must(h.Delete(t.Context(), &corev1.Namespace{Name: h.namespace}))
	h.must(h.Delete(t.Context(), a))
	h.waitDeleted("example")
	for _, name := range []string{"zaentrum-addon-example-values-a", "zaentrum-addon-example-generated"} {
		if h.getSecret(name).Labels[v1alpha1.LabelKeep] == "true" {
			t.Errorf("%s was kept in a terminating namespace", name)
		}
	}
}

// By the time the addon itself is deleted, the operator's Role may be gone.
func TestKeepValues_NamespaceDeletionRemovesFinalizer(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.create(h.exampleWithoutData(), v1alpha1.PhaseInstalling)
	h.pushChart("other", "1.0.0", configMap("other"))
	h.create(h.addon("other", "other", "1.0.0"), v1alpha1.PhaseReady)
	for _, name := range []string{"example", "other"} {
		h.change(name, func(a *v1alpha1.ZaentrumAddon) {
			metav1.SetMetaDataAnnotation(&a.ObjectMeta, v1alpha1.AnnotationKeepValues, "true")
		})
		h.waitFinalizer(name, true)
	}
	// No namespace controller runs here, so the addons remain.
	h.must(h.Delete(t.Context(), &corev1.Namespace{Name: h.namespace}))
	for _, name := range []string{"example", "other"} {
		h.waitFinalizer(name, false)
		if a := h.getAddon(name); a.DeletionTimestamp != nil || a.Annotations[v1alpha1.AnnotationKeepValues] != "true" {
			t.Errorf("%s: %v", name, a.ObjectMeta)
		}
	}
	// A restart does not restore the finalizer.
	h.stop()
	h.start()
	h.waitDriftCorrected("other")
	h.waitFinalizer("other", false)
}

func TestKeepValues_RecreatedNamespace(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.pushChart("tidy", "1.0.0", configMap("tidy"))
	keep := func() *v1alpha1.ZaentrumAddon {
		a := h.addon("tidy", "tidy", "1.0.0")
		a.Annotations = map[string]string{v1alpha1.AnnotationKeepValues: "true"}
		return a
	}
	first := h.create(keep(), v1alpha1.PhaseReady)
	h.waitFinalizer("tidy", true)
	// Simulate the namespace controller.
	ns := &corev1.Namespace{Name: h.namespace}
	h.must(h.Delete(t.Context(), ns))
	h.waitFinalizer("tidy", false)
	h.must(h.Delete(t.Context(), first))
	h.waitDeleted("tidy")
	h.collect(first.UID, &corev1.ConfigMap{Name: "tidy"}, &corev1.Service{Name: "tidy"})
	h.must(h.Get(t.Context(), client.ObjectKeyFromObject(ns), ns))
	ns.Spec.Finalizers = nil
	h.must(h.SubResource("finalize").Update(t.Context(), ns))
	wait.For(h, func() error {
		if err := h.Create(t.Context(), &corev1.Namespace{Name: h.namespace}); err != nil {
			return err
		}
		return nil
	})
	wait.For(h, func() error { // admission may still see the old namespace
		if err := h.Create(t.Context(), keep()); err != nil {
			return err
		}
		return nil
	})
	h.waitFinalizer("tidy", true)
}

func TestKeepValues_CoversReferencedSecrets(t *testing.T) {
	t.Parallel()
	for name, suspended := range map[string]bool{"as it runs": false, "while a change waits": true} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			h := newFixture(t)
			a := h.create(h.exampleWithKey(), v1alpha1.PhaseInstalling)
			h.secret("zaentrum-addon-example-db", "example", map[string]string{"database.url": canary})
			h.secret("zaentrum-addon-example-spare", "example", nil)
			h.deployWith("zaentrum-addon-example-db")
			h.stop()
			// Make the same changes as the API, while the operator is stopped.
			h.secret("zaentrum-addon-example-values-last", "example", map[string]string{"database.url": canary})
			h.change("example", func(a *v1alpha1.ZaentrumAddon) {
				a.Spec.ValuesFrom = []v1alpha1.ValuesSource{h.from("zaentrum-addon-example-values-last")}
				a.Spec.Suspend = suspended
				metav1.SetMetaDataAnnotation(&a.ObjectMeta, v1alpha1.AnnotationKeepValues, "true")
				a.Finalizers = append(a.Finalizers, v1alpha1.FinalizerValues)
			})
			h.must(h.Delete(t.Context(), a))
			h.start()
			h.waitDeleted("example")
			for name, want := range map[string]bool{"generated": true, "db": true, "values-last": true, "values-a": false, "spare": false} {
				s := &corev1.Secret{}
				h.must(client.IgnoreNotFound(h.Get(t.Context(), h.key("zaentrum-addon-example-"+name), s)))
				kept := s.Labels[v1alpha1.LabelKeep] == "true"
				if kept != want || (kept && (len(s.OwnerReferences) > 0 || s.Annotations[v1alpha1.AnnotationUnreferencedSince] != "")) {
					t.Errorf("%s: labels %v, annotations %v, owners %v", name, s.Labels, s.Annotations, s.OwnerReferences)
				}
			}
			h.advance(2*time.Hour, "example")
			h.wantSecret(true, "zaentrum-addon-example-db", "kept for two hours")
		})
	}
}

func (h *fixture) waitFinalizer(name string, want bool) {
	h.Helper()
	wait.For(h, func() error {
		a := h.getAddon(name)
		if controllerutil.ContainsFinalizer(a, v1alpha1.FinalizerValues) != want {
			return fmt.Errorf("finalizers: %v", a.Finalizers)
		}
		return nil
	})
}
