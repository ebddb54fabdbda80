package addon_test

import (
	"bytes"
	"compress/gzip"
	"encoding/base64"
	"fmt"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"zaentrum.io/zae/api/v1alpha1"
)

// createReleaseRecord stores a Helm release that has one hook.
func (h *fixture) createReleaseRecord(release, kind, hook string) {
	h.Helper()
	var zipped bytes.Buffer
	w := gzip.NewWriter(&zipped)
	_, err := fmt.Fprintf(w, `{"name":%q,"hooks":[{"kind":%q,"name":%q}]}`, release, kind, hook)
	h.must(err)
	h.must(w.Close())
	h.must(h.Create(h.Context(), &corev1.Secret{
		Namespace: h.namespace, Name: "sh.helm.release.v1." + release + ".v1", Labels: map[string]string{"owner": "helm", "name": release},
		StringData: map[string]string{"release": base64.StdEncoding.EncodeToString(zipped.Bytes())},
	}))
}

func TestAdopt_OnlyHooksThatTheReleaseRecords(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.pushChart("hooked", "1.0.0", "apiVersion: v1\nkind: Secret\nmetadata:\n  name: hooked\n  annotations: {helm.sh/hook: pre-install}\nstringData: {user: app}\n")
	hook := &corev1.Secret{
		Namespace: h.namespace, Name: "hooked", Annotations: map[string]string{"helm.sh/hook": "pre-install"},
		StringData: map[string]string{"user": "app"},
	}
	h.must(h.Create(t.Context(), hook))
	h.createReleaseRecord("other", "Secret", "hooked")
	a := h.addon("hooked", "hooked", "1.0.0")
	a.Annotations, a.Spec.Suspend = map[string]string{v1alpha1.AnnotationAdopt: "helm:hooked"}, true
	if got := fmt.Sprint(h.create(a, v1alpha1.PhasePlanFailed).Status.Plan.Violations); !strings.Contains(got, "it is a Helm hook, but no record of release hooked lists it") {
		t.Fatalf("violations: %s", got)
	}

	h.createReleaseRecord("hooked", "Secret", "hooked")
	h.change("hooked", func(a *v1alpha1.ZaentrumAddon) { a.Annotations[v1alpha1.AnnotationReplan] = "again" })
	h.waitFor("the requested plan", func() bool { return h.getAddon("hooked").Status.Plan.Replan == "again" })
	if got := fmt.Sprint(h.waitPhase("hooked", v1alpha1.PhasePlanned).Status.Plan.Changes.Adopted); got != "[Secret/hooked]" {
		t.Errorf("the plan adopts %s", got)
	}
	h.change("hooked", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Suspend = false })
	h.waitPhase("hooked", v1alpha1.PhaseReady)
	adopted := &corev1.Secret{}
	h.must(h.Get(t.Context(), h.key("hooked"), adopted))
	if adopted.UID != hook.UID || !metav1.IsControlledBy(adopted, a) {
		t.Errorf("the hook has UID %s and owners %v, want UID %s and the addon", adopted.UID, adopted.OwnerReferences, hook.UID)
	}
}
