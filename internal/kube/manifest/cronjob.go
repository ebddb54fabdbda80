package manifest

// CronJobKind is the kind of a CronJob.
const CronJobKind = "CronJob"

// IsCronJob reports whether o is a CronJob.
func (o Object) IsCronJob() bool {
	id := o.ID()
	return id.Kind == CronJobKind && id.APIVersion == "batch/v1"
}

// AsJob returns a CronJob as a Job that has its metadata and the spec of its template, and shares both with o. It returns
// any other object unchanged.
func (o Object) AsJob() Object {
	if !o.IsCronJob() {
		return o
	}
	spec, _ := o.Tree["spec"].(map[string]any)
	template, _ := spec["jobTemplate"].(map[string]any)
	return Object{Source: o.Source, Tree: map[string]any{
		"apiVersion": "batch/v1",
		"kind":       "Job",
		"metadata":   o.Tree["metadata"],
		"spec":       template["spec"],
	}}
}

// AsJobs applies AsJob to each object.
func (s Set) AsJobs() Set {
	out := make(Set, len(s))
	for i, o := range s {
		out[i] = o.AsJob()
	}
	return out
}
