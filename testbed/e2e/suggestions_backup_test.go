package e2e

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/stack"
)

// interruptAfter runs the CLI, and presses Ctrl-C once step has returned.
func (h *harness) interruptAfter(step func(), args ...string) stack.Result {
	h.Helper()
	var stderr strings.Builder
	cmd := exec.CommandContext(h.ctx, h.Binary(), args...)
	cmd.Env = h.Env()
	cmd.Stderr = &stderr
	h.must(cmd.Start())
	step()
	h.must(cmd.Process.Signal(os.Interrupt))
	_ = cmd.Wait() // the result has the exit code
	return stack.Result{Args: args, Exit: cmd.ProcessState.ExitCode(), Stderr: stderr.String()}
}

func (h *harness) backupTasks() []string {
	return strings.Fields(h.kubectl("get", "zaentrumbackuptasks", "-o", "name"))
}

// startOperatorWithFailingBackups replaces a stopped operator with one whose repository has no Secret.
func (h *harness) startOperatorWithFailingBackups() {
	h.Helper()
	h.kubectl("create", "role", "backups", "--verb=create", "--resource=zaentrumbackuptasks")
	h.kubectl("create", "rolebinding", "backups", "--role=backups", "--serviceaccount="+h.Namespace+":zae-operator")
	_, err := h.AddOperator(h.ctx, stack.OperatorOptions{Name: "backups-" + h.Namespace, Args: []string{
		"--backup-repository=s3:https://s3.invalid/backups", "--backup-secret=missing",
		"--backup-image=zae:1", "--backup-restic-image=restic:1", "--backup-postgres-image=postgres:1",
	}})
	h.must(err)
}

// Simulated pods can neither write nor read a backup, so this covers the suggestions that do without one.
func TestSuggestions_BackupAndRestore(t *testing.T) {
	slow(t)
	h := newHarness(t)
	h.login()
	notes := h.initChart("notes", "--image", "registry.invalid/notes:1", "--data", "/data")
	h.zae(0, "addon", "add", notes, "--mode", "shared", "--yes", "--wait")
	h.must(h.Operator.Stop())

	waitForTask := func() { wait.For(h, "the task exists", func() error { return wait.Len(h.backupTasks(), 1) }) }
	fakePlan := func() {
		waitForTask()
		task := h.backupTasks()[0]
		const status = `{"status": {"phase": "Planned", "since": %q, "plan": {"backup": {"id": "0000beef", "addon": "notes", "time": %[1]q}}}}`
		h.kubectl("patch", task, "--subresource=status", "--type=merge", "-p", fmt.Sprintf(status, h.get(task, ".metadata.creationTimestamp")))
		h.waitField(task, ".spec.confirmed", "true")
	}
	t.Log("tasks that the operator does not start can be canceled")
	h.follow(0, h.interruptAfter(waitForTask, "addon", "backup", "notes"), "zae addon backup --cancel")
	h.follow(0, h.interruptAfter(fakePlan, "addon", "restore", "notes", "--yes"), "zae addon restore --cancel")
	if left := h.backupTasks(); len(left) > 0 {
		t.Fatalf("tasks remain: %v", left)
	}

	t.Log("an upgrade can be withdrawn, or skip a backup that fails, here because the repository's Secret is missing")
	h.startOperatorWithFailingBackups()
	h.editFile(filepath.Join(notes, "Chart.yaml"), "(?m)^version: .*", "version: 0.2.0")
	upgrade := []string{"addon", "upgrade", "notes", "--chart", notes, "--yes", "--wait", "--timeout", "2m"}
	h.checkOutput(h.zae(1, upgrade...), "stays queued.*to withdraw it: zae addon rollback notes --revision 1")
	h.zae(0, "addon", "rollback", "notes", "--revision", "1", "--yes", "--wait")
	h.follow(0, h.zae(1, upgrade...), "zae addon backup notes --skip")
	h.waitField("zaddon/notes", ".status.lastAppliedChart.version", "0.2.0")
}
