package apitype

import (
	"fmt"
	"testing"

	"zaentrum.io/zae/api/v1alpha1"
)

func TestRemovalOf(t *testing.T) {
	claim := func(name string) v1alpha1.ObjectRef {
		return v1alpha1.ObjectRef{Kind: "PersistentVolumeClaim", Name: name}
	}
	generated := v1alpha1.GeneratedSecretName("a")
	for name, tc := range map[string]struct {
		change       func(*AddonChart)
		claims, kept []string
		want         string // PVCs, losesVolumes, losesKeys, secret inputs, generated values, kept Secrets
	}{
		"deployed":      {func(*AddonChart) {}, nil, nil, "[data] true true [url] [key] []"},
		"pending prune": {func(a *AddonChart) { a.PendingPrune = []v1alpha1.ObjectRef{claim("old")} }, nil, nil, "[data old] true true [url] [key] []"},
		"kept Secrets":  {func(*AddonChart) {}, nil, []string{"values", generated, "unused"}, "[data] true false [] [] [unused values " + generated + "]"},
		"no plan":       {func(a *AddonChart) { a.Plan = nil }, []string{"data"}, nil, "[data] true true [url] [] []"},
		"never installed": {
			func(a *AddonChart) { a.Suspended, a.LastAppliedChart = true, nil }, nil, nil, "[] false false [url] [key] []",
		},
		"PVC not taken back yet": {
			func(a *AddonChart) { a.Suspended, a.Plan.Changes.Adopted = true, a.Plan.Objects }, nil, nil, "[] false true [url] [key] []",
		},
	} {
		addon := &AddonChart{
			Name: "a", LastAppliedChart: &v1alpha1.AppliedChart{}, SecretKeys: []string{"url"}, SecretRefs: map[string]SecretRef{"url": {Name: "values"}},
			Plan: &v1alpha1.Plan{Objects: []v1alpha1.ObjectRef{claim("data")}, Inputs: []v1alpha1.PlanInput{{Path: "key", State: v1alpha1.InputGenerated}}},
		}
		tc.change(addon)
		removal, impact := RemovalOf(addon, tc.claims, tc.kept)
		if got := fmt.Sprint(removal.PVCs, impact.LosesVolumes, impact.LosesKeys, impact.SecretInputs, impact.GeneratedValues, impact.KeptSecrets); got != tc.want {
			t.Errorf("%s: got %s, want %s", name, got, tc.want)
		}
	}
}
