package addon_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/plan"
)

func (h *fixture) mainService() *unstructured.Unstructured {
	service := &unstructured.Unstructured{Object: map[string]any{"spec": map[string]any{}}}
	service.SetGroupVersionKind(servicesv1.KindPostgres.GVK())
	service.SetNamespace(h.namespace)
	service.SetName("main")
	service.SetFinalizers([]string{servicesv1.Finalizer})
	return service
}

// boundExample creates a Ready service with these consumers, and returns a suspended addon that binds it.
func (h *fixture) boundExample(usedBy ...any) *v1alpha1.ZaentrumAddon {
	h.Helper()
	service := h.mainService()
	h.must(h.Create(h.Context(), service))
	applied := servicesv1.Applied{Mode: servicesv1.ModeManaged, Objects: []servicesv1.ObjectReference{{Kind: "Cluster", Name: "main"}}}
	service.Object["status"] = map[string]any{"phase": "Ready", "usedBy": usedBy, "applied": applied}
	h.must(h.Status().Update(h.Context(), service))
	a := h.addon("example", "example", "1.2.0")
	binding := servicesv1.Binding{Path: "database.url", Service: servicesv1.Ref{Kind: servicesv1.KindPostgres, Name: "main"}, Key: servicesv1.KeyURI}
	a.Spec.Suspend, a.Spec.ValuesFrom = true, []v1alpha1.ValuesSource{binding.ValuesSource(a.Name)}
	return a
}

func TestBinding_WaitingForItsSecretIsNotAFailure(t *testing.T) {
	t.Parallel()
	h := newFixture(t, func(h *fixture) { h.clock.stop() })
	a := h.boundExample("addon/example")
	if warnings := fmt.Sprint(h.waitPreview(h.createPreview(a, ""), v1alpha1.PhasePlanned).Plan.Warnings); strings.Contains(warnings, "postgres/main") {
		t.Errorf("warnings for a Ready service without other consumers: %s", warnings)
	}
	h.must(h.Create(t.Context(), a))
	h.waitMessage("example", "", "waiting for the connection to service postgres/main")
	h.secret(a.Spec.ValuesFrom[0].Name, "example", map[string]string{"uri": canary})
	h.waitFor("the plan's event", func() bool { return slices.Contains(h.events(), "example: Planned (1)") })
	if events := h.events(); len(events) != 1 {
		t.Errorf("events: %q", events)
	}
}

func TestBinding_SharedServiceAndMissingSecret(t *testing.T) {
	t.Parallel()
	h := newFixture(t, func(h *fixture) { h.clock.stop() })
	a := h.boundExample("addon/example", "addon/notes", "gateway/llm")
	previewed := h.waitPreview(h.createPreview(a, ""), v1alpha1.PhasePlanned).Plan
	h.must(h.Create(t.Context(), a))
	h.waitMessage("example", "", "waiting for the connection")
	h.clock.step(time.Minute)
	if p := h.waitPhase("example", v1alpha1.PhasePlanFailed).Status.Plan; !strings.Contains(fmt.Sprint(p.ValuesErrors), "bind.postgres.main not found") {
		t.Errorf("values errors: %q", p.ValuesErrors)
	}
	h.secret(a.Spec.ValuesFrom[0].Name, "example", map[string]string{"uri": canary})
	for _, p := range []*v1alpha1.Plan{previewed, h.waitPhase("example", v1alpha1.PhasePlanned).Status.Plan} {
		if !strings.Contains(fmt.Sprint(p.Warnings), "postgres/main is also used by addon/notes, gateway/llm:") {
			t.Errorf("warnings: %q", p.Warnings)
		}
	}
}

func TestBinding_PlanReportsUnboundService(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	a := h.boundExample("addon/example")
	a.Spec.Suspend = false
	h.secret(a.Spec.ValuesFrom[0].Name, "example", map[string]string{"uri": canary})
	h.must(h.Create(t.Context(), a))
	h.waitPhase("example", v1alpha1.PhaseInstalling)
	a.Spec.ValuesFrom[0].Name = v1alpha1.ValuesObjectPrefix("example") + "own"
	h.secret(a.Spec.ValuesFrom[0].Name, "example", map[string]string{"uri": canary})
	const unbound = "service postgres/main is no longer bound"
	if p := h.waitPreview(h.createPreview(a, ""), v1alpha1.PhasePlanned).Plan; !slices.Contains(p.Warnings, unbound) || plan.DataLoss(p) != "" {
		t.Errorf("warnings: %q; effects: %q", p.Warnings, p.Effects)
	}
	h.must(h.Delete(t.Context(), h.mainService()))
	const lost = unbound + "; it is being deleted, and loses its data with its last consumer"
	if p := h.waitPreview(h.createPreview(a, ""), v1alpha1.PhasePlanned).Plan; plan.DataLoss(p) != lost || p.Effects[0] != lost {
		t.Errorf("effects: %q, want %q first", p.Effects, lost)
	}
	h.change("example", func(live *v1alpha1.ZaentrumAddon) { live.Spec.ValuesFrom = a.Spec.ValuesFrom })
	if note := h.waitDataRisks("example", 1); !strings.Contains(note, lost) {
		t.Errorf("got the event %q, want %q", note, lost)
	}
}

func TestBinding_OwnServiceNeedNotExistInAPreview(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.pushChartWithSchema("notes", "1.0.0", `{"properties":{"url":{"type":"string","writeOnly":true,"x-zaentrum-service":"postgres"}}}`, "")
	for service, want := range map[string]bool{"notes": false, "typo": true} {
		a := h.addon("notes", "notes", "1.0.0")
		binding := servicesv1.Binding{Path: "url", Service: servicesv1.Ref{Kind: servicesv1.KindPostgres, Name: service}, Key: servicesv1.KeyURI}
		a.Spec.ValuesFrom = []v1alpha1.ValuesSource{binding.ValuesSource(a.Name)}
		warnings := fmt.Sprint(h.waitPreview(h.createPreview(a, ""), v1alpha1.PhasePlanned).Plan.Warnings)
		if strings.Contains(warnings, "does not exist yet") != want {
			t.Errorf("postgres/%s: warnings %s", service, warnings)
		}
	}
}
