package e2e

import (
	"crypto/sha256"
	"fmt"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed"
	"zaentrum.io/zae/testbed/internal/releases"
	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/stack"
)

// The commits of the releases that some tests treat specially.
var (
	release010    = releases.Commit("0.1.0")
	release020    = releases.Commit("0.2.0")
	release030    = releases.Commit("0.3.0")
	release070    = releases.Commit("0.7.0")
	release080    = releases.Commit("0.8.0")
	release090    = releases.Commit("0.9.0")
	release0100   = releases.Commit("0.10.0")
	latestRelease = releases.Latest()
)

// forEachEarlierRelease runs a slow subtest for each release from a version up to, but not including, the latest.
func forEachEarlierRelease(t *testing.T, oldest string, test func(t *testing.T, commit string)) {
	slow(t)
	t.Parallel()
	for _, release := range releases.Since(oldest) {
		if release.Commit != latestRelease {
			t.Run(release.Version, func(t *testing.T) { test(t, release.Commit) })
		}
	}
}

// releaseDir returns the checkout of a release, in which the Makefile has built bin/zae.
func releaseDir(t *testing.T, commit string) string {
	t.Helper()
	dir := filepath.Join(os.Getenv("ZAE_RELEASES"), "zae-"+commit)
	if _, err := os.Stat(filepath.Join(dir, "bin", "zae")); err != nil {
		t.Fatalf("release %s is not built: run this test through make: %v", commit, err)
	}
	return dir
}

// upgradeHarness starts with the binary and the RBAC rules of a release.
type upgradeHarness struct {
	*harness
	released string
	// apps sets a domain for isolated addons during the upgrade.
	apps bool
}

func newUpgradeHarness(t *testing.T, commit string) *upgradeHarness {
	t.Helper()
	return newUpgradeHarnessWith(t, commit, options{services: commit != release010}) // 0.1.0 has no services controller
}

func newUpgradeHarnessWith(t *testing.T, commit string, o options) *upgradeHarness {
	t.Helper()
	dir, link := releaseDir(t, commit), filepath.Join(t.TempDir(), "zae")
	released := filepath.Join(dir, "bin", "zae")
	if err := os.Symlink(released, link); err != nil {
		t.Fatal(err)
	}
	o.binary = link
	o.manifests = filepath.Join(dir, "deploy")
	o.operatorArgs = []string{"--resync", "500ms"}
	return &upgradeHarness{harness: newHarnessWith(t, o), released: released}
}

// use selects the binary of later CLI commands and server starts.
func (h *upgradeHarness) use(binary string) {
	h.Helper()
	h.must(os.Remove(h.Binary()))
	h.must(os.Symlink(binary, h.Binary()))
}

// upgrade upgrades the servers, and waits until the operator has reconciled the addons and is idle.
func (h *upgradeHarness) upgrade() {
	h.Helper()
	h.upgradeServers()
	wait.For(h, "the new operator has reconciled", func() error { return wait.AtLeast(h.reconciles(), 10) })
	h.waitIdle(4)
}

// upgradeServers restarts the operator and the API with the current binary.
func (h *upgradeHarness) upgradeServers() {
	h.Helper()
	h.use(zae)
	if h.apps {
		h.must(h.EnableApps(h.ctx))
	} else {
		for _, server := range []*testbed.Process{h.Operator, h.API} {
			h.must(server.Stop())
			h.must(server.Start(h.ctx))
		}
	}
}

// upgradeTemplates replaces the templates controller. It starts from scratch, because the current binary may need other flags.
func (h *upgradeHarness) upgradeTemplates(controller *stack.Operator) {
	h.Helper()
	h.must(controller.Stop())
	upgraded, err := h.StartTemplates(h.ctx)
	h.must(err)
	*controller = *upgraded
}

// metadata returns the name, the UID and one more metadata field of every object of the kinds.
func (h *upgradeHarness) metadata(field string, kinds ...string) (lines string) {
	h.Helper()
	for _, kind := range kinds {
		lines += kind + ": " + h.get(kind, "range .items[*]}{.metadata.name} {.metadata.uid} {.metadata."+field+"};{end") + "\n"
	}
	// The operator adds the records that the release did not write, and the manifests add the Secret for withheld keys.
	return regexp.MustCompile(`(`+regexp.QuoteMeta(recordPrefix)+`|zae-templates-keys )[^;]*;`).ReplaceAllString(lines, "")
}

const pendingPlanObjects = `apiVersion: v1
kind: Service
metadata: {name: pending}
spec: {selector: {app: pending}, ports: [{port: 80}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: pending}
spec:
  strategy: {type: Recreate}
  selector: {matchLabels: {app: pending}}
  template:
    metadata: {labels: {app: pending}}
    spec:
      containers: [{name: app, image: "{{ .Values.image.repository }}:{{ .Values.image.tag }}"}]
`

// leavePendingPlan stores a plan with several warnings and effects. Call install after the upgrade: it checks that the
// plan is the same, and installs it.
func (h *upgradeHarness) leavePendingPlan() (install func()) {
	h.Helper()
	h.push("pending", "1.0.0", map[string]string{
		"values.yaml": "image: {repository: ghcr.io/example/tiny, tag: 2.0.0}\n",
		"values.schema.json": `{"type": "object", "properties": {"image": {"type": "object",
			"properties": {"repository": {"type": "string"}, "tag": {"type": "string"}}}}}`,
		"templates/objects.yaml": pendingPlanObjects,
	})
	h.zae(0, "addon", "add", h.ref("pending"), "--version", "1.0.0", "--yes")
	h.waitPhase("pending", "Ready")
	h.zae(0, "addon", "upgrade", "pending", "--set", "image.tag=1.0.0", "--plan-only", "--yes")
	describe := func() string {
		digest := h.api(200, "admin", http.MethodGet, "/api/portal/addon-charts/pending", nil)["planDigest"]
		return fmt.Sprintln(digest, h.get("zaddon/pending", ".status.plan.effects"), h.get("zaddon/pending", ".status.plan.warnings"))
	}
	author := func() map[string]any {
		pending, _ := h.api(200, "admin", http.MethodGet, "/api/portal/addon-charts/pending", nil)["pending"].(map[string]any)
		maps.DeleteFunc(pending, func(key string, _ any) bool { return key != "changedBy" && key != "changedAt" })
		return pending
	}
	before := describe()
	authorBefore := author() // empty before 0.11.0
	h.must(wait.Contains(before, "sha256:", "replaces its pods", "strategy Recreate", "is downgraded", "has no digest"))

	return func() {
		h.Helper()
		wait.For(h, "the new operator has planned the addon", func() error { // 0.7.0 stores no ID for this warning
			return wait.Contains(h.get("zaddon/pending", ".status.plan.details[*].id"), "downgrade")
		})
		if after := describe(); after != before {
			h.Errorf("the upgrade changed the pending plan:\nbefore:\n%safter:\n%s", before, after)
		}
		if after := author(); !extendsJSON(authorBefore, after) {
			h.Errorf("the upgrade changed the author of the pending change from %v to %v", authorBefore, after)
		}
		h.zae(0, "addon", "install", "pending", "--yes")
		h.waitField("deploy/pending", ".spec.template.spec.containers[0].image", "ghcr.io/example/tiny:1.0.0")
	}
}

func TestUpgradeFromRelease_Latest(t *testing.T) { upgradeControllers(t, latestRelease, true) }

func TestUpgradeFromRelease_LatestWithoutDomain(t *testing.T) {
	slow(t)
	upgradeControllers(t, latestRelease, false)
}

func TestUpgradeFromRelease_Earlier(t *testing.T) {
	forEachEarlierRelease(t, "0.3.0", func(t *testing.T, commit string) { upgradeControllers(t, commit, true) })
}

func TestUpgradeFromRelease_0_2_0(t *testing.T) {
	slow(t)
	upgradeControllers(t, release020, false)
}

// upgradeControllers upgrades the API server and all controllers. The operator charts are stand-ins, and CloudNativePG is
// a fake. The CRDs are the current ones from the start; TestUpgradeFromRelease_Installation upgrades those too.
func upgradeControllers(t *testing.T, release string, withDomain bool) {
	o := options{services: true}
	var webhook *fakeWebhook
	if release == latestRelease { // later releases add kinds of problems, which an earlier one has not reported
		webhook = newFakeWebhook(t)
		o.apiArgs = webhook.apiArgs()
	}
	h := newUpgradeHarnessWith(t, release, o)
	h.apps = withDomain
	services := h.startServices()
	h.must(h.StartFakePostgresOperator(t.Context()))
	templates := h.startController(&templatesLock, h.StartTemplates)
	h.login()

	h.applyStoresTemplate()
	rendered, adopted := store{Kind: kindPVC, Name: "rendered"}, store{Kind: kindPVC, Name: "adopted"}
	h.apply(adopted.adoptable(h.Namespace, "stores"))
	h.apply(storesInstance("stores", []store{rendered, adopted}))
	h.zae(0, "service", "create", "postgres/unbound", "--yes")
	h.zae(0, "service", "create", "postgres/main", "--yes", "--wait")
	h.zae(0, "addon", "add", h.ref("example"), "--version", "1.2.0", "--bind", "database.url=postgres/main", "--yes", "--wait")
	firstImage := h.get("deploy/example", ".spec.template.spec.containers[0].image")
	h.zae(0, "addon", "upgrade", "example", "--version", "1.3.0", "--yes", "--wait")
	installPending := func() {}
	// Earlier releases list other effects.
	if releases.AtLeast(release, "0.7.0") {
		installPending = h.leavePendingPlan()
	}
	h.waitJob("example", "example-migrate Complete")
	h.waitField("postgresclusters", ".items[*].status.phase", "Ready Ready")
	h.waitField("templateinstance/stores", ".status.phase", "Ready")
	h.waitIdle(4)

	checkNotifications := func() {}
	if webhook != nil {
		checkNotifications = h.recordNotifications(webhook)
	}

	datastores := func(path string) string {
		return h.kubectl("get", "clusters.postgresql.cnpg.io", "-o", "jsonpath={.items[*].metadata."+path+"}")
	}
	data := func() string { return h.metadata("deletionTimestamp", "pvc") + datastores("uid") }
	snapshot := func() string {
		return data() + h.metadata("generation", "deploy", "rs", "pod", "job", "secret", "cm", "networkpolicies", "zaddon", "templateinstances") +
			h.get("zaddon/example", "range .status.history[*]}{.revision} {.chart.digest}; {end") +
			h.kubectl("get", "pods", "-n", "cnpg-system", "-o", "name")
	}
	dataBefore, before, checkRoutes := data(), snapshot(), h.recordRoutes()
	if owners := datastores("ownerReferences[*].name"); release == release020 && owners != "unbound" {
		t.Fatalf("the release left datastores with the owners %q, want unbound", owners)
	}

	t.Log("upgrade")
	h.must(h.UpgradeManifests(h.ctx))
	h.upgrade()
	h.upgradeTemplates(templates)
	h.must(services.Stop())
	newServices, err := h.StartServices(h.ctx)
	h.must(err)
	*services = *newServices
	wait.For(h, "no datastore has an owner reference", func() error { return wait.Equal(datastores("ownerReferences"), "") })
	// Each of these changes proves that a new controller has reconciled an object of the release.
	h.zae(0, "service", "update", "postgres/main", "--instances", "2", "--yes", "--wait")
	h.kubectl("annotate", "pvc/rendered", "templates.zaentrum.io/instance-")
	h.waitField("pvc/rendered", `.metadata.annotations.templates\.zaentrum\.io/instance`, h.Namespace+"/stores")
	h.waitIdle(4)
	h.waitPhase("example", "Ready")
	if after := snapshot(); after != before {
		t.Errorf("the upgrade changed objects:\nbefore:\n%s\nafter:\n%s", before, after)
	}
	revisions := "1"
	if !releases.AtLeast(release, "0.10.0") { // 0.10.0 changed the catalog's values
		revisions = "1 2"
	}
	wait.For(h, "CloudNativePG has the revisions "+revisions, func() error {
		return wait.Equal(h.kubectl("get", "secrets", "-n", "cnpg-system", "-l", "name=cnpg", "-o", "jsonpath={.items[*].metadata.labels.version}"), revisions)
	})

	checkRoutes()
	checkNotifications()
	installPending()
	if withDomain {
		t.Log("only a new addon would get a host of its own")
		h.checkOutput(h.zae(0, "addon", "add", h.ref("tiny"), "--version", "1.0.0", "--dry-run"), h.AppURL("tiny"))
	}

	t.Log("roll back to a revision that the release recorded")
	h.zae(0, "addon", "rollback", "example", "--revision", "1", "--yes", "--wait")
	h.waitField("deploy/example", ".spec.template.spec.containers[0].image", firstImage)
	h.waitField("zaddon/example", ".status.history[*].revision", "3 2 1")
	if route := h.get("zaddon/example", ".spec.route}{.status.route"); route != "" {
		t.Errorf("the addon got the route %s", route)
	}
	if after := data(); after != dataBefore {
		t.Errorf("the rollback changed data:\nbefore:\n%s\nafter:\n%s", dataBefore, after)
	}

	t.Log("the new servers delete what the release created")
	if release == latestRelease { // only its CLI has to work with them
		h.use(h.released)
	}
	for _, command := range []string{
		"addon status example", "addon history example", "service list", "capability list", "addon remove example --yes",
		"service delete postgres/unbound --yes --wait",
	} {
		h.zae(0, strings.Fields(command)...)
	}
	if left := datastores("name"); left != "main" {
		t.Errorf("datastores = %q after deleting postgres/unbound, want main", left)
	}
	h.kubectl("delete", "templateinstance/stores", "--timeout="+wait.Timeout.String())
	h.waitField("pvc", ".items[*].metadata.name", "adopted media")
	h.waitField("pvc", ".items[*].metadata.deletionTimestamp", "")
}

// TestUpgradeFromRelease_0_1_0 keeps the RBAC rules of the release, and changes its addon with the current CLI and servers.
func TestUpgradeFromRelease_0_1_0(t *testing.T) {
	slow(t)
	h := newUpgradeHarness(t, release010)
	h.login()
	h.zae(0, h.addArgs("--yes", "--wait")...)
	h.waitJob("example", "example-migrate Complete")
	// The release passed whole numbers to templates as integers, where Helm passes floats.
	h.push("integers", "1.0.0", map[string]string{
		"values.yaml":            "count: 3\nsize: 10737418240\n",
		"templates/service.yaml": "apiVersion: v1\nkind: Service\nmetadata: {name: integers}\nspec: {selector: {app: integers}, ports: [{port: 80}]}\n",
		"templates/config.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: integers}\n" +
			`data: {mark: '{{ printf "%d" .Values.count }} {{ gt .Values.count 1 }} {{ .Values.size }}'}`,
	})
	h.zae(0, "addon", "add", h.ref("integers"), "--version", "1.0.0", "--yes")
	h.waitPhase("integers", "Ready")

	snapshot := func() string {
		// The values Secrets lose their owner reference, so only their UIDs and content stay the same.
		secrets := fmt.Sprintf("%x %s", sha256.Sum256([]byte(h.get("secret", ".items[*].data"))), h.get("secret/example-env", ".metadata.resourceVersion"))
		return h.metadata("generation", "deploy", "rs", "pod", "job", "secret") + h.metadata("resourceVersion", "cm") + secrets
	}
	h.waitIdle(4)
	before := snapshot()

	h.upgrade()
	h.waitPhase("example", "Ready")
	h.waitPhase("integers", "Ready")
	if after := snapshot(); after != before {
		t.Errorf("the new operator changed objects:\nbefore:\n%s\nafter:\n%s", before, after)
	}
	h.zae(0, "whoami") // with the sign-in that the released CLI stored

	// An export would be incomplete without a stored chart, which the release's rules do not let the API server read.
	if r := h.zae(1, "addon", "export", "example"); !strings.Contains(r.Stderr, "cannot read the chart's ConfigMap") {
		t.Errorf("the export does not name what it lacks: %s", r)
	}
	for _, command := range []string{
		"check", "addon list", "addon status example", "addon events example",
		"addon upgrade example --version 1.3.0 --yes --wait",
		"addon values example --set worker.replicas=1 --yes --wait",
		"addon rollback example --yes --wait",
		"addon remove example --yes",
	} {
		h.zae(0, strings.Fields(command)...)
	}
	h.zae(3, "addon", "status", "example")
	h.zae(0, h.addArgs("--yes", "--wait")...)
}
