package e2e

import (
	"slices"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/internal/wait"
)

// The Deployment controller keeps the condition of the rollout that a Recreate Deployment leaves.
func TestRollout_ReturnToEarlierTemplateIsNotDegraded(t *testing.T) {
	h := newHarness(t)
	const name = "returns"
	template := strings.Replace(faultyDeployment, "spec:\n", "spec:\n  strategy: {type: Recreate}\n", 1)
	h.applyFaulty(name, template, "fault: never-ready")
	starting := func() {
		h.Helper()
		wait.For(h, "the first template's pod is running", func() error {
			return wait.Equal(h.get("pod", ".items[*].status.containerStatuses[*]['image','started','ready']"), "example.org/web:1 true false")
		})
		wait.For(h, "the operator waits for it", func() error {
			return wait.Contains(h.get("zaddon/"+name, ".status.message"), "0 of 1 pods available")
		})
	}
	starting()
	h.clearFault(name)
	h.waitPhase(name, "Ready")
	h.applyFaulty(name, template, "tag: 2")
	h.waitPhase(name, "Ready")

	h.applyFaulty(name, template, "fault: never-ready")
	starting()
	if got := h.get("deploy/"+name, `.status.conditions[?(@.type=="Progressing")].reason`); got != "NewReplicaSetAvailable" {
		t.Logf("this Kubernetes version updates the condition: %s", got)
	}
	h.clearFault(name)
	h.waitPhase(name, "Ready")
	h.waitPhaseEvents(name, "Installing", "Ready", "Installing", "Ready", "Installing", "Ready")
}

func TestRollout_WaitsForPreStop(t *testing.T) {
	h := newHarness(t)
	const name = "drains"
	template := faultyDeployment + "        lifecycle: {preStop: {exec: {command: [sleep, '2']}}}\n"
	h.applyFaulty(name, template)
	h.waitPhase(name, "Ready")
	h.applyFaulty(name, template, "tag: 2")
	h.waitPhase(name, "Ready")
	if got := h.get("pod", ".items[*].spec.containers[0].image"); got != "example.org/web:2" {
		t.Errorf("Ready with the pods %s", got)
	}
}

func TestPodFailures_KeepTheirCause(t *testing.T) {
	h := newHarness(t)
	mount := func(template string) string {
		return strings.Replace(template, "        env:", "        volumeMounts: [{name: conf, mountPath: /conf}]\n        env:", 1)
	}
	const volumes = "      volumes: [{name: conf, secret: {secretName: {{ .Chart.Name }}-env, items: [{key: url, path: url}]}}]\n      containers:"
	const noCommand = "RunContainerError: container setup cannot be started: command not found in the image"
	failures := []struct{ name, template, fault, message string }{
		{"mount", strings.Replace(mount(faultyDeployment), "      containers:", volumes, 1), "mount", "Deployment/mount: FailedMount: volume conf: Secret mount-env has no key url"},
		{"mount-job", strings.Replace(mount(faultyJob), "      containers:", volumes, 1), "mount", "Job/mount-job: FailedMount: volume conf: Secret mount-job-env has no key url"},
		{"no-command", faultyJob, "no-command", "Job/no-command failed (BackoffLimitExceeded: " + noCommand + ")"},
		{"exits", strings.Replace(faultyJob, "Never", "OnFailure", 1), "fail", "Job/exits failed (BackoffLimitExceeded: container setup exited with code 1)"},
		{"evicted", faultyDeployment, "never-ready", "Deployment/evicted: Evicted: emptyDir volume tmp exceeded its sizeLimit"},
	}
	for _, f := range failures {
		h.applyFaulty(f.name, f.template, "fault: "+f.fault)
	}
	// The replacement of the evicted pod never becomes ready.
	wait.For(h, "the pod to evict exists", func() error { return wait.Len(h.list("pod", "zaentrum.io/addon=evicted"), 1) })
	h.clearFault("evicted")
	h.waitPhase("evicted", "Ready")
	h.kubectl("annotate", "pod", "-l", "zaentrum.io/addon=evicted", "testbed.zaentrum.io/fault=evict")
	waitCauses := func() {
		for _, f := range failures {
			wait.For(h, f.message, func() error {
				return wait.Equal(h.get("zaddon/"+f.name, ".status.phase}: {.status.message"), "Degraded: "+f.message)
			})
		}
	}
	waitCauses()

	h.kubectl("delete", "pod", "--field-selector", "status.phase=Failed")
	h.restart(h.Operator)
	wait.For(h, "every addon is reconciled again", func() error { return wait.AtLeast(h.reconciles(), len(failures)) })
	h.waitNoWrites()
	waitCauses()
	for _, f := range failures {
		events := h.phaseEvents(f.name)
		if i := slices.Index(events, "Degraded"); i >= 0 && (slices.Contains(events[i:], "Ready") || slices.Contains(events[i:], "Installing")) {
			t.Errorf("%s did not stay Degraded: %q", f.name, events)
		}
	}
	h.kubectl("annotate", "pod", "-l", "zaentrum.io/addon=evicted", "testbed.zaentrum.io/fault-")
	h.waitPhase("evicted", "Ready")
}
