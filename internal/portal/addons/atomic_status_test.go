package addons

import (
	"testing"

	"zaentrum.io/zae/api/v1alpha1"
)

func TestFailureOf_OmitsLogsOfDeletedPods(t *testing.T) {
	const crash = "failed: Deployment/a: CrashLoopBackOff: container main exited with code 1 repeatedly"
	const reason = crash + ": run zae addon logs a a-web; Job/b: failed"
	for state, want := range map[v1alpha1.AtomicState]string{v1alpha1.AtomicRolledBack: crash + "; Job/b: failed", v1alpha1.AtomicFailed: reason} {
		if got := failureOf(&v1alpha1.AtomicRequest{State: state, Reason: reason}); got != want {
			t.Errorf("%s: got %q, want %q", state, got, want)
		}
	}
}

func TestExplain_NamesLastFailure(t *testing.T) {
	const crash, oldPods = "CrashLoopBackOff: container main exited with code 1", "old pods left: 1"
	var state openRequest
	for _, step := range []struct {
		reason  string
		failing bool
		want    string
	}{
		{oldPods, false, "Deployment/a: " + oldPods},
		{crash, true, "Deployment/a: " + crash},
		{oldPods, false, "Deployment/a: " + oldPods + "; last failure: Deployment/a: " + crash},
	} {
		a := &v1alpha1.ZaentrumAddon{Status: v1alpha1.ZaentrumAddonStatus{
			Phase: v1alpha1.PhaseInstalling, Message: "Deployment/a: " + step.reason,
			Components: []v1alpha1.Component{{Kind: "Deployment", Name: "a", Reason: step.reason, Failing: step.failing}},
		}}
		if got := state.explain(a); got != step.want {
			t.Errorf("got %q, want %q", got, step.want)
		}
	}
}
