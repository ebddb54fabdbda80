package nodetest

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"

	"zaentrum.io/zae/testbed/internal/gitops"
	"zaentrum.io/zae/testbed/internal/tier"
	"zaentrum.io/zae/testbed/internal/wait"
)

// startArgoCD runs Argo CD's application controller and repository server in the node's network until the test ends. They
// can write only to dir.
func (h *harness) startArgoCD(dir, tracking string) {
	h.Helper()
	h.apply(gitops.ArgoCRDs())
	wait.For(h, "Argo CD's kinds are served", func() error {
		_, err := h.Kubectl(h.ctx, "", "get", "applications,appprojects")
		return err
	})
	h.apply(gitops.ArgoSettings(tracking))

	log, err := os.Create(filepath.Join(dir, "argocd.log"))
	h.must(err)
	defer log.Close()
	ctx, stop := context.WithCancel(h.ctx)
	cmd := exec.CommandContext(ctx, h.Node.Enter, "bwrap", "--die-with-parent", "--unshare-pid",
		"--ro-bind", "/", "/", "--proc", "/proc", "--dev", "/dev", "--bind", dir, dir, "--chdir", dir,
		"sh", "-c", `: "${KUBECONFIG:?}"`+"\n"+gitops.ArgoProcesses+"\nwait")
	cmd.Env = []string{"PATH=" + os.Getenv("PATH"), "HOME=" + dir, "TMPDIR=" + dir, "NAMESPACE=" + h.Namespace}
	cmd.Stdout = log
	cmd.Stderr = log
	h.Cleanup(stop)
	h.must(cmd.Start())
	h.Cleanup(func() {
		if text, err := os.ReadFile(log.Name()); err == nil && h.Failed() {
			h.Logf("Argo CD:\n%s\n%s", text[max(0, len(text)-6000):], h.kubectl("get", "applications", "-o", "jsonpath={.items[*].status}"))
		}
		stop()
		_ = cmd.Wait() // it was killed
	})
}

// keyedManifests pushes a chart with a PVC, a generated key and a secret input. It returns its addon and the input's Secret.
func (h *harness) keyedManifests(name, annotations string) string {
	h.Helper()
	template := strings.Replace(volumeTemplate, "envFrom: [", "envFrom: [{secretRef: {name: {{ $name }}}}, ", 1) + `---
{apiVersion: v1, kind: Secret, metadata: {name: {{ $name }} }, stringData: {KEY: {{ quote .Values.key }}, TOKEN: {{ quote .Values.token }} }}
`
	ref, err := h.PushFS(h.ctx, name, fstest.MapFS{
		"Chart.yaml": {Data: fmt.Appendf(nil, `{apiVersion: v2, name: %s, version: 1.0.0,
  annotations: {zaentrum.io/addon: "true", zaentrum.io/primary: %[1]s}}`, name)},
		"values.yaml": {Data: []byte("{claim: data, tag: '1', service: ''}")},
		"values.schema.json": {Data: []byte(`{"type": "object", "properties": {"token": {"type": "string", "writeOnly": true},
  "key": {"type": "string", "writeOnly": true, "x-zaentrum-generate": "random-hex-32"}}}`)},
		"templates/all.yaml": {Data: []byte(template)},
	})
	h.must(err)
	return fmt.Sprintf(`{apiVersion: v1, kind: Secret, metadata: {name: zaentrum-addon-%s-git, labels: {zaentrum.io/addon: %[1]s}},
  data: {token: ZnJvbS10aGUtcmVwb3NpdG9yeQ==}}
---
{apiVersion: zaentrum.io/v1alpha1, kind: ZaentrumAddon, metadata: {name: %[1]s, annotations: {%s}},
  spec: {chart: {ref: %q, version: 1.0.0}, valuesFrom: [{kind: Secret, name: zaentrum-addon-%[1]s-git, valuesKey: token, targetPath: token}]}}`,
		name, annotations, ref)
}

func TestArgoCD_PruneKeepsData(t *testing.T) {
	tier.Slow(t)
	for _, program := range []string{"argocd", "redis-server", "git", "bwrap"} {
		if _, err := exec.LookPath(program); err != nil {
			t.Skipf("needs %s in PATH", program)
		}
	}
	node := newNode(t)
	node.install()

	// With tracking by label, the field manager is the addon's only mark.
	for _, tc := range []struct{ tracking, syncOption string }{
		{"annotation", "ServerSideApply=true"}, // prunes in the foreground
		{"label", "PrunePropagationPolicy=background"},
	} {
		t.Run(tc.tracking, func(t *testing.T) {
			wrap(t, node.Real, nil).pruneAndRevert(tc.tracking, tc.syncOption)
		})
	}
}

// pruneAndRevert names the Application like the addon, so that tracking by label also claims the addon's PVC.
func (h *harness) pruneAndRevert(tracking, syncOption string) {
	name := "by-" + tracking
	branch := name + "-branch"
	dir := h.TempDir()
	commit := func(manifests ...string) string {
		other := "{apiVersion: v1, kind: ConfigMap, metadata: {name: " + name + "-other}}" // Argo CD never prunes everything
		url, err := gitops.Commit(h.ctx, filepath.Join(dir, "repository"), append(manifests, other)...)
		h.must(err)
		return url
	}
	refresh := func() { h.kubectl("annotate", "--overwrite", "application/"+name, "argocd.argoproj.io/refresh=hard") }
	secrets := func() string { return h.exec("deploy/"+name, `echo "$KEY $TOKEN"`) }

	addon := h.keyedManifests(name, "")
	repository := commit(addon, h.keyedManifests(branch, `zaentrum.io/keep-data: "false"`))
	h.startArgoCD(dir, tracking)
	h.apply(gitops.ArgoApplication(name, "default", repository, h.Namespace, syncOption))
	h.waitPhase(name, "Ready")
	h.waitPhase(branch, "Ready")
	h.exec("deploy/"+name, "echo precious > /data/file")
	before := secrets()
	if len(strings.Fields(before)) != 2 {
		h.Fatalf("the pod has %d of its two secrets", len(strings.Fields(before)))
	}
	if id := h.get("zaddon/"+name, `.metadata.annotations.argocd\.argoproj\.io/tracking-id`); (id != "") != (tracking == "annotation") {
		h.Fatalf("the addon's tracking ID is %q", id)
	}

	h.Log("a commit omits both addons and their Secrets, and the one that opted out leaves nothing")
	commit()
	refresh()
	wait.For(h, "the addon is pruned", func() error {
		left := h.get("zaddon/"+name, ".metadata.name") + h.get("secret/zaentrum-addon-"+name+"-git", ".metadata.name")
		return wait.Equal(left+strings.Join(h.list("pod", "app="+name), " "), "")
	})
	wait.For(h, "nothing of "+branch+" is left", func() error { return wait.Len(h.list("deploy,svc,cm,secret,pvc", "zaentrum.io/addon="+branch), 0) })
	wait.For(h, "Argo CD has nothing more to prune", func() error {
		return wait.Equal(h.get("application/"+name, ".status.sync.status} {.status.operationState.phase"), "Synced Succeeded")
	})
	h.run(0, "addon list --kept", name+" PersistentVolumeClaim/"+name+"-data")

	h.Log("the revert returns the file and the key")
	commit(addon)
	refresh()
	h.waitPhase(name, "Ready")
	h.wantFile(name, "after the revert")
	if secrets() != before {
		h.Error("the generated key or the secret input has changed")
	}
	h.kubectl("delete", "application/"+name, "--timeout="+wait.Timeout.String())
}
