package addon_test

import (
	"errors"
	"fmt"
	"net/http"
	"strings"
	"sync"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	batchv1 "k8s.io/api/batch/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/test/tier"
	"zaentrum.io/zae/internal/test/wait"
)

// pushGeneratingChart pushes a chart that renders its generated inputs into a Secret.
func (h *fixture) pushGeneratingChart(name, version string, inputs ...string) {
	h.Helper()
	var properties, data []string
	for _, in := range inputs {
		properties = append(properties, fmt.Sprintf(`%q:{"type":"string","minLength":1,"writeOnly":true,"x-zaentrum-generate":"random-hex-32"}`, in))
		data = append(data, fmt.Sprintf("%s: {{ .Values.%s | quote }}", in, in))
	}
	h.pushChartWithSchema(name, version,
		`{"type":"object","required":["`+strings.Join(inputs, `","`)+`"],"properties":{"level":{"type":"integer"},`+strings.Join(properties, ",")+`}}`,
		"apiVersion: v1\nkind: Secret\nmetadata:\n  name: "+name+"-env\nstringData: {"+strings.Join(data, ", ")+"}\n")
}

// renderedData returns the data of the Secret from pushGeneratingChart.
func (h *fixture) renderedData(name string) map[string][]byte {
	h.Helper()
	return h.getSecret(name + "-env").Data
}

func (h *fixture) generated(name string) map[string][]byte {
	h.Helper()
	return h.getSecret(v1alpha1.GeneratedSecretName(name)).Data
}

func TestGenerated_DeploysFirstPlannedValue(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.pushGeneratingChart("gen", "1.0.0", "key")
	a := h.addon("gen", "gen", "1.0.0")
	a.Spec.Suspend = true
	h.create(a, v1alpha1.PhasePlanned)
	first := string(h.generated("gen")["key"])
	for i := range 3 {
		h.change("gen", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Values = rawValues(fmt.Sprintf(`{"level":%d}`, i)) })
		h.waitPhase("gen", v1alpha1.PhasePlanned)
	}
	h.stop()
	h.start()
	h.change("gen", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Suspend = false })
	h.waitPhase("gen", v1alpha1.PhaseReady)
	if got := string(h.renderedData("gen")["key"]); got != first || len(first) != 64 {
		t.Errorf("deployed %d characters, planned %d; equal: %t", len(got), len(first), got == first)
	}
}

func TestGenerated_UpgradeAddsOnlyNewValues(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.pushGeneratingChart("gen", "1.0.0", "key")
	h.pushGeneratingChart("gen", "2.0.0", "key", "second")
	h.create(h.addon("gen", "gen", "1.0.0"), v1alpha1.PhaseReady)
	first := string(h.renderedData("gen")["key"])
	h.change("gen", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Chart.Version = "2.0.0" })
	h.waitPhase("gen", v1alpha1.PhaseReady)
	got, kept := h.renderedData("gen"), h.generated("gen")
	if string(got["key"]) != first || len(got["second"]) != 64 || string(got["second"]) != string(kept["second"]) || string(got["second"]) == first {
		t.Error("want the existing value unchanged and a distinct new one")
	}
	h.change("gen", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Chart.Version = "1.0.0" })
	h.waitPhase("gen", v1alpha1.PhaseReady)
	h.change("gen", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Chart.Version = "2.0.0" })
	h.waitPhase("gen", v1alpha1.PhaseReady)
	if again := h.renderedData("gen"); string(again["second"]) != string(got["second"]) || string(again["key"]) != first {
		t.Error("a value was regenerated after a downgrade and upgrade")
	}
}

// Both operators run without leader election.
func TestGenerated_ConcurrentOperatorsAgree(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	stop := h.startOperator(t.TempDir())
	defer stop()
	addons := tier.Pick(3, 8)
	for i := range addons {
		name := fmt.Sprintf("gen%d", i)
		h.pushGeneratingChart(name, "1.0.0", "key")
		h.pushGeneratingChart(name, "2.0.0", "key", "second", "third")
		h.must(h.Create(t.Context(), h.addon(name, name, "1.0.0")))
	}
	first := map[string]string{}
	for i := range addons {
		name := fmt.Sprintf("gen%d", i)
		h.waitPhase(name, v1alpha1.PhaseReady)
		first[name] = string(h.generated(name)["key"])
		h.change(name, func(a *v1alpha1.ZaentrumAddon) { a.Spec.Chart.Version = "2.0.0" })
	}
	for i := range addons {
		name := fmt.Sprintf("gen%d", i)
		wait.For(h, func() error {
			if a := h.getAddon(name); a.Status.LastAppliedChart.Version != "2.0.0" || a.Status.Phase != v1alpha1.PhaseReady {
				return fmt.Errorf("%s: %s: %s", name, a.Status.Phase, a.Status.Message)
			}
			runs, kept := h.renderedData(name), h.generated(name)
			for _, path := range []string{"key", "second", "third"} {
				if string(runs[path]) != string(kept[path]) {
					return fmt.Errorf("%s: the deployed %s differs from the stored value", name, path)
				}
			}
			return nil
		})
		if string(h.generated(name)["key"]) != first[name] {
			t.Errorf("%s: the first value was replaced", name)
		}
	}
}

func TestGenerated_WaitsForPreviousSecret(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.pushGeneratingChart("gen", "1.0.0", "key")
	planned := h.addon("gen", "gen", "1.0.0")
	planned.Spec.Suspend = true // it has no finalizer, so it owns the Secret
	first := h.create(planned, v1alpha1.PhasePlanned)
	former := h.getSecret(v1alpha1.GeneratedSecretName("gen"))
	h.must(h.Delete(t.Context(), first))
	h.waitDeleted("gen")
	h.must(h.Create(t.Context(), h.addon("gen", "gen", "1.0.0"))) // the old Secret is not garbage collected yet
	h.waitMessage("gen", "", "waiting for Secret zaentrum-addon-gen-generated")
	if now := h.getSecret(former.Name); now.UID != former.UID || string(now.Data["key"]) != string(former.Data["key"]) {
		t.Error("the former Secret was replaced")
	}
	h.collect(first.UID, former)
	h.waitPhase("gen", v1alpha1.PhaseReady)
	if got := h.generated("gen"); string(got["key"]) == string(former.Data["key"]) || string(h.renderedData("gen")["key"]) != string(got["key"]) {
		t.Error("the new addon did not get a new value")
	}
}

// The addon is recreated as soon as its finalizer is removed.
func TestGenerated_ReusesKeptValues(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.pushGeneratingChart("gen", "1.0.0", "key")
	h.pushGeneratingChart("gen", "2.0.0", "key", "second")
	a := h.create(h.addon("gen", "gen", "1.0.0"), v1alpha1.PhaseReady)
	first := string(h.renderedData("gen")["key"])
	h.change("gen", func(a *v1alpha1.ZaentrumAddon) {
		metav1.SetMetaDataAnnotation(&a.ObjectMeta, v1alpha1.AnnotationKeepValues, "true")
	})
	h.waitFinalizer("gen", true)
	h.must(h.Delete(t.Context(), a))
	wait.For(h, func() error {
		err := h.Create(t.Context(), h.addon("gen", "gen", "2.0.0"))
		if err != nil {
			return err
		}
		return nil
	})
	h.collect(a.UID, &corev1.Secret{Name: "gen-env"}, &corev1.Service{Name: "gen"})
	h.waitPhase("gen", v1alpha1.PhaseReady)
	if got := h.renderedData("gen"); string(got["key"]) != first || len(got["second"]) != 64 {
		t.Errorf("the kept value is used: %t, and the new one was made: %t", string(got["key"]) == first, len(got["second"]) == 64)
	}
	if s := h.getSecret(v1alpha1.GeneratedSecretName("gen")); s.Labels[v1alpha1.LabelKeep] != "true" || len(s.OwnerReferences) > 0 {
		t.Errorf("labels %v, owners %v", s.Labels, s.OwnerReferences)
	}
}

func TestGenerated_SurvivesLostResponse(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.pushGeneratingChart("gen", "1.0.0", "key")
	h.pushGeneratingChart("gen", "2.0.0", "key", "second")
	lost := map[string]int{} // once each: creating the Secret, and extending it
	h.api.lose(func(r *http.Request) bool {
		path := resourcePath(r)
		if !isWrite(r) || (path != "secrets" && path != "secrets/"+v1alpha1.GeneratedSecretName("gen")) {
			return false
		}
		lost[r.Method]++
		return lost[r.Method] == 1
	})
	h.must(h.Create(t.Context(), h.addon("gen", "gen", "1.0.0")))
	h.waitPhase("gen", v1alpha1.PhaseReady)
	first := string(h.renderedData("gen")["key"])
	h.change("gen", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Chart.Version = "2.0.0" })
	h.waitPhase("gen", v1alpha1.PhaseReady)
	if got, kept := h.renderedData("gen"), h.generated("gen"); string(got["key"]) != first || string(kept["key"]) != first || string(got["second"]) != string(kept["second"]) {
		t.Error("a value was generated twice")
	}
	h.api.lose(nil)
	if lost[http.MethodPost] == 0 || lost[http.MethodPatch] == 0 {
		t.Errorf("these answers were lost: %v", lost)
	}
}

// The addon is deleted mid-reconcile, while it is still cached.
func TestGenerated_NothingCreatedForDeletedAddon(t *testing.T) {
	t.Parallel()
	job := "apiVersion: batch/v1\nkind: Job\nmetadata: {name: gone-job}\nspec:\n  template:\n    spec:\n" +
		"      restartPolicy: Never\n      containers: [{name: c, image: \"x:1\"}]\n"
	for path, made := range map[string]client.Object{
		"zaentrumaddons/gone": &corev1.Secret{Name: v1alpha1.GeneratedSecretName("gone")},
		"jobs/gone-job":       &batchv1.Job{Name: "gone-job"},
	} {
		t.Run(path, func(t *testing.T) {
			t.Parallel()
			h := newFixture(t)
			h.pushChartWithSchema("gone", "1.0.0", `{"type":"object","required":["key"],"properties":{"key":{"type":"string","writeOnly":true,"x-zaentrum-generate":"random-hex-32"}}}`, job)
			var once sync.Once
			h.api.hook(func(r *http.Request) *http.Response {
				if resourcePath(r) == path { // a request that precedes the write
					once.Do(func() {
						if err := h.Delete(r.Context(), h.addon("gone", "", "")); err != nil {
							t.Error(err)
						}
					})
				}
				return nil
			})
			h.must(h.Create(t.Context(), h.addon("gone", "gone", "1.0.0")))
			h.waitDeleted("gone")
			h.pushChart("witness", "1.0.0", configMap("witness"))
			h.create(h.addon("witness", "witness", "1.0.0"), v1alpha1.PhaseReady)
			h.stop()
			if h.exists(made, made.GetName()) {
				t.Error("the object was created for a deleted addon")
			}
		})
	}
}

func TestGenerated_StableAcrossUpgradeAndRestart(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	h := newFixture(t)
	h.create(h.example(), v1alpha1.PhaseInstalling)
	made := &corev1.Secret{}
	h.must(h.Get(t.Context(), h.key("zaentrum-addon-example-generated"), made))
	key := string(made.Data["config.key"])
	// The addon has a PVC, so garbage collection must not delete its key.
	if len(key) != 44 || made.Labels[v1alpha1.LabelAddon] != "example" || len(made.OwnerReferences) != 0 {
		t.Errorf("%d characters, labels %v, owners %v", len(key), made.Labels, made.OwnerReferences)
	}
	same := func(when string) {
		t.Helper()
		again := &corev1.Secret{}
		h.must(h.Get(t.Context(), h.key("zaentrum-addon-example-generated"), again))
		if string(again.Data["config.key"]) != key {
			t.Errorf("%s the value was regenerated", when)
		}
		rendered := &corev1.Secret{}
		h.must(h.Get(t.Context(), h.key("example-env"), rendered))
		if string(rendered.Data["config-key"]) != key {
			t.Errorf("%s the chart has another value", when)
		}
	}
	same("at first")
	h.change("example", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Chart.Version = "1.3.0" })
	wait.For(h, func() error {
		if !h.exists(&corev1.ConfigMap{}, "example-features") {
			return errors.New("the upgrade was not applied")
		}
		return nil
	})
	same("after an upgrade")
	h.stop()
	h.start()
	h.change("example", func(a *v1alpha1.ZaentrumAddon) {
		a.Spec.Values = &runtime.RawExtension{Raw: []byte(`{"worker":{"replicas":3}}`)}
	})
	wait.For(h, func() error {
		d := &appsv1.Deployment{}
		h.must(h.Get(t.Context(), h.key("example-worker"), d))
		if *d.Spec.Replicas != 3 {
			return errors.New("the values were not applied")
		}
		return nil
	})
	same("after a restart")
}

func TestGenerated_RefusesUnlabeledSecret(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.secret("zaentrum-addon-example-generated", "", map[string]string{"config.key": "x"})
	h.must(h.Create(t.Context(), h.example()))
	if a := h.waitPhase("example", v1alpha1.PhaseFailed); !strings.Contains(a.Status.Message, "zaentrum-addon-example-generated") {
		t.Errorf("message: %s", a.Status.Message)
	}
}

func TestGenerated_ReportsStoreFailure(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	quota := &corev1.ResourceQuota{Namespace: h.namespace, Name: "no-more"}
	quota.Spec.Hard = corev1.ResourceList{"count/secrets": resource.MustParse("1")}
	quota.Status.Hard = quota.Spec.Hard
	a := h.example()
	h.must(h.Create(h.Context(), quota))
	quota.Status = corev1.ResourceQuotaStatus{Hard: quota.Spec.Hard, Used: corev1.ResourceList{"count/secrets": resource.MustParse("1")}}
	h.must(h.Status().Update(h.Context(), quota))
	h.waitQuotaEnforced(&corev1.Secret{Namespace: h.namespace, GenerateName: "probe-"})
	h.must(h.Create(h.Context(), a))
	h.waitMessage("example", v1alpha1.PhaseFailed, "generated values: cannot write Secret zaentrum-addon-example-generated: Forbidden; it exceeds ResourceQuota no-more")
	h.must(h.Delete(h.Context(), quota))
	h.waitMessage("example", v1alpha1.PhaseInstalling, "")
}
