package e2e

import (
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/internal/wait"
)

func TestSelfInstall_ServicesWithCatalog(t *testing.T) {
	slow(t)
	runParallel(t, false)
	h := newEmptyCluster(t, zae)
	h.must(h.empty.UseStandIns(h.ctx))
	h.install(0, h.pushFlags()+" --yes --set services.enabled=true")
	h.login()
	h.run(0, "service create postgres/main --yes --wait")

	t.Log("plans report values that would not work as intended")
	h.install(0, "--dry-run --set postgresql.url=postgres://zae@db.invalid/zae,postgresql.passwordSecret.name=db,registrySecret=charts,backup.claimName=b",
		"its data is not copied", "Secret/zaentrum/db does not exist", "Secret/zae-services/charts does not exist", "PersistentVolumeClaim/zaentrum/b does not exist")
	h.install(1, "--dry-run --take-over crd,service --set operator.enabled=false,api.enabled=false", "crd has no effect", "service has no effect")
	h.run(0, "uninstall --dry-run --delete-crds --details", "1 PostgresCluster resource cannot", "CRD capabilities.services.zaentrum.io, used by", "operator cloudnative-pg")

	t.Log("the plan names the upgrade of an operator")
	catalog := filepath.Join(t.TempDir(), "catalog.yaml")
	current := h.kubectl("get", "-n", "zae-services", "configmap/zae-services-catalog", "-o", `jsonpath={.data.catalog\.yaml}`)
	h.must(os.WriteFile(catalog, []byte("---\n"+current+"\n---\ncapabilities: [{id: cloudnative-pg, chart: {version: 0.2.0}}]\n"), 0o600))
	raise := "--dry-run -o json --set-file services.catalog=" + catalog
	h.install(0, raise, "upgrade cloudnative-pg 0.1.0 -> 0.2.0, used by zaentrum/postgres/main", "--capability-upgrade=none", `"to": "0.2.0"`)
	if out := h.install(0, raise+" --set services.extraArgs={--capability-upgrade=none}"); strings.Contains(out, `"kind": "operator"`) {
		t.Errorf("the upgrade is held back, but the plan has it:\n%s", out)
	}

	h.checkControllerHints()
	h.addExample()
	h.checkUninstallKeepsPruned()
	h.kubectl("label", "postgresclusters/main", "kustomize.toolkit.fluxcd.io/name=apps") // the uninstall is not a prune
	h.checkCompleteRemoval()
}

// checkUninstallKeepsPruned prunes a service, reads the plan, and then deletes its data.
func (h *installHarness) checkUninstallKeepsPruned() {
	h.run(0, "service create postgres/orchard --yes --wait")
	h.kubectl("label", "postgresclusters/orchard", "kustomize.toolkit.fluxcd.io/name=apps")
	h.kubectl("delete", "postgresclusters/orchard")
	plan := h.run(0, "uninstall --dry-run --delete-addons --delete-services --details", "pruned service postgres/orchard")
	if strings.Contains(plan, "uninstall cloudnative-pg") || strings.Contains(plan, "uninstall cert-manager") {
		h.Errorf("the plan uninstalls an operator that the kept database needs:\n%s", plan)
	}
	h.run(0, "service create postgres/orchard --yes --wait")
	h.run(0, "service delete postgres/orchard --yes --wait")
	wait.For(h, "only postgres/main uses the operators", func() error {
		return wait.Equal(h.kubectl("get", "capability/cloudnative-pg", "capability/cert-manager", "-o", "jsonpath={.items[*].status.consumers}"), "1 1")
	})
}

// checkControllerHints runs the hints for a controller that is stopped, and for one that is not installed.
func (h *installHarness) checkControllerHints() {
	s := newShell(h.harness)
	s.settle = func() { h.must(h.empty.Pods.Ready(h.ctx)) }
	h.kubectl("scale", "deploy/zae-services", "-n", "zae-services", "--replicas=0")
	s.settle()
	timedOut := s.runOnTerminal("zae service create postgres/other --external other --yes --wait --timeout 3s", wideColumns, 1)
	prints("deployment.apps/zae-services")(s, s.run(s.suggested("kubectl get", timedOut)))
	h.kubectl("delete", "postgresclusters/other")

	// The installation also restores the replicas.
	s.run(s.suggested("zae install", s.runOnTerminal("zae template list", wideColumns, 3)))
	s.run("zae template list")
}

// checkCompleteRemoval follows the manual, and compares what stays with the plan.
func (h *installHarness) checkCompleteRemoval() {
	var result struct {
		Plan struct {
			Effects []struct{ Kind, Subject string }
		}
	}
	out := h.run(0, "uninstall --delete-addons --delete-services --delete-data --delete-crds --details --yes -o json",
		"Cluster/zaentrum/main", "uninstall cloudnative-pg", "uninstall cert-manager", "Namespace/cnpg-system")
	h.must(json.Unmarshal([]byte(out), &result))
	want := []string{"ConfigMap/zaentrum/kube-root-ca.crt"}
	for _, e := range result.Plan.Effects {
		if e.Kind == "kept" && strings.Contains(e.Subject, "/zaentrum/") {
			want = append(want, e.Subject)
		}
	}
	slices.Sort(want)
	wait.For(h, "only these objects stay: "+strings.Join(want, " "), func() error {
		got := strings.Fields(h.kubectl("get", "secrets,configmaps,pvc,deployments,services", "-o", "jsonpath={range .items[*]}{.kind}/zaentrum/{.metadata.name} {end}"))
		got = append(got, "ConfigMap/zaentrum/kube-root-ca.crt")
		slices.Sort(got)
		got = slices.Compact(got)
		return wait.That(slices.Equal(got, want), "got %q", got)
	})
	if left := h.kubectl("get", "deployments,crds", "-A", "-o", "name"); strings.Contains(left, "deployment") || strings.Contains(left, "zaentrum.io") {
		h.Errorf("the uninstall left:\n%s", left)
	}
	if left := h.kubectl("get", clusterResource, "-o", "name"); left != "" {
		h.Errorf("the uninstall left %s", left)
	}
	h.kubectl("delete", "namespace", "zaentrum", "zae-services", "cert-manager", "cnpg-system", "--timeout=2m")
}
