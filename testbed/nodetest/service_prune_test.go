package nodetest

import (
	"fmt"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/internal/wait"
)

const prunableService = `apiVersion: services.zaentrum.io/v1alpha1
kind: PostgresCluster
metadata: {name: orchard, labels: {kustomize.toolkit.fluxcd.io/name: farm}}
spec: {%s}`

// startScript runs a script in the image of a Cluster.
func (h *harness) startScript(name, labels, cluster, script string) {
	h.Helper()
	h.apply(fmt.Sprintf(`{apiVersion: v1, kind: Pod, metadata: {name: %s, labels: {%s}}, spec: {terminationGracePeriodSeconds: 0,
  containers: [{name: app, image: %q, command: [sh, -c, %q]}]}}`, name, labels, h.get("clusters.postgresql.cnpg.io/"+cluster, ".status.image"), script))
	h.kubectl("wait", "--for=condition=Ready", "--timeout=2m", "pod/"+name)
}

// outsiderAttempts returns what the pod outsider has logged for each attempt to connect.
func (h *harness) outsiderAttempts() []string { return strings.Fields(h.kubectl("logs", "outsider")) }

// checkRefusedSince waits for further attempts, and checks that none from the one at the index has connected.
func (h *harness) checkRefusedSince(index int, when string) {
	h.Helper()
	before := len(h.outsiderAttempts())
	wait.For(h, "the outsider tries again "+when, func() error { return wait.AtLeast(len(h.outsiderAttempts()), before+4) })
	attempts := h.outsiderAttempts()[index:]
	if strings.Contains(strings.Join(attempts, " "), "connected") {
		h.Fatalf("%s, a pod that is not a consumer has connected: %s", when, attempts)
	}
	h.Logf("%s: all %d attempts of the outsider were refused", when, len(attempts))
}

func (h *harness) waitGone(objects ...string) {
	h.Helper()
	for _, object := range objects {
		wait.For(h, object+" is deleted", func() error { return wait.Equal(h.get(object, ".metadata.uid"), "") })
	}
}

func TestServicePrune(t *testing.T) {
	const (
		service    = "postgresclusters/orchard"
		restricted = "managed: {consumersOnly: true}"
		migration  = "managed: {consumersOnly: true, name: orchard-next}, copyData: true"
	)
	h := newHarness(t)
	h.own("pod/outsider", "pod/slow-to-stop")
	w := h.newWriter("orchard")
	commit := func(spec string) { w.apply(fmt.Sprintf(prunableService, spec)) }
	prune := func() { w.kubectl("delete", service, "--timeout=1m") }
	addonState := func() string {
		pods := w.kubectl("get", "pods", "-l", "app=orchard", "-o", "jsonpath={.items[*].metadata.name} {.items[*].status.containerStatuses[*].restartCount}")
		return pods + "\n" + w.exec("deploy/orchard", "cat /data/errors")
	}

	t.Log("kubectl deletes the data of a service without the marks of a GitOps tool")
	w.kubectl("delete", "postgresclusters/"+w.far)
	w.waitGone("clusters.postgresql.cnpg.io/"+w.far, "pvc/"+w.far+"-1")

	// pg_isready exits with 2 if no server answers.
	w.startScript("outsider", "", "orchard", `while sleep 0.2; do for host in orchard-rw orchard-next-rw; do `+
		`pg_isready -q -t 1 -h $host; [ $? = 2 ] && echo refused || echo connected; done; done`)
	wait.For(w, "the outsider connects to the unrestricted database", func() error {
		return wait.Contains(w.kubectl("logs", "outsider"), "connected")
	})
	commit(restricted)
	var closedAt int
	wait.For(w, "the NetworkPolicy is enforced", func() error {
		attempts := w.outsiderAttempts()
		closedAt = len(attempts)
		return wait.NotContains(strings.Join(attempts[max(0, closedAt-4):], " "), "connected")
	})
	w.check("before the prune", "orchard")
	before := addonState()

	prune()
	w.check("while the service is pruned", "orchard")
	w.checkRefusedSince(closedAt, "while the service is pruned")
	w.run(0, "service list", "zae keeps Cluster/orchard", "addon/orchard")
	commit(restricted)
	w.run(0, "service status postgres/orchard --wait")
	w.check("after the revert", "orchard")
	w.checkRefusedSince(closedAt, "after the revert")
	if after := addonState(); after != before {
		t.Errorf("the addon was restarted or lost its connection; its pods and errors were\n%s\nand are\n%s", before, after)
	}

	t.Log("prune while a copy has stopped the addon, and the new database is still empty")
	w.startScript("slow-to-stop", "zaentrum.io/addon: orchard", "orchard", "sleep 3600")
	commit(migration)
	w.kubectl("wait", "--for=jsonpath={.status.copy.phase}=Stopping", "--timeout=5m", service)
	wait.For(w, "the addon is stopped", func() error { return wait.Equal(w.get("deploy/orchard", ".spec.replicas"), "0") })
	prune()
	w.kubectl("delete", "pod/slow-to-stop")
	w.check("while the migrating service is pruned", "orchard")
	commit(migration)
	w.run(0, "service status postgres/orchard --wait --timeout 10m")
	w.check("after the revert during the migration", "orchard-next")
	w.checkRefusedSince(closedAt, "after the migration")
	w.waitGone("clusters.postgresql.cnpg.io/orchard")
	w.checkNoPassword()

	t.Log("zae service delete deletes the data despite the marks")
	w.run(0, "addon remove orchard --keep-data=false --yes")
	wait.For(w, "the service is unused", func() error { return wait.Equal(w.get(service, ".status.usedBy"), "") })
	w.run(0, "service delete postgres/orchard --yes --wait", "deletes the data in Cluster/orchard-next")
	w.waitGone("clusters.postgresql.cnpg.io/orchard-next", "pvc/orchard-next-1", "secret/orchard-postgres-connection",
		"configmap/zaentrum-addon-pruned.postgres.orchard")
}
