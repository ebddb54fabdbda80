package engine

import (
	"slices"

	"zaentrum.io/zae/internal/guard"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
)

// hasNoObjects reports whether the addon is neither deployed nor about to adopt running objects.
func (r Request) hasNoObjects() bool { return !r.Established && r.Adopt == "" }

// checkFirstSizes refuses the sizes in millibytes of a new addon. It needs no cluster.
func (e *Engine) checkFirstSizes(r Request, objects manifest.Set) []guard.Finding {
	if !r.hasNoObjects() {
		return nil
	}
	return e.AllowRules.Apply(guard.CheckByteUnits(objects, nil))
}

// checkChangedSizes refuses the sizes in millibytes that a change adds. It never blocks a rollback, a restore or a repair
// of drift.
func (e *Engine) checkChangedSizes(r Request, desired, live manifest.Set) []guard.Finding {
	if r.hasNoObjects() || r.Reverts {
		return nil
	}

	// A finished Job may have been deleted, so there is nothing to compare it with.
	compared := slices.DeleteFunc(slices.Clone(desired), func(o manifest.Object) bool {
		if !object.IsJob(o) {
			return false
		}
		_, exists := live.Find(o.ID())
		return !exists
	})
	found := guard.CheckByteUnits(compared.AsJobs(), live.AsJobs())
	if len(found) == 0 || !changesAnObject(desired, live) {
		return nil
	}
	return e.AllowRules.Apply(found)
}

func changesAnObject(desired, live manifest.Set) bool {
	return slices.ContainsFunc(desired, func(want manifest.Object) bool {
		current, exists := live.Find(want.ID())
		return exists && digestOf(current) != digestOf(want)
	})
}
