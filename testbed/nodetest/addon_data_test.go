package nodetest

import (
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/internal/wait"
)

// volumeTemplate serves a manifest, and mounts a PVC and a ConfigMap that are named after the value "claim".
const volumeTemplate = `{{ $name := printf "%s-%s" .Release.Name .Values.claim }}
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: {{ $name }}}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: {{ $name }}}
data:
  MANIFEST: '{"service":"{{ .Values.service | default .Release.Name }}","kind":"addon","version":"1","ui":{"app":{"title":"data"},"console":true}}'
---
apiVersion: v1
kind: Service
metadata: {name: {{ .Release.Name }}}
spec: {selector: {app: {{ .Release.Name }}}, ports: [{port: 80, targetPort: 8080}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{ .Release.Name }}}
spec:
  selector: {matchLabels: {app: {{ .Release.Name }}}}
  template:
    metadata: {labels: {app: {{ .Release.Name }}}}
    spec:
      securityContext: {runAsUser: 65532, fsGroup: 65532}
      terminationGracePeriodSeconds: 1
      volumes: [{name: www, emptyDir: {}}, {name: data, persistentVolumeClaim: {claimName: {{ $name }}}}]
      containers:
        - name: app
          image: REGISTRY/busybox:{{ .Values.tag }}
          envFrom: [{configMapRef: {name: {{ $name }}}}]
          command: [sh, -c, 'mkdir -p /www/.well-known && echo "$MANIFEST" > /www/.well-known/zaentrum-capability.json && exec httpd -f -p 8080 -h /www']
          readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 1}
          volumeMounts: [{name: www, mountPath: /www}, {name: data, mountPath: /data}]
`

// addWithFile installs an addon, writes a file to its PVC NAME-old, and returns the command that installs it.
func (h *harness) addWithFile(name string) string {
	h.Helper()
	add := "addon add " + h.pushChart(name, "{claim: old, tag: '1', service: ''}", volumeTemplate) + " --version 1.0.0 --yes --wait"
	h.run(0, add)
	h.exec("deploy/"+name, "echo precious > /data/file")
	return add
}

// wantFile waits until the addon has one pod, and checks that it reads the file from addWithFile.
func (h *harness) wantFile(name, when string) {
	h.Helper()
	wait.For(h, name+" has one ready pod", func() error {
		ready := h.kubectl("get", "pod", "-l", "app="+name, "-o", "jsonpath={.items[*].status.containerStatuses[*].ready}{.items[*].metadata.deletionTimestamp}")
		return wait.Equal(strings.TrimSpace(ready), "true")
	})
	if got := h.exec("deploy/"+name, "cat /data/file || true"); got != "precious" {
		h.Fatalf("%s, the file contains %q", when, got)
	}
}

func TestAddonData_FailedAtomicUpgradeRenamesClaim(t *testing.T) {
	const name = "renamed"
	h := newHarness(t)
	h.own("zaddon/" + name)
	h.addWithFile(name)
	for _, failure := range []string{"tag=absent", "service=another"} { // a pod that never starts, and an invalid manifest
		r := h.zae(1, "addon", "upgrade", name, "--set", "claim=new", "--set", failure, "--atomic", "--timeout", "90s", "--yes", "--delete-data")
		if !strings.Contains(r.Stdout, "PersistentVolumeClaim/renamed-old") {
			t.Errorf("the plan does not name the PVC: %s", r)
		}
		h.waitPhase(name, "Ready")
		h.wantFile(name, "after the rollback from "+failure)
		h.kubectl("delete", "pod", "-l", "app="+name)
		h.wantFile(name, "after the pod was deleted")
		if failure == "tag=absent" {
			wait.For(h, "the unused PVC is deleted", func() error { return wait.Equal(h.get("pvc/renamed-new", ".metadata.uid"), "") })
		}
	}

	// The pod with the invalid manifest was ready, so users may have written to its PVC.
	h.run(0, "addon status renamed", "PersistentVolumeClaim/renamed-new is no longer rendered, but is kept")
	if got := h.get("pvc/renamed-new", ".metadata.name}{.metadata.deletionTimestamp"); got != "renamed-new" {
		t.Errorf("the PVC that a ready pod has mounted is %q, want it to be kept", got)
	}

	h.run(0, "addon upgrade renamed --set claim=new --atomic --yes --delete-data")
	wait.For(h, "a successful upgrade deletes the old PVC", func() error {
		return wait.Equal(h.get("pvc/renamed-old", ".metadata.uid"), "")
	})
}

func TestAddonData_KeepDataAndReinstall(t *testing.T) {
	const name = "keeper"
	h := newHarness(t)
	h.own("zaddon/"+name, "pvc/keeper-old")
	add := h.addWithFile(name)
	podsDeleted := func() error { return wait.Len(h.list("pod", "app="+name), 0) }

	h.run(0, "addon remove keeper --keep-data --yes", "kept PersistentVolumeClaim/keeper-old")
	wait.For(h, "the pods are deleted", podsDeleted)
	h.run(0, "addon list --kept", "keeper PersistentVolumeClaim/keeper-old 1Gi")
	h.run(0, add, "PersistentVolumeClaim/keeper-old was kept earlier, and is taken back with its data")
	h.wantFile(name, "after a reinstall")

	h.kubectl("annotate", "zaddon", name, "zaentrum.io/keep-data=true")
	h.kubectl("delete", "zaddon", name, "--cascade=foreground")
	wait.For(h, "the pods are deleted", podsDeleted)
	h.run(0, add)
	h.wantFile(name, "after a foreground deletion and a reinstall")

	h.run(0, "addon remove keeper --yes", "kept PersistentVolumeClaim/keeper-old") // it has inherited the annotation
	wait.For(h, "the pods are deleted", podsDeleted)
	h.run(0, add)
	h.wantFile(name, "after a plain removal and a reinstall")

	h.kubectl("annotate", "zaddon", name, "zaentrum.io/keep-data-")
	h.run(0, "addon remove keeper --yes")
	wait.For(h, "a plain removal deletes the PVC", func() error { return wait.Equal(h.get("pvc/keeper-old", ".metadata.uid"), "") })
}

func TestAddonData_RestoresNullValue(t *testing.T) {
	const name = "nulled"
	h := newHarness(t)
	h.own("zaddon/" + name)
	// The PVC is nulled-durable only while a null removes the default.
	template := strings.Replace(volumeTemplate, ".Values.claim", `(.Values.storage.temporary | default "durable")`, 1)
	chart := h.pushChart(name, "{storage: {temporary: scratch}, tag: '1', service: ''}", template)
	h.run(0, "addon add "+chart+` --version 1.0.0 --set-json storage={"temporary":null} --yes --wait`)
	h.exec("deploy/"+name, "echo precious > /data/file")
	for _, step := range []struct {
		exit    int
		command string
	}{
		{1, "addon upgrade nulled --set tag=absent --atomic --timeout 90s --yes"},
		{0, "addon upgrade nulled --set service=pending --plan-only --yes"},
		{0, "addon discard nulled --yes"},
		{0, "addon upgrade nulled --set service=nulled --yes --wait"},
		{0, "addon rollback nulled --yes --wait"},
	} {
		h.run(step.exit, step.command)
		h.wantFile(name, "after "+step.command)
	}
	if got := h.get("zaddon/"+name, ".spec.values"); got != `{"storage":{"temporary":null}}` {
		t.Errorf("the rollback restored the values %s", got)
	}
}
