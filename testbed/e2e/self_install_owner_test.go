package e2e

import (
	"strings"
	"testing"
)

// TestSelfInstall_NamespaceOwner follows the manual's recipe, under Pod Security restricted.
func TestSelfInstall_NamespaceOwner(t *testing.T) {
	slow(t)
	runParallel(t, false)
	h := newEmptyCluster(t, zae)
	h.Namespace = "team"
	s := newShell(h.harness)
	recipe := codeBlocks(readPage(t, "docs/reference/permissions.md"))

	s.run(strings.ReplaceAll(recipe[0].text, "OWNER", "system:serviceaccount:team:owner"))
	h.kubectl("label", "namespace", "team", "pod-security.kubernetes.io/enforce=restricted")
	h.kubectl("create", "serviceaccount", "owner")
	h.kubectl("wait", "--for=condition=Established", "crd", "--all")
	kubeconfig, err := h.Bed.KubeconfigFor(h.ctx, "team", "owner")
	h.must(err)
	asOwner := " --yes --kubeconfig " + kubeconfig

	h.install(5, "--image zae"+asOwner, "set operator.apiServerEndpoints=false")
	onTestbed := strings.NewReplacer(
		"zae install -n team -f values.yaml", "",
		"--push-image registry.example.org/tools", h.pushFlags(),
	)
	h.install(0, onTestbed.Replace(recipe[1].text)+asOwner, "zae installed")
	h.login()
	h.addExample()

	h.install(0, "--set podLabels.team=a"+asOwner, "Downtime", "zae upgraded")
	h.run(0, "addon list", "Ready")
	h.run(0, "uninstall -n team --delete-addons --delete-data"+asOwner, "zae uninstalled")
}
