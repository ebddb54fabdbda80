package e2e

import (
	"regexp"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/internal/wait"
)

const orchardManifest = `apiVersion: services.zaentrum.io/v1alpha1
kind: PostgresCluster
metadata:
  name: orchard
  annotations: {argocd.argoproj.io/tracking-id: "farm:services.zaentrum.io/PostgresCluster:zaentrum/orchard"}
spec:
  managed: {consumersOnly: true}`

// The operator charts are stand-ins, and CloudNativePG is a fake.
func TestProblems_PrunedService(t *testing.T) {
	const service, cluster = "postgresclusters/orchard", clusterResource + "/orchard"
	const problem = "service-pruned/postgres/orchard"
	const uninstallBlocked = `.status.conditions[?(@.type=="UninstallBlocked")].status`
	h := newHarnessWith(t, options{services: true})
	h.startServices()
	h.must(h.StartFakePostgresOperator(t.Context()))
	h.login()
	commit := func() {
		h.apply(orchardManifest)
		h.zae(0, "service", "status", "postgres/orchard", "--wait")
	}
	prune := func() {
		h.kubectl("delete", service, "--wait=false")
		h.waitField(service, ".metadata.name", "")
	}

	commit()
	h.zae(0, "addon", "add", h.ref("example"), "--version", "1.2.0", "--bind", "database.url=postgres/orchard", "--yes", "--wait")
	identity := func() string {
		return h.kubectl("get", cluster, "-o", "jsonpath={.metadata.uid}{.metadata.deletionTimestamp}")
	}
	uid := identity()
	pods := h.get("deploy/example", ".spec.template.metadata.annotations")

	prune()
	h.checkOutput(h.zae(0, "service", "list"), `postgres/orchard +- +Kept +addon/example`, "first remove or unbind addon/example")
	h.checkOutput(h.zae(0, "service", "create", "postgres/orchard", "--dry-run"), `use +Cluster/orchard +kept from the earlier postgres/orchard`)
	h.checkOutput(h.zae(1, "service", "create", "postgres/orchard", "--restore", "orchard-20260101000000-abcdef",
		"--restore-destination", "s3://backups", "--restore-secret", "s3", "--yes"), "Cluster/orchard was kept")
	h.checkOutput(h.followStep(problem), "restore its manifest in Git")
	h.checkOutput(h.zae(0, "addon", "status", "example"), "postgres/orchard: it was pruned", "restore its manifest in Git")
	h.waitField("capability/cloudnative-pg", uninstallBlocked, "True")
	h.must(wait.NotContains(h.zae(0, "problem", "list", "-o", "name").Stdout, "capability-failed"))

	commit()
	h.must(wait.Equal(identity(), uid))
	h.waitField("deploy/example", ".spec.template.metadata.annotations", pods)
	h.awaitEnd(problem)

	t.Log("removing the last consumer deletes nothing, and the listed command deletes everything")
	prune()
	h.checkOutput(h.zae(0, "addon", "remove", "example", "--yes"), "postgres/orchard.*pruned")
	h.waitField("zaddon/example", ".metadata.name", "")
	h.waitField("capability/cloudnative-pg", uninstallBlocked, "True")
	h.must(wait.Equal(identity(), uid))
	command := regexp.MustCompile(`(?m)^  kubectl (delete .*)$`).FindStringSubmatch(h.zae(0, "service", "list").Stdout)
	if command == nil {
		t.Fatal("zae service list prints no command that deletes the data")
	}
	h.kubectl(strings.Fields(command[1])...)
	h.waitOperatorsAbsent()
	h.checkOutput(h.zae(0, "service", "list"), "no services found")
	if left := h.kubectl("get", "secrets,configmaps", "-o", "name"); strings.Contains(left, "postgres.orchard") || strings.Contains(left, "orchard-postgres") {
		t.Errorf("the command left:\n%s", left)
	}
}
