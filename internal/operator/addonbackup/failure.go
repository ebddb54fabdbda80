package addonbackup

import (
	"cmp"
	"errors"
	"fmt"

	corev1 "k8s.io/api/core/v1"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/base/display"
)

// A step returns nil when it is done, a waiting error while it makes progress, and a failure if it cannot succeed. Any
// other error is retried until the phase times out.

type waiting string

func (w waiting) Error() string { return string(w) }

func waitf(format string, args ...any) error { return waiting(fmt.Sprintf(format, args...)) }

type failure struct{ reason, message string }

func (f *failure) Error() string { return f.message }

func failf(reason, format string, args ...any) *failure {
	return &failure{reason, fmt.Sprintf(format, args...)}
}

func isFailure(err error) bool {
	_, failed := errors.AsType[*failure](err)
	return failed
}

// text returns the message for a status.
func (f *failure) text() string { return display.Fit(display.OneLine(f.message), maxMessage) }

// Exit codes of the scripts that the controller acts on.
const (
	exitPartial      = 4
	exitNoSnapshot   = 23
	exitNoConnection = 30
	exitRejected     = 32
)

// exitCodes explains the exit codes of the scripts. Their output is never copied, since an error can quote data.
var exitCodes = map[int32]failure{
	3:                {v1alpha1.BackupUnreadableFile, "a file cannot be read by the workload's user; the log names it"},
	exitPartial:      {v1alpha1.BackupUnreadableFile, "only what can be read was saved; the log names the rest"},
	10:               {v1alpha1.BackupNotFound, "the repository does not exist; the first backup creates it, or else check addonBackups.repository"},
	11:               {v1alpha1.BackupLocked, "the repository is locked; wait for the other restic, whose lock expires 30 minutes after it has exited"},
	12:               {v1alpha1.BackupWrongPassword, "RESTIC_PASSWORD is not the repository's password"},
	20:               {v1alpha1.BackupWrongCredentials, "the repository's storage rejected the credentials"},
	21:               {v1alpha1.BackupFull, "the repository's storage is full"},
	22:               {v1alpha1.BackupUnreachable, "the repository is unreachable"},
	exitNoSnapshot:   {v1alpha1.BackupNotFound, "the repository has no such backup of this addon; list them with zae addon backups, and restore one with --backup"},
	24:               {v1alpha1.BackupDamaged, "the repository is damaged; docs/reference/backups.md describes the repair"},
	exitNoConnection: {v1alpha1.BackupDatabaseFailed, "cannot connect to the database"},
	31:               {v1alpha1.BackupDatabaseFailed, "cannot dump the database, for example because the service's user may not read a table"},
	exitRejected:     {v1alpha1.BackupDatabaseFailed, "the database rejected the dump, for example because it lacks an extension or disk space"},
	33:               {v1alpha1.BackupJobFailed, "the connection to the database was lost"},
	34:               {v1alpha1.BackupDatabaseFailed, "cannot create an extension: the server lacks it, or a superuser must create it first"},
	35:               {v1alpha1.BackupJobFailed, "cannot create, rename or drop a database"},
	36:               {v1alpha1.BackupJobFailed, "cannot start a temporary PostgreSQL server"},
	37:               {v1alpha1.BackupVolumeFull, "the server has no room for a second copy of the database; expand it with zae service update --storage"},
	40:               {v1alpha1.BackupVolumeFull, "the volume has no room for the backup's files; expand it"},
	41:               {v1alpha1.BackupJobFailed, "the workload's user cannot create or rename entries at the top of the volume"},
	42:               {v1alpha1.BackupInterrupted, "the addon changed the restored files before the switch; restore with --in-place"},
	43:               {v1alpha1.BackupUnavailable, "the workload's users cannot delete all of " + stagePrefix + "* on the volume"},
}

// precedence finds the cause when both ends of a pipe fail: the repository, or else the database. restic reports an empty
// dump as an unreadable file.
func precedence(exitCode int32) int {
	if exitCode == exitPartial {
		return -1
	}
	switch exitCodes[exitCode].reason {
	case "":
		return 0
	case v1alpha1.BackupUnreadableFile:
		return 1
	case v1alpha1.BackupDatabaseFailed, v1alpha1.BackupJobFailed:
		return 2
	}
	return 3
}

// decisiveExit returns the container's state that explains a failed Job, or nil.
func decisiveExit(pods []corev1.Pod) (exit *corev1.ContainerStateTerminated) {
	for _, pod := range pods {
		for _, c := range append(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses...) {
			t := c.State.Terminated
			if t != nil && t.ExitCode != 0 && t.Reason == "OOMKilled" {
				return t
			}
			if t != nil && t.ExitCode != 0 && (exit == nil || precedence(t.ExitCode) > precedence(exit.ExitCode)) {
				exit = t
			}
		}
	}
	return exit
}

// explain returns why a Job's pod failed.
func (j job) explain(pods []corev1.Pod) *failure {
	exit := decisiveExit(pods)
	if exit == nil {
		return failf(v1alpha1.BackupJobFailed, "%s: the pod was deleted or evicted", j.activity)
	}
	cause, known := exitCodes[exit.ExitCode]
	switch {
	case exit.Reason == "OOMKilled":
		cause = failure{v1alpha1.BackupUnavailable, "the pod ran out of memory; raise addonBackups.resources.limits.memory"}
	case cause.reason == v1alpha1.BackupVolumeFull && j.step == stepStageVolume:
		cause.message += ", or delete the current files first with --in-place"
	case exit.ExitCode == exitNoSnapshot && j.step == stepRead:
		return &cause
	case !known:
		cause = failure{v1alpha1.BackupJobFailed, fmt.Sprintf("the pod exited with code %d (%s)", exit.ExitCode, cmp.Or(pods[0].Status.Reason, exit.Reason))}
	}
	return failf(cause.reason, "%s: %s (see kubectl logs -n %s %s --all-containers)", j.activity, cause.message, pods[0].Namespace, pods[0].Name)
}
