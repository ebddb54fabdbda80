package engine

import (
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/values"
)

// addScheduleWaits adds the container of each CronJob that has or gets one. An unchanged CronJob keeps what it has.
func (p *Previewed) addScheduleWaits(waits map[manifest.ID]map[string]any, wait NetworkWait) {
	targets := p.waitTargets(wait)
	for _, cronJob := range p.Desired {
		job := cronJob.AsJob()
		if !cronJob.IsCronJob() || usesWaitName(job) {
			continue
		}

		live, exists := p.Observed.Owned.Find(cronJob.ID())
		unchanged := exists && digestOf(live) == digestOf(cronJob)
		kept := object.NetworkWait(live.AsJob().Tree)
		switch {
		case unchanged && kept != nil:
			waits[cronJob.ID()] = runtime.DeepCopyJSON(kept)
		case !unchanged && len(targets) > 0:
			waits[cronJob.ID()] = waitContainer(wait.Image, targets, job)
		}
	}
}

// withNewSchedulesSuspended suspends the CronJobs that the operator has not yet decided about, so that none starts a run
// between its creation and that decision. Like the wait container, the field is not part of the digest.
func withNewSchedulesSuspended(desired, live manifest.Set) manifest.Set {
	out := slices.Clone(desired)
	for i, o := range out {
		if !o.IsCronJob() {
			continue
		}
		current, _ := live.Find(o.ID())
		if values.At[any](current.Tree, "metadata", "annotations", v1alpha1.AnnotationSuspendedFor) == nil {
			out[i] = o.Clone()
			object.Child(out[i].Tree, "spec")["suspend"] = true
		}
	}
	return out
}

// omitScheduleFields removes the fields of CronJobs that do not come from the chart from the result of a dry run.
func omitScheduleFields(changeset *apply.Changeset) {
	const initContainers = "spec.jobTemplate.spec.template.spec.initContainers"
	isOwn := func(field string) bool {
		return field == "spec.suspend" ||
			field == "spec.jobTemplate.metadata.annotations["+v1alpha1.AnnotationRun+"]" ||
			strings.HasPrefix(field, initContainers+"["+object.WaitContainer+"]")
	}

	var visible []apply.Change
	for _, change := range changeset.Changes {
		if change.ID.Kind == manifest.CronJobKind && len(change.Fields) > 0 {
			change.Fields = slices.DeleteFunc(slices.Clone(change.Fields), isOwn)
			if len(change.Fields) == 0 {
				continue
			}
		}
		visible = append(visible, change)
	}
	changeset.Changes = visible
}

func digestOf(o manifest.Object) string {
	return values.At[string](o.Tree, "metadata", "annotations", v1alpha1.AnnotationApplied)
}
