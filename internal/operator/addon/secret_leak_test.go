package addon_test

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/test/wait"
)

// leakyTemplate puts a secret input into every name that it can.
const leakyTemplate = `apiVersion: apps/v1
kind: Deployment
metadata: {name: "w-{{ .Values.s }}"}
spec:
  selector: {matchLabels: {app: w}}
  template:
    metadata: {labels: {app: w}}
    spec:
      containers: [{name: c, image: "reg/x:{{ .Values.s }}", env: [{name: "E_{{ .Values.s }}", value: x}]}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: fixed}
spec:
  selector: {matchLabels: {app: f}}
  template:
    metadata: {labels: {app: f}}
    spec:
      containers:
        - name: c
          image: "reg/x:{{ .Values.s }}"
          env:
            - {name: "E_{{ .Values.s }}", value: x}
            - {name: "{{ repeat 450 "P" }}{{ .Values.s }}", value: "{{ .Values.n }}"}
`

func (h *fixture) valuesFrom(secret string) []v1alpha1.ValuesSource {
	return []v1alpha1.ValuesSource{{Kind: v1alpha1.ValuesFromSecret, Name: secret, ValuesKey: "s", TargetPath: "s"}}
}

func TestRedact_PreviousSecrets(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.pushChart("old", "1.0.0", leakyTemplate)
	h.secret("zaentrum-addon-old-values-a", "old", map[string]string{"s": "old-s3cret-word"})
	h.secret("zaentrum-addon-old-values-b", "old", map[string]string{"s": "new-s3cret-word"})
	leaks := func(when string) {
		t.Helper()
		if text := fmt.Sprintf("%+v %+v", h.getAddon("old").Status, h.getAddon("old").Status.Plan); strings.Contains(text, "s3cret") {
			at := strings.Index(text, "s3cret")
			t.Errorf("%s: …%s…", when, text[max(0, at-100):min(len(text), at+30)])
		}
	}
	a := h.addon("old", "old", "1.0.0")
	a.Spec.Values = rawValues(`{"n":1}`)
	a.Spec.ValuesFrom = h.valuesFrom("zaentrum-addon-old-values-a")
	h.must(h.Create(h.Context(), a))
	wait.For(h, func() error {
		if h.getAddon("old").Status.LastAppliedChart == nil {
			return errors.New("not applied")
		}
		return nil
	})
	leaks("applied")
	h.change("old", func(a *v1alpha1.ZaentrumAddon) {
		a.Spec.Suspend = true
		a.Spec.Values = rawValues(`{"n":2}`)
		a.Spec.ValuesFrom = h.valuesFrom("zaentrum-addon-old-values-b")
	})
	if got := h.waitPhase("old", v1alpha1.PhasePlanned); len(got.Status.Plan.Changes.Images) == 0 || len(got.Status.Plan.Changes.Modified) == 0 {
		t.Errorf("no changes: %+v", got.Status.Plan.Changes)
	}
	leaks("planned with another")
	h.must(h.Delete(h.Context(), h.platform("platform")))
	h.waitPhase("old", v1alpha1.PhaseFailed)
	leaks("without a platform")
}

// derivingTemplate puts transformations of a secret input into every name that it can.
const derivingTemplate = `{{ $part := .Values.s | splitList ":" | last }}
apiVersion: apps/v1
kind: Deployment
metadata: {name: "w-{{ $part }}"}
spec:
  selector: {matchLabels: {app: w}}
  template:
    metadata: {labels: {app: w}}
    spec:
      containers:
        - name: c
          image: "reg/x:{{ printf "%x" $part }}"
          ports: [{containerPort: {{ add 20000 (len $part) }}}, {containerPort: {{ .Values.s | splitList ":" | first }}}]
          env: [{name: "E_{{ $part | swapcase }}", value: x}]
---
apiVersion: batch/v1
kind: Job
metadata: {name: "{{ splitList "" $part | reverse | join "" }}"}
spec: {template: {spec: {restartPolicy: Never, containers: [{name: c, image: "reg/x:{{ $part | sha256sum }}"{{ if .Values.refused }}, envFrom: [{secretRef: {name: "of-{{ $part }}"}}]{{ end }}}]}}}
`

func TestRedact_DerivedValues(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.pushChart("made", "1.0.0", derivingTemplate)
	h.secret("zaentrum-addon-made-values-a", "made", map[string]string{"s": "24681:pass:hunter77word"})
	leaks := func(when string) {
		t.Helper()
		status := h.getAddon("made").Status
		text := fmt.Sprintf("%+v %+v", status, status.Plan)
		for _, made := range []string{"hunter77word", "HUNTER77WORD", "drow77retnuh", "68756e7465723737776f7264", "24681", fmt.Sprintf("%x", sha256.Sum256([]byte("hunter77word")))} {
			if at := strings.Index(text, made); at >= 0 {
				t.Errorf("%s: …%s…", when, text[max(0, at-100):min(len(text), at+30)])
			}
		}
	}
	a := h.addon("made", "made", "1.0.0")
	a.Spec.Values = rawValues(`{"refused":true}`)
	a.Spec.ValuesFrom = h.valuesFrom("zaentrum-addon-made-values-a")
	h.must(h.Create(h.Context(), a))
	if got := h.waitPhase("made", v1alpha1.PhaseFailed); len(got.Status.Plan.Violations) != 1 {
		t.Errorf("violations: %v", got.Status.Plan.Violations)
	}
	leaks("refused")
	h.change("made", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Values = rawValues(`{"refused":false}`) })
	wait.For(h, func() error {
		if now := h.getAddon("made"); now.Status.LastAppliedChart == nil || len(now.Status.Plan.Workloads) != 2 {
			return errors.New("not applied")
		}
		return nil
	})
	leaks("applied")
	h.change("made", func(a *v1alpha1.ZaentrumAddon) { a.Spec.ValuesFrom[0].ValuesKey = "nothing" })
	h.waitPhase("made", v1alpha1.PhaseFailed)
	leaks("without a value")
	h.must(h.Delete(h.Context(), h.platform("platform")))
	h.waitMessage("made", v1alpha1.PhaseFailed, "no Zaentrum platform")
	leaks("without a platform")
}

func TestRedact_ChartURLQuery(t *testing.T) {
	t.Parallel()
	h := newFixture(t, withDefaultFetchWait)
	a := h.addon("linked", "", "")
	a.Spec.Chart = v1alpha1.ChartSource{Ref: "https://" + h.slow + "/linked.tgz?token=hunter2"}
	h.must(h.Create(t.Context(), a))
	h.waitMessage("linked", "", "waiting for the registry of https://"+h.slow+"/linked.tgz")
	if got := h.getAddon("linked"); strings.Contains(fmt.Sprintf("%+v", got.Status), "hunter2") {
		t.Errorf("the URL query leaked: %+v", got.Status)
	}
}

func TestRedact_PodDiagnosis(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.pushChart("leaky", "1.0.0", "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: leaky}\nspec:\n  selector: {matchLabels: {app: leaky}}\n  template:\n"+
		"    metadata: {labels: {app: leaky}}\n    spec: {containers: [{name: \"{{ .Values.s }}\", image: \"x/{{ .Values.s }}:{{ .Values.s | b64enc }}\"}]}\n")
	h.secret("zaentrum-addon-leaky-values-a", "leaky", map[string]string{"s": canary})
	a := h.addon("leaky", "leaky", "1.0.0")
	a.Spec.ValuesFrom = []v1alpha1.ValuesSource{{Kind: v1alpha1.ValuesFromSecret, Name: "zaentrum-addon-leaky-values-a", ValuesKey: "s", TargetPath: "s"}}
	h.create(a, v1alpha1.PhaseInstalling)
	d := h.startRollout("leaky")
	p := h.pod("leaky-1-a", "ReplicaSet", "leaky-1", "u", d.Spec.Template)
	for reason, want := range map[string]string{
		"ErrImagePull":               "ImagePullBackOff: image [redacted] cannot be pulled",
		"CreateContainerConfigError": "CreateContainerConfigError: container [redacted]: invalid configuration: see the pod's events",
	} {
		h.setWaiting(p, reason, "")
		wait.For(h, func() error {
			a := &v1alpha1.ZaentrumAddon{}
			h.must(h.Get(t.Context(), h.key("leaky"), a))
			if a.Status.Phase == v1alpha1.PhaseInstalling && a.Status.Components[0].Reason == want && a.Status.Message == "Deployment/leaky: "+want {
				return nil
			}
			return fmt.Errorf("%s, %s, %+v", a.Status.Phase, a.Status.Message, a.Status.Components)
		})
	}
}

func TestRedact_RenderedNames(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	for i, template := range []string{
		"apiVersion: v1\nkind: \"{{ .Values.s }}\"\nmetadata:\n  name: x\n",
		"apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: x\n\"{{ .Values.s }}\": b\n",
		"apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: x\n  labels: {\"{{ .Values.s }}\": 5}\n",
		"apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: \"{{ .Values.s | lower }}\"\n",
		"apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: \"{{ .Values.s | b64enc }}\"\n",
		"apiVersion: batch/v1\nkind: Job\nmetadata:\n  name: w\nspec:\n  template:\n    spec:\n      restartPolicy: Never\n      containers: [{name: c, image: \"x:{{ .Values.s }}\"}]\n      volumes: [{name: v, secret: {secretName: \"{{ .Values.s }}\"}}]\n",
	} {
		name := fmt.Sprintf("leak%d", i)
		h.pushChart(name, "1.0.0", template)
		secret := "zaentrum-addon-" + name + "-values-a"
		h.secret(secret, name, map[string]string{"s": canary})
		a := h.addon(name, name, "1.0.0")
		a.Spec.Suspend = true
		a.Spec.ValuesFrom = []v1alpha1.ValuesSource{{Kind: v1alpha1.ValuesFromSecret, Name: secret, ValuesKey: "s", TargetPath: "s"}}
		h.must(h.Create(t.Context(), a))
		wait.For(h, func() error {
			h.must(h.Get(t.Context(), h.key(name), a))
			if a.Status.ObservedGeneration == 0 {
				return errors.New("not planned")
			}
			return nil
		})
		if text := fmt.Sprintf("%+v", a.Status.Plan); strings.Contains(text, canary) || !strings.Contains(text, "[redacted]") {
			t.Errorf("%s: %s", template, text)
		}
	} // the fixture checks logs and events on cleanup
}

func TestRedact_DerivedFromDocument(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.pushChart("whole", "1.0.0", strings.ReplaceAll(derivingTemplate, ".Values.s", ".Values.undeclared"))
	h.secret("zaentrum-addon-whole-values", "whole", map[string]string{"values.yaml": `undeclared: "24681:pass:hunter77word"`})
	a := h.addon("whole", "whole", "1.0.0")
	a.Spec.Suspend = true
	a.Spec.ValuesFrom = []v1alpha1.ValuesSource{{Kind: v1alpha1.ValuesFromSecret, Name: "zaentrum-addon-whole-values"}}
	h.must(h.Create(h.Context(), a))
	plan := fmt.Sprintf("%+v", h.waitPhase("whole", v1alpha1.PhasePlanned).Status.Plan)
	for _, derived := range []string{"hunter77word", "drow77retnuh", fmt.Sprintf("%x", sha256.Sum256([]byte("hunter77word")))} {
		if strings.Contains(plan, derived) {
			t.Errorf("the plan contains %s", derived)
		}
	}
}

const shopTemplate = `{{- range list "shop-admin" "shop-postgresql-backup" (print "of-" (.Values.user | default "none")) }}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{ . }}}
spec:
  selector: {matchLabels: {part: {{ . }}}}
  template:
    metadata: {labels: {app: shop, part: {{ . }}}}
    spec: {containers: [{name: main, image: "registry.test/postgresql:1"}]}
{{- end }}
`

func TestRedact_KeepsNamesThatDoNotDependOnASecret(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.pushChart("shop", "1.0.0", shopTemplate)
	binding := servicesv1.Binding{Path: "type", Service: servicesv1.Ref{Kind: servicesv1.KindPostgres, Name: "db"}, Key: servicesv1.KeyType}.ValuesSource("shop")
	h.secret(binding.Name, "shop", map[string]string{"type": "postgresql", "password": canary})
	h.secret("zaentrum-addon-shop-values", "shop", map[string]string{"user": "admin"})
	check := func(when string, a *v1alpha1.ZaentrumAddon) {
		t.Helper()
		var names []string
		for _, c := range a.Status.Components {
			names = append(names, c.Name)
		}
		if want := []string{"of-[redacted]", "shop-admin", "shop-postgresql-backup"}; !slices.Equal(names, want) {
			t.Errorf("%s: got the components %q, want %q", when, names, want)
		}
	}
	a := h.addon("shop", "shop", "1.0.0")
	a.Spec.ValuesFrom = []v1alpha1.ValuesSource{binding, {Kind: v1alpha1.ValuesFromSecret, Name: "zaentrum-addon-shop-values", ValuesKey: "user", TargetPath: "user"}}
	a = h.create(a, v1alpha1.PhaseInstalling)
	check("installed", a)
	if image := a.Status.Plan.Workloads[0].Images[0]; image != "registry.test/postgresql:1" {
		t.Errorf("the binding's type is redacted in the image %s", image)
	}

	unused := h.addon("other", "shop", "1.0.0")
	unused.Spec.Suspend = true
	h.secret("zaentrum-addon-other-values", "other", map[string]string{"user": "admin"})
	if objects := fmt.Sprint(h.create(unused, v1alpha1.PhasePlanFailed).Status.Plan.Objects); !strings.Contains(objects, "shop-admin") {
		t.Errorf("with an unreferenced Secret, the plan lists %s", objects)
	}

	h.stop()
	h.must(h.Delete(h.Context(), h.platform("platform")))
	h.start()
	check("without a render after a restart", h.waitPhase("shop", v1alpha1.PhaseFailed))
}
