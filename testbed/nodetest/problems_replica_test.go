package nodetest

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"

	"zaentrum.io/zae/testbed"
	"zaentrum.io/zae/testbed/internal/wait"
)

// checkStalePromotion makes CloudNativePG promote a replica of postgres/pair that has 250 of 400 rows, and recovers them all.
func (h *harness) checkStalePromotion() {
	const (
		problem = "writes-missing/postgres/pair"
		count   = "SELECT count(*) FROM entries"
	)
	status := func() string { return h.get("postgresclusters/pair", ".status") }
	problems := func() string { return h.run(0, "problem list").Stdout }

	h.queryService("pair", "pair", "CREATE TABLE entries AS SELECT generate_series(1, 250) AS n")
	h.sql("pair-1", createDrill)
	h.awaitStreaming("pair-1", "pair-2", 0)
	h.leaveReplicaBehind(4)
	h.queryService("pair", "pair", "INSERT INTO entries SELECT generate_series(251, 400)")
	h.kubectl("annotate", pairCluster, "cnpg.io/fencedInstances-")
	wait.For(h, "the warning", func() error { return wait.Contains(status(), "replace it before the primary restarts") })
	wait.For(h, "its impact", func() error { return wait.Contains(problems(), "a failover would lose") })
	h.Log(problems())

	h.kubectl("delete", "pod/pair-1", "--wait=false")
	wait.For(h, "the failure", func() error {
		current := status()
		h.must(wait.NotContains(current, "instanceName=pair-1"))
		return wait.Contains(current, "StaleReplicaPromoted")
	})
	wait.For(h, "the problem", func() error { return wait.Contains(problems(), problem) })
	h.must(wait.Equal(h.sqlIn("pair-2", "app", count), "250"))
	for command, exit := range map[string]int{"service status postgres/pair": 0, "problem list -o json": 0, "check": 1} {
		result := h.run(exit, command, "keep PVC pair-1")
		h.Log(result)
		h.must(wait.NotContains(result.Stdout+result.Stderr, "kubectl delete"))
	}

	h.recoverRowsFromGuide("pair-1", "pair-2")
	h.must(wait.Equal(h.sqlIn("pair-2", "former", count), "400"))
	h.Log("the guide's steps read 400 rows")

	h.sql("pair-2", "CHECKPOINT") // a new replica waits for the running one
	h.kubectl("delete", "pvc,pod", "pair-1")
	wait.For(h, "the new replica", func() error { return wait.Equal(h.get("postgresclusters/pair", ".status.phase"), "Ready") })
	wait.For(h, "the problem has ended", func() error { return wait.NotContains(problems(), problem) })
}

func (h *harness) recoverRowsFromGuide(former, primary string) {
	guide, err := os.ReadFile(filepath.Join(testbed.Root(), "docs/reference/replicas.md"))
	h.must(err)
	script := regexp.MustCompile("kubectl -n zaentrum exec FORMER[^`]*").FindString(string(guide))
	if script == "" {
		h.Fatal("the guide has no steps for a former primary")
	}

	script = strings.NewReplacer("FORMER", former, "PRIMARY", primary).Replace(script)
	cmd := exec.CommandContext(h.ctx, h.Enter, "sh", "-ec", `: "${KUBECONFIG:?}"; cd "$1"; `+script, "sh", h.TempDir())
	cmd.Env = append(h.Env(), "KUBECONFIG="+h.Bed.Kubeconfig)
	if output, err := cmd.CombinedOutput(); err != nil {
		h.Fatalf("the guide's steps: %v\n%s", err, output)
	}
}
