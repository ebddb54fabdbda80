package addon_test

import (
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
)

func TestKeptRevision_ResourceInheritsNothing(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.installStateful()
	h.pushChartWithSchema("db", "0.9.0", generatedKeySchema, statefulTemplate)
	large := `{"motd":"` + strings.Repeat("x", 20<<10) + `"}` // too large for the history
	h.setDBValues(large)
	h.waitFor("the second revision", func() bool { return len(h.getAddon("db").Status.History) == 2 })
	h.change("db", func(a *v1alpha1.ZaentrumAddon) {
		metav1.SetMetaDataAnnotation(&a.ObjectMeta, v1alpha1.AnnotationKeepData, "true")
	})
	removed := h.getAddon("db")
	h.must(h.Delete(t.Context(), removed))
	h.waitDeleted("db")
	db := metav1.ObjectMeta{Name: "db"}
	old := metav1.ObjectMeta{Name: "db-old"}
	h.collect(removed.UID, &appsv1.Deployment{ObjectMeta: db}, &corev1.Service{ObjectMeta: db}, &corev1.Service{ObjectMeta: old}, &corev1.ConfigMap{ObjectMeta: old})

	a := h.addon("db", "db", "0.9.0")
	a.Spec.Suspend = true
	p := h.create(a, v1alpha1.PhasePlanned).Status.Plan
	if p.Kept == nil || p.Kept.Version != "1.0.0" || p.Kept.Values == nil || string(p.Kept.Values.Raw) != large {
		t.Fatalf("the kept revision is %+v", p.Kept)
	}
	for _, want := range []string{"the chart is downgraded from 1.0.0 to 0.9.0", "not set now: motd"} {
		if !strings.Contains(strings.Join(p.Warnings, "\n"), want) {
			t.Errorf("the warnings %q lack %q", p.Warnings, want)
		}
	}

	h.change("db", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Suspend = false })
	if deployed := h.waitPhase("db", v1alpha1.PhaseInstalling).Status.History[0]; deployed.ChartVersion != "0.9.0" || !deployed.HasValues(nil) {
		t.Errorf("the deployed revision is %+v, want only the spec", deployed)
	}
	const annotation = "zaentrum.io/kept-revision"
	if h.claim("db-old").Annotations[annotation]+h.getSecret(generatedOfDB).Annotations[annotation] != "" {
		t.Error("the outdated record remains after the install")
	}
}
