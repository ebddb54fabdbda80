package addon_test

import (
	"net/http"
	"strings"
	"sync/atomic"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/operator/addon/kept"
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
	if strings.Contains(strings.Join(p.Warnings, "\n"), "generated now") {
		t.Errorf("the warnings %q name a key that was kept", p.Warnings)
	}

	h.change("db", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Suspend = false })
	if deployed := h.waitPhase("db", v1alpha1.PhaseInstalling).Status.History[0]; deployed.ChartVersion != "0.9.0" || !deployed.HasValues(nil) {
		t.Errorf("the deployed revision is %+v, want only the spec", deployed)
	}
	if got := h.record("db").Revision; got.Version != "0.9.0" || got.Values != nil {
		t.Errorf("the record has %+v after the install, want the new revision", got)
	}
}

func (h *fixture) record(addon string) *kept.Record {
	h.Helper()
	record, err := kept.Find(h.Context(), h.Client, h.key(addon))
	h.must(err)
	if record == nil {
		h.Fatalf("%s has no record", addon)
	}
	return record
}

func recordObject(namespace, addon string) *corev1.ConfigMap {
	return &corev1.ConfigMap{Namespace: namespace, Name: v1alpha1.RecordName(addon)}
}

// refuseWrites answers the writes to a path as an admission policy or a quota would.
func (h *fixture) refuseWrites(path string) {
	h.api.hook(func(r *http.Request) *http.Response {
		if isWrite(r) && resourcePath(r) == path {
			return status(http.StatusForbidden, "Forbidden")
		}
		return nil
	})
}

func TestRecord_FailuresHalfway(t *testing.T) {
	t.Parallel()
	h := newFixture(t, withApps)
	h.installStateful()
	setRole := func(role, values string) {
		h.change("db", func(a *v1alpha1.ZaentrumAddon) {
			a.Spec.Route = &v1alpha1.Route{Mode: v1alpha1.RouteIsolated, Access: v1alpha1.AccessRoles, Roles: []string{role}}
			a.Spec.Values = rawValues(values)
		})
	}
	wantRecord := func(role, values string) {
		t.Helper()
		got := h.record("db")
		if got.Route.Roles[0] != role || string(got.Revision.Values.Raw) != values {
			t.Fatalf("the record has %v and %s, want %s and %s", got.Route.Roles, got.Revision.Values.Raw, role, values)
		}
	}

	t.Log("an installed addon works without a record, and gets one even while it is suspended")
	h.refuseWrites("configmaps")
	h.must(h.Delete(t.Context(), recordObject(h.namespace, "db")))
	setRole("staff", `{"claim":"old"}`)
	h.waitPhase("db", v1alpha1.PhaseInstalling)
	h.change("db", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Suspend = true })
	setRole("guests", `{"claim":"new"}`)
	h.waitPhase("db", v1alpha1.PhasePlanned)
	h.refuseWrites("configmaps/" + v1alpha1.RecordName("db"))
	h.waitFor("the record", func() bool { return h.exists(&corev1.ConfigMap{}, v1alpha1.RecordName("db")) })
	wantRecord("staff", `{"claim":"old"}`)

	t.Log("a revision that cannot be recorded is not applied")
	h.change("db", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Suspend = false })
	h.waitMessage("db", v1alpha1.PhaseFailed, "cannot record")
	if h.exists(&corev1.PersistentVolumeClaim{}, "db-new") {
		t.Fatal("the revision was applied")
	}

	t.Log("an incomplete apply records its revision, but not its access")
	h.refuseWrites("deployments/db")
	h.waitMessage("db", v1alpha1.PhaseFailed, "Deployment/db")
	wantRecord("staff", `{"claim":"new"}`)
	h.api.hook(nil)
	h.waitPhase("db", v1alpha1.PhaseInstalling)
	wantRecord("guests", `{"claim":"new"}`)

	t.Log("a record of a newer format is not overwritten")
	const newer = `{"formatVersion":2}`
	future := recordObject(h.namespace, "db")
	future.Labels = map[string]string{v1alpha1.LabelAddon: "db"}
	future.Data = map[string]string{"record.json": newer}
	h.must(h.Update(t.Context(), future))
	setRole("board", `{"claim":"new"}`)
	h.waitMessage("db", v1alpha1.PhaseFailed, "has format version 2")
	h.must(h.Get(t.Context(), h.key(future.Name), future))
	if got := future.Data["record.json"]; got != newer {
		t.Errorf("the record was replaced by %s", got)
	}
	h.must(h.Delete(t.Context(), future))
	h.waitPhase("db", v1alpha1.PhaseInstalling)
	wantRecord("board", `{"claim":"new"}`)

	h.must(h.Delete(t.Context(), h.getAddon("db")))
	h.waitDeleted("db")
	if h.exists(&corev1.ConfigMap{}, v1alpha1.RecordName("db")) {
		t.Error("the record outlives the data")
	}
}

// Deleting the data queues the addon again, possibly before the cache shows that the addon is gone.
func TestRecord_NotRecreatedFromStaleCache(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.installStateful()
	var rechecked atomic.Bool
	h.api.hook(func(r *http.Request) *http.Response {
		finalized := h.api.addonsFrozen.Load()
		if finalized && isWrite(r) && resourcePath(r) == "configmaps" {
			t.Error("the record was created again")
		}
		if resourcePath(r) != "zaentrumaddons/db" {
			return nil
		}
		if finalized {
			rechecked.Store(true)
		} else if isWrite(r) { // it removes the finalizer
			h.api.addonsFrozen.Store(true)
		}
		return nil
	})
	h.must(h.Delete(t.Context(), h.getAddon("db")))
	h.waitDeleted("db")
	h.waitFor("a reconcile of the stale addon", rechecked.Load)
}

func TestRecord_StatelessAddon(t *testing.T) {
	t.Parallel()
	h := newFixture(t, withApps)
	a := h.create(h.isolated("web"), v1alpha1.PhaseInstalling)
	h.must(h.Delete(t.Context(), a))
	h.waitDeleted("web")
	if requests := h.api.of("configmaps/" + v1alpha1.RecordName("web")); len(requests) > 0 {
		t.Errorf("an addon that leaves nothing caused the requests %v", requests)
	}

	t.Log("a record that cannot be read blocks a new addon")
	h.stop() // a reconcile of the deleted addon may still run, and would replace the record
	future := recordObject(h.namespace, "web")
	future.Labels = map[string]string{v1alpha1.LabelAddon: "web"}
	future.Data = map[string]string{"record.json": `{"formatVersion":2,"route":[]}`}
	h.must(h.Create(t.Context(), future))
	h.must(h.Create(t.Context(), h.isolated("web")))
	h.start()
	h.waitMessage("web", v1alpha1.PhaseFailed, "has format version 2")
}
