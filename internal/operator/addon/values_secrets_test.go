package addon_test

import (
	"errors"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/plan"
	"zaentrum.io/zae/internal/test/wait"
)

// waitDriftCorrected edits a ConfigMap and waits until a reconcile reverts it.
func (h *fixture) waitDriftCorrected(name string) {
	h.Helper()
	edit := &corev1.ConfigMap{}
	h.must(h.Get(h.Context(), h.key(name), edit))
	edit.Labels[v1alpha1.LabelPartOf] = "edited"
	h.must(h.Update(h.Context(), edit))
	wait.For(h, func() error {
		now := &corev1.ConfigMap{}
		h.must(h.Get(h.Context(), h.key(name), now))
		if now.Labels[v1alpha1.LabelPartOf] == "edited" {
			return fmt.Errorf("%s was not reconciled", name)
		}
		return nil
	})
}

func (h *fixture) getSecret(name string) *corev1.Secret {
	h.Helper()
	s := &corev1.Secret{}
	h.must(h.Get(h.Context(), h.key(name), s))
	return s
}

// pointAt makes the example addon read its secret input from secret.
func (h *fixture) pointAt(secret string) {
	h.Helper()
	h.change("example", func(a *v1alpha1.ZaentrumAddon) { a.Spec.ValuesFrom = []v1alpha1.ValuesSource{h.from(secret)} })
}

func (h *fixture) waitAdopted(a *v1alpha1.ZaentrumAddon, secrets ...string) {
	h.Helper()
	wait.For(h, func() error {
		for _, name := range secrets {
			s := h.getSecret(name)
			if len(s.OwnerReferences) != 1 || s.OwnerReferences[0].UID != a.UID {
				return fmt.Errorf("%s: owners %v", name, s.OwnerReferences)
			}
			if c := s.OwnerReferences[0].Controller; c != nil && *c {
				return fmt.Errorf("%s is controlled: it would be pruned", name)
			}
		}
		return nil
	})
}

// Only metadata may be read, and only if the name has the addon's prefix.
func TestValuesFrom_NeverReadsForeignSecrets(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.secret("platform-admin", "example", map[string]string{"database.url": canary}) // the label alone is not enough
	h.secret("zaentrum-addon-example-bare", "", map[string]string{"database.url": canary})
	h.secret("zaentrum-addon-example-theirs", "other", map[string]string{"database.url": canary})
	a := h.addon("example", "example", "1.2.0")
	for _, name := range []string{"platform-admin", "zaentrum-addon-example-bare", "zaentrum-addon-example-theirs"} {
		for _, optional := range []bool{false, true} {
			from := h.from(name)
			from.Optional = optional
			a.Spec.ValuesFrom = append(a.Spec.ValuesFrom, from)
		}
	}
	a = h.create(a, v1alpha1.PhaseFailed)
	if all := strings.Join(a.Status.Plan.ValuesErrors, "\n"); strings.Count(all, "refused: ") != 6 {
		t.Errorf("values errors: %s", all)
	}
	if requested := h.api.of("secrets/platform-admin"); len(requested) > 0 {
		t.Errorf("requested a platform Secret: %v", requested)
	}
	for _, name := range []string{"zaentrum-addon-example-bare", "zaentrum-addon-example-theirs"} {
		for _, r := range h.api.of("secrets/" + name) {
			if r.verb != http.MethodGet || !strings.Contains(r.accept, "PartialObjectMetadata") {
				t.Errorf("%s: %+v", name, r)
			}
		}
	}
	if requested := h.api.of("secrets/zaentrum-addon-example-bare"); len(requested) == 0 {
		t.Error("this test sees no requests")
	}
}

func TestValuesSecrets_ListedInStatus(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	type reported struct {
		keys            string
		kept, generated bool
	}
	expect := func(want map[string]reported) {
		t.Helper()
		wait.For(h, func() error {
			a := &v1alpha1.ZaentrumAddon{}
			h.must(h.Get(t.Context(), h.key("example"), a))
			got := map[string]reported{}
			for _, s := range a.Status.ValuesSecrets {
				if s.CreatedAt.IsZero() {
					return fmt.Errorf("%s has no time", s.Name)
				}
				got[s.Name] = reported{strings.Join(s.Keys, " "), s.Kept, s.Generated}
			}
			if diff := cmp.Diff(want, got, cmp.AllowUnexported(reported{})); diff != "" {
				return errors.New(diff)
			}
			return nil
		})
	}
	const read, declined, generated = "zaentrum-addon-example-values-a", "zaentrum-addon-example-values-b", "zaentrum-addon-example-generated"
	h.secret("example-env-of-other", "example", map[string]string{"no": canary}) // not a values Secret
	h.create(h.example(), v1alpha1.PhaseInstalling)
	expect(map[string]reported{read: {"database.url", false, false}, generated: {"config.key", false, true}})
	h.secret(declined, "example", map[string]string{"z": canary, "a": canary})
	expect(map[string]reported{
		read: {"database.url", false, false}, declined: {"a z", false, false}, generated: {"config.key", false, true},
	})
	h.change("example", func(a *v1alpha1.ZaentrumAddon) {
		metav1.SetMetaDataAnnotation(&a.ObjectMeta, v1alpha1.AnnotationKeepValues, "true")
		controllerutil.AddFinalizer(a, v1alpha1.FinalizerValues) // in one write, as the API does
	})
	h.must(h.Delete(t.Context(), h.waitPhase("example", v1alpha1.PhaseInstalling)))
	h.waitDeleted("example")
	again := h.addon("example", "example", "1.2.0")
	again.Spec.Suspend = true
	h.must(h.Create(t.Context(), again))
	wait.For(h, func() error {
		a := &v1alpha1.ZaentrumAddon{}
		h.must(h.Get(t.Context(), h.key("example"), a))
		for _, s := range a.Status.ValuesSecrets {
			if s.Name == read && s.Kept && strings.Join(s.Keys, " ") == "database.url" {
				return nil
			}
		}
		return fmt.Errorf("the kept Secret is not listed: %v", a.Status.ValuesSecrets)
	})
}

func TestValuesFrom_RefusesForeignObjects(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.secret("platform-admin", "a0", map[string]string{"database.url": canary})
	for i, tc := range []struct {
		secret, label string
		optional      bool
		wantMessage   string
	}{
		{"platform-admin", "", false, "must start"},
		{"platform-admin", "", true, "must start"},
		{"zaentrum-addon-a2-other", "other", false, "must have the label"},
		{"zaentrum-addon-a3-other", "other", true, "must have the label"},
		{"zaentrum-addon-a4-bare", "", false, "must have the label"},
		{"zaentrum-addon-a5-bare", "", true, "must have the label"},
	} {
		name := fmt.Sprintf("a%d", i)
		if tc.secret != "platform-admin" {
			h.secret(tc.secret, tc.label, map[string]string{"database.url": canary})
		}
		a := h.addon(name, "example", "1.2.0")
		from := h.from(tc.secret)
		from.Optional = tc.optional
		a.Spec.ValuesFrom = []v1alpha1.ValuesSource{from}
		a.Spec.Suspend = true
		a = h.create(a, v1alpha1.PhasePlanFailed)
		if all := strings.Join(a.Status.Plan.ValuesErrors, "\n"); !strings.Contains(all, tc.secret) || !strings.Contains(all, tc.wantMessage) {
			t.Errorf("%s optional=%t: %s", tc.secret, tc.optional, all)
		}
	}
	// A missing one is tolerated when it is optional.
	a := h.addon("tiny", "tiny", "0.1.0")
	a.Spec.Suspend = true
	a.Spec.ValuesFrom = []v1alpha1.ValuesSource{{Kind: v1alpha1.ValuesFromConfigMap, Name: "zaentrum-addon-tiny-x", Optional: true}}
	h.create(a, v1alpha1.PhasePlanned)
}

// The CLI waits for a binding Secret only if the plan's summary names it.
func TestValuesFrom_SummaryNamesMissingSecret(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	a := h.addon("tiny", "tiny", "0.1.0")
	a.Spec.Suspend = true
	a.Spec.ValuesFrom = []v1alpha1.ValuesSource{h.from("zaentrum-addon-tiny-missing")}
	errs := plan.Summarize(h.create(a, v1alpha1.PhasePlanFailed).Status.Plan).ValuesErrors
	if len(errs) != 1 || errs[0].MissingSecret != "zaentrum-addon-tiny-missing" {
		t.Errorf("values errors: %#v", errs)
	}
}

// An admission policy can deny the patch.
func TestValuesSecrets_ReportsAdoptionFailure(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.api.hook(func(r *http.Request) *http.Response {
		if isWrite(r) && resourcePath(r) == "secrets/zaentrum-addon-example-values-a" {
			return status(http.StatusForbidden, "Forbidden")
		}
		return nil
	})
	h.must(h.Create(t.Context(), h.example()))
	h.waitMessage("example", v1alpha1.PhaseFailed, "cannot update the owners of values Secret zaentrum-addon-example-values-a: Forbidden")
	h.api.hook(nil)
	h.waitMessage("example", v1alpha1.PhaseInstalling, "")
}
