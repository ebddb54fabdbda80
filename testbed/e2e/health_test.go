package e2e

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/internal/wait"
)

// Workload templates for pushFaulty.
const (
	faultyDeployment = `apiVersion: apps/v1
kind: Deployment
metadata: {name: {{ .Chart.Name }}}
spec:
  replicas: {{ .Values.replicas }}
  progressDeadlineSeconds: {{ .Values.deadline }}
  selector: {matchLabels: {app: {{ .Chart.Name }}}}
  template:
    metadata:
      labels: {app: {{ .Chart.Name }}}
      annotations: { {{- with .Values.fault }}testbed.zaentrum.io/fault: {{ . }}{{ end -}} }
    spec:
      {{- with .Values.node }}
      nodeSelector: {example.org/disk: {{ . }}}
      {{- end }}
      containers:
      - name: web
        image: "example.org/web:{{ .Values.tag }}"
        env: [{name: DATABASE_URL, valueFrom: {secretKeyRef: {name: {{ .Chart.Name }}-env, key: database-url}}}]
        resources: {requests: {cpu: {{ .Values.cpu | quote }}, memory: 1Mi}}
`
	faultyJob = `{{- if .Values.job }}
apiVersion: batch/v1
kind: Job
metadata: {name: {{ .Chart.Name }}}
spec:
  backoffLimit: 0
  ttlSecondsAfterFinished: 1
  template:
    metadata:
      annotations: { {{- with .Values.fault }}testbed.zaentrum.io/fault: {{ . }}{{ end -}} }
    spec:
      restartPolicy: Never
      containers:
      - name: setup
        image: "example.org/setup:{{ .Values.tag }}"
        env: [{name: DATABASE_URL, valueFrom: {secretKeyRef: {name: {{ .Chart.Name }}-env, key: database-url}}}]
{{- end }}
`
)

// applyFaulty creates or updates an addon with kubectl. Each value is a YAML "key: value" pair.
func (h *harness) applyFaulty(name, template string, values ...string) {
	h.Helper()
	h.pushFaulty(name, template, "")
	h.apply(fmt.Sprintf(`apiVersion: v1
kind: Secret
metadata: {name: zaentrum-addon-%[1]s-values, labels: {zaentrum.io/addon: %[1]s}}
stringData: {database.url: %[2]q}
---
apiVersion: zaentrum.io/v1alpha1
kind: ZaentrumAddon
metadata: {name: %[1]s}
spec:
  chart: {ref: %[3]q, version: 1.0.0}
  values: {%[4]s}
  valuesFrom: [{kind: Secret, name: zaentrum-addon-%[1]s-values, valuesKey: database.url, targetPath: database.url}]
`, name, h.canary, h.ref(name), strings.Join(values, ", ")))
}

// pushFaulty pushes a chart with a Service, a Secret and a workload whose default fault is given.
func (h *harness) pushFaulty(name, template, fault string) {
	h.Helper()
	h.push(name, "1.0.0", map[string]string{
		"values.yaml":             "fault: \"" + fault + "\"\nnode: \"\"\nreplicas: 1\ndeadline: 600\ntag: 1\ncpu: 1m\njob: true\ndatabase: {}\n",
		"values.schema.json":      `{"type":"object","properties":{"database":{"type":"object","properties":{"url":{"type":"string","writeOnly":true}}}}}`,
		"templates/service.yaml":  "apiVersion: v1\nkind: Service\nmetadata: {name: {{ .Chart.Name }}}\nspec: {selector: {app: {{ .Chart.Name }}}, ports: [{port: 80}]}\n",
		"templates/secret.yaml":   "apiVersion: v1\nkind: Secret\nmetadata: {name: {{ .Chart.Name }}-env}\nstringData: {database-url: {{ .Values.database.url | quote }}}\n",
		"templates/workload.yaml": template,
	})
}

// clearFault removes the fault annotation from an addon's pods.
func (h *harness) clearFault(name string) {
	h.Helper()
	h.kubectl("annotate", "pod", "-l", "zaentrum.io/addon="+name, "testbed.zaentrum.io/fault-")
}

// waitStatus waits for a phase and message, and for zae addon status to print the message.
func (h *harness) waitStatus(name, phase, reason string) {
	h.Helper()
	h.waitField("zaddon/"+name, ".status.phase}: {.status.message", phase+": "+reason)
	// Poll, because a slow registry temporarily replaces the message.
	wait.For(h, fmt.Sprintf("zae addon status prints %q", reason), func() error {
		return wait.Contains(h.zae(0, "addon", "status", name, "--details").Stdout, reason)
	})
}

// phaseEvents returns the reasons of an addon's events in chronological order.
func (h *harness) phaseEvents(name string) []string {
	h.Helper()
	var out []string
	events := h.get("events", `range .items[*]}{.eventTime} {.involvedObject.kind}/{.involvedObject.name} {.reason}{"\n"}{end`)
	for _, line := range slices.Sorted(strings.SplitSeq(events, "\n")) {
		if _, phase, ok := strings.Cut(line, " ZaentrumAddon/"+name+" "); ok {
			out = append(out, phase)
		}
	}
	return out
}

// waitPhaseEvents waits for exactly these events. They are written asynchronously and can arrive out of order.
func (h *harness) waitPhaseEvents(name string, phases ...string) {
	h.Helper()
	want := strings.Join(phases, " ")
	wait.For(h, name+" has the events "+want, func() error { return wait.Equal(strings.Join(h.phaseEvents(name), " "), want) })
}

const (
	allReady      = "1 of 1 components are ready"
	imageNotFound = " not found: check its name and tag"
)

// The example has a PVC, which is briefly unbound.
func TestRollout_HealthyIsNeverDegraded(t *testing.T) {
	h := newHarness(t)
	h.login()
	h.zae(0, h.addArgs("--yes", "--wait")...)
	h.waitJob("example", "example-migrate Complete")
	h.waitPhase("example", "Ready")
	h.waitPhaseEvents("example", "Planned", "Installing", "Ready")
	if r := h.zae(0, "addon", "status", "example"); !strings.Contains(r.Stdout, "example-migrate  Complete") {
		t.Error(r)
	}
}

// Permanent problems are Degraded at once. Problems that Kubernetes may resolve are Installing.
func TestRollout_ReportsStallAndRecovers(t *testing.T) {
	h := newHarness(t)
	h.login()
	stalls := []struct{ name, value, phase, reason, heals string }{
		{"stall-image-pull", "fault: image-pull", "Degraded", "ImagePullBackOff: image example.org/web:1" + imageNotFound, ""},
		{"stall-root-image", "fault: root-image", "Degraded", "CreateContainerConfigError: container web: the image runs as root: build it with a non-root USER, or set runAsUser", ""},
		{"stall-missing-key", "fault: missing-key", "Degraded", "CreateContainerConfigError: container web: Secret stall-missing-key-env has no key database-url", ""},
		{"stall-crash-loop", "fault: crash-loop", "Installing", "CrashLoopBackOff: container web exited with code 1 repeatedly: run zae addon logs stall-crash-loop stall-crash-loop", ""},
		{"stall-node", "node: nowhere", "Installing", "Unschedulable: no node is available: no node matches its node selector or affinity", "node: ''"},
		{"stall-cpu", "cpu: '5000'", "Installing", "Unschedulable: no node is available: not enough cpu", "cpu: 1m"},
	}
	for _, s := range stalls {
		h.applyFaulty(s.name, faultyDeployment, s.value)
	}
	for _, s := range stalls {
		h.waitStatus(s.name, s.phase, "Deployment/"+s.name+": "+s.reason)
		if got := h.get("zaddon/"+s.name, ".status.components[0]['name','desired','reason']"); got != s.name+" 1 "+s.reason {
			t.Errorf("component: %s", got)
		}
	}
	for _, s := range stalls {
		if s.heals == "" {
			h.clearFault(s.name)
		} else {
			h.applyFaulty(s.name, faultyDeployment, s.heals)
		}
	}
	for _, s := range stalls {
		h.waitStatus(s.name, "Ready", allReady)
		if got := h.get("zaddon/"+s.name, ".status.components[0].reason"); got != "" {
			t.Errorf("%s is Ready but still has the reason %q", s.name, got)
		}
		degraded := strings.Count(s.phase, "Degraded")
		wait.For(h, fmt.Sprintf("%s has %d Degraded events and then one Ready event", s.name, degraded), func() error {
			got := strings.Join(h.phaseEvents(s.name), " ")
			recovered := strings.Count(got, "Degraded") == degraded && strings.Count(got, "Ready") == 1 && strings.HasSuffix(got, "Ready")
			return wait.That(recovered, "events: %s", got)
		})
	}
}

func TestRollout_QuotaExceeded(t *testing.T) {
	h := newHarness(t)
	h.login()
	quota := func(pods int) {
		h.apply(fmt.Sprintf("apiVersion: v1\nkind: ResourceQuota\nmetadata: {name: small}\nspec: {hard: {pods: %d}}\n", pods))
	}
	quota(1)
	wait.For(h, "the quota is in force", func() error { return wait.Equal(h.get("quota/small", ".status.hard.pods"), "1") })
	h.applyFaulty("stall-quota", faultyDeployment, "replicas: 2")
	h.waitStatus("stall-quota", "Degraded", "Deployment/stall-quota: FailedCreate: cannot create pods: quota small exceeded (pods): raise the quota or lower the requests")
	// The failure can be reported before the admitted pod is ready.
	wait.For(h, "one pod of two is ready", func() error {
		return wait.Equal(h.get("zaddon/stall-quota", ".status.components[0]['ready','desired']"), "1 2")
	})
	quota(2)
	h.waitStatus("stall-quota", "Ready", allReady)
}

// Unready and crashing pods make an addon Degraded only after the progress deadline.
func TestRollout_ProgressDeadline(t *testing.T) {
	slow(t)
	h := newHarness(t)
	h.login()
	const name = "stall-deadline"
	// The pod must exist before the deadline even on a busy machine, or its creation would count as progress.
	h.applyFaulty("crash-deadline", faultyDeployment, "fault: crash-loop", "deadline: 30")
	h.applyFaulty(name, faultyDeployment, "fault: never-ready", "deadline: 30")
	h.waitStatus(name, "Degraded", "Deployment/"+name+": ProgressDeadlineExceeded: 0 of 1 pods available, container web is running but not ready")
	h.waitPhaseEvents(name, "Installing", "Degraded")
	h.waitPhaseEvents("crash-deadline", "Installing", "Degraded")
	h.clearFault(name)
	h.waitStatus(name, "Ready", allReady)
	h.applyFaulty(name, faultyDeployment, "replicas: 0")
	wait.For(h, "it is scaled to zero", func() error { return wait.Equal(h.get("zaddon/"+name, ".status.components[0].desired"), "0") })
	h.waitStatus(name, "Ready", allReady)
}

func TestRollout_IgnoresOldReadyPods(t *testing.T) {
	h := newHarness(t)
	h.login()
	const name = "stall-upgrade"
	h.applyFaulty(name, faultyDeployment)
	h.waitStatus(name, "Ready", allReady)

	h.applyFaulty(name, faultyDeployment, "fault: never-ready")
	h.waitStatus(name, "Installing", "Deployment/"+name+": old pods left: 1")
	if got := h.get("zaddon/"+name, ".status.components[0]['ready','desired']"); got != "1 1" {
		t.Errorf("ready and desired: %s", got)
	}
	// The new pod's problem is reported while the old pod keeps serving.
	h.applyFaulty(name, faultyDeployment, "fault: image-pull", "tag: 2")
	h.waitStatus(name, "Degraded", "Deployment/"+name+": ImagePullBackOff: image example.org/web:2"+imageNotFound)
	if got := h.get("zaddon/"+name, ".status.components[0]['ready','desired']"); got != "1 1" {
		t.Errorf("ready and desired: %s", got)
	}
	// The abandoned rollout's pod does not block the next rollout.
	h.applyFaulty(name, faultyDeployment, "tag: 3")
	h.waitStatus(name, "Ready", allReady)
	h.waitPhaseEvents(name, "Installing", "Ready", "Installing", "Degraded", "Installing", "Ready")
}

// waitJob waits for the name, state and deleted flag of the addon's only Job.
func (h *harness) waitJob(name, want string) {
	h.Helper()
	wait.For(h, "the Job's status is "+want, func() error {
		if got := h.get("zaddon/"+name, ".status.jobs[*]['name','state','deleted']"); got != want {
			return fmt.Errorf("got %q in %s", got, h.get("zaddon/"+name, ".status"))
		}
		return nil
	})
}

func (h *harness) uid(object string) string { return h.get(object, ".metadata.uid") }

// waitRecreated waits for the object to have a new UID and returns it.
func (h *harness) waitRecreated(object, was string) string {
	h.Helper()
	var uid string
	wait.For(h, object+" is recreated", func() error {
		uid = h.uid(object)
		return wait.NotEqual(uid, "", was)
	})
	return uid
}

// A finished Job that was deleted must not run again after a resync or an operator restart.
func TestJob_RerunsOnlyOnChange(t *testing.T) {
	h := newHarness(t, "--resync", "200ms", leaderElection())
	h.login()
	const name = "job-once"
	h.applyFaulty(name, faultyJob)
	h.waitJob(name, name+" Complete")
	h.waitPhase(name, "Ready")
	first := h.uid("job/" + name)
	if got := h.get("zaddon/"+name, ".status.jobs[0].finishTime"); got != h.get("job/"+name, ".status.completionTime") || got == "" {
		t.Errorf("finished at %s", got)
	}

	h.kubectl("delete", "job", name)
	h.waitJob(name, name+" Complete true")
	if r := h.zae(0, "addon", "status", name); !strings.Contains(r.Stdout, "deleted; runs again when it changes") {
		t.Error(r)
	}
	h.kubectl("annotate", "zaddon", name, "reconcile=again")
	h.waitPhase(name, "Ready")
	h.restart(h.Operator)
	h.waitIdle(5)
	passes, seen := h.reconciles(), len(h.operatorRequests(0))
	wait.For(h, "ten more resyncs have run", func() error { return wait.AtLeast(h.reconciles(), passes+11) })
	for _, r := range h.operatorRequests(seen) {
		t.Errorf("an idle addon with a deleted Job sends %s", r)
	}
	if h.uid("job/"+name) != "" {
		t.Fatal("the Job was recreated")
	}

	// It runs again when it changes, when the chart drops and restores it, and when the addon is recreated.
	h.applyFaulty(name, faultyJob, "tag: 2")
	second := h.waitRecreated("job/"+name, first)
	h.waitJob(name, name+" Complete")
	h.applyFaulty(name, faultyJob, "tag: 2", "job: false")
	h.waitJob(name, "")
	wait.For(h, "the Job is gone", func() error { return wait.Equal(h.uid("job/"+name), "") })
	h.applyFaulty(name, faultyJob, "tag: 2")
	third := h.waitRecreated("job/"+name, second)
	h.waitJob(name, name+" Complete")
	h.kubectl("delete", "zaddon", name)
	// Wait for the values Secret too, or the garbage collector would delete it under the next addon.
	wait.For(h, "the addon's objects are deleted", func() error {
		return errors.Join(wait.Len(h.owned(name), 0), wait.Equal(h.uid("secret/zaentrum-addon-"+name+"-values"), ""))
	})
	h.applyFaulty(name, faultyJob, "tag: 2")
	h.waitRecreated("job/"+name, third)
	h.waitJob(name, name+" Complete")
}

// A finalizer keeps the old Job's pod terminating.
func TestJob_WaitsForPreviousPods(t *testing.T) {
	h := newHarness(t)
	h.login()
	const name = "job-twice"
	pods := func() string { return h.get("pod", ".items[*].spec.containers[0].image") }
	hold := func(finalizers string) {
		pod := strings.TrimSpace(h.kubectl("get", "pod", "-l", "zaentrum.io/addon="+name, "-o", "name"))
		h.kubectl("patch", pod, "--type=json", "-p", finalizers)
	}
	h.applyFaulty(name, faultyJob, "fault: never-ready")
	wait.For(h, "its pod runs", func() error {
		return wait.Equal(h.get("pod", ".items[*].status.phase"), "Running")
	})
	first := h.uid("job/" + name)
	hold(`[{"op": "add", "path": "/metadata/finalizers/-", "value": "example.org/hold"}]`)

	h.applyFaulty(name, faultyJob, "fault: never-ready", "tag: 2")
	h.waitJob(name, name+" Waiting")
	h.waitStatus(name, "Installing", "waiting for the previous Job/"+name+" to terminate")
	wait.For(h, "the old Job is gone", func() error { return wait.Equal(h.uid("job/"+name), "") })
	wait.For(h, "its pod is terminating", func() error {
		return wait.NotEqual(h.get("pod", ".items[*].metadata.deletionTimestamp"), "")
	})
	h.kubectl("annotate", "zaddon", name, "reconcile=again")
	h.waitPhase(name, "Installing")
	if got := pods(); got != "example.org/setup:1" {
		t.Errorf("pods: %s", got)
	}
	hold(`[{"op": "replace", "path": "/metadata/finalizers", "value": null}]`)
	h.waitRecreated("job/"+name, first)
	h.waitJob(name, name+" Running")
	wait.For(h, "only the new pod exists", func() error { return wait.Equal(pods(), "example.org/setup:2") })
	h.clearFault(name)
	h.waitJob(name, name+" Complete")
	h.waitPhase(name, "Ready")
}

func TestJob_ReportsFailures(t *testing.T) {
	h := newHarness(t)
	h.login()
	const fails, stuck = "job-fails", "job-stuck"
	h.applyFaulty(fails, faultyJob, "fault: fail")
	h.applyFaulty(stuck, faultyJob, "fault: image-pull")
	const why = "Job/" + fails + " failed (BackoffLimitExceeded: container setup exited with code 1)"
	h.waitStatus(fails, "Degraded", why)
	h.waitJob(fails, fails+" Failed")
	h.waitStatus(stuck, "Degraded", "Job/"+stuck+": ImagePullBackOff: image example.org/setup:1"+imageNotFound)
	h.waitJob(stuck, stuck+" Running")
	h.clearFault(stuck)
	h.waitJob(stuck, stuck+" Complete")
	h.waitStatus(stuck, "Ready", "0 of 0 components are ready")

	h.kubectl("delete", "job", fails)
	h.waitStatus(fails, "Degraded", why+" and was deleted; it runs again when it changes")
	h.kubectl("annotate", "zaddon", fails, "reconcile=again")
	h.waitPhase(fails, "Degraded")
	if h.uid("job/"+fails) != "" {
		t.Error("the Job was recreated")
	}
	h.applyFaulty(fails, faultyJob, "tag: 2")
	h.waitJob(fails, fails+" Complete")
	h.waitStatus(fails, "Ready", "0 of 0 components are ready")
}
