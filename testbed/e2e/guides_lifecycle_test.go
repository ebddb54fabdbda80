package e2e

import (
	"path/filepath"
	"strings"

	"zaentrum.io/zae/testbed"
)

var installGuide = guide{page: "docs/addons/install.md", apps: true, apiArgs: []string{"--backups-off"}, exits: map[string]int{"worker.replica=": 2}, after: steps{
	"addon add":     workers("2"),
	"--plan-only":   workers("2"),
	"addon install": workers("3"),
	"--kept":        prints("example-data"),
}}

// lifecycleGuides describe how an admin adds, changes and removes an addon.
var lifecycleGuides = []guide{
	installGuide,
	{page: "docs/addons/values.md", setup: func(s *shell) {
		installExample(s)
		s.apply(`{apiVersion: v1, kind: Secret, metadata: {name: kept, labels: {zaentrum.io/addon: example, zaentrum.io/keep: "true"}}}`)
	}, after: steps{
		"-f values.yaml":        workers("3"),
		"kubectl delete secret": deletes("secret/kept"),
	}},
	{page: "docs/addons/upgrade.md", setup: installExample, after: steps{
		"addon outdated":          prints("1.3.0"),
		"upgrade example":         deploys("1.3.0"),
		"addon diff":              prints("ConfigMap/example-legacy"),
		"rollback example --wait": deploys("1.2.0"),
		"--revision 2":            deploys("1.3.0"),
		"auto-update":             prints("^1.2"),
	}},
	{page: "docs/addons/access.md", apps: true, setup: func(s *shell) {
		s.zae(0, "addon", "add", s.initChart("notes", "--image", "registry.invalid/notes:1"), "--yes", "--wait")
	}, after: steps{
		"--role":          leaves("zaddon/notes", ".status.route.roles[*]", "readers"),
		"--public-path /": leaves("zaddon/notes", ".status.route.publicPaths[*]", "/v1"),
		"--access public": leaves("zaddon/notes", ".status.route.access} {.status.route.signInPaths[*]", "Public /admin"),
	}},
	{page: "docs/addons/previews.md", setup: installExample, after: steps{"addon diff": workers("1")}},
	{page: "docs/addons/catalog.md", after: steps{"addon add": deploys("1.2.0")}},
	{page: "docs/reference/status.md", setup: installExample},
	{page: "docs/addons/adopt.md", setup: func(s *shell) {
		requiredEnv(s.T, "ZAE_HELM")
		chart := filepath.Join(testbed.Root(), "examples/example/1.2.0")
		s.run("helm install example " + chart + " -f " + chart + "/ci/values.yaml --set worker.replicas=2")
	}, after: steps{
		"helm get values": func(s *shell, _ string) {
			// The keys are sorted: config and database are secret, and zaentrum belongs to the platform.
			secrets, rest, _ := strings.Cut(s.read("values.yaml"), "worker:")
			plain, _, _ := strings.Cut(rest, "zaentrum:")
			s.write("secrets.yaml", secrets)
			s.write("values.yaml", "worker:"+plain)
		},
		"addon adopt":    leaves("deploy/example-worker", ".metadata.ownerReferences[0].kind", "ZaentrumAddon"),
		"kubectl delete": workers("2"),
	}},
	{page: "docs/reference/scripting.md", setup: installExampleWithToken, after: steps{
		"addon upgrade": func(s *shell, _ string) {
			prints(`"phase": "Ready"`)(s, s.read("example.json"))
			prints(`"event":"plan"`, `"outcome":"ready"`)(s, s.read("progress.jsonl"))
		},
	}},
	{page: "docs/reference/api.md", setup: installExampleWithToken, after: steps{"curl": prints(`"phase":"Ready"`, "planSummary")}},
}
