package nodetest

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"zaentrum.io/zae/testbed/images"
	"zaentrum.io/zae/testbed/internal/releases"
	"zaentrum.io/zae/testbed/internal/tier"
	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/stack"
)

// pushJobsChart pushes a chart of testdata/jobs under another name, and returns the arguments that select it.
func (h *harness) pushJobsChart(chart, name string, edits ...string) string {
	h.Helper()
	edits = append(edits, chart, name, "POSTGRES", h.Image("cloudnative-pg/postgresql:"+images.PostgresVersion))
	ref, err := h.PushFS(h.ctx, name, os.DirFS(filepath.Join("testdata/jobs", chart)), edits...)
	h.must(err)
	return ref + " --version 1.0.0"
}

// The Job runs psql, which does not retry, and has no second attempt.
func TestJobs_MigrationCompletesAtItsFirstAttempt(t *testing.T) {
	h := newHarness(t)
	h.own("zaddon/daybook", "postgresclusters/daybook")
	h.run(0, "addon add "+h.pushJobsChart("daybook", "daybook")+" --create-services --yes --wait")
	for range 9 {
		h.run(0, "addon rerun daybook daybook-migrate --wait")
	}
	h.must(wait.Equal(h.psql("daybook", "select count(*) from runs"), "10"))
	h.Log(h.get("job/daybook-migrate", ".spec.template.spec.initContainers[0].args"))
}

// addKioskWithJob installs the chart kiosk with a Job that does nothing.
func (h *harness) addKioskWithJob(name, flags string) {
	h.Helper()
	h.run(0, "addon add "+h.pushJobsChart("kiosk", name)+" --set job=true --yes "+flags)
}

// wantWaitSkipped checks that the Job of addKioskWithJob has completed without zae's init container.
func (h *harness) wantWaitSkipped(name, cause string) {
	h.Helper()
	h.must(wait.Equal(h.get("job/"+name+"-setup", ".status.succeeded} {.spec.template.spec.initContainers"), "1"))
	h.Log(h.run(0, "addon events "+name, "NetworkWaitSkipped", cause))
}

func TestJobs_AdmissionRejectsThePodWithZaesImage(t *testing.T) {
	needNode(t)
	h := newHarness(t)
	h.own("zaddon/picky", "validatingadmissionpolicies/picky", "validatingadmissionpolicybindings/picky")
	h.apply(`
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: picky}
spec:
  matchConstraints:
    objectSelector: {matchLabels: {zaentrum.io/addon: picky}}
    resourceRules: [{apiGroups: [""], apiVersions: [v1], resources: [pods], operations: [CREATE]}]
  validations: [{expression: "object.spec.?initContainers.orValue([]).all(c, c.image.contains('busybox'))"}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: picky}
spec: {policyName: picky, validationActions: [Deny]}`)
	wait.For(h, "the policy is enforced", func() error {
		const probe = `{apiVersion: v1, kind: Pod, metadata: {name: picky, labels: {zaentrum.io/addon: picky}},
  spec: {initContainers: [{name: a, image: other}], containers: [{name: b, image: other}]}}`
		_, err := h.Kubectl(h.ctx, "---\n"+probe, "create", "--dry-run=server", "-f", "-")
		return wait.That(err != nil && strings.Contains(err.Error(), "ValidatingAdmissionPolicy"), "got %v", err)
	})
	h.addKioskWithJob("picky", "--atomic")
	h.wantWaitSkipped("picky", "FailedCreate")
}

func TestJobs_WaitEndsACrashLoop(t *testing.T) {
	keepShared(t)
	t.Parallel()
	for _, strategy := range []string{"Recreate", "RollingUpdate"} {
		t.Run(strategy, func(t *testing.T) {
			h := newHarness(t)
			name := "wait-" + strings.ToLower(strategy)
			h.own("zaddon/" + name)
			h.run(0, "addon add "+h.pushJobsChart("kiosk", name)+" --set strategy="+strategy+" --yes --wait")
			h.run(1, "addon upgrade "+name+" --set mode=typo --yes --wait", "kept crashing", "unknown mode typo")
			h.must(wait.Equal(h.get("zaddon/"+name, ".status.phase} {.spec.values.mode"), "Installing typo"))

			// This fix changes only the ConfigMap, and so waits for the kubelet.
			h.pushJobsChart("kiosk", name, "{{ .Values.mode | quote }}", "good", "version: 1.0.0", "version: 1.0.1")
			h.run(0, "addon upgrade "+name+" --version 1.0.1 --yes --wait")
		})
	}
}

func TestJobs_AtomicKeepsTheLogOfACrashLoop(t *testing.T) {
	h := newHarness(t)
	h.own("zaddon/kiosk")
	h.run(0, "addon add "+h.pushJobsChart("kiosk", "kiosk")+" --set strategy=RollingUpdate --yes --wait")
	if r := h.run(0, "addon upgrade kiosk --set mode=flaky --yes --atomic"); strings.Contains(r.String(), "not yet") {
		t.Errorf("a success printed a log: %s", r)
	}
	h.run(1, "addon upgrade kiosk --set mode=typo --yes --atomic", "kept crashing", "unknown mode typo", "it was rolled back")
	wait.For(h, "the crashing pod is deleted", func() error { return wait.Len(h.list("pod", "app=kiosk"), 1) })
	h.run(0, "addon logs kiosk --previous", "unknown mode typo", "belonged to the change that was rolled back")
	if stored := h.kubectl("get", "zaddon,events,configmaps", "-o", "yaml") + h.kubectl("logs", "deploy/zae-api"); strings.Contains(stored, "unknown mode typo") {
		t.Error("the line is in an addon, an event, a ConfigMap or the server's log")
	}
}

// The database stays down until both addons have crashed more often than ends a change, which takes about 70 seconds.
func TestJobs_ChangeSurvivesADatabaseOutage(t *testing.T) {
	h := newHarness(t)
	h.own("zaddon/tally-wait", "zaddon/tally-atomic", "postgresclusters/tally")
	h.run(0, "service create postgres/tally --yes --wait")
	modes := []string{"wait", "atomic"}
	for _, mode := range modes {
		h.run(0, "addon add "+h.pushJobsChart("tally", "tally-"+mode)+" --bind databaseUrl=postgres/tally --yes --wait")
	}

	const cluster = "clusters.postgresql.cnpg.io/tally"
	h.kubectl("annotate", cluster, `cnpg.io/fencedInstances=["*"]`)
	wait.For(h, "the database is down", func() error { return wait.NotEqual(h.get("postgresclusters/tally", ".status.phase"), "Ready") })
	down := time.Now()
	var upgrades sync.WaitGroup
	defer upgrades.Wait()
	for _, mode := range modes {
		upgrades.Go(func() {
			r, err := h.Zae(h.ctx, stack.Call{Args: strings.Fields("addon upgrade tally-" + mode + " --set greeting=two --yes --timeout 10m --" + mode)})
			if err != nil || r.Exit != 0 {
				t.Errorf("%v\n%s", err, r)
			}
			t.Log(r.Stderr)
		})
	}
	for _, mode := range modes {
		wait.For(h, "the fifth crash", func() error {
			restarts := h.kubectl("get", "pods", "-l", "app=tally-"+mode, "-o", "jsonpath={.items[*].status.initContainerStatuses[0].restartCount}")
			return wait.That(restarts >= "4", "got %q restarts", restarts)
		})
	}
	h.kubectl("annotate", cluster, "cnpg.io/fencedInstances-")
	h.Logf("the database was down for %.0f s", time.Since(down).Seconds())
}

// addCorkboard wraps and installs the chart corkboard, whose hooks each append their name to /data/runs.
func (h *harness) addCorkboard(name string) {
	h.Helper()
	wrapped := filepath.Join(h.TempDir(), "corkboard")
	h.must(os.CopyFS(wrapped, os.DirFS("testdata/jobs/corkboard")))
	h.must(os.WriteFile(filepath.Join(wrapped, "values.yaml"), []byte("{title: one, image: "+h.Image("busybox:1")+"}"), 0o600))
	wrapper := filepath.Join(h.TempDir(), name)
	h.run(0, "addon init "+name+" --dir "+wrapper+" --chart "+wrapped)
	h.run(0, "addon add "+wrapper+" --yes --wait")
}

// wantRuns checks how often the install and delete hooks of addCorkboard have run.
func (h *harness) wantRuns(name, when string, setups, cleanups int) {
	h.Helper()
	runs := h.exec("deploy/"+name, "cat /data/runs")
	if strings.Count(runs, "setup") != setups || strings.Count(runs, "cleanup") != cleanups {
		h.Errorf("%s: %s has the runs %q, want %d of setup and %d of cleanup", when, name, runs, setups, cleanups)
	}
}

func TestJobs_AfterAnUpgradeOfZae(t *testing.T) {
	tier.Slow(t)
	h := newNode(t)
	link := filepath.Join(t.TempDir(), "zae")
	h.useCLI(link, filepath.Join(os.Getenv("ZAE_RELEASES"), "zae-"+releases.Commit("0.13.0"), "bin", "zae"))
	var err error
	h.Real, err = stack.OnNode(h.Node, stack.Options{Zae: link, Namespace: h.Namespace})
	h.must(err)
	withVolumeBackups(h, seededStorage(t))
	h.install("--set", "apps.domain="+h.Node.AppsDomain())
	h.addCorkboard("old")
	h.addKioskWithJob("kiosk", "--wait")
	workloads := func() string {
		const versions = `jsonpath={range .items[*]}{.kind} {.metadata.name} {.metadata.uid} {.metadata.generation}{"\n"}{end}`
		return h.kubectl("get", "deploy,job,pod", "-l", "zaentrum.io/addon in (old,kiosk)", "-o", versions)
	}
	withoutDeleteHook := func(list string) string {
		lines := strings.Split(list, "\n")
		return strings.Join(slices.DeleteFunc(lines, func(line string) bool { return strings.Contains(line, "old-cleanup") }), "\n")
	}
	before := withoutDeleteHook(workloads())

	h.useCLI(link, zae)
	h.install()
	h.addCorkboard("board")
	wait.For(h, "the new operator prunes the delete hook", func() error { return wait.Equal(h.get("job/old-cleanup", ".metadata.uid"), "") })
	if after := withoutDeleteHook(workloads()); after != before {
		t.Errorf("the upgrade changed the workloads from\n%s\nto\n%s", before, after)
	}
	h.run(0, "addon upgrade old --set corkboard.title=two --yes --wait")
	h.wantRuns("old", "after its next change", 1, 1)

	h.run(0, "addon backup board")
	for _, command := range []string{"upgrade board --set corkboard.title=two --yes --wait", "rollback board --yes --wait", "restore board --yes"} {
		h.run(0, "addon "+command)
		h.wantRuns("board", command, 1, 0)
	}
	h.run(0, "addon rerun board board-setup --wait")
	h.wantRuns("board", "after a rerun", 2, 0)

	h.install("--set", "operator.extraArgs={--image="+h.Image("zae:missing")+"}")
	h.addKioskWithJob("unpulled", "--atomic")
	h.wantWaitSkipped("unpulled", "ImagePullBackOff")
}
