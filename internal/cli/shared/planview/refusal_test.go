package planview

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/cli/shared/ui"
)

func TestRefusal_ListsEveryErrorButLimitsHints(t *testing.T) {
	t.Parallel()
	const count = 3 * maxInputHints
	plan := &v1alpha1.Plan{}
	var properties []string
	for i := range count {
		properties = append(properties, fmt.Sprintf(`"key%d": {"type": "string"}`, i))
		plan.ValuesErrors = append(plan.ValuesErrors, fmt.Sprintf("key%d: must be a string", i))
	}
	plan.ValuesSchema = `{"properties": {` + strings.Join(properties, ", ") + `}}`

	refusal, ok := errors.AsType[*ui.DetailedError](New(&apitype.AddonChart{Plan: plan}, nil, nil).Refusal())
	if !ok {
		t.Fatal("the plan is not refused with details")
	}
	hints := 0
	for _, detail := range refusal.Details {
		hints += len(detail.Hints)
	}
	if len(refusal.Details) != count || hints != maxInputHints {
		t.Errorf("got %d errors with %d hints, want %d with %d", len(refusal.Details), hints, count, maxInputHints)
	}
}
