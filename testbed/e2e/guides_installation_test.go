package e2e

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/internal/wait"
)

// installationGuides run in this order on one empty cluster, like that of "testbed up --run-pods". Its third-party
// operators are stand-ins, and neither Argo CD nor Vault runs.
var installationGuides = slices.Concat(
	[]guide{tryInstallationGuide},
	serverGuides,
	[]guide{enableServicesGuide},
	[]guide{zaeInstallGuide},
)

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
			s := newGuideShell(&harness{T: t, Stack: h.Stack, ctx: h.ctx, limit: h.limit, canary: h.canary})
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

const (
	installPage           = "docs/operate/install.md"
	uninstallHeading      = "\n## Uninstall\n"
	installWithOtherTools = "## Helm, kubectl and GitOps"
)

// TestGuides_Upgrade installs the latest release with an addon and a tenant. It then follows the manual with the current
// CLI to upgrade zae, to set up private images, and to uninstall and reinstall zae.
func TestGuides_Upgrade(t *testing.T) {
	slow(t)
	runParallel(t, false)
	h := newEmptyCluster(t, filepath.Join(releaseDir(t, latestRelease), "bin", "zae"))
	// Without the check for updates, the list of addons does not depend on when that check runs.
	h.install(0, h.pushFlags()+" --yes --set templates.enabled=true,operator.replicas=1,templates.replicas=1,catalog.updateInterval=0s")
	h.login()
	h.addExample()
	s := newGuideShell(h.harness)
	s.settle = func() { s.must(h.empty.Pods.Ready(h.ctx)) }
	s.addTenant()

	followUpgrade(h, s)
	privateImagesGuide.run(s)
	followUninstall(h, s)
}

const tenantTemplate = `apiVersion: templates.zaentrum.io/v1alpha1
kind: Template
metadata: {name: tenant, namespace: zaentrum}
spec:
  gotemplate: |
    apiVersion: v1
    kind: Namespace
    metadata: {name: acme}
---
apiVersion: templates.zaentrum.io/v1alpha1
kind: TemplateInstance
metadata: {name: acme, namespace: zaentrum}
spec: {templateRef: {name: tenant}}
`

// addTenant creates a template instance that renders the Namespace acme.
func (s *shell) addTenant() {
	s.Helper()
	s.write("tenant.yaml", tenantTemplate)
	s.run("zae template render -f tenant.yaml --rbac | kubectl apply -f -")
	s.apply(tenantTemplate)
	leaves("templateinstance/acme", ".status.phase", "Ready")(s, "")
}

// addonSecrets returns the identity and the content of the example's Secrets.
func addonSecrets(h *installHarness) string {
	h.Helper()
	secrets := h.kubectl("get", "secrets", "-l", "zaentrum.io/addon=example", "-o", `jsonpath={range .items[*]}{.metadata.uid} {.data}{"\n"}{end}`)
	if secrets == "" {
		h.Fatal("the example has no Secrets")
	}
	return secrets
}

func followUpgrade(h *installHarness, s *shell) {
	image := func() string { return h.kubectl("get", "deploy/zae-api", "-o", "jsonpath={..image}") }
	released, secrets := image(), addonSecrets(h)
	h.checkUndisturbed(func() {
		guide{page: installPage, until: uninstallHeading, after: steps{
			"zae install": leaves("deploy/zae-operator", ".spec.replicas", "1"), // a previous value
		}}.run(s)
	})
	if image() == released {
		h.Error("the API server still has the release's image")
	}
	if addonSecrets(h) != secrets {
		h.Error("the upgrade changed the addon's Secrets")
	}
}

func followUninstall(h *installHarness, s *shell) {
	tenant := func() string { return h.snapshot("deletionTimestamp", "namespace/acme templateinstance/acme") }
	before, secrets := tenant(), addonSecrets(h)
	h.checkUndisturbed(func() {
		guide{page: installPage, from: uninstallHeading, until: installWithOtherTools, after: steps{
			"zae uninstall": deletes("deploy/zae-api"),
			"zae install":   leaves("deploy/zae-templates", ".spec.replicas", "1"), // a previous value
		}}.run(s)
	})
	if after := tenant(); after != before {
		h.Errorf("the tenant before the uninstall:\n%s\nafter the reinstall:\n%s", before, after)
	}
	if addonSecrets(h) != secrets {
		h.Error("the reinstall changed the addon's Secrets")
	}
}

var privateImagesGuide = guide{page: registriesPage, from: "## Private images", setup: addWrapper, after: steps{
	"zae install": func(s *shell, _ string) {
		s.awaitPullSecret("example", "regcred")
		s.awaitPullSecret("notes", "")
	},
	"addon upgrade": func(s *shell, _ string) { s.awaitPullSecret("notes", "regcred") },
}}

// awaitPullSecret waits until all pods of an addon's Deployments name a pull Secret, or none.
func (s *shell) awaitPullSecret(addon, secret string) {
	s.Helper()
	wait.For(s, "the pods of "+addon+" have the pull Secret "+secret, func() error {
		pods := s.kubectl("get", "pods", "-l", "zaentrum.io/addon="+addon, "-o",
			`jsonpath={range .items[*]}{.metadata.ownerReferences[0].kind}={.spec.imagePullSecrets[*].name} {end}`)
		ofJob := func(pod string) bool { return strings.HasPrefix(pod, "Job=") }
		distinct := slices.Compact(slices.DeleteFunc(strings.Fields(pods), ofJob))
		return wait.Equal(strings.Join(distinct, " "), "ReplicaSet="+secret)
	})
}

const publicChartObjects = `apiVersion: v1
kind: Service
metadata: {name: notes}
spec: {selector: {app: notes}, ports: [{name: http, port: 8080}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: notes}
spec:
  selector: {matchLabels: {app: notes}}
  template:
    metadata: {labels: {app: notes}}
    spec:
      imagePullSecrets: {{ toJson .Values.imagePullSecrets }}
      securityContext: {runAsUser: 1000}
      containers: [{name: app, image: "registry.invalid/board:1.0.0", ports: [{containerPort: 8080}]}]
`

// addWrapper installs the addon notes, which wraps the ordinary chart board.
func addWrapper(s *shell) {
	s.Helper()
	s.env = append(s.env, "REGISTRY_TOKEN=example")
	s.must(os.MkdirAll(s.path("board/templates"), 0o700))
	s.write("board/Chart.yaml", "{apiVersion: v2, name: board, version: 1.0.0}")
	s.write("board/values.yaml", "imagePullSecrets: []")
	s.write("board/templates/objects.yaml", publicChartObjects)
	s.run("zae addon init notes --chart ./board")
	s.run("zae addon add ./notes --mode shared --yes")
	leaves("zaddon/notes", ".status.phase", "Ready")(s, "")
}
