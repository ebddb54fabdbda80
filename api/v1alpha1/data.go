package v1alpha1

import "slices"

// KeepsData reports whether the addon's PVCs are kept when it is deleted, and when its chart no longer renders them.
func (a *ZaentrumAddon) KeepsData() bool { return a.Annotations[AnnotationKeepData] == "true" }

// KeepsValues reports whether the addon's values Secrets outlive it. Kept data may be unreadable without them.
func (a *ZaentrumAddon) KeepsValues() bool {
	return a.Annotations[AnnotationKeepValues] == "true" || a.KeepsData()
}

// JobsFinished reports whether every Job is complete, or suspended by the chart. See also ZaentrumAddonStatus.Healthy.
func JobsFinished(jobs []JobRun) bool {
	return !slices.ContainsFunc(jobs, func(j JobRun) bool { return j.State != JobComplete && j.State != JobSuspended })
}
