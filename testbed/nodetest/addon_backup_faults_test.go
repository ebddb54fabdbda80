package nodetest

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/internal/tier"
	"zaentrum.io/zae/testbed/internal/wait"
)

// holdPolicy keeps a task in the phase that its label names, so that a fault hits even the shortest one.
const holdPolicy = `apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: hold}
spec:
  matchConstraints:
    resourceRules: [{apiGroups: [zaentrum.io], apiVersions: ["*"], operations: [UPDATE], resources: [zaentrumbackuptasks/status]}]
  validations:
    - expression: "oldObject.?status.?phase.orValue('') != oldObject.metadata.?labels.?hold.orValue('-') || object.status.phase == oldObject.status.phase"
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: hold}
spec: {policyName: hold, validationActions: [Deny]}
`

var (
	backupPhases  = strings.Fields("Pending Preparing Precopying Stopping Saving Recording Pruning")
	restorePhases = strings.Fields("Reading Planned Pending Provisioning Staging Preparing Precopying Stopping Saving Recording Replacing Applying Starting Cleaning")
	phasesWithJob = strings.Fields("Reading Staging Precopying Saving Recording Pruning Replacing Cleaning")
)

// TestAddonBackup_Faults has the faults that leave the node, the addon and the repository usable.
func TestAddonBackup_Faults(t *testing.T) {
	newFaultHarness(t).runCases([]backupCase{
		{"killed controller", (*backupHarness).testKilledController},
		{"data model", (*backupHarness).testDataModel},
		{"killed Job", (*backupHarness).testKilledJob}, // last, because a killed restic can leave its lock
	})
}

func TestAddonBackup_SurvivesKilledNode(t *testing.T) {
	newFaultHarness(t).testFault((*backupHarness).killNode, slices.Concat(backupPhases, restorePhases))
}

// newFaultHarness returns a node with the ledger and holdPolicy.
func newFaultHarness(t *testing.T) *backupHarness {
	t.Helper()
	tier.Slow(t)
	b := withBackups(newNode(t), seededStorage(t), noSchedule)
	b.addLedger()
	b.apply(holdPolicy)
	return b
}

func (b *backupHarness) testKilledController() {
	if failed := b.testFault((*backupHarness).killOperator, slices.Concat(backupPhases, restorePhases)); len(failed) > 0 {
		b.Errorf("the next controller did not complete these tasks: %+v", failed)
	}
}

func (b *backupHarness) testKilledJob() { b.testFault((*backupHarness).killJob, phasesWithJob) }

// testFault injects a fault in each of the phases of a backup and of a restore. It returns the tasks that failed.
func (b *backupHarness) testFault(inject func(b *backupHarness, task string), phases []string) (failed []taskStatus) {
	const restored, old = 3, 7
	b.setEntries(restored)
	id := b.runTask(backUpLedger, "").Backup.ID
	// This abandoned snapshot gives the phase Pruning a Job.
	b.runRestic("backup", b.Node.CAFile, "--host", b.Namespace, "--time", "2020-01-01 00:00:00", "--tag", "zae,addon=ledger,backup=0")
	for spec, all := range map[string][]string{"action: Backup": backupPhases, "action: Restore, confirmed: true, backup: '" + id + "'": restorePhases} {
		remaining := slices.DeleteFunc(slices.Clone(all), func(p string) bool { return !slices.Contains(phases, p) })
		for len(remaining) > 0 {
			b.setEntries(old)
			status, hit := b.runWithFaults(spec+", addon: ledger", remaining, inject)
			if hit == 0 {
				b.Fatalf("{%s} ended before the phase %s: %+v", spec, remaining[0], status)
			}
			want := old
			if status.Phase != "Succeeded" {
				failed = append(failed, status)
			} else if strings.Contains(spec, "Restore") {
				want = restored
			}
			if got := b.entries(); got != want {
				b.Fatalf("{%s} with faults in %v: the ledger has %d entries, want %d: %+v", spec, remaining[:hit], got, want, status)
			}
			b.Logf("{%s} with faults in %v: %s: %s", spec, remaining[:hit], status.Phase, status.Message)
			remaining = remaining[hit:]
		}
	}
	// Whatever was interrupted, the last backup that is listed is whole.
	b.setEntries(old)
	b.runTask(backUpLedger, "")
	b.setEntries(1)
	b.runTask("action: Restore, addon: ledger, confirmed: true", "")
	if got := b.entries(); got != old {
		b.Errorf("the ledger has %d entries, want %d", got, old)
	}
	b.runRestic("check", "--no-lock", "--read-data")
	return failed
}

// runWithFaults injects a fault in each of the phases until the task has finished, and returns how many it has reached.
func (b *backupHarness) runWithFaults(spec string, phases []string, inject func(*backupHarness, string)) (status taskStatus, hit int) {
	task := b.startTask(spec, "hold: "+phases[0])
	for ; hit < len(phases); hit++ {
		if b.awaitTask(task, phases[hit]).Phase != phases[hit] {
			break
		}
		inject(b, task)
		b.hold(task, phases[hit+1:])
	}
	return b.awaitTask(task, "Succeeded"), hit
}

// hold lets a task run to the first of the phases, or to its end.
func (b *backupHarness) hold(task string, phases []string) {
	label := "hold=" + append(slices.Clone(phases), "none")[0]
	wait.For(b, "the task is released", func() error {
		_, err := b.Kubectl(b.ctx, "", "label", "--overwrite", task, label)
		return err
	})
}

// killContainers sends SIGKILL to the running containers of the pods with a label, and reports whether there were any.
func (b *backupHarness) killContainers(selector string) (killed bool) {
	const path = "jsonpath={.items[*].status.containerStatuses[*].containerID} {.items[*].status.initContainerStatuses[*].containerID}"
	for id := range strings.FieldsSeq(b.kubectl("get", "pods", "-l", selector, "-o", path)) {
		killed = killContainer(strings.TrimPrefix(id, "containerd://")) || killed
	}
	return killed
}

func (b *backupHarness) killOperator(string) {
	const selector = "app.kubernetes.io/name=zae-operator"
	wait.For(b, "the operator has a process to kill", func() error {
		return wait.That(b.killContainers(selector), "no container of %s is running", selector)
	})
	// A new pod has no restart backoff, and without the Lease it does not wait for its expiry.
	b.kubectl("delete", "pods", "-l", selector, "--wait=false")
	b.kubectl("delete", "lease", "zae-operator", "--ignore-not-found")
}

// killJob kills the phase's Job. The storage is down meanwhile, so that the Job cannot finish first.
func (b *backupHarness) killJob(task string) {
	b.stopS3()
	defer b.startS3Server()
	selector := fmt.Sprintf("zaentrum.io/backup-task=%.8s", b.get(task, ".metadata.uid"))
	if step := map[string]string{"Replacing": "-switch-", "Cleaning": "-clean-"}[b.get(task, ".status.phase")]; step != "" {
		// These Jobs need no storage and take a moment, so they are deleted wherever they are, and run again.
		wait.For(b, "the Jobs exist", func() error { return wait.AtLeast(strings.Count(b.kubectl("get", "pods", "-l", selector), step), 2) })
		b.killContainers(selector)
		b.kubectl("delete", "jobs", "-l", selector)
		return
	}
	wait.For(b, "the Job has a process to kill", func() error {
		return wait.That(b.killContainers(selector), "no container of %s is running", selector)
	})
}

func (b *backupHarness) killNode(string) {
	b.must(b.Node.Kill())
	b.must(b.Node.Boot(b.ctx))
	b.startS3Server()
}
