package plan

import (
	"slices"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/addon/schedule"
	"zaentrum.io/zae/internal/kube/manifest"
)

// jobField returns the path of a field in a CronJob's template as it is in the chart's Job, and any other path unchanged.
func jobField(path string) string { return strings.TrimPrefix(path, "spec.jobTemplate.") }

// scheduleText describes the schedule of a workload, or returns "" if it has none.
func scheduleText(w v1alpha1.Workload) string {
	if w.Schedule == "" {
		return ""
	}
	return "schedule " + schedule.Describe(w.Schedule, w.TimeZone)
}

// splitSchedule returns a description of a CronJob's new schedule, if that changes, and its other changes as those of a Job.
func splitSchedule(workloads []v1alpha1.Workload, m v1alpha1.ModifiedObject) (texts []string, rest v1alpha1.ModifiedObject) {
	i := slices.IndexFunc(workloads, func(w v1alpha1.Workload) bool { return w.Kind == m.Kind && w.Name == m.Name })
	if m.Kind != manifest.CronJobKind || i < 0 {
		return nil, m
	}
	rest = m
	rest.Fields = nil
	for _, field := range m.Fields {
		if field == "spec.schedule" || field == "spec.timeZone" {
			texts = []string{scheduleText(workloads[i])}
		} else {
			rest.Fields = append(rest.Fields, jobField(field))
		}
	}
	return texts, rest
}
