package plan_test

import (
	"slices"
	"testing"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/plan"
	"zaentrum.io/zae/internal/base/effect"
)

func TestSummary_WhatNeedsConfirmation(t *testing.T) {
	t.Parallel()
	stored := func(list v1alpha1.PlanList, id, path string) *v1alpha1.Plan {
		p := &v1alpha1.Plan{}
		plan.Add(p, "a message", v1alpha1.PlanDetail{List: list, ID: id, Path: path})
		return p
	}
	chartChange := func(from, to string) *v1alpha1.Plan {
		difference := v1alpha1.Difference{ID: v1alpha1.DifferenceVersionNotRaised, From: from, To: to}
		return &v1alpha1.Plan{Comparison: &v1alpha1.Comparison{Differences: []v1alpha1.Difference{difference}}}
	}
	for name, tc := range map[string]struct {
		plan    *v1alpha1.Plan
		alert   string
		confirm bool
	}{
		"deleted data":                {stored(v1alpha1.PlanEffects, v1alpha1.DetailDataDeleted, ""), effect.AlertData, true},
		"wider access":                {stored(v1alpha1.PlanEffects, v1alpha1.DetailAccessWidened, "route.access"), effect.AlertWider, true},
		"narrower access":             {stored(v1alpha1.PlanEffects, v1alpha1.DetailRouteChanged, "route.access"), "", false},
		"a new public addon":          {stored(v1alpha1.PlanEffects, v1alpha1.DetailAccessWidened, ""), effect.AlertAccess, true},
		"a new shared addon":          {stored(v1alpha1.PlanEffects, v1alpha1.DetailRouteChanged, ""), effect.AlertAccess, false},
		"an older application":        {stored(v1alpha1.PlanWarnings, v1alpha1.DetailDowngrade, ""), effect.AlertDowngrade, true},
		"older than the kept data":    {stored(v1alpha1.PlanWarnings, v1alpha1.DetailKeptDowngrade, ""), effect.AlertDowngrade, true},
		"an older chart":              {chartChange("1.10.0", "1.9.0"), effect.AlertDowngrade, true},
		"a prerelease":                {chartChange("1.0.0", "1.0.0-rc.1"), effect.AlertDowngrade, true},
		"the same version":            {chartChange("1.0.0", "1.0.0"), "", false},
		"an invalid deployed version": {chartChange("next", "1.0.0"), "", false},
		"a replaced key":              {stored(v1alpha1.PlanWarnings, v1alpha1.DetailKeyReplaced, "key"), effect.AlertData, true},
		"another chart":               {chartChange("wiki", "notes"), "", false},
		"downtime for a backup":       {stored(v1alpha1.PlanEffects, v1alpha1.DetailStoppedForBackup, ""), effect.AlertDowntime, false},
		"downtime":                    {stored(v1alpha1.PlanEffects, v1alpha1.DetailPodsStopped, ""), effect.AlertDowntime, false},
	} {
		s := plan.Summarize(tc.plan)
		first := s.Entries[0]
		if first.Alert != tc.alert || s.NeedsConfirmation() != tc.confirm {
			t.Errorf("%s: got %+v, want the alert %q with confirm %t", name, first, tc.alert, tc.confirm)
		}
	}
}

func TestSummary_OrdersAlertsByImportance(t *testing.T) {
	t.Parallel()
	p := &v1alpha1.Plan{}
	for _, id := range []string{v1alpha1.DetailPodsStopped, v1alpha1.DetailAccessWidened, v1alpha1.DetailDataDeleted} {
		plan.Add(p, id, v1alpha1.PlanDetail{List: v1alpha1.PlanEffects, ID: id, Path: "subject"})
	}
	plan.Add(p, "older", v1alpha1.PlanDetail{List: v1alpha1.PlanWarnings, ID: v1alpha1.DetailDowngrade})
	s := plan.Summarize(p)
	var got []string
	for _, e := range s.Entries {
		got = append(got, e.Alert)
	}
	want := []string{effect.AlertData, effect.AlertWider, effect.AlertDowngrade, effect.AlertDowntime}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestSummarizeAddon_DowngradeFromAChartThatIsGone(t *testing.T) {
	t.Parallel()
	for planned, want := range map[string]bool{"1.0.0": true, "3.0.0": false} {
		var a v1alpha1.ZaentrumAddon
		a.Status.LastAppliedChart = &v1alpha1.AppliedChart{Version: "2.0.0", Digest: "sha256:2"}
		a.Status.Plan = &v1alpha1.Plan{
			Chart:      v1alpha1.PlanChart{Version: planned, Digest: "sha256:other"},
			Comparison: &v1alpha1.Comparison{Differences: []v1alpha1.Difference{{ID: v1alpha1.DifferenceNotCompared}}},
		}
		if got := plan.SummarizeAddon(&a).NeedsConfirmation(); got != want {
			t.Errorf("from 2.0.0 to %s: got a confirmation: %t, want %t", planned, got, want)
		}
	}
}

func TestSummarizeAddon_ReportsAComparedDowngradeOnce(t *testing.T) {
	t.Parallel()
	downgrade := v1alpha1.Difference{ID: v1alpha1.DifferenceVersionNotRaised, From: "2.0.0", To: "1.0.0"}
	var a v1alpha1.ZaentrumAddon
	a.Status.LastAppliedChart = &v1alpha1.AppliedChart{Version: "2.0.0", Digest: "sha256:2"}
	a.Status.Plan = &v1alpha1.Plan{
		Chart:      v1alpha1.PlanChart{Version: "1.0.0", Digest: "sha256:1"},
		Comparison: &v1alpha1.Comparison{Differences: []v1alpha1.Difference{downgrade}},
	}
	alerts := slices.DeleteFunc(plan.SummarizeAddon(&a).Entries, func(e plan.Entry) bool { return e.Alert != effect.AlertDowngrade })
	if len(alerts) != 1 {
		t.Errorf("got %+v, want one alert", alerts)
	}
}

func TestAddScaleDown_AlertsOnlyAtZero(t *testing.T) {
	t.Parallel()
	for replicas, want := range map[string]bool{"0": true, "1": false} {
		p := &v1alpha1.Plan{}
		web := v1alpha1.ObjectRef{Kind: "Deployment", Name: "web"}
		plan.AddScaleDown(p, v1alpha1.Difference{ID: v1alpha1.DifferenceReplicasChanged, Object: web, From: "2", To: replicas})
		isDowntime := func(e plan.Entry) bool { return e.Alert == effect.AlertDowntime }
		if got := slices.ContainsFunc(plan.Summarize(p).Entries, isDowntime); got != want {
			t.Errorf("scaling to %s is downtime: %t, want %t", replicas, got, want)
		}
	}
}

func TestEntry_IsMissingInput(t *testing.T) {
	t.Parallel()
	for id, want := range map[string]bool{
		v1alpha1.DetailSecretMissing:    true,
		v1alpha1.DetailKeptSecretUnused: true,
		v1alpha1.DetailSecretLeftOut:    false,
		v1alpha1.DetailSecretCleared:    false,
	} {
		p := &v1alpha1.Plan{}
		plan.Add(p, "a message", v1alpha1.PlanDetail{List: v1alpha1.PlanEffects, ID: id})
		if got := plan.Summarize(p).Entries[0].IsMissingInput(); got != want {
			t.Errorf("%s: got %t, want %t", id, got, want)
		}
	}
}
