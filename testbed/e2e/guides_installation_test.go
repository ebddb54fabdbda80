package e2e

import (
	"fmt"
	"os"
	"strings"
	"testing"
)

var templateGuide = guide{page: "docs/tenants/templates.md", setup: linkExamples, after: steps{
	"apply -f greeting.yaml":     leaves("templateinstance/blue", ".status.phase", "Ready"),
	"delete -f greeting.yaml":    deletes("configmap/greeting-blue -n default"),
	"kubectl apply -f rbac.yaml": leaves("templateinstances", ".items[*].status.phase", "Ready Ready Ready"),
	"size=huge":                  leaves("templateinstances", ".items[*].status.phase", "Ready Failed Ready"),
	"size-":                      leaves("templateinstances", ".items[*].status.phase", "Ready Ready Ready"),
	"delete -f templates.yaml":   deletes("resourcequota/tenant -n acme-prod"),
	"apply -f recipe.yaml":       leaves("serviceaccount/default -n pulls", ".imagePullSecrets[0].name", "regcred"),
}}

// installationGuides run in this order on one empty cluster, like that of "testbed up --run-pods". Its third-party
// operators are stand-ins, and neither Argo CD nor Vault runs.
var installationGuides = []guide{
	{page: "docs/start/try-locally.md", from: tryTheInstallation, after: steps{"addon add": deploys("1.2.0")}},
	{page: "docs/operate/servers.md", setup: func(s *shell) {
		s.run("zae addon remove example")
		s.apply(`{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: zae-backup},
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}`)
	}, after: steps{"kubectl create job": leaves("job/before-upgrade", ".status.succeeded", "1")}},
	{page: "docs/services/databases.md", from: enableServices, after: steps{"capability scan": prints("cloudnative-pg")}},
	templateGuide,
	{page: "docs/reference/templates.md"},
	{page: "docs/tenants/argocd.md", setup: func(s *shell) {
		s.installArgoCRDs()
		s.kubectl("create", "namespace", "argocd")
	}, after: steps{
		"kubectl wait":        leaves("appproject/acme -n argocd", ".spec.destinations[*].namespace", "acme-apps"),
		"extension uninstall": leaves("appproject/acme -n argocd", ".metadata.name", "acme"),
	}},
	{page: "docs/tenants/vault.md", setup: func(s *shell) {
		request := yamlBlock(s, "docs/services/operators.md", "CapabilityRequest")
		s.apply(strings.Replace(request, "[external-secrets]", "[external-secrets, vault-config-operator]", 1))
		s.kubectl("wait", "--for=condition=Ready", "--timeout=2m", "capability/external-secrets", "capability/vault-config-operator")
	}, after: steps{
		"annotate serviceaccount": leaves("configmap/vault-config-web -n acme-apps", ".data.VAULT_NAMESPACE", "acme"),
		"extension uninstall":     leaves("secretenginemounts/acme-kv -n zae-vault", ".metadata.name", "acme-kv"),
	}},
	{page: "docs/operate/install.md", setup: func(s *shell) {
		image := s.kubectl("get", "deploy/zae-api", "-o", "jsonpath={..image}")
		s.write("values.yaml", s.read("testbed-values.yaml")+"image: "+image+"\n")
	}, after: steps{
		"zae uninstall":    deletes("deploy/zae-api"),
		"--export=objects": func(s *shell, _ string) { s.run("zae addon list") },
	}},
}

// yamlBlock returns the page's first YAML block that contains text.
func yamlBlock(s *shell, page, text string) string {
	s.Helper()
	for _, block := range codeBlocks(readPage(s.T, page)) {
		if block.language == "yaml" && strings.Contains(block.text, text) {
			return block.text
		}
	}
	s.Fatalf("%s has no YAML block with %q", page, text)
	return ""
}

func TestGuides_Installation(t *testing.T) {
	slow(t)
	runParallel(t, true)
	h := newEmptyCluster(t, zae)
	h.must(h.empty.UseStandIns(h.ctx))
	for _, g := range installationGuides {
		passed := t.Run(g.name(), func(t *testing.T) {
			s := newShell(&harness{T: t, Stack: h.Stack, ctx: h.ctx, limit: h.limit, canary: h.canary})
			s.must(os.Symlink(h.empty.Values, s.path("testbed-values.yaml")))
			s.write("bed.env", fmt.Sprintf("TESTBED_VALUES=%s TESTBED_REGISTRY=%s", h.empty.Values, h.Bed.Registry))
			// Pod status is simulated, so zae install can return before the servers' processes are ready.
			s.settle = func() { s.must(h.empty.Pods.Ready(h.ctx)) }
			g.run(s)
		})
		if !passed {
			t.Fatal("the remaining guides depend on this one")
		}
	}
}
