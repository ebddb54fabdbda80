package portal_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/values"
)

// readStoredValues gives an addon one revision whose values are in a ConfigMap, and reads them through the API.
func (b *fixture) readStoredValues(name string) {
	b.t.Helper()
	raw := []byte(`{"stored":true}`)
	stored := &corev1.ConfigMap{
		Namespace: b.addon(name).Namespace, Name: v1alpha1.ValuesObjectPrefix(name) + "revision-0",
		BinaryData: map[string][]byte{v1alpha1.RevisionValuesKey: values.Compress(raw)[0]},
	}
	b.must(b.cluster.Create(b.t.Context(), stored))
	b.setStatus(name, func(a *v1alpha1.ZaentrumAddon) {
		a.Status.History = []v1alpha1.Installation{{
			Chart: v1alpha1.AppliedChart(a.Spec.Chart), InstalledAt: metav1.Now(), ValuesLeftOut: true,
			ValuesDigest: v1alpha1.ValuesDigest(&runtime.RawExtension{Raw: raw}), ValuesConfigMaps: []string{stored.Name},
		}}
	})
	var history apitype.History
	b.expect(http.MethodGet, chartPath(name)+"/history", nil, http.StatusOK, &history)
	if got := history.Installs[0]; got.ValuesLeftOut || got.Values["stored"] != true {
		b.t.Errorf("the history has %+v, want the stored values", got)
	}
}

func TestPatch_RejectsInvalidRestore(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	b.installExample()
	for _, body := range []string{
		`{"valuesRevision":1,"values":{}}`,
		`{"valuesRevision":7}`,
		`{"valuesFrom":[{"kind":"Secret","name":"platform-credentials"}]}`,
		`{"valuesFrom":[{"kind":"Pod","name":"zaentrum-addon-example-values"}]}`,
	} {
		b.expectRejected(http.MethodPatch, chartPath("example"), body, 400, "invalid")
	}
}

// installAtomically upgrades the example to 1.3.0 with an atomic install.
func (b *fixture) installAtomically() {
	b.t.Helper()
	b.patchExample(`{"version":"1.3.0","values":{"replicas":3}}`)
	b.setStatus("example", planned)
	b.expect(http.MethodPost, chartPath("example")+"/install", `{"atomic":{"timeoutSeconds":10}}`, http.StatusAccepted, &apitype.WriteAnswer{})
}

func TestAtomic_RejectsWhatItCannotUndo(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	b.installExample()
	reject := func(action, body, want string) {
		t.Helper()
		if p := b.expectRejected(http.MethodPost, chartPath("example")+"/"+action, body, 400, "invalid"); !strings.Contains(p.Detail, want) {
			t.Errorf("%s %s: got %q, want %q", action, body, p.Detail, want)
		}
	}
	reject("install", `{"atomic":{}}`, "no pending plan")
	reject("suspend", `{"atomic":{}}`, "only to an install")
	b.patchExample(`{"version":"1.3.0","values":{}}`)
	b.setStatus("example", func(a *v1alpha1.ZaentrumAddon) {
		planned(a)
		a.Status.History[0].Values, a.Status.History[0].ValuesLeftOut = nil, true
	})
	reject("install", `{"atomic":{"timeoutSeconds":-1}}`, "timeoutSeconds")
	reject("install", `{"atomic":{}}`, "were not recorded")
}

func TestAtomic_EndsWithAnotherChange(t *testing.T) {
	t.Parallel()
	for name, test := range map[string]struct {
		change  func(*fixture)
		pending bool
	}{
		"suspension":     {change: func(b *fixture) { b.postExample("suspend") }},
		"other values":   {change: func(b *fixture) { b.patchExample(`{"values":{"replicas":4}}`) }},
		"unchanged spec": {change: func(b *fixture) { b.patchExample(`{"values":{"replicas":3}}`) }, pending: true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			b := newFixture(t)
			b.installExample()
			b.installAtomically()
			if got := b.getExample().Atomic; got == nil || got.State != v1alpha1.AtomicPending || got.Revision != 1 {
				t.Fatalf("the request is %+v, want a pending one for revision 1", got)
			}
			test.change(b)
			if got := b.addon("example").AtomicPending(); got != test.pending {
				t.Errorf("pending = %t, want %t", got, test.pending)
			}
		})
	}
}

func TestAtomic_RecordsExistingClaims(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	b.installExample()
	b.setStatus("example", func(a *v1alpha1.ZaentrumAddon) { a.Status.VolumeClaims = []string{"example-data"} })
	b.installAtomically()
	if got := b.addon("example").AtomicRequest().VolumeClaims; len(got) != 1 || got[0] != "example-data" {
		t.Errorf("the request protects the PVCs %q", got)
	}
}

func TestAtomic_WaitsWhileAServiceHasStoppedTheAddon(t *testing.T) {
	t.Parallel()
	b := newFixture(t)
	b.installExample()
	b.installAtomically()
	b.setStatus("example", func(a *v1alpha1.ZaentrumAddon) {
		a.Status.Conditions = []metav1.Condition{{
			Type: v1alpha1.ConditionReady, Status: metav1.ConditionFalse, Reason: v1alpha1.ReasonStopped, LastTransitionTime: metav1.Now(),
		}}
	})
	b.run()
	for _, elapsed := range []time.Duration{0, 10 * time.Minute} {
		b.skew.Store(int64(elapsed))
		b.eventually("the deadline is postponed", func() error {
			if request := b.addon("example").AtomicRequest(); request.State != v1alpha1.AtomicPending || time.Until(request.Deadline.Time) < elapsed+time.Minute {
				return fmt.Errorf("the request is %+v", request)
			}
			return nil
		})
	}
}
