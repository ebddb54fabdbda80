package addon_test

import (
	"fmt"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/plan"
	"zaentrum.io/zae/internal/test/wait"
)

const randomSecret = `{{ $key := .Values.own | default (randAlphaNum 32) }}
apiVersion: v1
kind: Secret
metadata: {name: notes}
stringData:
  KEY: {{ quote $key }}
  URL: db://app:{{ $key }}@{{ .Chart.Version }}
`

func TestRandomFields_AreKept(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.pushChart("notes", "1.0.0", randomSecret)
	h.pushChart("notes", "1.1.0", "# moved\n"+randomSecret)
	a := h.create(h.addon("notes", "notes", "1.0.0"), v1alpha1.PhaseReady)
	key := string(h.getSecret("notes").Data["KEY"])
	if status := fmt.Sprintf("%+v", a.Status.Plan); len(key) != 32 || strings.Contains(status, key) || strings.Contains(status, "differs") {
		t.Fatalf("the key is %q, and the plan %s", key, status)
	}
	want := func(when, key, host string) {
		t.Helper()
		wait.For(h, func() error {
			data := h.getSecret("notes").Data
			if string(data["KEY"]) != key || string(data["URL"]) != "db://app:"+key+"@"+host {
				return fmt.Errorf("%s: got %s, want the key %s and the host %s", when, data, key, host)
			}
			return nil
		})
	}

	// An earlier release stored no record.
	generated := v1alpha1.GeneratedSecretName("notes")
	h.stop()
	h.must(h.Delete(t.Context(), h.getSecret(generated)))
	h.start()
	h.waitFor("the record", func() bool { return h.exists(&corev1.Secret{}, generated) })
	h.waitReconciled("notes")
	want("without a record", key, "1.0.0")

	// A restore on a new cluster has only the record.
	h.stop()
	h.must(h.Delete(t.Context(), h.getSecret("notes")))
	h.start()
	h.waitFor("the Secret", func() bool { return h.exists(&corev1.Secret{}, "notes") })
	want("with only the record", key, "1.0.0")

	h.change("notes", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Chart.Version = "1.1.0" })
	want("after an upgrade", key, "1.1.0")
	h.change("notes", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Values = rawValues(`{"own":"mine"}`) })
	want("with the chart's own value", "mine", "1.1.0")
	h.change("notes", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Values = nil })
	want("without it again", key, "1.1.0")

	for version, tc := range map[string][2]string{
		"2.0.0": {"sha256sum (randAlphaNum 32)", "replaces the random key in Secret/notes KEY"},
		"3.0.0": {`tpl "{{ randAlphaNum 32 }}" .`, "Secret/notes KEY cannot be kept"},
	} {
		h.pushChart("notes", version, strings.Replace(randomSecret, "randAlphaNum 32", tc[0], 1))
		h.change("notes", func(a *v1alpha1.ZaentrumAddon) {
			a.Spec.Chart.Version = version
			a.Spec.Suspend = true
		})
		if loss := plan.DataLoss(h.waitPhase("notes", v1alpha1.PhasePlanned).Status.Plan); !strings.Contains(loss, tc[1]) {
			t.Errorf("with %s, the data effect is %q, want %q", tc[0], loss, tc[1])
		}
	}
}

func TestRandomFields_ReplacingOneRisksData(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.pushChart("notes", "1.0.0", randomSecret)
	h.pushChart("notes", "1.1.0", randomSecret)
	h.create(h.addon("notes", "notes", "1.0.0"), v1alpha1.PhaseReady)
	const unused = "Secret/notes: KEY: the stored generated value is no longer used"
	for _, tc := range []struct{ version, own, want string }{
		{"1.0.0", "mine", unused},
		{"1.1.0", "mine", unused},
		{"1.1.0", "", ""},
		{"1.1.0", string(h.getSecret("notes").Data["KEY"]), ""},
	} {
		a := h.addon("notes", "notes", tc.version)
		a.Spec.Values = rawValues(`{"own":"` + tc.own + `"}`)
		p := h.waitPreview(h.createPreview(a, ""), v1alpha1.PhasePlanned).Plan
		if got, _, _ := strings.Cut(plan.DataLoss(p), ","); got != tc.want {
			t.Errorf("%+v: the data effect is %q", tc, got)
		}
	}
}

func TestRandomFields_SurviveTheAdoptionOfAHelmRelease(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.pushChart("notes", "1.0.0", randomSecret)
	s := h.secret("notes", "", map[string]string{"KEY": canary})
	s.Labels = map[string]string{v1alpha1.LabelManagedBy: "Helm"}
	s.Annotations = map[string]string{"meta.helm.sh/release-name": "notes", "meta.helm.sh/release-namespace": h.namespace}
	h.must(h.Update(t.Context(), s))
	a := h.addon("notes", "notes", "1.0.0")
	a.Annotations = map[string]string{v1alpha1.AnnotationAdopt: v1alpha1.AdoptHelmPrefix + "notes"}
	h.create(a, v1alpha1.PhaseReady)
	if data := h.getSecret("notes").Data; string(data["KEY"]) != canary || string(data["URL"]) != "db://app:"+canary+"@1.0.0" {
		t.Errorf("got %s, want the release's key in both fields", data)
	}
}
