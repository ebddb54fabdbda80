package addons

import (
	"testing"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
)

func TestJudgePlan(t *testing.T) {
	t.Parallel()
	deployed := &v1alpha1.Plan{Warnings: []string{"known"}}
	for name, tc := range map[string]struct {
		plan           v1alpha1.Plan
		reason, detail string
	}{
		"no findings":       {},
		"a known warning":   {plan: v1alpha1.Plan{Warnings: []string{"known", v1alpha1.DiffWarningPrefix + "old values"}}},
		"a generated input": {plan: v1alpha1.Plan{Inputs: []v1alpha1.PlanInput{{Path: "key", State: v1alpha1.InputGenerated}}}},
		"verified":          {plan: v1alpha1.Plan{Chart: v1alpha1.PlanChart{Signature: &v1alpha1.ChartSignature{Verified: true}}}},
		"a new warning":     {v1alpha1.Plan{Warnings: []string{"known", "new"}}, apitype.HeldNewWarning, "new"},
		"a violation":       {v1alpha1.Plan{Violations: []string{"hostPath"}}, apitype.HeldRefused, "hostPath"},
		"a deleted PVC": {
			v1alpha1.Plan{DeletesData: []v1alpha1.ObjectRef{{Kind: "PersistentVolumeClaim", Name: "data"}}}, apitype.HeldDeletesData, "PersistentVolumeClaim/data",
		},
		"a missing input": {
			v1alpha1.Plan{Inputs: []v1alpha1.PlanInput{{Path: "url", State: v1alpha1.InputMissing}}, ValuesErrors: []string{"url: required"}}, apitype.HeldNeedsInput, "url",
		},
		"unsigned like the deployed version": {
			v1alpha1.Plan{Chart: v1alpha1.PlanChart{Signature: &v1alpha1.ChartSignature{Message: "unsigned"}}, Warnings: []string{"known"}}, apitype.HeldUntrusted, "unsigned",
		},
	} {
		tc.plan.Chart.Digest = "sha256:a"
		reason, detail := judgePlan(deployed, &apitype.AddonChart{Phase: v1alpha1.PhasePlanned, Plan: &tc.plan})
		if reason != tc.reason || detail != tc.detail {
			t.Errorf("%s: got %q (%s), want %q (%s)", name, reason, detail, tc.reason, tc.detail)
		}
	}
	// A failed fetch can leave the deployed version's plan in the preview.
	for _, plan := range []*v1alpha1.Plan{nil, {Chart: v1alpha1.PlanChart{Digest: "sha256:a"}}} {
		if reason, _ := judgePlan(deployed, &apitype.AddonChart{Phase: v1alpha1.PhasePlanFailed, Plan: plan}); reason != apitype.HeldRefused {
			t.Errorf("a failed preview with the plan %v: got %q, want Refused", plan, reason)
		}
	}
}
