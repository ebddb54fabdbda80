package nodetest

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"zaentrum.io/zae/testbed/images"
	"zaentrum.io/zae/testbed/internal/releases"
	"zaentrum.io/zae/testbed/internal/tier"
	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/stack"
)

// postgresPins are the versions of CloudNativePG and of the two charts that a release of zae pins.
type postgresPins struct{ minor, operatorChart, pluginChart string }

var (
	releasedPins = postgresPins{minor: images.PreviousCloudNativePG, operatorChart: "0.29.2", pluginChart: "0.7.0"}
	currentPins  = postgresPins{minor: images.PinnedCloudNativePG, operatorChart: "0.30.0", pluginChart: "0.8.1"}
)

const restoreOld = "service create postgres/copy --restore postgres/old --yes --wait --timeout 6m"

// Upgrading zae moves its own operator and plugin, under an archived database that an addon uses.
func TestCloudNativePGUpgrade_Owned(t *testing.T) {
	tier.Slow(t)
	h := newPostgresUpgrade(t)
	defer h.dumpDatabases()
	h.pushPostgresCharts(releasedPins)
	h.pushPostgresCharts(currentPins)
	h.createArchivedDatabase()
	h.run(0, "addon add "+h.pushSealedChart("old")+" --version 1.0.0 --bind uri=postgres/old --yes --wait")
	h.querySealed("INSERT INTO entries VALUES (8)")
	h.awaitInitImage("old-1", "cloudnative-pg:"+releasedPins.minor)
	addonPod := h.list("pod", "app=sealed")[0]
	image := h.get("pod/old-1", ".spec.containers[0].image")

	h.upgradeZae()
	h.awaitInitImage("old-1", "cloudnative-pg:"+currentPins.minor)
	h.awaitInitImage("old-1", "plugin-barman-cloud:v0.15")
	h.run(0, "service status postgres/old --wait --timeout 4m")
	h.Log(h.kubectl("get", "events", "--field-selector=involvedObject.name=old-1,reason=Scheduled"))
	h.must(wait.Equal(h.querySealed("SELECT sum(n) FROM entries"), "15"))
	h.must(wait.Equal(h.get(addonPod, ".status.containerStatuses[0].restartCount"), "0"))
	h.must(wait.Equal(h.get("pod/old-1", ".spec.containers[0].image"), image))
	h.checkProvenance("cloudnative-pg", "owned")

	// The only base backup is the one that the previous plugin took.
	h.run(0, restoreOld)
	h.must(wait.Equal(h.queryService("copy", "copy", "SELECT sum(n) FROM entries"), "15"))
	h.run(0, "service backup postgres/old --wait --timeout 4m", "has completed")
}

// Upgrading zae leaves the user's operator and plugin alone. The user then upgrades one after the other.
func TestCloudNativePGUpgrade_Adopted(t *testing.T) {
	tier.Slow(t)
	h := newPostgresUpgrade(t)
	defer h.dumpDatabases()
	h.pushPostgresCharts(currentPins)
	h.applyCloudNativePG(releasedPins.minor)
	h.applyBarmanCloud(releasedPins.minor)
	h.createArchivedDatabase()
	workloads := func() string {
		const versions = `jsonpath={range .items[*]}{.kind} {.metadata.name} {.metadata.uid} {.metadata.generation}{"\n"}{end}`
		return h.kubectl("get", "deploy,pod", "-n", "cnpg-system", "-o", versions) + h.get("pod/old-1", ".metadata.uid")
	}
	before := workloads()

	h.upgradeZae()
	wait.For(h, "the new controller has assessed the operators", func() error {
		return wait.Contains(h.run(0, "capability list").Stdout, currentPins.operatorChart, currentPins.pluginChart)
	})
	h.run(0, "service backup postgres/old --wait --timeout 4m", "has completed")
	h.checkProvenance("cloudnative-pg", "adopted")
	h.checkProvenance("plugin-barman-cloud", "adopted")
	h.must(wait.Equal(workloads(), before))

	h.applyCloudNativePG(currentPins.minor)
	h.awaitInitImage("old-1", "cloudnative-pg:"+currentPins.minor)
	h.run(0, "service status postgres/old --wait --timeout 4m")
	h.Log(h.run(1, restoreOld, "needs a Barman Cloud plugin newer than 0.14"))
	h.must(wait.Contains(h.get("postgresclusters/copy", ".status.conditions[*].reason"), "RestoreFailed"))
	h.run(0, "service delete postgres/copy --yes --wait")

	h.applyBarmanCloud(currentPins.minor)
	h.awaitInitImage("old-1", "plugin-barman-cloud:v0.15")
	h.run(0, restoreOld)
	h.must(wait.Equal(h.queryService("copy", "copy", "SELECT sum(n) FROM entries"), "7"))
}

// postgresUpgrade is a node whose CLI is release 0.14.0 until upgradeZae.
type postgresUpgrade struct {
	*harness
	cli         string
	installArgs []string
}

// standInPin matches the version that the testbed's catalog sets for the operator and its plugin.
var standInPin = regexp.MustCompile(`(name: (?:cloudnative-pg|plugin-barman-cloud)), version: [\d.]+`)

// newPostgresUpgrade prepares a catalog that changes only where the two charts come from, so each release uses its own pins.
func newPostgresUpgrade(t *testing.T) *postgresUpgrade {
	h := &postgresUpgrade{harness: newNode(t), cli: filepath.Join(t.TempDir(), "zae")}
	h.extendTimeout(40 * time.Minute)
	h.useCLI(h.cli, filepath.Join(os.Getenv("ZAE_RELEASES"), "zae-"+releases.Commit("0.14.0"), "bin", "zae"))
	var err error
	h.Real, err = stack.OnNode(h.Node, stack.Options{Zae: h.cli, Namespace: h.Namespace})
	h.must(err)
	h.installArgs, err = h.PushCloudNativePG(h.ctx)
	h.must(err)
	catalog, err := os.ReadFile(h.Catalog())
	h.must(err)
	h.must(os.WriteFile(h.Catalog(), standInPin.ReplaceAll(catalog, []byte(`$1, digest: ""`)), 0o600))
	h.issueBarmanCertificates()
	return h
}

func (h *postgresUpgrade) pushPostgresCharts(pins postgresPins) {
	chart, err := h.PushPostgresImages(h.ctx, pins.minor)
	h.must(err)
	_, err = h.PushFS(h.ctx, "cloudnative-pg", chart, "version: "+standInVersion, "version: "+pins.operatorChart)
	h.must(err)
	h.pushBarmanCloud(pins.minor, pins.pluginChart)
}

// createArchivedDatabase installs the release, and creates postgres/old with one row and a backup.
func (h *postgresUpgrade) createArchivedDatabase() {
	h.install(h.installArgs...)
	h.startS3()
	h.run(0, "service create postgres/old --yes --wait --timeout 8m"+backupFlags+"s3")
	h.queryService("old", "old", "CREATE TABLE entries AS SELECT 7 AS n")
	h.waitBackedUp("old", "BackupSucceeded")
}

func (h *postgresUpgrade) upgradeZae() {
	h.useCLI(h.cli, zae)
	h.install()
}

// applyCloudNativePG installs the operator from its manifest, as a user would.
func (h *harness) applyCloudNativePG(minor string) {
	chart, err := h.PushPostgresImages(h.ctx, minor)
	h.must(err)
	h.apply("{apiVersion: v1, kind: Namespace, metadata: {name: cnpg-system}}")
	h.applyOperatorFile(chart, "templates/config.yaml")
	h.applyOperatorFile(chart, "operator.yaml")
}

// applyBarmanCloud installs the plugin from its manifest.
func (h *harness) applyBarmanCloud(minor string) {
	chart, err := h.PushBarmanCloudImage(h.ctx, minor)
	h.must(err)
	h.applyOperatorFile(chart, "operator.yaml")
}

func (h *harness) applyOperatorFile(chart fs.FS, name string) {
	file, err := fs.ReadFile(chart, name)
	h.must(err)
	manifest := strings.Replace(string(file), "TOLERATIONS", "[]", 1)
	_, err = h.Kubectl(h.ctx, manifest, "apply", "--server-side", "-n", "cnpg-system", "-f", "-")
	h.must(err)
}

func (h *harness) checkProvenance(capability, want string) {
	h.Helper()
	h.must(wait.Equal(h.get("capabilities/"+capability, ".status.provenance"), want))
}

// awaitInitImage waits until an instance has an image of the operator or its plugin.
func (h *harness) awaitInitImage(pod, image string) {
	wait.For(h, pod+" has "+image, func() error { return wait.Contains(h.get("pod/"+pod, ".spec.initContainers[*].image"), image) })
}
