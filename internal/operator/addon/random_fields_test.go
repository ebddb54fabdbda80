package addon_test

import (
	"fmt"
	"maps"
	"slices"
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

	// The manual's steps to replace a key.
	h.change("notes", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Suspend = true })
	h.waitPhase("notes", v1alpha1.PhasePlanned)
	h.stop()
	for name, prefix := range map[string]string{generated: ".random.notes_", "notes": ""} {
		secret := h.getSecret(name)
		delete(secret.Data, prefix+"KEY")
		delete(secret.Data, prefix+"URL")
		h.must(h.Update(t.Context(), secret))
	}
	h.change("notes", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Suspend = false })
	h.start()
	h.waitPhase("notes", v1alpha1.PhaseReady)
	if replaced := string(h.getSecret("notes").Data["KEY"]); len(replaced) != len(key) || replaced == key {
		t.Errorf("got the key %q, want a new one", replaced)
	}

	for version, tc := range map[string][2]string{
		"2.0.0": {"sha256sum (randAlphaNum 32)", "replaces a key in Secret/notes KEY"},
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

func TestRandomFields_OutsideASecretSurviveARestart(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.pushChart("notes", "1.0.0", randomSecret+`---
apiVersion: v1
kind: ConfigMap
metadata: {name: keys}
data:
  copy: {{ quote $key }}
  input: {{ quote .Values.undeclared }}
  own: {{ randAlpha 20 }}
  unkept: {{ tpl "{{ randAlpha 20 }}" . }}
---
`+setupJob)
	a := h.addon("notes", "notes", "1.0.0")
	a.Spec.Values = rawValues(`{"job":true,"tag":1}`)
	input := h.secret("zaentrum-addon-notes-input", "notes", map[string]string{"key": "an-exposed-input"})
	a.Spec.ValuesFrom = []v1alpha1.ValuesSource{{Kind: v1alpha1.ValuesFromSecret, Name: input.Name, ValuesKey: "key", TargetPath: "undeclared"}}
	a = h.create(a, v1alpha1.PhaseReady)
	if warnings := fmt.Sprint(a.Status.Plan.Warnings); !strings.Contains(warnings, "undeclared is exposed") || strings.Contains(warnings, "undeclared is not") {
		t.Errorf("got the warnings %s, want the input to be exposed but not unused", warnings)
	}
	const exposed = "ConfigMap/keys: the random key of Secret/notes KEY is exposed outside a Secret's data (data.copy)"
	if !slices.Contains(a.Status.Plan.Warnings, exposed) {
		t.Errorf("got the warnings %q, want %q", a.Status.Plan.Warnings, exposed)
	}
	var before, after corev1.ConfigMap
	h.must(h.Get(t.Context(), h.key("keys"), &before))

	// zae 0.7 recorded only the fields of Secrets.
	h.stop()
	generated := h.getSecret(v1alpha1.GeneratedSecretName("notes"))
	maps.DeleteFunc(generated.Data, func(key string, _ []byte) bool { return !strings.HasPrefix(key, ".random.notes_") })
	h.must(h.Update(t.Context(), generated))
	h.start()
	h.waitFor("the record", func() bool { return h.getSecret(generated.Name).Data[".random.ConfigMap_keys_own"] != nil })
	h.waitReconciled("notes")
	h.must(h.Get(t.Context(), h.key("keys"), &after))
	if !maps.Equal(before.Data, after.Data) {
		t.Errorf("got %v, want %v", after.Data, before.Data)
	}
}

func TestRandomFields_ReplacingOneRisksData(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.pushChart("notes", "1.0.0", randomSecret)
	h.pushChart("notes", "1.1.0", randomSecret)
	h.create(h.addon("notes", "notes", "1.0.0"), v1alpha1.PhaseReady)
	const replaced = "replaces a key in Secret/notes KEY"
	for _, tc := range []struct{ version, own, want string }{
		{"1.0.0", "mine", replaced},
		{"1.1.0", "mine", replaced},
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
