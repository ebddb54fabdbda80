package addon_test

import (
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/test/wait"
)

// createPreview creates a preview of a's spec. secret is its spec.secret.
func (h *fixture) createPreview(a *v1alpha1.ZaentrumAddon, secret string) *v1alpha1.ZaentrumAddonPreview {
	h.Helper()
	p := &v1alpha1.ZaentrumAddonPreview{
		Namespace: h.namespace, Name: fmt.Sprint("p-", h.clock.now().UnixNano()),
		Spec: v1alpha1.PreviewSpec{Addon: a.Name, Proposed: *a.Spec.DeepCopy(), Secret: secret},
	}
	h.must(h.Create(h.Context(), p))
	return p
}

func (h *fixture) createPreviewSecret(p *v1alpha1.ZaentrumAddonPreview, key, value string) {
	h.Helper()
	h.must(h.Create(h.Context(), &corev1.Secret{
		Namespace: h.namespace, Name: p.Spec.Secret, OwnerReferences: []metav1.OwnerReference{{
			APIVersion: v1alpha1.GroupVersion.String(), Kind: v1alpha1.KindZaentrumAddonPreview, Name: p.Name, UID: p.UID,
		}},
		StringData: map[string]string{key: value},
	}))
}

func (h *fixture) waitPreview(p *v1alpha1.ZaentrumAddonPreview, phase v1alpha1.Phase) v1alpha1.PreviewStatus {
	h.Helper()
	wait.For(h, func() error {
		if h.must(h.Get(h.Context(), h.key(p.Name), p)); p.Complete() {
			return nil
		}
		return fmt.Errorf("the preview is not complete: %s", p.Status.Message)
	})
	if p.Status.Phase != phase {
		h.Fatalf("the preview is %s, not %s: %s", p.Status.Phase, phase, p.Status.Message)
	}
	return p.Status
}

func (h *fixture) wantDiff(s v1alpha1.PreviewStatus, want ...string) {
	h.Helper()
	var got []string
	for _, o := range s.Diff {
		got = append(got, fmt.Sprintf("%s %s/%s", o.Action, o.Kind, o.Name))
		for _, f := range o.Fields {
			got = append(got, fmt.Sprintf("%s %s: %s > %s", o.Name, f.Path, f.Old, f.New))
		}
	}
	if missing := slices.DeleteFunc(want, func(line string) bool { return slices.Contains(got, line) }); len(missing) > 0 {
		h.Errorf("missing:\n%s\nin the diff (%s):\n%s", strings.Join(missing, "\n"), s.Message, strings.Join(got, "\n"))
	}
}

func TestPreview_MatchesStoredPlan(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	same := func(previewed, stored *v1alpha1.Plan) {
		t.Helper()
		if apitype.PlanDigest(previewed) != apitype.PlanDigest(stored) {
			t.Errorf("previewed %+v\nstored %+v", previewed, stored)
		}
	}
	a := h.example()
	a.Spec.Suspend = true
	install := h.waitPreview(h.createPreview(a, ""), v1alpha1.PhasePlanned)
	h.wantDiff(install, "create Secret/example-env", "example-env data.config-key:  > (masked)", "example-worker spec.replicas:  > 2")
	var secrets corev1.SecretList
	h.must(h.List(h.Context(), &secrets, client.InNamespace(h.namespace)))
	if len(secrets.Items) != 1 || len(secrets.Items[0].OwnerReferences) > 0 {
		t.Error("the preview stored a generated value or took ownership of a values Secret")
	}
	if len(install.ValuesSecrets) != 1 {
		t.Errorf("values Secrets: %v", install.ValuesSecrets)
	}
	bound := a.DeepCopy()
	bound.Spec.ValuesFrom[0].Name, bound.Spec.ValuesFrom[0].ValuesKey = "zaentrum-addon-example-bind.postgres.main", "uri"
	if s := h.waitPreview(h.createPreview(bound, ""), v1alpha1.PhasePlanned); !strings.Contains(fmt.Sprint(s.Plan.Warnings), "service postgres/main does not exist yet") {
		t.Errorf("warnings: %v", s.Plan.Warnings)
	}
	same(install.Plan, h.create(a, v1alpha1.PhasePlanned).Status.Plan)
	h.change(a.Name, func(a *v1alpha1.ZaentrumAddon) { a.Spec.Suspend = false })
	h.waitPhase(a.Name, v1alpha1.PhaseInstalling)
	h.waitReconciled(a.Name)

	a.Spec.Chart.Version, a.Spec.Values = "1.3.0", rawValues(`{"worker":{"replicas":3}}`)
	upgrade := h.waitPreview(h.createPreview(a, ""), v1alpha1.PhasePlanned)
	h.wantDiff(upgrade, "example-worker spec.replicas: 2 > 3", "delete ConfigMap/example-legacy")
	h.change(a.Name, func(stored *v1alpha1.ZaentrumAddon) { stored.Spec = a.Spec })
	same(upgrade.Plan, h.waitPhase(a.Name, v1alpha1.PhasePlanned).Status.Plan)
	if apitype.PlanDigest(install.Plan) == apitype.PlanDigest(upgrade.Plan) {
		t.Error("different plans have the same digest")
	}
}

func TestPreview_RefusedHasTheWarningsOfItsStoredPlan(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	a := h.boundExample("addon/example", "addon/notes")
	a.Spec.Values = rawValues(`{"worker":{"replicas":"many"}}`)
	h.secret(a.Spec.ValuesFrom[0].Name, "example", map[string]string{"uri": canary})

	previewed := h.waitPreview(h.createPreview(a, ""), v1alpha1.PhasePlanFailed).Plan
	stored := h.create(a, v1alpha1.PhasePlanFailed).Status.Plan
	if !slices.Equal(previewed.Warnings, stored.Warnings) {
		t.Errorf("the preview has the warnings %q, but the stored plan has %q", previewed.Warnings, stored.Warnings)
	}
	const shared = "postgres/main is also used by addon/notes"
	if !strings.Contains(fmt.Sprint(stored.Warnings), shared) {
		t.Errorf("the stored plan has the warnings %q, want one with %q", stored.Warnings, shared)
	}
	if apitype.PlanDigest(previewed) != apitype.PlanDigest(stored) {
		t.Errorf("the digests differ:\npreviewed %+v\nstored %+v", previewed, stored)
	}
}

func TestPreview_MasksDerivedValues(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	const rotated, inDocument, edited = "z9q8x7-rotated", "d0cum3nt-secret", "3d1t3d-by-hand"
	const derived = `data:
  plain: {{ .Values.plain | quote }}
  verbatim: {{ .Values.s | quote }}
  base64: {{ .Values.s | b64enc | quote }}
  hash: {{ .Values.s | sha256sum | quote }}
  prefix: {{ .Values.s | trunc 2 | quote }}
  length: {{ len .Values.s | quote }}
  document: {{ .Values.d | sha256sum | quote }}
  k{{ .Values.s | sha256sum | trunc 12 }}: key
  edited: original
---
`
	// No placeholder matches this pattern.
	h.pushChartWithSchema("leaky", "1.0.0", `{"properties":{"s":{"type":"string","writeOnly":true,"pattern":"^.{6}-"}}}`,
		configMap("leaky")+derived+configMap("n{{ .Values.s | sha256sum | trunc 12 }}"))
	h.pushChartWithSchema("leaky", "2.0.0", `{}`, configMap("leaky")+`data: {plain: {{ .Values.s | upper }}, hash: public}`)
	h.pushChartWithSchema("leaky", "3.0.0", `{}`,
		configMap("leaky")+`data: {plain: {{ .Values.s | upper }}{{ if not (hasPrefix "c4" .Values.s) }}{{ fail "" }}{{ end }} }`)
	stored := h.secret("zaentrum-addon-leaky-values-a", "leaky", map[string]string{"s": canary, "values.yaml": "d: " + inDocument})
	a := h.addon("leaky", "leaky", "1.0.0")
	a.Spec.Values = rawValues(`{"plain":"one"}`)
	a.Spec.ValuesFrom = []v1alpha1.ValuesSource{
		{Kind: v1alpha1.ValuesFromSecret, Name: stored.Name, ValuesKey: "s", TargetPath: "s"}, {Kind: v1alpha1.ValuesFromSecret, Name: stored.Name},
	}
	h.create(a, v1alpha1.PhaseReady)

	// After this restart, the operator has never rendered the deployed objects.
	h.stop()
	h.change(a.Name, func(a *v1alpha1.ZaentrumAddon) { a.Spec.Chart.Version, a.Spec.Suspend = "9.9.9", true })
	live := &corev1.ConfigMap{}
	h.must(h.Get(h.Context(), h.key("leaky"), live))
	live.Data["edited"] = edited
	h.must(h.Update(h.Context(), live))
	h.start()

	check := func(p *v1alpha1.ZaentrumAddonPreview, want ...string) {
		t.Helper()
		status := h.waitPreview(p, v1alpha1.PhasePlanned)
		h.wantDiff(status, want...)
		text, err := json.Marshal(status)
		h.must(err)
		for _, secret := range []string{canary, rotated, inDocument, edited} {
			sum := sha256.Sum256([]byte(secret))
			for _, form := range []string{secret, strings.ToUpper(secret), base64.StdEncoding.EncodeToString([]byte(secret)), fmt.Sprintf("%x", sum[:6])} {
				if strings.Contains(string(text), form) {
					t.Errorf("%s leaked in %s", form, text)
				}
			}
		}
	}
	rotation := a.DeepCopy()
	rotation.Spec.Values, rotation.Spec.ValuesFrom[0].Name = rawValues(`{"plain":"two"}`), v1alpha1.PreviewSecretPrefix(a.Name)+"a"
	p := h.createPreview(rotation, rotation.Spec.ValuesFrom[0].Name)
	h.createPreviewSecret(p, "s", rotated)
	check(p, `leaky data.plain: "one" > "two"`, `leaky data.edited: (masked) > "original"`, "leaky data.prefix: (masked) > (masked)",
		"leaky data.length: (masked) > (masked)", "leaky data.(masked):  > (masked)", "create ConfigMap/(masked)", "delete ConfigMap/(masked)")

	a.Spec.Values = rawValues(`{"plain":"pasted ` + canary + `"}`)
	check(h.createPreview(a, ""), `leaky data.plain: "one" > (masked)`)

	a.Spec.Values, a.Spec.Chart.Version = nil, "2.0.0" // moves the secret, and does not declare it
	check(h.createPreview(a, ""), `leaky data.plain: "one" > (masked)`, `leaky data.hash: (masked) > "public"`, "leaky data.document: (masked) > ")

	a.Spec.Chart.Version = "3.0.0" // rejects every placeholder
	p = h.createPreview(a, "")
	if check(p, `leaky data.plain: "one" > (masked)`); !strings.Contains(p.Status.Message, "masks all new values") {
		t.Errorf("no warning in %q", p.Status.Message)
	}
}

func TestPreview_RefusesForeignSecrets(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	for _, tt := range []struct {
		name, label, want string
		inSpecSecret      bool
	}{
		{name: "platform-db", label: "tiny", want: "its name must start with"},
		{name: "zaentrum-addon-tiny-two-values", label: "tiny-two", want: "must have the label"},
		{name: "zaentrum-addon-other-preview-a", inSpecSecret: true, want: "spec.secret refused"},
		{name: "zaentrum-addon-tiny-preview-a", inSpecSecret: true, want: "spec.secret refused"},
	} {
		h.secret(tt.name, tt.label, map[string]string{"database.url": canary})
		a, secret := h.addon("tiny", "tiny", "0.1.0"), ""
		if a.Spec.ValuesFrom = []v1alpha1.ValuesSource{h.from(tt.name)}; tt.inSpecSecret {
			secret = tt.name
		}
		if s := h.waitPreview(h.createPreview(a, secret), v1alpha1.PhasePlanFailed); !strings.Contains(s.Message, tt.want) || s.Diff != nil {
			t.Errorf("%s: %+v", tt.name, s)
		}
	}
	h.stop()
	if secrets := h.expirePreviews(); secrets != 4 {
		t.Errorf("%d of 4 foreign Secrets remain", secrets)
	}
}

// expirePreviews starts the operator after the TTL, waits until no preview is left, and counts the Secrets.
func (h *fixture) expirePreviews() int {
	h.Helper()
	h.clock.step(v1alpha1.PreviewTTLSeconds * time.Second)
	h.start()
	wait.For(h, func() error {
		var list v1alpha1.ZaentrumAddonPreviewList
		if h.must(h.List(h.Context(), &list, client.InNamespace(h.namespace))); len(list.Items) > 0 {
			return fmt.Errorf("%d previews remain", len(list.Items))
		}
		return nil
	})
	var secrets corev1.SecretList
	h.must(h.List(h.Context(), &secrets, client.InNamespace(h.namespace)))
	return len(secrets.Items)
}

func TestPreview_IsAnsweredWhileSlowOneRuns(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	small := h.addon("tiny", "tiny", "0.1.0")
	large := h.example()
	h.counting.stalled.Store(&large.Name)
	slow := h.createPreview(large, "")
	wait.For(h, func() error { return wait.Equal("renders", h.counting.renders.Load(), int64(1)) })
	retry := h.createPreview(large, "")

	h.waitPreview(h.createPreview(small, ""), v1alpha1.PhasePlanned)
	for _, p := range []*v1alpha1.ZaentrumAddonPreview{slow, retry} {
		h.must(h.Get(h.Context(), h.key(p.Name), p))
		if p.Complete() {
			t.Errorf("the small preview was answered only after %s: %s", p.Name, p.Status.Message)
		}
	}
}

func TestPreview_AbandonedAreLimitedAndExpire(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	a := h.addon("tiny", "tiny", "0.1.0")
	for range v1alpha1.MaxPreviews - 1 {
		h.createPreview(a, v1alpha1.PreviewSecretPrefix("other")+"a") // fails without a render
	}
	h.waitPreview(h.createPreview(a, ""), v1alpha1.PhasePlanned)
	if s := h.waitPreview(h.createPreview(a, ""), v1alpha1.PhasePlanFailed); !strings.Contains(s.Message, "already has 20 previews") {
		t.Error(s.Message)
	}
	h.stop()
	h.createPreviewSecret(h.createPreview(a, v1alpha1.PreviewSecretPrefix(a.Name)+"a"), "s", canary)
	if secrets := h.expirePreviews(); secrets > 0 || h.exists(&corev1.Service{}, a.Name) {
		t.Errorf("the previews left an object or %d Secrets behind", secrets)
	}
}
