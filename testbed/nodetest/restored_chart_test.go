package nodetest

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"zaentrum.io/zae/testbed/internal/releases"
	"zaentrum.io/zae/testbed/internal/tier"
	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/node"
	"zaentrum.io/zae/testbed/stack"
)

// markedChart has a volume, and a pod whose variable MARK identifies the chart's content.
const markedChart = `{apiVersion: v1, kind: Service, metadata: {name: NAME}, spec: {selector: {app: NAME}, ports: [{port: 80, targetPort: 8080}]}}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: NAME}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: NAME}
spec:
  strategy: {type: Recreate}
  selector: {matchLabels: {app: NAME}}
  template:
    metadata: {labels: {app: NAME}}
    spec:
      terminationGracePeriodSeconds: 1
      securityContext: {runAsUser: 1234, fsGroup: 1234}
      volumes: [{name: data, persistentVolumeClaim: {claimName: NAME}}]
      containers:
        - name: app
          image: REGISTRY/busybox:1
          command: [httpd, -f, -p, "8080", -h, /data]
          env: [{name: MARK, value: CONTENT}]
          volumeMounts: [{name: data, mountPath: /data}]
`

const markedMetadata = `{apiVersion: v2, name: NAME, version: VERSION,
  annotations: {zaentrum.io/addon: "true", zaentrum.io/primary: NAME, zaentrum.io/manifest: "{}"}}`

var unpinCommand = regexp.MustCompile(`kubectl -n zaentrum patch zaddon (\S+) --type=json -p '(\S+)'`)

// TestRecovery_ChartsOfTheLatestRelease restores backups that a release took, on a cluster whose registry serves one chart,
// lacks another, and has other content for the third. Each addon is then upgraded as from Git.
func TestRecovery_ChartsOfTheLatestRelease(t *testing.T) {
	tier.Slow(t)
	addons := []string{"present", "absent", "moved"}
	storage := seededStorage(t)

	h := newNode(t)
	var err error
	release := filepath.Join(os.Getenv("ZAE_RELEASES"), "zae-"+releases.Latest(), "bin", "zae")
	h.Real, err = stack.OnNode(h.Node, stack.Options{Zae: release, Namespace: h.Namespace})
	h.must(err)
	b := withVolumeBackups(h, storage)
	for _, name := range addons {
		b.pushMarked(name, "1.0.0", "saved")
		b.applyMarked(name, "1.0.0")
	}
	for _, name := range addons {
		b.waitPhase(name, "Ready")
		b.exec("deploy/"+name, "echo file of "+name+" >/data/file && sync")
		b.run(0, "addon backup "+name)
	}

	b = withVolumeBackups(b.loseNode(node.Options{}), storage)
	b.pushMarked("present", "1.0.0", "saved")
	b.pushMarked("moved", "1.0.0", "other")
	plan := b.run(0, "addon restore --all --dry-run")
	commands := unpinCommand.FindAllStringSubmatch(plan.Stderr, -1)
	if len(commands) != 1 || commands[0][1] != "moved" {
		t.Fatalf("want a plan that pins only the addon moved, got %s", plan)
	}
	b.Log(b.run(0, "addon restore --all --yes"))
	for _, name := range addons {
		b.waitMarked(name, "saved")
		digest := b.get("zaddon/"+name, ".spec.chart.digest")
		if isPinned := digest != ""; isPinned != (name == "moved") {
			t.Errorf("%s has the digest %q; only moved should have one", name, digest)
		}
	}
	b.Log(b.run(0, "addon status absent", "using the cached archive"))
	b.run(0, "addon export absent", "chart.tgz:")

	b.kubectl("patch", "zaddon", "moved", "--type=json", "-p", commands[0][2])
	wait.For(b, "the addon keeps the backup's chart", func() error {
		return wait.Contains(b.get("zaddon/moved", ".status.plan.warnings"), "keeping the restored content")
	})
	b.waitMarked("moved", "saved")
	for _, name := range addons {
		b.pushMarked(name, "1.1.0", "upgraded")
		b.applyMarked(name, "1.0.0")
		b.applyMarked(name, "1.1.0")
	}
	for _, name := range addons {
		b.waitMarked(name, "upgraded")
	}
}

// withVolumeBackups is like withBackups, without services and applications.
func withVolumeBackups(h *harness, storage string) *backupHarness {
	h.Helper()
	h.extendTimeout(time.Hour)
	b := &backupHarness{harness: h, storage: storage, stopS3: func() {}}
	_, err := h.PushRestic(h.ctx)
	h.must(err)
	b.startS3Server()
	h.Cleanup(func() {
		b.dumpTasks()
		b.stopS3()
	})
	h.install("--set", noSchedule, "--set", "addonBackups.repository="+repository)
	h.kubectl("create", "secret", "generic", "zae-backups", "--from-literal=RESTIC_PASSWORD="+resticPassword,
		"--from-literal=AWS_ACCESS_KEY_ID="+s3AccessKey, "--from-literal=AWS_SECRET_ACCESS_KEY="+s3SecretKey)
	return b
}

func (h *harness) pushMarked(name, version, mark string) {
	h.Helper()
	files := fstest.MapFS{"Chart.yaml": {Data: []byte(markedMetadata)}, "templates/all.yaml": {Data: []byte(markedChart)}}
	_, err := h.PushFS(h.ctx, name, files, "NAME", name, "VERSION", version, "CONTENT", mark)
	h.must(err)
}

// applyMarked applies an addon's manifest server-side. It retries after a conflict, since zae releases the fields of a
// restore only once a manifest shares them.
func (h *harness) applyMarked(name, version string) {
	h.Helper()
	manifest := fmt.Sprintf(`---
{apiVersion: zaentrum.io/v1alpha1, kind: ZaentrumAddon, metadata: {name: %s}, spec: {chart: {ref: "oci://%s/charts/%[1]s", version: %[3]s}, route: {mode: Shared}}}`,
		name, h.Registry, version)
	wait.For(h, "the manifest of "+name+" is applied", func() error {
		_, err := h.Kubectl(h.ctx, manifest, "apply", "--server-side", "-f", "-")
		return err
	})
}

// waitMarked waits until an addon runs the chart with this mark, on its own file.
func (h *harness) waitMarked(name, mark string) {
	h.Helper()
	wait.For(h, name+" runs the chart "+mark, func() error {
		out, err := h.Kubectl(h.ctx, "", "exec", "deploy/"+name, "--", "sh", "-c", `echo "$MARK, $(cat /data/file)"`)
		if err != nil {
			return err
		}
		return wait.Equal(strings.TrimSpace(out), mark+", file of "+name)
	})
	h.waitPhase(name, "Ready")
}
