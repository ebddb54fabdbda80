package addon_test

import (
	"fmt"
	"strings"
	"testing"

	"zaentrum.io/zae/api/v1alpha1"
)

func TestLegacyRevision_RunsUntilItChanges(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.pushChartWithSchema("web", "1.0.0", `{"$schema":"https://json-schema.org/draft/2020-12/schema","dependentRequired":{"user":["group"]}}`, "")
	a := h.addon("web", "web", "1.0.0")
	a.Spec.Values = rawValues(`{"unset":null,"user":"u","group":"g"}`)
	h.create(a, v1alpha1.PhaseReady)

	// An earlier release read the schema as draft-07, so it deployed these values.
	h.stop()
	const accepted = `{"unset":null,"user":"u"}`
	h.change("web", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Values = rawValues(accepted) })
	a = h.getAddon("web")
	revision := &a.Status.History[0] // it also recorded them without the null
	revision.Values, revision.ValuesDigest, revision.Generation, revision.RenderVersion = rawValues(`{"user":"u"}`), "", a.Generation, 0
	h.must(h.Status().Update(t.Context(), a))
	h.start()
	wantWarning := func() {
		t.Helper()
		if got := fmt.Sprint(h.waitPhase("web", v1alpha1.PhaseReady).Status.Plan.Warnings); !strings.Contains(got, "next change will be refused") {
			t.Errorf("warnings: %s", got)
		}
	}
	wantWarning()
	if history := h.getAddon("web").Status.History; len(history) != 1 || !history[0].HasValues(rawValues(accepted)) {
		t.Errorf("the deployed revision was not corrected: %+v", history)
	}

	h.change("web", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Values = rawValues(`{"unset":null,"user":"other"}`) })
	h.waitMessage("web", v1alpha1.PhaseFailed, "group: is required")
	h.change("web", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Values = rawValues(`{"unset":null,"user":"u","group":"g"}`) })
	h.waitPhase("web", v1alpha1.PhaseReady)
	h.change("web", func(a *v1alpha1.ZaentrumAddon) { a.Spec.Values = rawValues(accepted) }) // a rollback
	wantWarning()
}
