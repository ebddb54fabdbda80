package engine

import (
	"maps"
	"slices"
	"time"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
	"zaentrum.io/zae/internal/render"
	"zaentrum.io/zae/internal/values"
)

// withRestarts returns objects with the time of the last restart or rerun on each pod template. A later time changes
// the template, which rolls a Deployment and replaces a Job. The time is the latest of the request, the live object's
// and the recorded run's, so it never moves back and each request takes effect once.
func (r Request) withRestarts(objects, live manifest.Set) manifest.Set {
	out := slices.Clone(objects)
	for i, o := range out {
		at := r.lastRestart(o, live)
		if at.IsZero() {
			continue
		}
		out[i] = o.Clone()
		annotations := object.Child(out[i].Tree, "spec", "template", "metadata", "annotations")
		annotations[v1alpha1.AnnotationRestartedAt] = at.UTC().Format(time.RFC3339)
	}
	return out
}

// withDataReruns returns the request with a rerun for each Job that follows a restore of only the data.
func (r Request) withDataReruns(checked *Checked) Request {
	value := r.Annotations[v1alpha1.AnnotationDataRestoredAt]
	restored := v1alpha1.RequestTime(value)
	if restored.IsZero() {
		return r
	}
	r.Annotations = maps.Clone(r.Annotations)
	for _, o := range checked.Deployable() {
		if !object.IsJob(o) || checked.Chart.Wrapped.ScheduleOf(o) == render.AtInstall {
			continue
		}
		key := v1alpha1.AnnotationRerunPrefix + o.ID().Name
		if v1alpha1.RequestTime(r.Annotations[key]).Time.Before(restored.Time) {
			r.Annotations[key] = value
		}
	}
	return r
}

// lastRestart returns the zero time if o is not a workload or was never restarted.
func (r Request) lastRestart(o manifest.Object, live manifest.Set) time.Time {
	var times []time.Time
	switch name := o.ID().Name; {
	case object.IsDeployment(o):
		times = append(times, v1alpha1.RequestTime(r.Annotations[v1alpha1.AnnotationRestartPrefix+name]).Time)
	case object.IsJob(o):
		times = append(times, v1alpha1.RequestTime(r.Annotations[v1alpha1.AnnotationRerunPrefix+name]).Time)
		for _, run := range r.Jobs {
			if run.Name == name && run.RerunAt != nil {
				times = append(times, run.RerunAt.Time)
			}
		}
	default:
		return time.Time{}
	}
	if deployed, found := live.Find(o.ID()); found {
		applied := values.At[string](deployed.Tree, "spec", "template", "metadata", "annotations", v1alpha1.AnnotationRestartedAt)
		times = append(times, v1alpha1.RequestTime(applied).Time)
	}
	return slices.MaxFunc(times, time.Time.Compare)
}
