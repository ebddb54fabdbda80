package addons

import (
	"testing"

	"zaentrum.io/zae/api/v1alpha1"
)

func TestFailureOf_OmitsLogsOfDeletedPods(t *testing.T) {
	const crash = "failed: Deployment/a: CrashLoopBackOff: container main exited with code 1 repeatedly"
	const reason = crash + ": run zae addon logs a a-web; Job/b: failed"
	for state, want := range map[v1alpha1.AtomicState]string{v1alpha1.AtomicRolledBack: crash + "; Job/b: failed", v1alpha1.AtomicFailed: reason} {
		if got := FailureOf(&v1alpha1.AtomicRequest{State: state, Reason: reason}); got != want {
			t.Errorf("%s: got %q, want %q", state, got, want)
		}
	}
}
