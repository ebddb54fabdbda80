// Package archive archives a managed PostgreSQL database with CloudNativePG's Barman Cloud plugin.
package archive

import (
	"cmp"
	"slices"
	"time"

	servicesv1 "zaentrum.io/zae/api/services/v1alpha1"
	"zaentrum.io/zae/internal/operator/service/scope"
	"zaentrum.io/zae/internal/service/serviceplan"
)

// Manager maintains the backups of one service.
type Manager struct{ *scope.Scope }

// state is what decides the next step of a service's backups.
type state struct {
	now            time.Time
	status         *servicesv1.BackupStatus
	request        string                 // the value of servicesv1.AnnotationBackupRequest
	runs           []servicesv1.BackupRun // newest first
	scheduled      bool                   // the pods run the plugin
	archivingFails bool
	pluginMissing  bool // the cause of that failure
}

type action struct {
	start   string        // the name of a Backup to create
	wait    time.Duration // until the state changes by itself; zero for never
	reason  string        // of the BackedUp condition
	message string
}

// next is the transition function of the backups. Outside the schedule, it starts one on request, for a new archive, and
// to retry a failed one.
func next(s state) (a action) {
	at, needed := nextAttempt(s.runs)
	requested := s.scheduled && s.request != "" && s.request != s.status.Request
	attempts := s.scheduled && needed && !s.archivingFails
	switch {
	case requested:
		a.start = serviceplan.RequestedBackup(s.status.Archive, s.request)
	case attempts && at.After(s.now):
		a.wait = at.Sub(s.now)
	case attempts:
		a.start = s.status.Archive + "-" + s.now.UTC().Format(compactTime)
	}

	within := func(d time.Duration) { a.wait = min(cmp.Or(a.wait, d), d) }
	// When backups are turned on, archiving fails until the pods have been replaced.
	enabling := s.status.LastSuccessfulAt == nil && s.pluginMissing
	latest := slices.IndexFunc(s.runs, finished)
	switch left := s.status.DueAt.Add(backupGrace).Sub(s.now); {
	case s.archivingFails && !enabling:
		within(backupPoll)
		a.reason = servicesv1.ReasonArchivingFailed
		a.message = "WAL archiving fails, so WAL accumulates on the volume"
	case latest >= 0 && s.runs[latest].Phase == servicesv1.BackupFailed:
		a.reason = servicesv1.ReasonBackupFailed
		a.message = "the latest backup failed: " + s.runs[latest].Message
	case left <= 0:
		a.reason = servicesv1.ReasonBackupOverdue
		a.message = "the backup that was due at " + s.status.DueAt.UTC().Format(time.RFC3339) + " has not finished"
	case s.status.LastSuccessfulAt == nil:
		within(left)
		a.reason = servicesv1.ReasonNoBackupYet
		a.message = "the first backup has not finished"
	default:
		within(left)
		a.reason = servicesv1.ReasonBackupSucceeded
	}

	return a
}

// nextAttempt returns when to start a backup if there is none or the latest one failed. runs is newest first. The delay
// grows from one minute to about four hours.
func nextAttempt(runs []servicesv1.BackupRun) (at time.Time, needed bool) {
	failures := slices.IndexFunc(runs, func(r servicesv1.BackupRun) bool { return r.Phase != servicesv1.BackupFailed })
	switch {
	case len(runs) == 0:
		return time.Time{}, true
	case failures == 0, slices.ContainsFunc(runs, func(r servicesv1.BackupRun) bool { return !finished(r) }):
		return time.Time{}, false
	case failures < 0:
		failures = len(runs)
	}
	failedAt := cmp.Or(runs[0].CompletedAt, &runs[0].StartedAt)
	return failedAt.Add(time.Minute << (2 * (min(failures, keptFailures) - 1))), true
}

func finished(r servicesv1.BackupRun) bool {
	return r.Phase == servicesv1.BackupCompleted || r.Phase == servicesv1.BackupFailed
}
