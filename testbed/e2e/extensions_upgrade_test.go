package e2e

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/internal/wait"
)

// The operator charts are stand-ins, and neither Vault nor Argo CD runs.
func TestUpgradeFromRelease_Extensions(t *testing.T) {
	slow(t)
	h := newUpgradeHarness(t, release020)
	h.must(h.UpgradeManifests(h.ctx))
	h.use(zae)
	h.startServices() // only to install the operator's CRDs
	h.use(h.released)
	templates := h.startController(&templatesLock, h.StartTemplates)
	h.installArgoCRDs()
	h.apply(`---
{apiVersion: tenancy.zaentrum.io/v1alpha1, kind: IntegrationConfig, metadata: {name: default}, spec: {accessControl: {privileged: {}}}}
---
{apiVersion: tenancy.zaentrum.io/v1alpha1, kind: Tenant, metadata: {name: early, annotations: {argocd.zaentrum.io/enabled: "true"}}, spec: {}}
---
{apiVersion: v1, kind: ServiceAccount, metadata: {name: web, annotations: {vault.stakater.com/access: read}}}
---
{apiVersion: v1, kind: ServiceAccount, metadata: {name: peer, annotations: {vault.stakater.com/access: read, vault.stakater.com/read-from: deleted}}}`)
	h.kubectl("label", "namespace", h.Namespace, "stakater.com/tenant=early")
	registry, values := "oci://"+bed.Registry+"/"+h.Namespace, filepath.Join(t.TempDir(), "values.yaml")
	push := []string{"extension", "push", "vault", registry, "--allow-loopback-registry", bed.Registry}

	t.Log("install with the release, from a copy of its default values")
	h.must(os.WriteFile(values, []byte(h.zae(0, "extension", "values", "vault").Stdout), 0o600))
	h.zae(0, push...)
	h.extension("install", "vault", "-f", values, "--set", "vault.address=https://vault.example.org,tenantChart.registry="+registry,
		"--set", "tenants.apiVersion=tenancy.zaentrum.io/v1alpha1,capabilities.request=true,eso.enabled=false,configNamespace.name="+h.Namespace)
	h.extension("install", "argocd", "--zae-tenancy", "--set", "argocd.namespace="+h.Namespace+",integrationConfig.namespace="+h.Namespace)
	h.waitField("templateinstances", ".items[*].status.phase", "Ready Ready Ready Ready")
	h.waitField("configmap/vault-config-peer.error", ".metadata.name", "vault-config-peer.error")
	// vault-config-operator rewrites an object whose generation changes, and revokes one that is deleted.
	snapshot := func() string {
		return h.kubectl("get", "namespaces.redhatcop.redhat.io/early", "secretenginemount/early-kv", "authenginemount/early",
			"kubernetesauthengineconfig/early", "kubernetesauthenginerole/early."+h.Namespace+".web", "policies.redhatcop.redhat.io/early."+h.Namespace+".web",
			"-o", "jsonpath={range .items[*]}{.kind} {.metadata.uid} {.metadata.generation}; {end}") + h.get("configmap/vault-config-web", ".data")
	}
	before, project := snapshot(), h.kubectl("get", "appproject/early", "-o", "jsonpath={.metadata.uid}")

	t.Log("upgrade zae")
	h.use(zae)
	h.must(templates.Stop())
	newTemplates, err := h.StartTemplates(h.ctx)
	h.must(err)
	*templates = *newTemplates

	t.Log("until the new tenant chart is published, tenants keep their access")
	h.checkOutput(h.extension("install", "vault"), "zae extension push vault "+registry)
	wait.For(h, "the tenant's instance waits for the chart", func() error {
		return wait.Contains(h.get("templateinstance/zae-vault-early", ".status.message"), "0.3.0")
	})
	h.zae(0, push...)
	h.waitField("configmap/vault-config-peer", ".data.VAULT_NAMESPACE", "early") // the release revoked all access
	h.waitField("templateinstances", ".items[*].status.phase", "Ready Ready Ready Ready")
	if after := snapshot(); after != before {
		t.Errorf("the upgrade changed Vault objects:\nbefore: %s\nafter:  %s", before, after)
	}

	t.Log("the project is updated in place")
	h.extension("install", "argocd")
	wait.For(h, "owners can no longer add repositories", func() error {
		got := h.kubectl("get", "appproject/early", "-o", "jsonpath={.metadata.uid} {.spec.roles}")
		if !strings.HasPrefix(got, project) {
			return fmt.Errorf("got %s, want the UID %s", got, project)
		}
		return errors.Join(wait.Contains(got, "early-owner, repositories, get"), wait.NotContains(got, "repositories, *"))
	})

	h.uninstallArgoExtension()
	h.uninstallVaultExtension()
	h.kubectl("delete", "tenant/early")
	h.waitField("capability/vault-config-operator", ".status.provenance", "absent")
}
