// Package decorate adds labels, annotations and pod defaults to an addon's rendered objects, as the platform's own
// operator does.
package decorate

import (
	"maps"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/kube/apply/object"
	"zaentrum.io/zae/internal/kube/manifest"
)

// Options selects what to add. Empty strings disable the corresponding feature.
type Options struct {
	Owner object.Owner
	// Labels are set on every object.
	Labels map[string]string
	// ComponentLabel is the key of the label that holds a Deployment's name, on the Deployment and its pods.
	ComponentLabel string
	// LabelPrefix is reserved: the chart's labels with this prefix are dropped from objects and pod templates.
	LabelPrefix string
	// PodLabel is the key in Labels that is also set on pods.
	PodLabel string
	// PinnedService names a Service whose selector gets PodLabel, so that it cannot select another owner's pods.
	PinnedService string
	// ChecksumAnnotation is set to Checksum on pod templates, so that a new checksum rolls the pods.
	ChecksumAnnotation, Checksum string
}

// Objects returns a decorated copy of set in apply order, ready to apply. Fields of the wrong type are left for the
// API server to reject.
func Objects(set manifest.Set, opts Options) manifest.Set {
	out := set.Clone().InApplyOrder()
	for _, o := range out {
		decorate(o, opts)
	}
	return out
}

func decorate(o manifest.Object, opts Options) {
	object.Prepare(o, opts.Owner)
	labels := object.Child(o.Tree, "metadata", "labels")
	opts.dropReserved(labels)
	for k, v := range opts.Labels {
		labels[k] = v
	}
	switch {
	case object.IsDeployment(o):
		podLabels := decorateTemplate(o, opts)
		if opts.ComponentLabel != "" {
			labels[opts.ComponentLabel] = o.ID().Name
			podLabels[opts.ComponentLabel] = o.ID().Name
		}
	case opts.PinnedService != "" && o.ID().Name == opts.PinnedService && object.Is(o, "", "Service"):
		object.Child(o.Tree, "spec", "selector")[opts.PodLabel] = opts.Labels[opts.PodLabel]
	case object.IsJob(o):
		delete(object.Child(o.Tree, "spec"), "ttlSecondsAfterFinished") // a finished Job must stay, or it would run again
		decorateTemplate(o, opts)
		object.Child(o.Tree, "metadata", "annotations")[v1alpha1.AnnotationRun] = runID(o, opts.Owner)
	case o.IsCronJob():
		decorateRuns(o, opts)
	}
	object.Stamp(o)
}

// decorateRuns decorates a CronJob's template like a Job. It has no values checksum, because each run reads the current values.
func decorateRuns(cronJob manifest.Object, opts Options) {
	job := manifest.Object{Tree: object.Child(cronJob.Tree, "spec", "jobTemplate")}
	labels := object.Child(job.Tree, "metadata", "labels")
	opts.dropReserved(labels)
	for k, v := range opts.Labels {
		labels[k] = v
	}
	delete(object.Child(job.Tree, "spec"), "ttlSecondsAfterFinished") // the last run has the result and the logs
	opts.Checksum = ""
	decorateTemplate(job, opts)
	object.Child(job.Tree, "metadata", "annotations")[v1alpha1.AnnotationRun] = runID(job, opts.Owner)
}

func (opts Options) dropReserved(labels map[string]any) {
	maps.DeleteFunc(labels, func(k string, _ any) bool { return opts.LabelPrefix != "" && strings.HasPrefix(k, opts.LabelPrefix) })
}

// decorateTemplate decorates a workload's pod template and returns the template's labels.
func decorateTemplate(o manifest.Object, opts Options) map[string]any {
	template := object.Child(o.Tree, "spec", "template")
	labels := object.Child(template, "metadata", "labels")
	vpn := labels[v1alpha1.LabelVPN] == "true"
	opts.dropReserved(labels)
	if vpn { // the one reserved label that a chart may set
		labels[v1alpha1.LabelVPN] = "true"
	}
	if label, ok := opts.Labels[opts.PodLabel]; ok {
		labels[opts.PodLabel] = label
	}
	if opts.ChecksumAnnotation != "" && opts.Checksum != "" {
		object.Child(template, "metadata", "annotations")[opts.ChecksumAnnotation] = opts.Checksum
	}
	podDefaults(object.Child(template, "spec"))
	return labels
}

// mutableJobFields can change without replacing the Job.
var mutableJobFields = []string{
	"activeDeadlineSeconds", "backoffLimit", "maxFailedIndexes", "parallelism", "podReplacementPolicy", "suspend", "ttlSecondsAfterFinished",
}

// RunID identifies a run of a rendered Job: a hash of its owner and of every field whose change reruns the Job,
// including the values checksum.
func RunID(job manifest.Object, opts Options) string {
	return Objects(manifest.Set{job}, opts)[0].Unstructured().GetAnnotations()[v1alpha1.AnnotationRun]
}

func runID(job manifest.Object, owner object.Owner) string {
	spec := maps.Clone(object.Map(job.Tree["spec"]))
	for _, field := range mutableJobFields {
		delete(spec, field)
	}
	sum := object.Hash([]any{owner.UID, job.ID().Name, spec})
	return sum[:len(sum)/2]
}
