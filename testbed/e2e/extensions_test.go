package e2e

import (
	"testing"

	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/stack"
)

// extension runs zae extension as cluster-admin, without a prompt.
func (h *harness) extension(args ...string) stack.Result {
	h.Helper()
	return h.zae(0, append([]string{"extension"}, append(args, "--yes", "--kubeconfig", bed.Kubeconfig, "-n", h.Namespace)...)...)
}

// uninstallArgoExtension also deletes the kept cluster-wide objects, so that another test can install it.
func (h *harness) uninstallArgoExtension() {
	h.Helper()
	h.extension("uninstall", "argocd")
	h.kubectl("delete", "clusterrole,clusterrolebinding", "zae-argocd-read")
}

// uninstallVaultExtension is like uninstallArgoExtension.
func (h *harness) uninstallVaultExtension() stack.Result {
	h.Helper()
	result := h.extension("uninstall", "vault")
	h.kubectl("delete", "clusterrole,clusterrolebinding", "zae-vault")
	return result
}

// The operator charts are stand-ins, and no Vault runs. The extensions package tests against a real one.
func TestVaultExtension_RequestsItsOperators(t *testing.T) {
	slow(t)
	h := newHarnessWith(t, options{services: true})
	h.startServices()
	controller := h.startController(&templatesLock, h.StartTemplates)
	h.apply(`---
{apiVersion: tenancy.zaentrum.io/v1alpha1, kind: Tenant, metadata: {name: shop}, spec: {}}
---
{apiVersion: v1, kind: ServiceAccount, metadata: {name: web, annotations: {vault.stakater.com/access: read}}}`)
	h.kubectl("label", "namespace", h.Namespace, "stakater.com/tenant=shop")
	registry := "oci://" + h.chartPrefix + "/charts"

	h.zae(0, "extension", "push", "vault", registry, "--allow-loopback-registry", bed.Registry)
	s := newShell(h)
	install := "zae extension install vault --yes --set vault.address=https://vault.example.org,tenantChart.registry=" + registry +
		" --set tenants.apiVersion=tenancy.zaentrum.io/v1alpha1,capabilities.request=true"
	wait.For(h, "the controller holds its Lease", func() error { return wait.NotEqual(h.get("lease/zae-templates", ".spec.holderIdentity"), "") })
	s.run(s.suggested("zae extension install", s.runOnTerminal(install+" -n default", wideColumns, 1)))
	operators := []string{"capability/vault-config-operator", "capability/external-secrets"}
	for _, operator := range operators {
		h.waitField(operator, ".status.provenance", "owned")
		h.waitField(operator, ".status.consumers", "1")
	}
	h.waitField("templateinstances", ".items[*].status.phase", "Ready Ready Ready")
	h.waitField("configmap/vault-config-web", ".data.VAULT_NAMESPACE", "shop")

	s.run(s.suggested("zae extension uninstall", s.runOnTerminal("zae extension uninstall vault --dry-run -n default", wideColumns, 3)))

	t.Log("while the teardown waits, the hints lead to its cause")
	h.must(controller.Stop())
	uninstalled := h.zae(1, "extension", "uninstall", "vault", "--yes", "--timeout=3s", "--kubeconfig", bed.Kubeconfig, "-n", h.Namespace)
	const cause = "the template controller is not running"
	prints(cause)(s, s.run(s.suggested("zae template list", uninstalled.Stderr)))
	prints(cause)(s, s.run(s.suggested("zae template status", s.runOnTerminal(install, wideColumns, 1))))
	restarted, err := h.StartTemplates(h.ctx)
	h.must(err)
	*controller = *restarted

	h.checkOutput(uninstalled,
		`on cluster https://`, `Data at risk\s+deletes Namespace/\S+/shared`, `SecretEngineMount/\S+/shop-kv`)
	h.waitField("templateinstances", ".items[*].metadata.name", "")
	h.waitField("configmap/vault-config-web", ".metadata.name", "")
	h.kubectl("delete", "tenant/shop", "clusterrole/zae-vault", "clusterrolebinding/zae-vault")
	for _, operator := range operators {
		h.waitField(operator, ".status.provenance", "absent")
	}
}
