package view

import (
	"cmp"
	"strings"
	"time"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/cli/shared/cmdutil"
	"zaentrum.io/zae/internal/cli/shared/ui"
)

// printSchedules prints the Jobs that run on a schedule.
func printSchedules(a *cmdutil.App, schedules []v1alpha1.ScheduledJob) {
	if len(schedules) == 0 {
		return
	}
	var t ui.Table
	t.Header("SCHEDULED JOB", "SCHEDULE", "LAST RUN", "NEXT RUN", "REASON")
	for _, s := range schedules {
		last := ui.Style(ui.Normal, "none")
		if run := s.LastRun; run != nil {
			last = ui.Style(ui.Normal, strings.TrimSpace(string(run.State)+" "+a.Since(cmp.Or(run.FinishTime, run.StartTime))))
			if run.State == v1alpha1.JobFailed {
				last.Role = ui.Bad
			}
		}
		t.Row(s.Name, s.Schedule+" ("+s.TimeZone+")", last, nextRunText(a, s), ui.Advice(runReason(s)))
	}
	t.DropEmptyColumns(a.Out)
	a.Out.Printf("\n")
	t.Print(a.Out)
}

func nextRunText(a *cmdutil.App, s v1alpha1.ScheduledJob) string {
	now := a.Process.Now()
	switch {
	case s.SuspendedFor != "":
		return s.SuspendedFor.Describe()
	case s.NextRunTime == nil:
		return "none"
	case s.NextRunTime.After(now):
		return s.NextRunTime.UTC().Format(time.RFC3339)
	case s.Running():
		return "after this run"
	}
	return "due since " + s.NextRunTime.UTC().Format(time.RFC3339)
}

// runReason explains the last run or, while another is running, the failure before it.
func runReason(s v1alpha1.ScheduledJob) string {
	switch {
	case s.LastRun != nil && s.LastRun.Reason != "":
		return s.LastRun.Reason
	case s.FailedRun != nil && s.Running():
		return strings.Join(ui.NonEmpty("an earlier run failed", s.FailedRun.Reason), ": ")
	}
	return ""
}
