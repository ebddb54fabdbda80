package apitype

import (
	"testing"

	"zaentrum.io/zae/api/v1alpha1"
)

func TestHold_VersionThatDropsKeptPVC(t *testing.T) {
	t.Parallel()
	dropped := v1alpha1.Difference{ID: v1alpha1.DifferenceClaimDeleted, Message: "PersistentVolumeClaim/data: the PVC is no longer rendered"}
	plan := &v1alpha1.Plan{
		Chart:      v1alpha1.PlanChart{Digest: "sha256:a"},
		Comparison: &v1alpha1.Comparison{Differences: []v1alpha1.Difference{dropped}},
	}
	hold := (&AddonChart{Phase: v1alpha1.PhasePlanned, Plan: plan}).Hold()
	if want := "it drops a PVC: " + dropped.Message; hold == nil || hold.Reason != HeldDeletesData || hold.String() != want {
		t.Errorf("got the hold %#v, want the reason DeletesData and the text %q", hold, want)
	}
}

func TestHold(t *testing.T) {
	t.Parallel()
	harmless := &v1alpha1.Comparison{Harmless: true, Differences: []v1alpha1.Difference{{ID: "image-tag", Harmless: true}}}
	differs := func(id string) *v1alpha1.Comparison {
		return &v1alpha1.Comparison{Differences: []v1alpha1.Difference{{ID: id, Message: "it differs"}, {ID: "other"}}}
	}
	for name, tc := range map[string]struct {
		plan v1alpha1.Plan
		want string // the reason and the difference
	}{
		"harmless":                {v1alpha1.Plan{Comparison: harmless}, ""},
		"a warning's text":        {v1alpha1.Plan{Comparison: harmless, Warnings: []string{"Job/migrate-1-0-1: the image has no digest"}}, ""},
		"not compared":            {v1alpha1.Plan{}, "Refused "},
		"held, but omitted":       {v1alpha1.Plan{Comparison: &v1alpha1.Comparison{Omitted: 1}}, "Refused "},
		"an unknown difference":   {v1alpha1.Plan{Comparison: differs("future")}, "Differs future"},
		"a new warning":           {v1alpha1.Plan{Comparison: differs(v1alpha1.DifferenceNewWarning)}, "NewWarning new-warning"},
		"another signer":          {v1alpha1.Plan{Comparison: differs(v1alpha1.DifferenceSignerChanged)}, "Untrusted signer-changed"},
		"no deployed chart":       {v1alpha1.Plan{Comparison: differs(v1alpha1.DifferenceNotCompared)}, "Refused not-compared"},
		"a violation":             {v1alpha1.Plan{Comparison: harmless, Violations: []string{"hostPath"}}, "Refused "},
		"a deleted PVC":           {v1alpha1.Plan{Comparison: harmless, DeletesData: []v1alpha1.ObjectRef{{Kind: "PersistentVolumeClaim", Name: "data"}}}, "DeletesData "},
		"a missing input":         {v1alpha1.Plan{Inputs: []v1alpha1.PlanInput{{Path: "url", State: v1alpha1.InputMissing}}, ValuesErrors: []string{"url: required"}}, "NeedsInput "},
		"unsigned, as previously": {v1alpha1.Plan{Comparison: harmless, Chart: v1alpha1.PlanChart{Signature: &v1alpha1.ChartSignature{}}}, "Untrusted "},
	} {
		tc.plan.Chart.Digest = "sha256:a"
		got := ""
		if hold := (&AddonChart{Phase: v1alpha1.PhasePlanned, Plan: &tc.plan}).Hold(); hold != nil {
			got = hold.Reason + " " + hold.Difference
		}
		if got != tc.want {
			t.Errorf("%s: got %q, want %q", name, got, tc.want)
		}
	}
	// A failed fetch can leave an earlier plan in the document.
	for _, plan := range []*v1alpha1.Plan{nil, {Chart: v1alpha1.PlanChart{Digest: "sha256:a"}, Comparison: harmless}} {
		if hold := (&AddonChart{Phase: v1alpha1.PhasePlanFailed, Plan: plan}).Hold(); hold == nil || hold.Reason != HeldRefused {
			t.Errorf("a failed preview with the plan %v: got %v, want Refused", plan, hold)
		}
	}
}
