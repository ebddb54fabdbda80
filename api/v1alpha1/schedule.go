package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
)

// Annotations of scheduled Jobs.
const (
	// AnnotationSchedule on a chart's Job is a cron expression. The Job runs at those times instead of at each change.
	AnnotationSchedule = "zaentrum.io/schedule"
	// AnnotationTimeZone is the IANA time zone of AnnotationSchedule. The default is UTC.
	AnnotationTimeZone = "zaentrum.io/time-zone"
	// AnnotationScheduledJob on a CronJob is the name of the chart's Job, which may be longer than the CronJob's.
	AnnotationScheduledJob = "zaentrum.io/scheduled-job"
	// AnnotationSuspendedFor on a CronJob is its SuspendReason, or empty. The operator writes it together with spec.suspend.
	AnnotationSuspendedFor = "zaentrum.io/suspended-for"
)

// ScheduledJob is a Job that runs on a schedule. Its runs do not affect the addon's phase or conditions.
type ScheduledJob struct {
	// Name is the name of the Job in the chart.
	Name string `json:"name"`

	// CronJobUID identifies the CronJob that controls the runs.
	// +optional
	CronJobUID types.UID `json:"cronJobUID,omitempty"`

	// Schedule is a cron expression.
	Schedule string `json:"schedule"`

	// TimeZone is the time zone of the schedule.
	TimeZone string `json:"timeZone"`

	// SuspendedFor is set while no scheduled run starts. A run that becomes due meanwhile starts afterwards.
	// +optional
	SuspendedFor SuspendReason `json:"suspendedFor,omitempty"`

	// NextRunTime is when the next run is due. It is in the past while that run has to wait.
	// +optional
	NextRunTime *metav1.Time `json:"nextRunTime,omitempty"`

	// LastRun is the newest run, which may not have finished. Its name is that of the Job that the CronJob created.
	// +optional
	LastRun *JobRun `json:"lastRun,omitempty"`

	// FailedRun is the newest run that failed or cannot start. It is cleared when a run succeeds.
	// +optional
	FailedRun *JobRun `json:"failedRun,omitempty"`

	// RerunAt is the time of the last rerun request that was applied.
	// +optional
	RerunAt *metav1.Time `json:"rerunAt,omitempty"`
}

// SuspendReason is why a schedule is suspended: Backup, Restore, Stopped, Upgrade, Rerun or Chart.
type SuspendReason string

// The reasons for which a schedule is suspended.
const (
	SuspendedForBackup  SuspendReason = "Backup"  // a backup is waiting or running
	SuspendedForRestore SuspendReason = "Restore" // a restore or a recovery has not finished
	SuspendedForStop    SuspendReason = "Stopped" // the addon is stopped while its data is copied
	SuspendedForUpgrade SuspendReason = "Upgrade" // an upgrade waits for a pre-upgrade Job
	SuspendedForRerun   SuspendReason = "Rerun"   // a requested run has not finished
	SuspendedByChart    SuspendReason = "Chart"   // the chart's Job has spec.suspend
)

var suspendTexts = map[SuspendReason]string{
	SuspendedForBackup:  "suspended for a backup",
	SuspendedForRestore: "suspended for a restore",
	SuspendedForStop:    "suspended while the addon is stopped",
	SuspendedForUpgrade: "suspended until the pre-upgrade Jobs have completed",
	SuspendedForRerun:   "suspended during a rerun",
	SuspendedByChart:    "suspended by the chart",
}

// Describe returns a phrase that starts with "suspended".
func (r SuspendReason) Describe() string {
	if text, known := suspendTexts[r]; known {
		return text
	}
	return "suspended"
}

// AllowsRerun reports whether a run may start on request.
func (r SuspendReason) AllowsRerun() bool {
	return r == "" || r == SuspendedForRerun || r == SuspendedByChart
}

// Running reports whether the last run exists and has neither completed nor failed.
func (s ScheduledJob) Running() bool { return s.LastRun != nil && s.LastRun.Active() }

// Active reports whether the Job exists and has neither completed nor failed.
func (j JobRun) Active() bool { return !j.Deleted && j.State != JobComplete && j.State != JobFailed }

// ScheduledRuns returns the last run of each scheduled Job that has one, with the name of the chart's Job and the time
// of its last rerun.
func ScheduledRuns(schedules []ScheduledJob) (runs []JobRun) {
	for _, s := range schedules {
		if s.LastRun == nil {
			continue
		}
		run := *s.LastRun
		run.Name = s.Name
		run.RerunAt = s.RerunAt
		runs = append(runs, run)
	}
	return runs
}
