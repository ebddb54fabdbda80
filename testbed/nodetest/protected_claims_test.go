package nodetest

import (
	"fmt"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/internal/tier"
	"zaentrum.io/zae/testbed/internal/wait"
)

// boardTemplate has a PVC only while both enabled and storage are set. Its user is not the operator's.
const boardTemplate = `{{- $storage := and .Values.enabled .Values.storage }}
apiVersion: v1
kind: Service
metadata: {name: board}
spec: {selector: {app: board}, ports: [{port: 80, targetPort: 8080}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: board}
spec:
  selector: {matchLabels: {app: board}}
  template:
    metadata: {labels: {app: board}}
    spec:
      securityContext: {runAsUser: 1234, fsGroup: 1234}
      terminationGracePeriodSeconds: 1
      containers:
        - name: app
          image: REGISTRY/busybox:1
          command: [sh, -c, 'mkdir /www/.well-known && echo "$MANIFEST" > /www/.well-known/zaentrum-capability.json && exec httpd -f -p 8080 -h /www']
          env: [{name: MANIFEST, value: '{"service": "board", "kind": "addon", "version": "1"}'}]
          readinessProbe: {tcpSocket: {port: {{ .Values.probe }}}, periodSeconds: 1}
          volumeMounts:
            - {name: www, mountPath: /www}
            {{ if $storage }}- {name: data, mountPath: /data}{{ end }}
      volumes:
        - {name: www, emptyDir: {}}
{{- with $storage }}
        - {name: data, persistentVolumeClaim: {claimName: board}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: board}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: {{ .size }}}}}
{{- end }}
`

const (
	boardWithStorage = "{enabled: true, storage: {size: 1Gi}}"
	// boardSlip is stored as null after boardWithStorage, which removes the chart's default.
	boardSlip = "{storage: {}}"
)

// pushBoard pushes the chart board. It returns a function that applies the addon with some values, as GitOps does.
func (h *harness) pushBoard() (applyValues func(values, phase string)) {
	h.Helper()
	ref := h.pushChart("board", "{enabled: true, storage: {size: 1Gi}, probe: 8080}", boardTemplate)
	return func(values, phase string) {
		h.Helper()
		_, err := h.Kubectl(h.ctx, fmt.Sprintf(`apiVersion: zaentrum.io/v1alpha1
kind: ZaentrumAddon
metadata: {name: board}
spec: {chart: {ref: %q, version: 1.0.0}, values: %s}`, ref, values), "apply", "--server-side", "--force-conflicts", "-f", "-")
		h.must(err)
		h.waitPhase("board", phase)
	}
}

// addBoard installs the addon board without any annotation, and writes the file that wantFile reads.
func (h *harness) addBoard() (applyValues func(values, phase string)) {
	h.Helper()
	applyValues = h.pushBoard()
	applyValues(boardWithStorage, "Ready")
	h.exec("deploy/board", "umask 077 && echo precious >/data/file")
	return applyValues
}

// waitBoardKeepsClaim waits until the PVC is obsolete, in a revision that is healthy or not.
func (h *harness) waitBoardKeepsClaim(healthy bool) {
	h.Helper()
	wait.For(h, "the PVC is kept", func() error {
		isHealthy := h.get("zaddon/board", ".status.history[0].ready") == "true"
		pending := h.get("zaddon/board", ".status.pendingPrune[*].name")
		return wait.That(pending == "board" && isHealthy == healthy, "pending: %q, healthy: %t", pending, isHealthy)
	})
}

// dropBoardStorage applies the values that omit the PVC, and waits until it is kept and no pod holds it.
func (h *harness) dropBoardStorage(applyValues func(values, phase string)) {
	h.Helper()
	applyValues(boardSlip, "Ready")
	h.waitBoardKeepsClaim(true)
	wait.For(h, "no pod holds the PVC", func() error { return wait.Len(h.list("pod", "app=board"), 1) })
}

func TestProtectedClaim_FileSurvivesSlip(t *testing.T) {
	h := newHarness(t)
	h.own("zaddon/board", "pvc/board")
	applyValues := h.addBoard()

	h.dropBoardStorage(applyValues)

	applyValues(boardWithStorage, "Ready")
	h.wantFile("board", "after the revert")
}

func TestProtectedClaim_BackupAndRestore(t *testing.T) {
	tier.Slow(t)
	b := withBackups(newNode(t), seededStorage(t), noSchedule)
	applyValues := b.addBoard()
	backUp := func(want string) (id string) {
		t.Helper()
		t.Log(b.run(0, "addon backup board", want))
		wait.For(b, "the status names the backup", func() error {
			return wait.Equal(b.get("zaddon/board", ".status.backups.last.revision"), b.get("zaddon/board", ".status.history[0].revision"))
		})
		return b.get("zaddon/board", ".status.backups.last.id")
	}
	readFile := func(id string) string {
		t.Helper()
		return b.runRestic("dump", "--quiet", "--tag", "backup="+id+",part=pvc/board", "latest", "/data/board/file")
	}
	original := backUp("pvc/board")

	t.Log("the new pod never becomes ready, and the old one still writes to the PVC")
	oldPod := b.list("pod", "app=board")[0]
	applyValues("{storage: {}, probe: 1}", "Installing")
	b.waitBoardKeepsClaim(false)
	b.exec(oldPod, "echo later >/data/file")
	unhealthy := backUp("pvc/board")
	if got := readFile(unhealthy); got != "later\n" {
		t.Errorf("the backup of the unhealthy revision has the file %q", got)
	}
	restored := b.run(0, "addon restore board --backup "+original+" --yes")
	t.Log(restored)
	b.wantFile("board", "after a restore of the unhealthy revision")

	t.Log("once the revision is healthy, backups still have the PVC, and a restore leaves it alone")
	b.exec("deploy/board", "echo newest >/data/file")
	applyValues("{enabled: false}", "Ready") // the restored keys of storage stay, although the file omits them
	b.waitBoardKeepsClaim(true)
	wait.For(b, "the old pod is deleted", func() error { return wait.Len(b.list("pod", "app=board"), 1) })
	healthy := backUp("pvc/board")
	if got := readFile(healthy); got != "newest\n" {
		t.Errorf("the backup of the healthy revision has the file %q", got)
	}
	t.Log(b.run(0, "addon restore board --backup "+healthy+" --yes", "pvc/board is not replaced, because the addon only keeps it"))
	b.waitBoardKeepsClaim(true)

	t.Log("a restore still saves the PVC before it overwrites it")
	restored = b.run(0, "addon restore board --backup "+original+" --yes")
	b.wantFile("board", "after a restore of the healthy revision")
	t.Log(b.run(0, b.hint(restored, "to return to the replaced state")+" --yes"))
	b.waitBoardKeepsClaim(true)
	applyValues(boardWithStorage, "Ready")
	wait.For(b, "the old pod is deleted", func() error { return wait.Len(b.list("pod", "app=board"), 1) })
	if got := b.exec("deploy/board", "cat /data/file"); got != "newest" {
		t.Errorf("after the safety backup was restored, the file contains %q", got)
	}
}

func TestProtectedClaim_ReturnsAfterItsLoss(t *testing.T) {
	tier.Slow(t)
	b := withBackups(newNode(t), seededStorage(t), noSchedule)
	applyValues := b.addBoard()
	b.dropBoardStorage(applyValues)

	for range 2 { // the second backup has a PVC that the addon has not taken since its restore
		t.Log(b.run(0, "addon backup board", "data pvc/board"))
		b.kubectl("delete", "zaddon/board", "pvc/board", "--ignore-not-found")
		wait.For(b, "the pods are deleted", func() error { return wait.Len(b.list("pod", "app=board"), 0) })

		t.Log(b.run(0, "addon restore board --yes", "pvc/board is created as kept data"))
		if got := b.get("zaddon/board", ".status.pendingPrune[*].name"); got != "" {
			t.Errorf("after the restore, %s is pending deletion", got)
		}
	}

	applyValues(boardWithStorage, "Ready")
	b.wantFile("board", "after the chart rendered the restored PVC")
}

// deleteKeptBoard follows the guide "Delete kept data".
func (h *harness) deleteKeptBoard() {
	h.Helper()
	h.kubectl("delete", "pvc", "board")
	h.kubectl("delete", "secret", "-l", "zaentrum.io/addon=board,zaentrum.io/keep=true")
}

func TestProtectedClaim_KeptDataCanBeDeleted(t *testing.T) {
	tier.Slow(t)
	b := withBackups(newNode(t), seededStorage(t), noSchedule)
	waitNothingLeft := func() {
		t.Helper()
		wait.For(b, "nothing of the addon is left", func() error {
			return wait.Equal(b.kubectl("get", "pvc,secrets,configmaps,controllerrevisions", "-l", "zaentrum.io/addon=board", "-o", "name"), "")
		})
	}
	applyValues := b.addBoard()
	b.dropBoardStorage(applyValues)
	b.run(0, "addon backup board", "data pvc/board")
	b.run(0, "addon remove board --yes")
	waitNothingLeft()

	t.Log("a PVC that a restore has created outlives the addon")
	b.run(0, "addon restore board --yes", "pvc/board is created as kept data")
	b.run(0, "addon remove board --yes")
	b.run(0, "addon list --kept", "board PersistentVolumeClaim/board", "board Secret/zaentrum-addon-board-generated")
	b.deleteKeptBoard()
	waitNothingLeft()

	t.Log("its backups stay until they are deleted")
	ids := strings.Fields(b.run(0, "addon backups board -o name").Stdout)
	b.must(wait.AtLeast(len(ids), 1))
	for _, id := range ids {
		b.run(0, "addon backups board --yes --delete "+id)
	}
	b.run(0, "addon backups board", "no backups found")
	b.must(wait.NotContains(b.runRestic("snapshots", "--json"), "pvc/board"))

	t.Log("an uninstall keeps and names the PVC of an addon from Git")
	b.addBoard()
	b.kubectl("label", "zaddon/board", "kustomize.toolkit.fluxcd.io/name=apps")
	b.run(0, "uninstall --delete-addons --details --yes",
		"PersistentVolumeClaim/zaentrum/board, because Flux manages addon board", "ConfigMap/zaentrum/zaentrum-addon-record.board")
	b.waitGone("zaddon/board", "deploy/board")
	b.must(wait.Equal(b.get("pvc/board", ".status.phase}{.metadata.deletionTimestamp"), "Bound"))
	b.deleteKeptBoard()
	b.kubectl("delete", "configmap", "zaentrum-addon-record.board") // no operator is left to do that
	waitNothingLeft()
}
