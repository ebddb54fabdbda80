package addonbackup

import (
	"cmp"
	"fmt"

	corev1 "k8s.io/api/core/v1"

	"zaentrum.io/zae/api/v1alpha1"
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

// Exit codes of job.sh that depend on the step.
const (
	exitNoSpace    = 21
	exitNoSnapshot = 23
)

// exitCodes explains the exit codes of job.sh. Its output is never copied, since an error can quote data.
var exitCodes = map[int32]failure{
	3:              {v1alpha1.BackupUnreadableFile, "a file cannot be read by the workload's user; the log names it"},
	10:             {v1alpha1.BackupNotFound, "the repository does not exist; the first backup creates it, or else check addonBackups.repository"},
	11:             {v1alpha1.BackupLocked, "the repository is locked; wait for the other restic, whose lock expires 30 minutes after it has exited"},
	12:             {v1alpha1.BackupWrongPassword, "RESTIC_PASSWORD is not the repository's password"},
	20:             {v1alpha1.BackupWrongCredentials, "the repository's storage rejected the credentials"},
	exitNoSpace:    {v1alpha1.BackupFull, "the repository's storage is full"},
	22:             {v1alpha1.BackupUnreachable, "the repository is unreachable"},
	exitNoSnapshot: {v1alpha1.BackupNotFound, "the repository has no such backup of this addon; list them with zae addon backups, and restore one with --backup"},
	30:             {v1alpha1.BackupDatabaseFailed, "cannot connect to the database"},
	31:             {v1alpha1.BackupDatabaseFailed, "cannot dump the database, for example because the service's user may not read a table"},
	32:             {v1alpha1.BackupDatabaseFailed, "the database rejected the dump, for example because it lacks an extension or disk space"},
}

// precedence finds the cause when both ends of a pipe fail: the repository, or else the database. restic reports an empty
// dump as an unreadable file.
func precedence(exitCode int32) int {
	switch exitCodes[exitCode].reason {
	case "":
		return 0
	case v1alpha1.BackupUnreadableFile:
		return 1
	case v1alpha1.BackupDatabaseFailed:
		return 2
	}
	return 3
}

// explain returns why a Job's pod failed.
func (j job) explain(pods []corev1.Pod) *failure {
	var exit *corev1.ContainerStateTerminated
	for _, pod := range pods {
		for _, c := range append(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses...) {
			if t := c.State.Terminated; t != nil && t.ExitCode != 0 && (exit == nil || precedence(t.ExitCode) > precedence(exit.ExitCode)) {
				exit = t
			}
		}
	}
	if exit == nil {
		return failf(v1alpha1.BackupJobFailed, "%s: the pod was deleted or evicted", j.activity)
	}
	cause, known := exitCodes[exit.ExitCode]
	switch {
	case exit.ExitCode == exitNoSpace && j.step == stepRestoreVolume:
		cause = failure{v1alpha1.BackupJobFailed, "the volume is full"}
	case exit.ExitCode == exitNoSnapshot && j.step == stepRead:
		return &cause
	case !known:
		cause = failure{v1alpha1.BackupJobFailed, fmt.Sprintf("the pod exited with code %d (%s)", exit.ExitCode, cmp.Or(pods[0].Status.Reason, exit.Reason))}
	}
	return failf(cause.reason, "%s: %s (see kubectl logs -n %s %s --all-containers)", j.activity, cause.message, pods[0].Namespace, pods[0].Name)
}
