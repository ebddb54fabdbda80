package addons

import (
	"context"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/plan"
	"zaentrum.io/zae/internal/portal/audit"
	"zaentrum.io/zae/internal/portal/cluster"
)

// recordSkipBackup marks a generation as a change that takes no backup, for the operator and the audit log. Unless skip is
// set, it removes the mark of an earlier request.
func recordSkipBackup(ctx context.Context, r *cluster.Resource, generation int64, skip bool) {
	mark := ""
	if skip {
		mark = r.Addon.FormatSkipBackup(generation)
	}
	r.SetAnnotation(v1alpha1.AnnotationSkipBackup, mark)
	if mark != "" {
		audit.From(ctx).SetNote("without a backup")
	}
}

// confirmSkipBackup passes the mark on to the generation that an install writes, if the installed plan shows the skipped
// backup. A repeated install call has no plan to confirm.
func confirmSkipBackup(ctx context.Context, r *cluster.Resource, generation int64) {
	if !r.Addon.Spec.Suspend {
		return
	}
	isSkip := func(d v1alpha1.PlanDetail) bool { return d.ID == v1alpha1.DetailBackupSkipped }
	planned := plan.Find(r.Addon.Status.Plan, isSkip) != ""
	recordSkipBackup(ctx, r, generation, planned && r.Addon.SkipsBackup())
}
