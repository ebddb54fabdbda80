package rollout

import (
	"slices"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/cli/shared/watch"
	"zaentrum.io/zae/internal/kube/apply/health"
)

// scaledToZero describes an addon that has no pod to answer requests, and no other fault. It returns "" for any other addon.
func scaledToZero(doc *apitype.AddonChart) string {
	desiresPods := func(c v1alpha1.Component) bool { return c.Desired > 0 }
	rendersNoPods := len(doc.Components) > 0 && !slices.ContainsFunc(doc.Components, desiresPods)
	if doc.Phase == v1alpha1.PhaseReady && rendersNoPods && !watch.Registered(doc) {
		return doc.Name + " is scaled to zero, so it is not registered"
	}

	fails := func(c v1alpha1.Component) bool { return c.Failing && !isScaledToZero(c) }
	jobFailed := func(j v1alpha1.JobRun) bool { return j.State == v1alpha1.JobFailed }
	hasOtherFault := slices.ContainsFunc(doc.Components, fails) || slices.ContainsFunc(doc.Jobs, jobFailed)
	i := slices.IndexFunc(doc.Components, isScaledToZero)
	if doc.Phase != v1alpha1.PhaseDegraded || hasOtherFault || i < 0 {
		return ""
	}
	return doc.Components[i].Name + " is " + doc.Components[i].Reason
}

func isScaledToZero(c v1alpha1.Component) bool { return c.Code == health.CodeScaledToZero }

// isSettled reports whether the Jobs have finished, and each component is ready or scaled to zero.
func isSettled(doc *apitype.AddonChart) bool {
	pending := slices.DeleteFunc(watch.Unready(doc.Components), isScaledToZero)
	return len(pending) == 0 && watch.ActiveJobs(doc) == 0
}
