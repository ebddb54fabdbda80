package addon_test

import (
	"maps"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/plan"
)

func hasDetail(p *v1alpha1.Plan, id string) bool {
	return plan.Find(p, func(d v1alpha1.PlanDetail) bool { return d.ID == id }) != ""
}

func TestLostGenerated_BlocksThePlan(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	schema := strings.Replace(generatedKeySchema, `{"type":"object",`, `{"type":"object","required":["key"],`, 1)
	h.pushChartWithSchema("db", "1.0.0", schema, keysTemplate)
	h.pushChartWithSchema("db", "1.1.0", schema, keysTemplate)
	h.create(h.addon("db", "db", "1.0.0"), v1alpha1.PhaseReady)
	name := v1alpha1.GeneratedSecretName("db")
	deployed := h.getSecret("db").Data
	unchanged := func(when string) {
		t.Helper()
		if !maps.EqualFunc(h.getSecret("db").Data, deployed, slices.Equal) {
			t.Fatalf("%s, the chart's Secret has changed", when)
		}
	}
	loseSecret := func() {
		t.Helper()
		h.must(h.Delete(t.Context(), h.getSecret(name)))
		h.waitMessage("db", v1alpha1.PhaseFailed, "Secret "+name+" does not exist")
	}

	loseSecret()
	if p := h.getAddon("db").Status.Plan; len(p.ValuesErrors) != 1 || !hasDetail(p, v1alpha1.DetailGeneratedMissing) {
		t.Errorf("got the values errors %q, want only the missing Secret", p.ValuesErrors)
	}
	h.waitPreview(h.createPreview(h.addon("db", "db", "1.1.0"), ""), v1alpha1.PhasePlanFailed)
	h.stop()
	h.change("db", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Chart.Version = "1.1.0" })
	h.start()
	h.waitPhase("db", v1alpha1.PhaseFailed)
	unchanged("after a restart and an upgrade")
	if h.exists(&corev1.Secret{}, name) {
		t.Fatal("new values were stored")
	}

	t.Log("restoring the value also restores the random key")
	h.secret(name, "db", map[string]string{"key": string(deployed["KEY"])})
	h.waitPhase("db", v1alpha1.PhaseReady)
	unchanged("after the value was restored")

	t.Log("an empty Secret accepts a new value")
	loseSecret()
	h.secret(name, "db", nil)
	h.waitPhase("db", v1alpha1.PhaseReady)
	accepted := h.getSecret("db").Data
	if slices.Equal(accepted["KEY"], deployed["KEY"]) || !slices.Equal(accepted["start.sh"], deployed["start.sh"]) {
		t.Error("want a new generated value, and the same random key")
	}

	t.Log("removing one field replaces that key")
	secret := h.getSecret(name)
	delete(secret.Data, "key")
	h.must(h.Update(t.Context(), secret))
	h.waitFor("a new key", func() bool { return !slices.Equal(h.getSecret("db").Data["KEY"], accepted["KEY"]) })
}

func TestLostGenerated_AllowsAFirstGeneratedValue(t *testing.T) {
	t.Parallel()
	t.Run("a new version declares it", func(t *testing.T) {
		t.Parallel()
		h := newFixture(t)
		h.pushChart("gen", "1.0.0", configMap("gen"))
		h.pushGeneratingChart("gen", "2.0.0", "key")
		h.create(h.addon("gen", "gen", "1.0.0"), v1alpha1.PhaseReady)
		h.change("gen", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Chart.Version = "2.0.0" })
		h.waitPhase("gen", v1alpha1.PhaseReady)
		if got := len(h.renderedData("gen")["key"]); got != 64 {
			t.Errorf("the key has %d characters, want 64", got)
		}
	})
	t.Run("the user no longer sets it", func(t *testing.T) {
		t.Parallel()
		h := newFixture(t)
		h.pushGeneratingChart("gen", "1.0.0", "key")
		own := h.secret("zaentrum-addon-gen-own", "gen", map[string]string{"key": canary})
		a := h.addon("gen", "gen", "1.0.0")
		a.Spec.ValuesFrom = []v1alpha1.ValuesSource{{Kind: v1alpha1.ValuesFromSecret, Name: own.Name, ValuesKey: "key", TargetPath: "key"}}
		h.create(a, v1alpha1.PhaseReady)
		h.must(h.Delete(t.Context(), own))
		h.waitMessage("gen", v1alpha1.PhaseFailed, "not found")
		h.change("gen", func(a *v1alpha1.ZaentrumAddon) { a.Spec.ValuesFrom = nil })
		h.waitPhase("gen", v1alpha1.PhaseReady)
		if got := len(h.renderedData("gen")["key"]); got != 64 {
			t.Errorf("the key has %d characters, want 64", got)
		}
	})
}
