package backup

import (
	"cmp"
	"errors"
	"fmt"

	corev1 "k8s.io/api/core/v1"

	"zaentrum.io/zae/api/v1alpha1"
	"zaentrum.io/zae/internal/base/display"
	"zaentrum.io/zae/internal/operator/pgload"
)

// A step returns nil when it is done, a waiting error while it makes progress, and a failure if it cannot succeed. Any
// other error is retried until the phase times out.

type waiting string

func (w waiting) Error() string { return string(w) }

func waitf(format string, args ...any) error { return waiting(fmt.Sprintf(format, args...)) }

type failure struct {
	reason, message string
	exitCode        int32 // of the Job that failed, if any
	nodeRestarted   bool
}

func (f *failure) Error() string { return f.message }

func failf(reason, format string, args ...any) *failure {
	return &failure{reason: reason, message: fmt.Sprintf(format, args...)}
}

func isFailure(err error) bool {
	_, failed := errors.AsType[*failure](err)
	return failed
}

func exitedWith(err error, code int32) bool {
	failed, ok := errors.AsType[*failure](err)
	return ok && failed.exitCode == code
}

// unfinished reports whether a step has neither succeeded nor failed.
func unfinished(err error) bool { return err != nil && !isFailure(err) }

// text returns the message for a status.
func (f *failure) text() string { return display.Fit(display.OneLine(f.message), maxMessage) }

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
			if t == nil || t.ExitCode == 0 {
				continue
			}
			if t.Reason == "OOMKilled" {
				return t
			}
			if exit == nil || precedence(t.ExitCode) > precedence(exit.ExitCode) {
				exit = t
			}
		}
	}
	return exit
}

// lostWithNode recognizes how the container runtime and the kubelet report a power cut and a shutdown.
func lostWithNode(pod *corev1.Pod, exit *corev1.ContainerStateTerminated) bool {
	return exit.Reason == "Unknown" || pod.Status.Reason == "Terminated"
}

// explain returns why a Job's pod failed. secret names the repository's Secret.
func (j job) explain(pods []corev1.Pod, secret string) *failure {
	exit := decisiveExit(pods)
	if exit == nil {
		return failf(v1alpha1.BackupJobFailed, "%s: the pod was deleted or evicted", j.activity)
	}
	cause, known := exitCodes[exit.ExitCode]
	switch rejection := pgload.Rejection(exit.Message); {
	case exit.Reason == "OOMKilled":
		cause.reason = v1alpha1.BackupUnavailable
		cause.message = "the pod ran out of memory; raise addonBackups.resources.limits.memory"
	case exit.ExitCode == exitNoSnapshot && j.step == stepRead:
		return &failure{reason: cause.reason, message: cause.message, exitCode: exit.ExitCode}
	case exit.ExitCode == exitWrongPassword: // the log has nothing to add
		message := fmt.Sprintf("%s: %s; correct it in the Secret %s", j.activity, cause.message, secret)
		return &failure{reason: cause.reason, message: message, exitCode: exit.ExitCode}
	case exit.ExitCode == exitWrongCredentials:
		cause.message += " in the Secret " + secret + ", which may be wrong or read-only"
	case rejection != "":
		cause.message = exitCodes[exitRejected].message + " at " + rejection
	case exit.ExitCode == exitRowSecurity:
		cause.message += " for " + display.JoinFirst(reported(pods, "hidden"), 5)
	case !known && lostWithNode(&pods[0], exit):
		return &failure{reason: v1alpha1.BackupJobFailed, message: j.activity + " was interrupted, probably by a restart of the node", nodeRestarted: true}
	case !known:
		cause.reason = v1alpha1.BackupJobFailed
		cause.message = fmt.Sprintf("the pod exited with code %d (%s)", exit.ExitCode, cmp.Or(pods[0].Status.Reason, exit.Reason))
	}
	failed := failf(cause.reason, "%s: %s (see kubectl logs -n %s %s --all-containers)", j.activity, cause.message, pods[0].Namespace, pods[0].Name)
	failed.exitCode = exit.ExitCode
	return failed
}
