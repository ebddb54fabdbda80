package extensions_test

import (
	"path/filepath"
	"strings"
	"testing"

	"helm.sh/helm/v3/pkg/lint"
	"helm.sh/helm/v3/pkg/lint/support"

	"zaentrum.io/zae/extensions"
	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/cli/extension"
	"zaentrum.io/zae/internal/test/charttest"
	"zaentrum.io/zae/internal/test/upstreamtest"
)

func TestEmbeddedCharts_PassHelmLint(t *testing.T) {
	t.Parallel()
	found, err := filepath.Glob("*/Chart.yaml")
	check(t, err)
	for _, path := range found {
		dir := filepath.Dir(path)
		archive, err := extensions.Archive(dir)
		check(t, err)
		_, err = chart.Load(archive)
		check(t, err)
		_, err = extensions.Schema(dir)
		check(t, err)
		for _, message := range lint.All(dir, nil, home, true).Messages {
			if message.Severity > support.InfoSev {
				t.Errorf("%s: %v", dir, message)
			}
		}
	}
}

func TestPush(t *testing.T) {
	t.Parallel()
	host := charttest.Serve(t).Host
	for args, want := range map[string][]string{
		"vault oci://":   {"/charts/vault-tenant:", "exit 0"},
		"vault https://": {"exit 2"},
		"argocd oci://":  {"no tenant chart", "exit 2"},
		"flux oci://":    {"available: argocd, vault", "exit 3"},
	} {
		expect(t, runCommand(t, extension.New, "", strings.Fields("push "+args+host+"/charts --allow-loopback-registry "+host)...), want...)
	}
}

func TestValues(t *testing.T) {
	t.Parallel()
	for args, want := range map[string][]string{
		"argocd":          {"scaffolding:", "exit 0"},
		"vault --tenant":  {"tokenTTL:", "exit 0"},
		"argocd --tenant": {"no tenant chart", "exit 2"},
	} {
		expect(t, runCommand(t, extension.New, "", strings.Fields("values "+args)...), want...)
	}
}

func TestInstall_PlansVault(t *testing.T) {
	c := newCluster(t)
	upstreamtest.InstallCRDs(t, c.config, "vault-config-operator")
	expect(t, c.zaeExtension("install argocd --dry-run"), "or pass --zae-tenancy", "exit 1")
	const install = "install vault --dry-run --zae-tenancy --reset-values --set tenantChart.registry=oci://example.org/charts"
	expect(t, c.zaeExtension(install), "vault.address is required", "exit 1")
	expect(t, c.zaeExtension(install+",vault.address=https://vault.example.org -o json"), `"planned"`, "exit 0")
}
