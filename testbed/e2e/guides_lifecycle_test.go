package e2e

import (
	"path/filepath"
	"strings"

	"zaentrum.io/zae/testbed"
)

var installGuide = guide{page: "docs/addons/install.md", apps: true, apiArgs: []string{"--backups-off"}, after: steps{
	"addon add":     workers("2"),
	"--plan-only":   checkChangeIsPending,
	"addon install": workers("3"),
	"--keep-data": func(s *shell, _ string) {
		deletes("deploy/example")(s, "")
		leaves("pvc/example-data", ".metadata.name} {.metadata.deletionTimestamp", "example-data ")(s, "")
	},
}}

// checkChangeIsPending checks that --plan-only has deployed nothing, and what happens to another upgrade meanwhile.
func checkChangeIsPending(s *shell, _ string) {
	s.Helper()
	refusal := s.runOnTerminal("zae addon upgrade example --set worker.logLevel=debug --yes", wideColumns, 1)
	prints("has a pending change", "--include-pending")(s, refusal)
	replacement := s.run("zae addon upgrade example --set worker.replicas=4 --dry-run")
	prints("replaces the pending change")(s, replacement)

	leaves("zaddon/example", ".spec.suspend", "true")(s, "")
	workers("2")(s, "")
}

var valuesGuide = guide{page: "docs/addons/values.md", apps: true, apiArgs: []string{"--backups-off"}, setup: installExample, after: steps{
	"--set worker.replicas=2": workers("2"),
	"--skeleton": func(s *shell, _ string) {
		prints("logLevel")(s, s.read("values.yaml"))
		s.write("values.yaml", "worker: {logLevel: debug}\n")
	},
	"-f values.yaml": func(s *shell, _ string) {
		leaves("cm/example-settings", ".data.LOG_LEVEL", "debug")(s, "")
		workers("2")(s, "")
		// This also makes the value that the guide enters next a change.
		s.run("printf postgres://db/piped | zae addon upgrade example --set-secret database.url=- --yes --wait")
		s.checkDatabaseURL("postgres://db/piped")
	},
	"--set-secret database.url": func(s *shell, _ string) { s.checkDatabaseURL(s.canary) },
}}

// checkDatabaseURL checks the secret input that the pods of the addon example receive, without printing it.
func (s *shell) checkDatabaseURL(want string) {
	s.Helper()
	if s.exampleState().databaseURL != want {
		s.Error("the application has another database URL than expected")
	}
}

// lifecycleGuides describe how an admin adds, changes and removes an addon.
var lifecycleGuides = []guide{
	installGuide,
	valuesGuide,
	accessGuide,
	newUpgradeGuide(),
	newRemovalGuide(),
	{page: "docs/addons/previews.md", apps: true, apiArgs: []string{"--backups-off"}, setup: installExample, after: steps{
		"--dry-run":  checkNothingIsStored,
		"addon diff": checkNothingIsStored,
	}},
	{page: "docs/addons/catalog.md", after: steps{"addon add": deploys("1.2.0")}},
	{page: "docs/reference/status.md", setup: installExample},
	{page: "docs/addons/adopt.md", apiArgs: []string{"--backups-off"}, setup: func(s *shell) {
		requiredEnv(s.T, "ZAE_HELM")
		chart := filepath.Join(testbed.Root(), "examples/example/1.2.0")
		s.run("helm install example -n zaentrum " + chart + " -f " + chart + "/ci/values.yaml --set worker.replicas=2")
	}, after: steps{
		"helm get values": func(s *shell, _ string) {
			// The keys are sorted: config and database are secret, and zaentrum belongs to the platform.
			secrets, rest, _ := strings.Cut(s.read("values.yaml"), "worker:")
			plain, _, _ := strings.Cut(rest, "zaentrum:")
			s.write("secrets.yaml", secrets)
			s.write("values.yaml", "worker:"+plain)
		},
		"addon adopt": leaves("deploy/example-worker", ".metadata.ownerReferences[0].kind", "ZaentrumAddon"),
		"delete secret": func(s *shell, _ string) {
			deletes("secret/sh.helm.release.v1.example.v1")(s, "")
			workers("2")(s, "")
		},
	}},
	{page: "docs/reference/scripting.md", setup: installExampleWithToken, after: steps{
		"addon upgrade": func(s *shell, _ string) {
			prints(`"phase": "Ready"`)(s, s.read("example.json"))
			prints(`"event":"plan"`, `"outcome":"ready"`)(s, s.read("progress.jsonl"))
		},
	}},
	{page: "docs/reference/api.md", setup: installExampleWithToken, after: steps{"curl": prints(`"phase":"Ready"`, "planSummary")}},
}

func checkNothingIsStored(s *shell, _ string) {
	s.Helper()
	workers("1")(s, "")
	leaves("zaddon/example", ".spec.values.worker.replicas", "")(s, "")
	leaves("zaddon/example", ".status.phase", "Ready")(s, "")
}
