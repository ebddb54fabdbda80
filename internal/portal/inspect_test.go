package portal_test

import (
	"encoding/json"
	"errors"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	eventsv1 "k8s.io/api/events/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
)

func TestResource_Export(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	path := chartPath("example") + "/resource"
	b.expectProblem(b.do(http.MethodGet, path, nil), http.StatusNotFound, "not-found")
	b.createAddon("example", v1alpha1.ZaentrumAddonSpec{
		Chart: v1alpha1.ChartSource{Ref: exampleRef, Version: "1.2.0"}, Suspend: true, Values: &runtime.RawExtension{Raw: []byte(`{"size":9007199254740993}`)},
		ValuesFrom: []v1alpha1.ValuesSource{
			{Kind: v1alpha1.ValuesFromConfigMap, Name: "zaentrum-addon-example-base", Optional: true},
			{Kind: v1alpha1.ValuesFromSecret, Name: "zaentrum-addon-example-values", ValuesKey: "database.url", TargetPath: "database.url"},
		},
	})
	got := b.do(http.MethodGet, path, nil)
	want := `{"apiVersion":"zaentrum.io/v1alpha1","kind":"ZaentrumAddon","metadata":{"name":"example","namespace":"` + b.namespace + `"},` +
		`"spec":{"chart":{"ref":"` + exampleRef + `","version":"1.2.0"},"values":{"size":9007199254740993},"valuesFrom":[` +
		`{"kind":"ConfigMap","name":"zaentrum-addon-example-base","optional":true},` +
		`{"kind":"Secret","name":"zaentrum-addon-example-values","valuesKey":"database.url","targetPath":"database.url"}],"suspend":true}}`
	if diff := cmp.Diff(want, strings.TrimSpace(string(got.body))); diff != "" {
		t.Error(diff)
	}
}

func TestHistory_NewestFirst(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	path := chartPath("example") + "/history"
	b.expectProblem(b.do(http.MethodGet, path, nil), http.StatusNotFound, "not-found")
	b.createAddon("example", v1alpha1.ZaentrumAddonSpec{Chart: v1alpha1.ChartSource{Ref: exampleRef, Version: "1.2.0"}})
	var got apitype.History
	b.expect(http.MethodGet, path, nil, http.StatusOK, &got)
	if diff := cmp.Diff(apitype.History{Name: "example", Installs: []apitype.Install{}}, got); diff != "" {
		t.Error(diff)
	}
	at := metav1.NewTime(time.Date(2031, 5, 4, 12, 0, 0, 0, time.UTC))
	b.setStatus("example", func(a *v1alpha1.ZaentrumAddon) {
		running(a)
		a.Status.History = []v1alpha1.Installation{
			{Chart: v1alpha1.AppliedChart{Ref: exampleRef, Version: "1.3.0"}, ValuesLeftOut: true, InstalledAt: at, Generation: 3},
			{
				Chart: v1alpha1.AppliedChart{Ref: exampleRef, Version: "1.2.0", Digest: "sha256:a"}, InstalledAt: at, Ready: true,
				AppVersion: "6.0", AppImage: "ghcr.io/example/example:v7",
				Values:     &runtime.RawExtension{Raw: []byte(`{"worker":{"replicas":2}}`)},
				ValuesFrom: []v1alpha1.ValuesSource{{Kind: v1alpha1.ValuesFromSecret, Name: "zaentrum-addon-example-values-a", ValuesKey: "url", TargetPath: "database.url"}},
			},
		}
	})
	b.expect(http.MethodGet, path, nil, http.StatusOK, &got)
	text, err := json.Marshal(got.Installs)
	b.must(err)
	want := `[{"revision":2,"chart":{"ref":"` + exampleRef + `","version":"1.3.0"},"values":{},"valuesLeftOut":true,"secretRefs":{},"installedAt":"2031-05-04T12:00:00Z","ready":false,` +
		`"changes":["version 1.2.0 to 1.3.0","values: not recorded","secrets: database.url"]},` +
		`{"revision":1,"chart":{"ref":"` + exampleRef + `","version":"1.2.0","digest":"sha256:a"},"values":{"worker":{"replicas":2}},` +
		`"secretRefs":{"database.url":{"name":"zaentrum-addon-example-values-a","key":"url"}},"installedAt":"2031-05-04T12:00:00Z","ready":true,"appVersion":"v7",` +
		`"valuesFrom":[{"kind":"Secret","name":"zaentrum-addon-example-values-a","valuesKey":"url","targetPath":"database.url"}]}]`
	if diff := cmp.Diff(want, string(text)); diff != "" {
		t.Error(diff)
	}
}

// event creates a Kubernetes event for an addon.
func (b *fixture) event(name, reason, controller string, about *v1alpha1.ZaentrumAddon, at time.Time) {
	b.t.Helper()
	b.must(b.cluster.Create(b.t.Context(), &eventsv1.Event{
		Namespace: b.namespace, Name: name, EventTime: metav1.NewMicroTime(at), Type: corev1.EventTypeNormal,
		ReportingController: controller, ReportingInstance: "one", Action: "Reconcile", Reason: reason, Note: "note of " + name,
		Regarding: corev1.ObjectReference{APIVersion: v1alpha1.GroupVersion.String(), Kind: v1alpha1.KindZaentrumAddon, Namespace: b.namespace, Name: about.Name, UID: about.UID},
	}))
}

func TestEventLog_FiltersByOperatorAndUID(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	path := chartPath("example") + "/event-log"
	b.expectProblem(b.do(http.MethodGet, path, nil), http.StatusNotFound, "not-found")
	spec := v1alpha1.ZaentrumAddonSpec{Chart: v1alpha1.ChartSource{Ref: exampleRef, Version: "1.2.0"}}
	mine, other := b.createAddon("example", spec), b.createAddon("other", spec)
	before := mine.DeepCopy()
	before.UID = "of-an-addon-before"
	at := time.Date(2031, 5, 4, 12, 0, 0, 0, time.UTC)
	b.event("late", "Ready", "zae-operator", mine, at.Add(time.Minute))
	b.event("early", "Installing", "zae-operator", mine, at)
	b.event("forged", "Ready", "other", mine, at)
	b.event("others", "Ready", "zae-operator", other, at)
	b.event("former", "Ready", "zae-operator", before, at)
	var got apitype.EventLog
	b.expect(http.MethodGet, path, nil, http.StatusOK, &got)
	want := []apitype.LoggedEvent{
		{At: metav1.NewTime(at), Count: 1, Type: "Normal", Reason: "Installing", Note: "note of early"},
		{At: metav1.NewTime(at.Add(time.Minute)), Count: 1, Type: "Normal", Reason: "Ready", Note: "note of late"},
	}
	if diff := cmp.Diff(want, got.Events, cmp.Comparer(func(a, b metav1.Time) bool { return a.Equal(&b) })); diff != "" {
		t.Error(diff)
	}

	// Missing permission to list events affects only this endpoint.
	var rules []rbacv1.PolicyRule
	for _, r := range shippedRole(t) {
		if r.Resources[0] != "events" {
			rules = append(rules, r)
		}
	}
	b.setRole(rules)
	b.eventually("the missing permission is reported", func() error {
		return b.bodyContains(path, "portal-api's Role does not allow it to list events")
	})
	b.expect(http.MethodGet, chartPath("example"), nil, http.StatusOK, &apitype.AddonChart{})
}

func (b *fixture) bodyContains(path, text string) error {
	if r := b.do(http.MethodGet, path, nil); !strings.Contains(string(r.body), text) {
		return errors.New(r.String())
	}
	return nil
}

func (b *fixture) checks() map[string]apitype.PartCheck {
	b.t.Helper()
	var got apitype.Checks
	b.expect(http.MethodGet, apitype.PathCheck, nil, http.StatusOK, &got)
	out := map[string]apitype.PartCheck{}
	for _, c := range got.Checks {
		out[strings.TrimSpace(c.Name+" "+c.About)] = c
	}
	return out
}

func (b *fixture) wantCheck(name string, state apitype.CheckState, note string) {
	b.t.Helper()
	if c := b.checks()[name]; c.State != state || !strings.Contains(c.Note, note) {
		b.t.Errorf("%s: %+v, want %s: %s", name, c, state, note)
	}
}

func TestCheck_ReportsComponents(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	b.expectRejected(http.MethodGet, apitype.PathCheck, nil, http.StatusForbidden, "forbidden", bearer(b.viewer()))
	b.expectProblem(b.do(http.MethodGet, apitype.PathCheck+"?x=1", nil), http.StatusBadRequest, "malformed")
	b.wantCheck("charts", apitype.CheckOK, "in namespace "+b.namespace)
	b.wantCheck("operator", apitype.CheckUnknown, "Lease zae-operator not found")
	b.wantCheck("registry", apitype.CheckUnknown, "no charts have been pulled from a registry yet")

	// The operator check follows its Lease.
	lease := &coordinationv1.Lease{
		Namespace: b.namespace, Name: "zae-operator",
		Spec: coordinationv1.LeaseSpec{
			HolderIdentity: new("one"), LeaseDurationSeconds: new(int32(90)), RenewTime: new(metav1.NewMicroTime(time.Now().Add(-5 * time.Second))),
		},
	}
	b.must(b.cluster.Create(t.Context(), lease))
	b.wantCheck("operator", apitype.CheckOK, "renewing Lease")
	lease.Spec.RenewTime = new(metav1.NewMicroTime(time.Now().Add(-2 * time.Minute)))
	b.must(b.cluster.Update(t.Context(), lease))
	b.createAddon("waiting", v1alpha1.ZaentrumAddonSpec{Chart: v1alpha1.ChartSource{Ref: exampleRef, Version: "1.2.0"}})
	b.wantCheck("operator", apitype.CheckFailed, "was last renewed 2m")
	b.wantCheck("operator", apitype.CheckFailed, "; not planned yet: waiting")
	lease.Spec.HolderIdentity = new("")
	b.must(b.cluster.Update(t.Context(), lease))
	b.wantCheck("operator", apitype.CheckFailed, "has no holder")

	// Registry checks follow the addons' status.
	spec := v1alpha1.ZaentrumAddonSpec{Chart: v1alpha1.ChartSource{Ref: "oci://good.example/charts/one", Version: "1.2.0"}}
	b.createAddon("one", spec)
	b.setStatus("one", planned)
	b.wantCheck("registry good.example", apitype.CheckOK, "for one")
	spec.Chart.Ref = "oci://bad.example:5000/charts/two"
	b.createAddon("two", spec)
	b.setStatus("two", func(a *v1alpha1.ZaentrumAddon) {
		a.Status.Phase, a.Status.ObservedGeneration = v1alpha1.PhaseFailed, a.Generation
		a.Status.Conditions = []metav1.Condition{{
			Type: v1alpha1.ConditionPlanned, Status: metav1.ConditionFalse, Reason: v1alpha1.ReasonRegistry, LastTransitionTime: metav1.Now(),
		}}
	})
	b.wantCheck("registry bad.example:5000", apitype.CheckFailed, "for two")
	b.setStatus("one", func(a *v1alpha1.ZaentrumAddon) { running(a); a.Status.Plan.Chart.Stale = true })
	b.wantCheck("registry good.example", apitype.CheckFailed, "for one")

	// Without permission to read the Lease, only the operator check is unknown.
	var rules []rbacv1.PolicyRule
	for _, r := range shippedRole(t) {
		if len(r.ResourceNames) == 0 || r.ResourceNames[0] != "zae-operator" {
			rules = append(rules, r)
		}
	}
	b.setRole(rules)
	b.eventually("the missing permission is reported", func() error { return b.bodyContains(apitype.PathCheck, "does not allow it to get Lease zae-operator") })
	b.wantCheck("operator", apitype.CheckUnknown, "does not allow it to get Lease")
}
