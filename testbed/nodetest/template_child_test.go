package nodetest

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed"
	"zaentrum.io/zae/testbed/internal/tier"
	"zaentrum.io/zae/testbed/internal/wait"
)

// shopPod mounts the volume of the tenant shop, and has its password in the environment.
const shopPod = `apiVersion: v1
kind: Pod
metadata: {name: shell, namespace: team-shop}
spec:
  terminationGracePeriodSeconds: 0
  volumes: [{name: files, persistentVolumeClaim: {claimName: files}}]
  containers:
    - name: main
      image: REGISTRY/busybox:1
      command: [sleep, "600"]
      envFrom: [{secretRef: {name: database}}]
      volumeMounts: [{name: files, mountPath: /files}]
`

// inShop runs a shell command in a new shopPod.
func (h *harness) inShop(command string) string {
	h.Helper()
	wait.For(h, "the namespace has its ServiceAccount", func() error {
		_, err := h.Kubectl(h.ctx, "", "get", "serviceaccount/default", "-n", "team-shop")
		return err
	})
	_, err := h.Kubectl(h.ctx, strings.ReplaceAll(shopPod, "REGISTRY", h.Registry), "create", "-n", "team-shop", "-f", "-")
	h.must(err)
	h.kubectl("wait", "--for=condition=Ready", "--timeout=4m", "pod/shell", "-n", "team-shop")
	output := h.kubectl("exec", "pod/shell", "-n", "team-shop", "--", "sh", "-c", command)
	h.kubectl("delete", "pod/shell", "-n", "team-shop")
	return strings.TrimSpace(output)
}

func TestTemplates_DeletedChildKeepsItsFiles(t *testing.T) {
	tier.Slow(t)
	h := newNode(t)
	h.install("--set", "templates.enabled=true,templates.replicas=1")
	recipe := filepath.Join(testbed.Root(), "examples", "recipes", "workspaces.yaml")
	h.apply(h.zae(0, "template", "render", "-f", recipe, "--rbac").Stdout)
	h.kubectl("apply", "-f", recipe)
	h.run(0, "template status workspaces -n zaentrum --wait")

	bindingUID := func() string {
		return h.kubectl("get", "rolebinding/editors", "-n", "team-shop", "--ignore-not-found", "-o", "jsonpath={.metadata.uid}")
	}
	before := bindingUID()
	h.inShop(`echo orders > "/files/${password:?}"`)

	h.kubectl("delete", "templateinstance/workspace-shop", "--wait=false")
	wait.For(h, "the RoleBinding is recreated", func() error {
		if uid := bindingUID(); uid == "" || uid == before {
			return fmt.Errorf("its UID is %q", uid)
		}
		return nil
	})
	h.run(0, "template status workspaces -n zaentrum --wait")

	h.must(wait.Equal(h.inShop(`cat "/files/${password:?}"`), "orders"))
	h.kubectl("auth", "can-i", "get", "secrets", "-n", "team-shop", "--as=member", "--as-group=tenant:shop")
}
