package e2e

import (
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/internal/wait"
)

// tenantGuides share one installation of zae. Each starts without instances or tenants.
var tenantGuides = []guide{templateGuide, templateReference, argoCDGuide, vaultGuide}

var templateGuide = guide{page: "docs/tenants/templates.md", exits: map[string]int{"auth can-i": 1}, setup: func(s *shell) {
	linkExamples(s)
	s.Cleanup(func() { s.kubectl("delete", "templateinstance/pull-secret", "--ignore-not-found") })
}, after: steps{
	"apply -f greeting.yaml":     leaves("templateinstance/blue", ".status.phase", "Ready"),
	"delete -f greeting.yaml":    deletes("configmap/greeting-blue -n default"),
	"kubectl apply -f rbac.yaml": leaves("templateinstances", ".items[*].status.phase", "Ready Ready Ready"),
	"size=huge":                  leaves("templateinstances", ".items[*].status.phase", "Ready Failed Ready"),
	"size-":                      leaves("templateinstances", ".items[*].status.phase", "Ready Ready Ready"),
	"small: 20":                  leaves("resourcequota/tenant -n globex-dev", ".spec.hard.pods", "10"),
	"delete -f templates.yaml":   deletes("resourcequota/tenant -n acme-prod"),

	"status workspace-shop":      recordWorkspaces,
	"auth can-i":                 checkGracePeriod,
	"delete namespace/team-shop": checkDataDeleted,
	"-n team-billing -o name":    checkDataKept,
	"kubectl delete secrets":     checkOffboardingComplete,
	"delete -f workspaces.yaml":  deletes("namespace/team-wiki"),

	"apply -f recipe.yaml": leaves("serviceaccount/default -n pulls", ".imagePullSecrets[0].name", "regcred"),
}}

var templateReference = guide{page: "docs/reference/templates.md", setup: createWorkspaces, after: steps{
	"zae uninstall": func(s *shell, _ string) {
		s.waitControllerStopped()
		s.checkUntouched(workspaceTenants...)
	},
	"zae install": func(s *shell, _ string) {
		checkOffboardingCanBeCancelled(s)
		checkControllerCanBeDisabled(s)
		checkOrphansOutliveInstances(s)
	},
	"s/a, b, c, d/a/": func(s *shell, _ string) {
		leaves("templateinstance/volumes", ".status.heldPrune.count", "3")(s, "")
		leaves("pvc -n default", ".items[*].metadata.name", "volume-a volume-b volume-c volume-d")(s, "")
	},
	"template approve":       leaves("pvc -n default", ".items[*].metadata.name", "volume-a"),
	"delete -f volumes.yaml": deletes("pvc/volume-a -n default"),
}}

var argoCDGuide = guide{page: "docs/tenants/argocd.md", setup: func(s *shell) {
	s.installArgoCRDs()
	s.kubectl("create", "namespace", "argocd")
	s.Cleanup(s.deleteTenant)
}, after: steps{
	"kubectl wait":        leaves("appproject/acme -n argocd", ".spec.destinations[*].namespace", "acme-apps"),
	"extension uninstall": leaves("appproject/acme -n argocd", ".metadata.name", "acme"),
}}

var vaultGuide = guide{page: "docs/tenants/vault.md", setup: func(s *shell) {
	guide{page: "docs/tenants/argocd.md", from: "## Create a tenant", until: "## Install"}.run(s)
	s.run("zae install --set services.enabled=true")
	request := yamlBlock(s, "docs/services/operators.md", "CapabilityRequest")
	s.apply(strings.Replace(request, "[external-secrets]", "[external-secrets, vault-config-operator]", 1))
	leaves("capability/external-secrets", `.status.conditions[?(@.type=="Ready")].status`, "True")(s, "")
	leaves("capability/vault-config-operator", `.status.conditions[?(@.type=="Ready")].status`, "True")(s, "")
}, after: steps{
	"access=write": func(s *shell, _ string) {
		leaves("configmap/vault-config-web -n acme-apps", ".data.VAULT_NAMESPACE", "acme")(s, "")
		s.waitVaultRole(true)
	},
	"access=wirte":        func(s *shell, _ string) { s.waitVaultRole(false) },
	"extension uninstall": leaves("secretenginemounts/acme-kv -n zae-vault", ".metadata.name", "acme-kv"),
}}

// The third-party operators are stand-ins, and neither Argo CD nor Vault runs.
func TestGuides_Tenants(t *testing.T) {
	slow(t)
	runParallel(t, true)
	h := newEmptyCluster(t, zae)
	h.must(h.empty.UseStandIns(h.ctx))
	h.install(0, h.pushFlags()+" --yes --set templates.enabled=true")
	for _, g := range tenantGuides {
		t.Run(g.name(), func(t *testing.T) {
			s := newGuideShell(&harness{T: t, Stack: h.Stack, ctx: h.ctx, limit: h.limit, canary: h.canary})
			// Pod status is simulated, so zae install can return before the servers' processes are ready.
			s.settle = func() { s.must(h.empty.Pods.Ready(h.ctx)) }
			g.run(s)
		})
	}
}

// deleteTenant deletes what the section "Create a tenant" creates.
func (s *shell) deleteTenant() {
	s.kubectl("delete", "--ignore-not-found", "tenant/acme", "integrationconfig/default", "namespace/acme-apps")
}

// waitVaultRole waits until a Vault role admits the ServiceAccount web, or none does.
func (s *shell) waitVaultRole(want bool) {
	s.Helper()
	wait.For(s, "the Vault roles follow the annotation of web", func() error {
		accounts := s.kubectl("get", "kubernetesauthengineroles", "-A", "-o", "jsonpath={.items[*].spec.targetServiceAccounts}")
		return wait.Equal(strings.Contains(accounts, `"web"`), want)
	})
}
