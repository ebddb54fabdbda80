package addon

import (
	"testing"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/plan"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/cli/shared/valueflags"
)

func TestCheckLosses(t *testing.T) {
	t.Parallel()
	// Whether --yes confirms each effect by itself, and with a secret flag for its input.
	confirmed := map[string]struct{ alone, named bool }{
		v1alpha1.DetailDataDeleted:          {},
		v1alpha1.DifferenceMountChanged:     {},
		v1alpha1.DetailKeyReplaced:          {named: true},
		v1alpha1.DifferenceGeneratedDropped: {named: true},
		v1alpha1.DetailKeyNotKept:           {alone: true, named: true},
		v1alpha1.DetailDatastoreReplaced:    {alone: true, named: true},
	}
	yes := changeFlags{yes: true}
	sets := func(path string) valueflags.Values {
		return valueflags.Values{Secrets: map[string]string{path: "value"}}
	}

	for _, id := range plan.DataEffectIDs() {
		want, listed := confirmed[id]
		if !listed {
			t.Fatalf("decide whether --yes confirms the effect %s", id)
		}
		doc := &apitype.AddonChart{Plan: &v1alpha1.Plan{}}
		plan.Add(doc.Plan, "the effect", v1alpha1.PlanDetail{List: v1alpha1.PlanEffects, ID: id, Path: "key"})

		for name, tc := range map[string]struct {
			flags   changeFlags
			values  valueflags.Values
			allowed bool
		}{
			"--yes":                          {flags: yes, allowed: want.alone},
			"--set-secret for another input": {yes, sets("other"), want.alone},
			"--set-secret":                   {yes, sets("key"), want.named},
			"--clear-secret":                 {yes, valueflags.Values{Clear: []string{"key"}}, want.named},
			"--secret-ref":                   {yes, valueflags.Values{Refs: map[string]apitype.SecretRef{"key": {}}}, want.named},
			"a terminal":                     {allowed: true},
			"--delete-data":                  {flags: changeFlags{yes: true, acceptDeletion: true}, allowed: true},
			"--plan-only":                    {flags: changeFlags{yes: true, planOnly: true}, allowed: true},
			"a rollback":                     {flags: changeFlags{yes: true, rollback: true}, allowed: true},
			"--no-delete-data":               {flags: changeFlags{yes: true, refuseDeletion: true}, values: sets("key")},
			"a rollback, --no-delete-data":   {flags: changeFlags{yes: true, rollback: true, refuseDeletion: true}},
		} {
			policy := riskPolicy{flags: &tc.flags, values: &tc.values}
			if err := policy.checkLosses(doc); (err == nil) != tc.allowed {
				t.Errorf("%s with %s: got %v, want allowed: %t", id, name, err, tc.allowed)
			}
		}

		bulk := changeFlags{yes: true, bulk: true}
		if bulk.checkBulkPlan("notes", doc) == nil {
			t.Errorf("--all --yes confirms %s", id)
		}
	}
}
