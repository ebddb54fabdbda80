package e2e

import (
	"maps"
	"strings"

	"sigs.k8s.io/yaml"
)

const chartGuidePage = "docs/addons/write-a-chart.md"

var chartGuide = guide{
	page:  chartGuidePage,
	setup: func(s *shell) { requiredEnv(s.T, "ZAE_HELM") },
	after: steps{
		"addon render":          prints("kind: Deployment"),
		"addon lint ./hello":    checkJobs,
		"helm create":           editStarterChart,
		"--name hello-staging":  prints("hello-staging-data"),
		"lint ./shop":           checkStarterChart,
		"lint ./hello --strict": checkPublishing,
	},
}

// editStarterChart makes the edits that the page leaves to the reader, including that for private images.
func editStarterChart(s *shell, _ string) {
	var values, replaced map[string]any
	s.must(yaml.Unmarshal([]byte(s.read("shop/values.yaml")), &values))
	s.must(yaml.Unmarshal([]byte(yamlBlock(s, chartGuidePage, "podSecurityContext")), &replaced))
	maps.Copy(values, replaced)
	text, err := yaml.Marshal(values)
	s.must(err)
	s.write("shop/values.yaml", string(text))

	deployment := s.path("shop/templates/deployment.yaml")
	inPodSpec := "      " + yamlBlock(s, chartGuidePage, "imagePullSecrets")
	s.editFile(deployment, `(?s) *\{\{- with .Values.imagePullSecrets }}.*?\{\{- end }}\n`, inPodSpec)
	s.editFile(deployment, `containerPort: .*`, "containerPort: 8080")
}

// checkJobs adds the page's migration and periodic task to a chart with a database.
func checkJobs(s *shell, _ string) {
	s.run("zae addon init orders --image ghcr.io/example/orders:1.0.0 --postgres")
	s.write("orders/templates/migrate.yaml", yamlBlock(s, chartGuidePage, "helm.sh/hook"))
	s.write("orders/templates/report.yaml", yamlBlock(s, chartGuidePage, "zaentrum.io/schedule"))
	prints("0 errors, 0 warnings, 0 hints")(s, s.run("zae addon lint ./orders --strict"))
	plan := s.run("zae addon plan ./orders --name orders-staging --set-secret database.url=env:DATABASE_URL --details")
	prints("orders-staging-migrate", "orders-staging-report", "30 1 * * *")(s, plan)
}

func checkStarterChart(s *shell, output string) {
	prints("0 errors, 0 warnings")(s, output)
	s.write("platform.yaml", `{apiVersion: zaentrum.io/v1alpha1, kind: Zaentrum, metadata: {name: platform, namespace: zaentrum},
  spec: {imagePullSecrets: [registry-login]}}`)
	rendered := s.run("zae addon render ./shop --name shop-staging --platform platform.yaml")
	prints("name: registry-login", "name: shop-staging", "ghcr.io/example/shop:1.20", "runAsUser: 1000")(s, rendered)
}

// checkPublishing runs after the first release. It repeats the page's command for a release that deletes the PVC, and
// for a harmless one.
func checkPublishing(s *shell, output string) {
	prints("no upgrade is checked", "charts/hello:0.1.0")(s, output)
	commands := guideCommands(readPage(s.T, chartGuidePage))
	publish := strings.TrimSpace(commands[len(commands)-1].text) + " || exit" // set -e ignores a failure before &&
	isPublished := func(version string) bool {
		const pull = "zae addon inputs oci://$REGISTRY/charts/hello --allow-loopback-registry $REGISTRY --version "
		output := s.run(pull + version + " && echo published || true")
		if !strings.Contains(output, "published") && !strings.Contains(output, "not found") {
			s.Fatalf("cannot tell whether %s is published: %s", version, output)
		}
		return !strings.Contains(output, "not found")
	}

	s.editFile(s.path("hello/Chart.yaml"), "version: 0.1.0", "version: 0.2.0")
	s.editFile(s.path("hello/templates/app.yaml"), "}}-data", "}}-files")
	prints("claim-deleted", "compared with version 0.1.0")(s, s.runOnTerminal(publish, wideColumns, 1))
	if isPublished("0.2.0") {
		s.Error("the release that deletes the PVC was published")
	}

	s.editFile(s.path("hello/templates/app.yaml"), "}}-files", "}}-data")
	s.run(publish)
	if !isPublished("0.2.0") {
		s.Error("the release that keeps the PVC was not published")
	}
}
