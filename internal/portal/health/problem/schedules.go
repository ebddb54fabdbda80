package problem

import (
	"cmp"
	"strings"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/portal/httpx"
)

// scheduledJobFailed reports the scheduled Jobs that have failed or cannot start, and have not succeeded since.
func scheduledJobFailed(_ *Input, addon *v1alpha1.ZaentrumAddon) *finding {
	var f *finding
	var details []string
	for _, s := range addon.Status.Schedules {
		run := s.FailedRun
		if run == nil {
			continue
		}

		detail := "Job/" + s.Name + " failed"
		if run.State != v1alpha1.JobFailed {
			detail = "Job/" + s.Name + " cannot start"
		}
		if run.Reason != "" {
			detail += " (" + run.Reason + ")"
		}
		details = append(details, detail)

		if f != nil {
			continue
		}
		f = &finding{}
		if at := cmp.Or(run.FinishTime, run.StartTime); at != nil {
			f.since = at.Time
		}
		hasLogs := run.State == v1alpha1.JobFailed && !run.Deleted
		if hasLogs && httpx.ValidName(s.Name) { // a name that derives from a secret is redacted
			f.next = step("Read its logs", "zae addon logs NAME "+s.Name, viewLogs)
		}
	}
	if f != nil {
		f.detail = strings.Join(details, "; ")
	}
	return f
}
