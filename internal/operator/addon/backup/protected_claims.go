package backup

import (
	"context"
	"slices"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/plan"
)

// No workload names a user who can read a PVC that only zaentrum.io/keep-data keeps, so including it could fail every backup.

// splitClaims returns the PVCs that an addon uses, and those that it only keeps. The pods of an earlier revision may
// write to any of them until the deployed one is healthy.
func splitClaims(a *v1alpha1.ZaentrumAddon) (used, unused []string) {
	healthy := len(a.Status.History) > 0 && a.Status.History[0].Ready
	protected := plan.ProtectedClaims(a, a.Status.PendingPrune)
	for _, name := range a.Status.VolumeClaims {
		isProtected := slices.ContainsFunc(protected, func(claim v1alpha1.ObjectRef) bool { return claim.Name == name })
		if healthy && isProtected {
			unused = append(unused, name)
		} else {
			used = append(used, name)
		}
	}
	return used, unused
}

// selectClaims returns the addon's PVCs that a backup covers, and adds the others to what it leaves out. needed are
// covered in any case: a restore overwrites them, or the first pass has copied them.
func (r capturer) selectClaims(ctx context.Context, rec *record, needed []volume) ([]string, error) {
	claims, unused := splitClaims(r.addon)
	for _, name := range unused {
		// A change of a values Secret adds no revision, so the addon can count as healthy while an old pod still runs.
		pod, err := r.objects.podUsing(ctx, name)
		if err != nil {
			return nil, err
		}

		isNeeded := slices.ContainsFunc(needed, func(v volume) bool { return v.Name == name })
		if isNeeded || pod != nil {
			claims = append(claims, name)
			continue
		}
		rec.Backup.LeftOut = append(rec.Backup.LeftOut, claimPrefix+name)
		r.warn("new backups leave out %s, because the chart no longer renders it; its last backup expires with the retention", claimPrefix+name)
	}
	return claims, nil
}
