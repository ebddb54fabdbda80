package backup

import (
	"context"
	"testing"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/fault"
)

func TestNeedsDigest(t *testing.T) {
	type status = v1alpha1.ZaentrumAddonStatus
	served := &chart.Archive{Digest: "saved"}
	stale := &chart.Archive{Digest: "saved", Stale: "not found"}
	same := &v1alpha1.AppliedChart{Version: "1.0.0", Digest: "saved"}
	other := &v1alpha1.AppliedChart{Version: "1.0.0", Digest: "other"}
	newer := &v1alpha1.AppliedChart{Version: "1.1.0", Digest: "newer"}
	planned := &v1alpha1.Plan{}
	planned.Chart.Requested = &v1alpha1.AppliedChart{Version: "1.0.0"}
	planned.Chart.Digest = "other"

	for name, tc := range map[string]struct {
		archive *chart.Archive // nil if the fetch fails
		status  status
		want    bool
	}{
		"served":                            {archive: served},
		"served, with another one deployed": {archive: served, status: status{LastAppliedChart: other}},
		"stored":                            {archive: stale},
		"stored and deployed":               {archive: stale, status: status{LastAppliedChart: same}},
		"stored, with a newer one deployed": {archive: stale, status: status{LastAppliedChart: newer}},
		"stored, with another one deployed": {archive: stale, status: status{LastAppliedChart: other}, want: true},
		"stored, with another one planned":  {archive: stale, status: status{Plan: planned}, want: true},
		"served, with another one reviewed": {archive: served, status: status{Reviewed: other}, want: true},
		"the tag has moved":                 {archive: &chart.Archive{Digest: "other"}, want: true},
		"neither served nor stored":         {want: true},
	} {
		store := chartStore{taskState: &taskState{task: &task{}, addon: &v1alpha1.ZaentrumAddon{Status: tc.status}}}
		store.addons.Fetch = func(context.Context, v1alpha1.ChartSource) (*chart.Archive, error) {
			if tc.archive == nil {
				return nil, fault.New(fault.ChartMissing, "not found")
			}
			return tc.archive, nil
		}
		rec := &record{Digest: "saved"}
		rec.Addon.Spec.Chart.Version = "1.0.0"
		if got := store.needsDigest(t.Context(), rec); got != tc.want {
			t.Errorf("%s: got %v, want %v", name, got, tc.want)
		}
	}
}

func TestRestore_PlanAnnouncesThePin(t *testing.T) {
	c := newCluster(t)
	c.diverge()
	planRestore := func() []string {
		return c.await(c.start(taskSpec{Action: v1alpha1.ActionRestore, Addon: "notes"}), v1alpha1.BackupPlanned).Status.Warnings
	}
	c.lacks(planRestore(), "digest")

	c.controller.addons.Fetch = func(context.Context, v1alpha1.ChartSource) (*chart.Archive, error) {
		return &chart.Archive{Digest: "moved"}, nil
	}
	c.contains(planRestore(), `kubectl -n zaentrum patch zaddon notes --type=json -p '[{"op":"remove","path":"/spec/chart/digest"}]'`)
}

func TestRestore_KeepsTheDigestOfAManifest(t *testing.T) {
	c := newCluster(t)
	a := c.addon("notes")
	a.Spec.Chart.Digest = "pinned"
	c.must(c.api.Update(t.Context(), a))
	c.diverge()

	c = c.successor()
	c.lacks(c.restore(taskSpec{}, "").Warnings, "digest")
	c.equal("the digest", c.addon("notes").Spec.Chart.Digest, "pinned")
}
