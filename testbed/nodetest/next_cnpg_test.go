package nodetest

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"zaentrum.io/zae/testbed/images"
	"zaentrum.io/zae/testbed/internal/tier"
	"zaentrum.io/zae/testbed/internal/wait"
)

// Further documents for the catalog. The second is from docs/services/point-in-time-recovery.md.
const (
	nextOperatorPin = `---
capabilities:
  - {id: cloudnative-pg, chart: {version: 0.2.0}}
`
	nextPluginPin = `---
capabilities:
  - id: plugin-barman-cloud
    values: {image: {tag: v0.15.0}, sidecarImage: {tag: v0.15.0}}
`
)

// TestNextCloudNativePG_Owned raises the operator's pin under an archived database, and then the plugin's.
func TestNextCloudNativePG_Owned(t *testing.T) {
	tier.Slow(t)
	plugin := pinnedBarmanCloud(t)
	h := newNode(t)
	h.extendTimeout(40 * time.Minute)
	defer h.dumpDatabases()
	args, err := h.PushCloudNativePG(h.ctx)
	h.must(err)
	raise := func(pin string) {
		catalog, err := os.ReadFile(h.Catalog())
		h.must(err)
		h.must(os.WriteFile(h.Catalog(), append(catalog, pin...), 0o600))
		h.install(args...)
	}
	h.pushBarmanCloud(plugin)
	h.install(args...)
	h.startS3()
	h.run(0, "service create postgres/old --yes --wait --timeout 8m"+backupFlags+"s3")
	h.queryService("old", "old", "CREATE TABLE entries AS SELECT 7 AS n")
	h.waitBackedUp("old", "BackupSucceeded")
	image := h.get("pod/old-1", ".spec.containers[0].image")

	chart, err := h.PushPostgresImages(h.ctx, images.NextCloudNativePG)
	h.must(err)
	_, err = h.PushFS(h.ctx, "cloudnative-pg", chart, "version: 0.1.0", "version: 0.2.0")
	h.must(err)
	raise(nextOperatorPin)
	h.awaitInitImage("old-1", "cloudnative-pg:"+images.NextCloudNativePG)
	h.run(0, "service status postgres/old --wait --timeout 4m")
	h.must(wait.Equal(h.get("pod/old-1", ".spec.containers[0].image"), image))
	h.checkProvenance("cloudnative-pg", "owned")
	h.queryService("old", "old", "INSERT INTO entries VALUES (8)")
	h.run(0, "service backup postgres/old --wait --timeout 4m", "has completed")

	const restore = "service create postgres/copy --restore postgres/old --yes --wait --timeout 6m"
	h.Log(h.run(1, restore, "needs a Barman Cloud plugin newer than 0.14"))
	h.must(wait.Contains(h.get("postgresclusters/copy", ".status.conditions[*].reason"), "RestoreFailed"))
	h.run(0, "service delete postgres/copy --yes --wait")

	h.pushNextPlugin("plugin-barman-cloud:v0.15.0", "plugin-barman-cloud-sidecar:v0.15.0")
	raise(nextPluginPin)
	h.awaitInitImage("old-1", "sidecar:v0.15.0")
	h.run(0, restore)
	h.must(wait.Equal(h.queryService("copy", "copy", "SELECT sum(n) FROM entries"), "15"))
}

// TestNextCloudNativePG_Adopted installs the operator and its plugin from their manifests.
func TestNextCloudNativePG_Adopted(t *testing.T) {
	tier.Slow(t)
	h := newNode(t)
	h.extendTimeout(40 * time.Minute)
	defer h.dumpDatabases()
	args, err := h.PushCloudNativePG(h.ctx)
	h.must(err)
	h.applyCloudNativePG(images.NextCloudNativePG, h.prepareNextPlugin())
	h.install(args...)
	h.startS3()

	h.checkArchivedReplica()
	h.awaitInitImage("pair-1", "cloudnative-pg:"+images.NextCloudNativePG)
	h.checkDivergedReplica()
	h.checkBackup()
	h.checkProvenance("cloudnative-pg", "adopted")
	h.checkProvenance("plugin-barman-cloud", "adopted")
}

// applyCloudNativePG installs the operator from its manifest, as a user would. It begins with the objects in first.
func (h *harness) applyCloudNativePG(minor, first string) {
	chart, err := h.PushPostgresImages(h.ctx, minor)
	h.must(err)
	operator, err := fs.ReadFile(chart, "operator.yaml")
	h.must(err)
	config, err := fs.ReadFile(chart, "templates/config.yaml")
	h.must(err)
	for _, manifest := range []string{first, string(config), strings.Replace(string(operator), "TOLERATIONS", "[]", 1)} {
		_, err := h.Kubectl(h.ctx, manifest, "apply", "--server-side", "-n", "cnpg-system", "-f", "-")
		h.must(err)
	}
}

func (h *harness) checkProvenance(capability, want string) {
	h.Helper()
	h.must(wait.Equal(h.get("capabilities/"+capability, ".status.provenance"), want))
}

// pushNextPlugin pushes the Barman Cloud plugin that the next CloudNativePG needs, and returns the directory of its module.
func (h *harness) pushNextPlugin(names ...string) (source string) {
	manager, source, err := images.BuildBarmanCloud(h.ctx, os.Stderr)
	h.must(err)
	h.pushBarmanImage(manager, names...)
	return source
}

// prepareNextPlugin returns that plugin's manifest without the objects of cert-manager, whose work it does.
func (h *harness) prepareNextPlugin() string {
	source := h.pushNextPlugin("plugin-barman-cloud:main", "plugin-barman-cloud-sidecar-testing:main")
	h.issueBarmanCertificates()
	manifest, err := os.ReadFile(filepath.Join(source, "manifest.yaml"))
	h.must(err)
	const separator = "\n---\n"
	objects := strings.Split(string(manifest), separator)
	objects = slices.DeleteFunc(objects, func(object string) bool { return strings.HasPrefix(object, "apiVersion: cert-manager.io/") })
	// zae recognizes the plugin by the image that its releases name.
	return strings.Replace(strings.Join(objects, separator), "plugin-barman-cloud-testing:", "plugin-barman-cloud:", 1)
}

// awaitInitImage waits until an instance has an image of the operator or its plugin.
func (h *harness) awaitInitImage(pod, image string) {
	wait.For(h, pod+" has "+image, func() error { return wait.Contains(h.get("pod/"+pod, ".spec.initContainers[*].image"), image) })
}

// checkDivergedReplica fakes a replica's report that it has diverged. The real operator then fences it.
func (h *harness) checkDivergedReplica() {
	const report = `{"status": {"divergedInstances": {"pair-2": {"timeLineID": 1, "primaryTimeLineID": 2, "replayLSN": "0/0",
		"detectedAt": "2026-01-31T14:05:00Z", "parked": true, "pvcUID": %q}}}}`
	rows := h.sql("pair-1", "SELECT count(*) FROM drill")
	volume := h.get("pvc/pair-2", ".metadata.uid")
	h.kubectl("patch", "clusters.postgresql.cnpg.io/pair", "--subresource=status", "--type=merge", "-p", fmt.Sprintf(report, volume))
	var message string
	wait.For(h, "the status names a command", func() error {
		message = h.get("postgresclusters/pair", ".status.message")
		return wait.Contains(message, "replica pair-2 does not stream", "kubectl delete ")
	})
	h.Log(h.run(0, "service status postgres/pair"))
	_, command, _ := strings.Cut(message, "kubectl ")
	h.kubectl(strings.Fields(command)...)
	h.run(0, "service status postgres/pair --wait --timeout 6m")
	replica := h.sql("pair-1", "SELECT application_name FROM pg_stat_replication")
	h.must(wait.Equal(h.sql(replica, "SELECT count(*) FROM drill"), rows))
}
