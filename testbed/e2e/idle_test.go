package e2e

import (
	"bufio"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"zaentrum.io/zae/testbed/internal/audit"
	"zaentrum.io/zae/testbed/internal/wait"
)

// backupRole has what the chart adds to the operator's Role if there is a backup repository.
const backupRole = `apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: backups}
rules:
  - {apiGroups: [zaentrum.io, services.zaentrum.io], resources: [zaentrumbackuptasks, zaentrumaddons, postgresclusters], verbs: [create]}
  - {apiGroups: [""], resources: [pods/log], verbs: [get]}
  - {apiGroups: [""], resources: [events], verbs: [list]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: backups}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: backups}
subjects: [{kind: ServiceAccount, name: zae-operator}]
`

// With warm caches, resyncs of an unchanged addon send no requests, and a restart writes nothing. make chaos uses the
// default resync period.
func TestIdle_SendsNoRequests(t *testing.T) {
	resync, watched, passes := 200*time.Millisecond, 5*time.Second, 10
	if chaos() {
		resync, watched, passes = 5*time.Minute, 6*time.Minute, 1
	}
	// No backup becomes due, so the repository and the images need not exist.
	args := []string{
		"--resync", resync.String(), leaderElection(), "--backup-repository=s3:https://s3.invalid/backups", "--backup-secret=restic",
		fmt.Sprintf("--backup-schedule=0 %d * * *", (time.Now().UTC().Hour()+12)%24), "--backup-image=zae", "--backup-restic-image=restic", "--backup-postgres-image=postgres",
	}
	h := newHarnessWith(t, options{operatorArgs: args, timeout: 2*watched + 5*time.Minute})
	h.apply(backupRole)
	h.restart(h.Operator) // it rechecks missing permissions periodically
	h.login()
	h.zae(0, h.addArgs("--yes", "--wait")...)
	// The Job's completion, the registration and the last events arrive shortly after --wait returns.
	h.waitJob("example", "example-migrate Complete")
	wait.For(h, "a backup is scheduled", func() error { return wait.NotEqual(h.get("zaddon/example", ".status.backups.dueAt"), "") })
	h.waitIdle(passes - 1)
	h.checkIdle("idle", watched, passes)

	before := len(h.operatorWrites())
	h.restart(h.Operator)
	wait.For(h, "the new operator reconciles", func() error { return wait.AtLeast(h.reconciles(), 1) })
	h.waitIdle(passes - 1)
	h.checkIdle("idle after a restart", watched, passes)
	if wrote := h.operatorWrites()[before:]; len(wrote) > 0 {
		t.Errorf("the restarted operator wrote %v", wrote)
	}
}

// checkIdle fails if the operator sends a request during the given time and number of reconciles.
func (h *harness) checkIdle(what string, watched time.Duration, passes int) {
	h.Helper()
	before, seen := h.reconciles(), len(h.operatorRequests(0))
	time.Sleep(watched)
	wait.For(h, fmt.Sprintf("%s: %d reconciles", what, passes), func() error { return wait.AtLeast(h.reconciles()-before, passes) })
	done := h.reconciles() - before
	requests := h.operatorRequests(seen)
	if len(requests) > 0 {
		h.Errorf("%s: %d reconciles sent %d requests: %v", what, done, len(requests), requests[:min(len(requests), 10)])
	}
	h.Logf("%s: %d reconciles, %d requests", what, done, len(requests))
}

// reconciles returns the operator's reconcile count.
func (h *harness) reconciles() int {
	h.Helper()
	total := 0
	lines := bufio.NewScanner(strings.NewReader(string(httpGet(h, h.MetricsURL, ""))))
	for lines.Scan() {
		if line := lines.Text(); strings.HasPrefix(line, `controller_runtime_reconcile_total{controller="addon"`) {
			var n float64
			h.must(json.Unmarshal([]byte(line[strings.LastIndexByte(line, ' ')+1:]), &n))
			total += int(n)
		}
	}
	return total
}

// waitIdle waits until the operator has sent no request for two seconds and the given number of reconciles. The time it
// needs to warm its caches depends on the machine.
func (h *harness) waitIdle(passes int) {
	h.Helper()
	h.waitStable("the operator sends no requests", func() int { return len(h.operatorRequests(0)) }, passes)
}

func (h *harness) waitNoWrites() {
	h.Helper()
	h.waitStable("the operator writes nothing", func() int { return len(h.operatorWrites()) }, 0)
}

// waitStable waits until a count is unchanged for two seconds and the given number of reconciles.
func (h *harness) waitStable(what string, number func() int, passes int) {
	h.Helper()
	last, since, reconciled := -1, time.Time{}, 0
	wait.For(h, what+" for two seconds", func() error {
		done := h.reconciles() // read first, so that the count includes these reconciles
		if n := number(); n != last {
			last, since, reconciled = n, time.Now(), h.reconciles()
			return fmt.Errorf("the count changed to %d", n)
		}
		return errors.Join(wait.AtLeast(time.Since(since), 2*time.Second), wait.AtLeast(done, reconciled+passes))
	})
}

// operatorRequests returns the first operator's requests from index seen, excluding leases and watches.
func (h *harness) operatorRequests(seen int) []audit.Event {
	h.Helper()
	return slices.DeleteFunc(h.requestsOf(h.Credential), func(r audit.Event) bool {
		return r.ObjectRef.Resource == "leases" || r.Verb == "watch"
	})[seen:]
}
