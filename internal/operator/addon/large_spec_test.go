package addon_test

import (
	"strings"
	"testing"

	"zaentrum.io/zae/api/v1alpha1"
)

func TestStatus_FitsBesideLargeSpec(t *testing.T) {
	t.Parallel()
	h := newFixture(t)
	h.pushChartWithSchema("web", "1.0.0", `{"description":"`+strings.Repeat("d", 240_000)+`"}`, "")
	a := h.addon("web", "web", "1.0.0")
	a.Spec.Values = rawValues(`{"text":"` + strings.Repeat("v", 1_400_000) + `"}`)
	if message := h.create(a, v1alpha1.PhaseReady).Status.Message; !strings.Contains(message, "omitted: the schema") {
		t.Errorf("the message does not mention the truncation: %s", message)
	}
}
