package problem

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/portal/api/addons"
)

const (
	maxRollout = 30 * time.Minute
	maxStop    = time.Hour
	// maxDraft is how long a refused change may keep an installed addon suspended.
	maxDraft = time.Hour
	// memoryWindow is how long a kill for memory is reported, unless the pod is replaced.
	memoryWindow = 24 * time.Hour
	fullPercent  = 90
)

func eachAddon(examine func(*Input, *v1alpha1.ZaentrumAddon) *finding) finder {
	return finder{Addons, "addon", func(in *Input, report func(string, *finding)) {
		for _, addon := range in.Addons {
			report(addon.Name, examine(in, addon))
		}
	}}
}

// from returns f for a problem that another source reports.
func (f finder) from(source Source) finder {
	f.source = source
	return f
}

// condition returns a condition, or the zero value.
func condition(all []metav1.Condition, name string) metav1.Condition {
	return ptr.Deref(meta.FindStatusCondition(all, name), metav1.Condition{})
}

func fromCondition(c metav1.Condition) *finding {
	return &finding{since: c.LastTransitionTime.Time, detail: cmp.Or(c.Message, c.Reason)}
}

// firstFalse reports the first false condition that is not of the given types. A new condition is thus a problem by default.
func firstFalse(all []metav1.Condition, except ...string) *finding {
	for _, c := range all {
		if c.Status == metav1.ConditionFalse && !slices.Contains(except, c.Type) {
			return &finding{since: c.LastTransitionTime.Time, detail: c.Type + " is false: " + cmp.Or(c.Message, c.Reason)}
		}
	}
	return nil
}

func readyOf(addon *v1alpha1.ZaentrumAddon) metav1.Condition {
	return condition(addon.Status.Conditions, v1alpha1.ConditionReady)
}

func addonFailed(in *Input, addon *v1alpha1.ZaentrumAddon) *finding {
	switch addon.Status.Phase {
	case v1alpha1.PhaseFailed:
		return &finding{since: readyOf(addon).LastTransitionTime.Time, detail: addon.Status.Message}
	case v1alpha1.PhasePlanFailed:
		planned := condition(addon.Status.Conditions, v1alpha1.ConditionPlanned)
		f := &finding{since: planned.LastTransitionTime.Time, detail: addon.Status.Message}
		// A plan is also refused while an admin enters the required values.
		if addon.Status.LastAppliedChart == nil || !in.older(f.since, maxDraft) {
			f.severity = apitype.SeverityInfo
		}
		return f
	}
	return nil
}

// addonDegraded also covers what the phase hides: a suspended addon, and a crash loop before the rollout's deadline.
func addonDegraded(in *Input, addon *v1alpha1.ZaentrumAddon) *finding {
	ready, components := readyOf(addon), addon.Status.Components
	var detail string
	switch failing := slices.IndexFunc(components, func(c v1alpha1.Component) bool { return c.Failing }); {
	case addon.Status.Phase == v1alpha1.PhaseDegraded, ready.Reason == string(v1alpha1.PhaseDegraded):
		detail = cmp.Or(ready.Message, addon.Status.Message)
	case failing >= 0:
		detail = components[failing].Name + ": " + cmp.Or(components[failing].Cause, components[failing].Reason)
	default:
		return nil
	}
	f := &finding{since: ready.LastTransitionTime.Time, detail: detail}
	if causeIsLogged(addon) {
		f.next = step("Read its logs", "zae addon logs NAME", viewLogs)
	}
	for _, service := range in.Services {
		if service.Status.Phase != servicesv1.PhaseReady && slices.Contains(service.Status.UsedBy, "addon/"+addon.Name) {
			f.detail += "; its service " + service.Ref().String() + " is " + string(service.Status.Phase)
		}
	}
	return f
}

// causeIsLogged reports whether a container ran before it failed, unlike one whose image is missing.
func causeIsLogged(addon *v1alpha1.ZaentrumAddon) bool {
	return slices.ContainsFunc(addon.Status.Components, func(c v1alpha1.Component) bool { return c.Cause != "" }) ||
		slices.ContainsFunc(addon.Status.Jobs, func(job v1alpha1.JobRun) bool { return job.State == v1alpha1.JobFailed })
}

// inProgress reports whether the addon is in a phase that should end by itself.
func inProgress(addon *v1alpha1.ZaentrumAddon) bool {
	settled := []v1alpha1.Phase{v1alpha1.PhaseReady, v1alpha1.PhasePlanned, v1alpha1.PhasePlanFailed, v1alpha1.PhaseDegraded, v1alpha1.PhaseFailed}
	return !slices.Contains(settled, addon.Status.Phase)
}

func (in *Input) addonsInProgress() []string { return addonNames(in.Addons, inProgress) }

// progressSince returns when the current rollout or stop began. The addon may have been unready for much longer.
func progressSince(addon *v1alpha1.ZaentrumAddon) time.Time {
	times := []time.Time{
		addon.CreationTimestamp.Time, readyOf(addon).LastTransitionTime.Time,
		condition(addon.Status.Conditions, v1alpha1.ConditionReconciling).LastTransitionTime.Time,
	}
	if len(addon.Status.History) > 0 {
		times = append(times, addon.Status.History[0].InstalledAt.Time)
	}
	return slices.MaxFunc(times, time.Time.Compare)
}

func addonStuck(in *Input, addon *v1alpha1.ZaentrumAddon) *finding {
	if deleted := addon.DeletionTimestamp; deleted != nil && in.older(deleted.Time, maxRollout) {
		return &finding{since: deleted.Time, detail: "it is still being removed"}
	}
	if !inProgress(addon) || addon.Stopped() {
		return nil
	}
	backingUp := addon.BackupWait() == v1alpha1.ReasonWaitingForBackup && taskRunning(addon.Status.Backups)
	if since := progressSince(addon); !backingUp && in.older(since, maxRollout) {
		return &finding{since: since, detail: cmp.Or(addon.Status.Message, "no operator has reconciled it")}
	}
	return nil
}

func addonStopped(in *Input, addon *v1alpha1.ZaentrumAddon) *finding {
	if !addon.Stopped() || !in.older(progressSince(addon), maxStop) {
		return nil
	}
	return &finding{since: progressSince(addon), detail: addon.Status.Message}
}

func addonCondition(_ *Input, addon *v1alpha1.ZaentrumAddon) *finding {
	return firstFalse(addon.Status.Conditions,
		v1alpha1.ConditionReady, v1alpha1.ConditionPlanned, v1alpha1.ConditionNetworkIsolated, v1alpha1.ConditionCertificateReady)
}

func addonUnregistered(in *Input, addon *v1alpha1.ZaentrumAddon) *finding {
	if failure, failed := in.Registrations[addon.Name]; failed {
		return &finding{since: failure.Since, detail: failure.Message}
	}
	return nil
}

func updateHeld(_ *Input, addon *v1alpha1.ZaentrumAddon) *finding {
	auto := addons.AutoUpdateOf(addon)
	if auto == nil || auto.Review == nil {
		return nil
	}
	held := auto.Review
	return &finding{
		since: held.Time.Time, detail: "version " + held.Version + ": " + held.Message,
		next: step("Review its plan", "zae addon upgrade NAME --version "+held.Version, viewUpgrade),
	}
}

func volumeFull(_ *Input, addon *v1alpha1.ZaentrumAddon) *finding {
	if addon.Status.Backups == nil {
		return nil
	}
	for _, volume := range addon.Status.Backups.Volumes {
		if volume.TotalBytes <= 0 || !slices.Contains(addon.Status.VolumeClaims, volume.Name) {
			continue
		}
		if percent := 100 * volume.UsedBytes / volume.TotalBytes; percent >= fullPercent {
			return &finding{since: volume.MeasuredAt.Time, detail: fmt.Sprintf("the file system of PVC %s was %d%% full at the last backup", volume.Name, percent)}
		}
	}
	return nil
}

// outOfMemory counts restarts, because Kubernetes keeps only the cause of the last one. It names no pod or container, since
// those names are not redacted.
func outOfMemory(in *Input, report func(string, *finding)) {
	restarts := map[string]int32{}
	for _, pod := range in.Pods {
		for _, c := range pod.Status.ContainerStatuses {
			last := c.LastTerminationState.Terminated
			if last != nil && last.Reason == "OOMKilled" && !in.older(last.FinishedAt.Time, memoryWindow) {
				addon := pod.Labels[v1alpha1.LabelAddon]
				restarts[addon] = max(restarts[addon], c.RestartCount)
			}
		}
	}
	for _, addon := range in.Addons {
		if n := restarts[addon.Name]; n > 1 {
			report(addon.Name, &finding{detail: fmt.Sprintf("a container has restarted %d times, most recently because it was killed for its memory use", n)})
		}
	}
}

// addonNames returns the sorted names of the addons that match.
func addonNames(all []*v1alpha1.ZaentrumAddon, match func(*v1alpha1.ZaentrumAddon) bool) (names []string) {
	for _, addon := range all {
		if match(addon) {
			names = append(names, addon.Name)
		}
	}
	slices.Sort(names)
	return names
}
