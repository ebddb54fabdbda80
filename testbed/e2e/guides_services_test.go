package e2e

import (
	"strings"
	"testing"
)

const enableServices = "## Enable services"

var enableServicesGuide = guide{page: "docs/services/databases.md", from: enableServices, after: steps{"capability scan": prints("cloudnative-pg")}}

const (
	mainService = "postgresclusters/main"
	mainCluster = "clusters.postgresql.cnpg.io/main"
)

// The demo has no Cluster to adopt, so that service stays Blocked.
var databaseGuideExits = map[string]int{"delete postgres/main --dry-run": 1, "--adopt legacy": 1}

var databaseGuide = guide{page: "docs/services/databases.md", until: enableServices, exits: databaseGuideExits, after: steps{
	"--adopt legacy": leaves("postgresclusters/legacy", ".status.phase", "Blocked"),
	"addon add":      leaves(mainService, ".status.usedBy[*]", "addon/miniflux"),
	"service status": func(s *shell, _ string) {
		s.checkServiceRows("zae service status postgres/main", 12)
		s.write("manifests.yaml", s.localize(yamlBlock(s, "docs/services/databases.md", "PostgresCluster")))
		s.run("kubectl apply --dry-run=server --validate=strict -f manifests.yaml")
	},
	"--storage":                        leaves(mainCluster, ".spec.storage.size", "10Gi"),
	"--external":                       leaves("postgresclusters/company", ".status.phase}{.status.address", "Ready"),
	"zaentrum delete postgresclusters": leaves(mainCluster, ".metadata.name}{.metadata.deletionTimestamp", "main"),
	"status postgres/main --wait":      leaves(mainService, ".status.takenBack} {.spec.managed.storage", "true 10Gi"),
	"delete postgres/main --dry-run": func(s *shell, _ string) {
		s.runOnTerminal("zae service delete postgres/main --yes", wideColumns, 1)
		leaves(mainService, ".status.phase}{.metadata.deletionTimestamp", "Ready")(s, "")
	},
	"addon remove": func(s *shell, _ string) {
		leaves(mainService, ".status.usedBy", "")(s, "")
		waitForOneConsumer(s)
	},
	"delete postgres/main --wait": func(s *shell, _ string) {
		deletes(mainCluster)(s, "")
		leaves("capability/cloudnative-pg", ".status.provenance", "absent")(s, "")
		leaves("capability/cert-manager", ".status.provenance", "absent")(s, "")
		s.run("zae service delete postgres/company --yes --wait")
		leaves("secret/company-db", ".metadata.name", "company-db")(s, "")
	},
}}

var migrationGuide = guide{page: "docs/services/migrate.md", setup: func(s *shell) {
	s.zae(0, "service", "create", "postgres/main", "--yes", "--wait")
	s.zae(0, "addon", "add", "miniflux", "--bind", "database.url=postgres/main", "--yes", "--wait")
	s.waitField(mainService, ".status.usedBy[*]", "addon/miniflux")
	waitForOneConsumer(s)
}, after: steps{"--dry-run": func(s *shell, _ string) {
	const migrate = "zae service update postgres/main --external prod-db --dry-run"
	prints("to copy it, pass --copy-data")(s, s.checkServiceRows(migrate, 12))
	s.checkServiceRows(migrate+" --copy-data", 13) // the last row reports the dry run
	leaves(mainService, ".spec.mode", "managed")(s, "")
}}}

var archiveGuide = guide{page: "docs/services/point-in-time-recovery.md", setup: func(s *shell) {
	s.write("s3.env", "AWS_ACCESS_KEY_ID=example\nAWS_SECRET_ACCESS_KEY=example\n")
}, after: steps{"--dry-run": leaves(mainService, ".spec.backup", "")}}

var provenanceGuide = guide{page: "docs/services/operators.md", setup: func(s *shell) {
	s.zae(0, "addon", "remove", "miniflux", "--yes")
	s.waitField(mainService, ".status.usedBy", "")
}, after: steps{
	"hand-over": func(s *shell, _ string) {
		s.Cleanup(func() { s.zae(0, "capability", "claim", "cert-manager", "--yes", "--wait") })
		s.waitField("capability/cert-manager", ".status.provenance", "adopted")
	},
	"service delete": func(s *shell, _ string) {
		s.waitField("capability/cloudnative-pg", ".status.provenance", "absent")
		s.waitField("capability/cloudnative-pg", ".status.consumers", "0")
		s.waitField("capability/cert-manager", ".status.consumers", "0")
		deletes(mainCluster)(s, "")
		leaves("deploy/cert-manager -n cert-manager", ".status.readyReplicas", "1")(s, "")
		leaves("crd/clusters.postgresql.cnpg.io", ".metadata.name", "clusters.postgresql.cnpg.io")(s, "")
	},
}}

var gatewayGuide = guide{page: "docs/services/gateways.md", after: steps{"gateway/llm": func(s *shell, _ string) {
	s.Cleanup(func() { s.kubectl("delete", "gateways.services.zaentrum.io/llm", "--wait=false") }) // it blocks its database's deletion
	leaves("postgresclusters/llm", ".status.usedBy[*]", "gateway/llm")(s, "")
}}}

// serviceGuides run in this order, on what the demo has: stand-in operator charts and a fake CloudNativePG.
var serviceGuides = []guide{databaseGuide, migrationGuide, archiveGuide, provenanceGuide, gatewayGuide}

// waitForOneConsumer uses kubectl, because waitField cannot read the demo's cluster.
func waitForOneConsumer(s *shell) {
	leaves("capability/cloudnative-pg", ".status.consumers", "1")(s, "")
	leaves("capability/cert-manager", ".status.consumers", "1")(s, "")
}

// checkServiceRows runs a command on a terminal with 80 columns, and checks the size of its output.
func (s *shell) checkServiceRows(command string, limit int) string {
	s.Helper()
	output := s.runOnTerminal(command, 80, 0)
	rows := 0
	for line := range strings.Lines(output) {
		rows += max(1, (len([]rune(strings.TrimSuffix(line, "\n")))+79)/80)
	}
	if rows > limit {
		s.Errorf("%s printed %d rows, want at most %d", command, rows, limit)
	}
	return output
}

func TestGuides_RecordedServices(t *testing.T) {
	h := newHarnessWith(t, options{services: true, apps: true, apiArgs: []string{"--backups-off"}}) // as the demo does
	h.startServices()
	h.must(h.StartFakePostgresOperator(t.Context()))
	h.login()
	s := newGuideShell(h)
	for _, g := range serviceGuides {
		g.run(s)
	}
}
