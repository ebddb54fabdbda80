package e2e

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/fstest"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	kstatus "sigs.k8s.io/cli-utils/pkg/kstatus/status"

	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/registry"
	"zaentrum.io/zae/testbed/stack"
)

// verdict is what a tool concludes about a rollout.
type verdict string

const (
	verdictPending   verdict = "pending"
	verdictSucceeded verdict = "succeeded"
	verdictFailed    verdict = "failed"
)

// verdictCase is a change to the values of verdictTemplate, and the state in which its rollout settles.
type verdictCase struct {
	name, values    string
	phase, jobState string
	want            verdict
	// finishes is true if the Job completes once its fault is cleared.
	finishes bool
}

var verdictCases = []verdictCase{
	{name: "healthy", values: "deadline=600", phase: "Ready", jobState: "Complete", want: verdictSucceeded},
	{name: "running-job", values: "jobFault=never-ready", phase: "Ready", jobState: "Running", want: verdictPending, finishes: true},
	{name: "failed-job", values: "jobFault=fail", phase: "Degraded", jobState: "Failed", want: verdictFailed},
	{name: "job-without-image", values: "jobFault=image-pull", phase: "Degraded", jobState: "Running", want: verdictFailed},
	{name: "job-without-node", values: "jobNode=nowhere", phase: "Ready", jobState: "Running", want: verdictPending}, // for ten minutes
	{name: "crashing-pod", values: "podFault=crash-loop deadline=5", phase: "Degraded", jobState: "Complete", want: verdictFailed},
}

const verdictTemplate = `apiVersion: v1
kind: Service
metadata: {name: {{ .Chart.Name }}}
spec: {selector: {app: {{ .Chart.Name }}}, ports: [{port: 80}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{ .Chart.Name }}}
spec:
  progressDeadlineSeconds: {{ .Values.deadline }}
  selector: {matchLabels: {app: {{ .Chart.Name }}}}
  template:
    metadata:
      labels: {app: {{ .Chart.Name }}}
      annotations: { {{- with .Values.podFault }}testbed.zaentrum.io/fault: {{ . }}{{ end -}} }
    spec:
      containers: [{name: web, image: "example.org/web:{{ .Values.tag }}"}]
---
apiVersion: batch/v1
kind: Job
metadata: {name: {{ .Chart.Name }}}
spec:
  backoffLimit: 0
  template:
    metadata:
      annotations: { {{- with .Values.jobFault }}testbed.zaentrum.io/fault: {{ . }}{{ end -}} }
    spec:
      restartPolicy: Never
      {{- with .Values.jobNode }}
      nodeSelector: {example.org/disk: {{ . }}}
      {{- end }}
      containers: [{name: migrate, image: "example.org/migrate:{{ .Values.tag }}"}]
`

// The CLI's --wait, kubectl wait, kstatus and the example's health check for Argo CD follow the same rollouts. The last one
// needs argocd in PATH, as in the slow tier.
func TestRollout_HasOneVerdict(t *testing.T) {
	h := newHarness(t, "--leader-elect=false")
	h.login()
	history := h.recordAddons()

	var installs, upgrades []*judgedRollout
	for _, c := range verdictCases {
		installs = append(installs, h.newJudgedRollout("install-"+c.name, c))
		upgrade := h.newJudgedRollout("upgrade-"+c.name, c)
		upgrades = append(upgrades, upgrade)
		h.apply(fmt.Sprintf("{apiVersion: zaentrum.io/v1alpha1, kind: ZaentrumAddon, metadata: {name: %s}, "+
			"spec: {chart: {ref: %q, version: 1.0.0}, route: {mode: Shared}}}", upgrade.addon, h.ref(upgrade.addon)))
	}

	for _, r := range installs {
		r.start("add", h.ref(r.addon), "--version", "1.0.0", "--mode", "shared")
	}
	for _, r := range upgrades {
		h.waitJob(r.addon, r.addon+" Complete")
		h.waitPhase(r.addon, "Ready")
		r.start("upgrade", r.addon)
	}

	rollouts := slices.Concat(installs, upgrades)
	for _, r := range rollouts {
		r.awaitSettled()
	}
	argoCD := h.newArgoCDCheck()
	for _, r := range rollouts {
		r.checkVerdict(argoCD)
	}

	for _, r := range rollouts {
		if r.finishes {
			h.clearFault(r.addon)
			r.jobState = "Complete"
			r.want = verdictSucceeded
			r.awaitSettled()
			r.checkVerdict(argoCD)
		}
		r.checkNoEarlySuccess(argoCD, history())
	}
}

// recordAddons returns a function that lists every stored version of the namespace's addons so far.
func (h *harness) recordAddons() func() []*unstructured.Unstructured {
	h.Helper()
	resource := schema.GroupVersionResource{Group: "zaentrum.io", Version: "v1alpha1", Resource: "zaentrumaddons"}
	watch, err := reader().client.Resource(resource).Namespace(h.Namespace).Watch(h.ctx, metav1.ListOptions{ResourceVersion: "0"})
	h.must(err)
	h.Cleanup(watch.Stop)

	var mu sync.Mutex
	var versions []*unstructured.Unstructured
	go func() {
		for event := range watch.ResultChan() {
			if addon, ok := event.Object.(*unstructured.Unstructured); ok {
				mu.Lock()
				versions = append(versions, addon)
				mu.Unlock()
			}
		}
	}()
	return func() []*unstructured.Unstructured {
		mu.Lock()
		defer mu.Unlock()
		return versions
	}
}

// waiter is a command that waits for a rollout in the background.
type waiter struct {
	done   chan struct{}
	output string
	exit   int
}

// startWaiter runs a command until it exits or the test ends.
func (h *harness) startWaiter(run func(context.Context) (output string, exit int)) *waiter {
	ctx, cancel := context.WithCancel(h.ctx)
	w := &waiter{done: make(chan struct{})}
	go func() {
		defer close(w.done)
		w.output, w.exit = run(ctx)
	}()
	h.Cleanup(func() {
		cancel()
		<-w.done
		if h.Failed() {
			h.Log(w.output)
		}
	})
	return w
}

// check returns an error unless the command's state is the wanted verdict.
func (w *waiter) check(want verdict) error {
	select {
	case <-w.done:
	default:
		return wait.That(want == verdictPending, "it is still waiting")
	}
	got := map[int]verdict{0: verdictSucceeded, 1: verdictFailed}[w.exit]
	return wait.That(got == want, "it exited with %d: %s", w.exit, w.output)
}

// judgedRollout is one install or upgrade, with the commands that wait for it.
type judgedRollout struct {
	verdictCase
	h            *harness
	addon        string
	cli, kubectl *waiter
}

func (h *harness) newJudgedRollout(addon string, c verdictCase) *judgedRollout {
	h.Helper()
	dir := h.TempDir()
	h.must(os.CopyFS(dir, fstest.MapFS{
		"Chart.yaml": {Data: fmt.Appendf(nil, `{apiVersion: v2, name: %[1]s, version: 1.0.0,
  annotations: {zaentrum.io/addon: "true", zaentrum.io/primary: %[1]s, zaentrum.io/manifest: "{}"}}`, addon)},
		"values.yaml":        {Data: []byte(`{tag: 1, deadline: 600, podFault: "", jobFault: "", jobNode: ""}`)},
		"templates/all.yaml": {Data: []byte(verdictTemplate)},
	}))
	archive, err := registry.Package(dir)
	h.must(err)
	_, _, err = h.PushArchive(h.ctx, archive, addon, "1.0.0")
	h.must(err)
	return &judgedRollout{verdictCase: c, h: h, addon: addon}
}

// start makes the change with the CLI. Like a pipeline, it starts kubectl wait once the spec has changed.
func (r *judgedRollout) start(command ...string) {
	h := r.h
	h.Helper()
	args := append([]string{"addon"}, command...)
	args = append(args, "--yes", "--wait", "--timeout", "10m", "--set", "tag=2")
	for value := range strings.FieldsSeq(r.values) {
		args = append(args, "--set", value)
	}
	r.cli = h.startWaiter(func(ctx context.Context) (string, int) {
		result, err := h.Zae(ctx, stack.Call{Args: args})
		return fmt.Sprint(result, err), result.Exit
	})

	h.waitField("zaddon/"+r.addon, ".spec.values.tag", "2")
	r.kubectl = h.startWaiter(func(ctx context.Context) (string, int) {
		out, err := h.Kubectl(ctx, "", "wait", "--for=condition=Ready", "zaddon/"+r.addon, "--timeout=10m")
		if err != nil {
			return err.Error(), 1
		}
		return out, 0
	})
}

// awaitSettled waits for the case's final state, and for the commands that must exit in it.
func (r *judgedRollout) awaitSettled() {
	h := r.h
	h.Helper()
	h.waitField("job/"+r.addon, ".spec.template.spec.containers[0].image", "example.org/migrate:2")
	h.waitPhase(r.addon, r.phase)
	h.waitJob(r.addon, r.addon+" "+r.jobState)
	if r.want != verdictPending {
		wait.For(h, "--wait exits for "+r.addon, func() error { return r.cli.check(r.want) })
	}
	if r.want == verdictSucceeded {
		wait.For(h, "kubectl wait exits for "+r.addon, func() error { return r.kubectl.check(r.want) })
	}
}

func (r *judgedRollout) checkVerdict(argoCD *argoCDCheck) {
	h := r.h
	h.Helper()
	want := r.want
	if err := r.cli.check(want); err != nil {
		h.Errorf("%s: --wait: want %s, but %v", r.addon, want, err)
	}

	wantOfKubectl := want
	if want == verdictFailed {
		wantOfKubectl = verdictPending // it fails only at its timeout
	}
	if err := r.kubectl.check(wantOfKubectl); err != nil {
		h.Errorf("%s: kubectl wait: want %s, but %v", r.addon, wantOfKubectl, err)
	}

	live, err := reader().read(h.ctx, h.Namespace, "zaddon/"+r.addon, "")
	h.must(err)
	for tool, got := range r.verdictsOf(argoCD, live.(*unstructured.Unstructured)) {
		if got != want {
			h.Errorf("%s: %s: got %s, want %s", r.addon, tool, got, want)
		}
	}
}

// checkNoEarlySuccess examines every version of the addon that has the change.
func (r *judgedRollout) checkNoEarlySuccess(argoCD *argoCDCheck, history []*unstructured.Unstructured) {
	h := r.h
	h.Helper()
	examined := 0
	for _, addon := range history {
		tag, _, _ := unstructured.NestedFieldNoCopy(addon.Object, "spec", "values", "tag")
		if addon.GetName() != r.addon || fmt.Sprint(tag) != "2" {
			continue
		}
		examined++

		jobs, _, _ := unstructured.NestedSlice(addon.Object, "status", "jobs")
		jobComplete := len(jobs) == 1 && jobs[0].(map[string]any)["state"] == "Complete"
		finished := r.want == verdictSucceeded && jobComplete
		for tool, got := range r.verdictsOf(argoCD, addon) {
			if got == verdictSucceeded && !finished {
				h.Errorf("%s: %s reported success early, with the Jobs %v", r.addon, tool, jobs)
			}
		}
	}
	if examined == 0 {
		h.Errorf("%s: the watch has recorded no version of the change", r.addon)
	}
}

// verdictsOf returns the verdict of each tool that evaluates a stored addon.
func (r *judgedRollout) verdictsOf(argoCD *argoCDCheck, addon *unstructured.Unstructured) map[string]verdict {
	result, err := kstatus.Compute(addon)
	r.h.must(err)
	final := map[kstatus.Status]verdict{kstatus.CurrentStatus: verdictSucceeded, kstatus.FailedStatus: verdictFailed}
	verdicts := map[string]verdict{"kstatus": cmp.Or(final[result.Status], verdictPending)}
	if argoCD != nil {
		verdicts["Argo CD"] = argoCD.verdictOf(addon)
	}
	return verdicts
}

// argoCDCheck evaluates the example's health check. It runs argocd once for each combination of the fields that decide it.
type argoCDCheck struct {
	h     *harness
	known map[string]verdict
}

// newArgoCDCheck returns nil without argocd.
func (h *harness) newArgoCDCheck() *argoCDCheck {
	if _, err := exec.LookPath("argocd"); err != nil {
		h.Log("the health check for Argo CD is not evaluated, because argocd is not in PATH")
		return nil
	}
	return &argoCDCheck{h: h, known: map[string]verdict{}}
}

func (c *argoCDCheck) verdictOf(addon *unstructured.Unstructured) verdict {
	observed, _, _ := unstructured.NestedInt64(addon.Object, "status", "observedGeneration")
	suspended, _, _ := unstructured.NestedBool(addon.Object, "spec", "suspend")
	conditions, _, _ := unstructured.NestedSlice(addon.Object, "status", "conditions")
	key := fmt.Sprint(observed == addon.GetGeneration(), suspended)
	for _, item := range conditions {
		condition := item.(map[string]any)
		key += fmt.Sprint(" ", condition["type"], "=", condition["status"])
	}

	if c.known[key] == "" {
		text, err := addon.MarshalJSON()
		c.h.must(err)
		final := map[string]verdict{"Healthy": verdictSucceeded, "Degraded": verdictFailed}
		c.known[key] = cmp.Or(final[c.h.argoCDHealth(string(text))], verdictPending)
	}
	return c.known[key]
}
