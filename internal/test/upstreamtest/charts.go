package upstreamtest

import (
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"

	"zaentrum.io/zae/internal/test/charttest"
	"zaentrum.io/zae/internal/test/tier"
)

// ChartDir returns the directory of the stand-in chart for a catalog ID.
func ChartDir(tb testing.TB, id string) string {
	tb.Helper()
	dir, err := os.Getwd()
	check(tb, err)
	for ; dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		path := filepath.Join(dir, "examples", "capabilities", id)
		if _, err := os.Stat(path); err == nil {
			return path
		}
	}
	tb.Fatalf("examples/capabilities/%s not found", id)
	return ""
}

// StandIns serves the stand-in charts until the test ends. It returns a catalog file that refers to them, and the
// loopback registry that the fetcher must allow. The charts do not replace CRDs from InstallCRDs.
func StandIns(tb testing.TB) (catalogFile, registryHost string) {
	tb.Helper()
	root, registry := ChartDir(tb, "."), charttest.Serve(tb)
	charts, err := filepath.Glob(filepath.Join(root, "*", "Chart.yaml"))
	check(tb, err)
	for _, file := range charts {
		registry.Push(filepath.Dir(file))
	}
	catalog, err := os.ReadFile(filepath.Join(root, "catalog.yaml"))
	check(tb, err)
	catalogFile = filepath.Join(tb.TempDir(), "catalog.yaml")
	check(tb, os.WriteFile(catalogFile, bytes.ReplaceAll(catalog, []byte("REGISTRY"), []byte(registry.Host)), 0o600))
	return catalogFile, registry.Host
}

// NeedHelm skips the test in the fast tier, with -short, or unless ZAE_HELM is set.
func NeedHelm(tb testing.TB) {
	tb.Helper()
	const what = "the helm command in ZAE_HELM"
	tier.Slow(tb)
	tier.Integration(tb, what)
	if os.Getenv("ZAE_HELM") == "" {
		tier.Missing(tb, what)
	}
}

// Helm runs $ZAE_HELM against a test cluster and returns its standard output. It calls [NeedHelm].
func Helm(tb testing.TB, config *rest.Config, args ...string) string {
	tb.Helper()
	return run(tb, config, os.Getenv("ZAE_HELM"), args...)
}

// Shell is like [Helm] for a command line, which can call helm and kubectl.
func Shell(tb testing.TB, config *rest.Config, line string) string {
	tb.Helper()
	return run(tb, config, "/bin/sh", "-c", line)
}

func run(tb testing.TB, config *rest.Config, program string, args ...string) string {
	tb.Helper()
	NeedHelm(tb)
	home := tb.TempDir()
	kubeconfig := filepath.Join(home, "kubeconfig")
	check(tb, clientcmd.WriteToFile(clientcmdapi.Config{
		CurrentContext: "test",
		Contexts:       map[string]*clientcmdapi.Context{"test": {Cluster: "test", AuthInfo: "test"}},
		Clusters: map[string]*clientcmdapi.Cluster{"test": {
			Server: config.Host, CertificateAuthority: config.CAFile, CertificateAuthorityData: config.CAData,
		}},
		AuthInfos: map[string]*clientcmdapi.AuthInfo{"test": {
			ClientCertificate: config.CertFile, ClientCertificateData: config.CertData,
			ClientKey: config.KeyFile, ClientKeyData: config.KeyData, Token: config.BearerToken,
		}},
	}, kubeconfig))
	var stderr bytes.Buffer
	cmd := exec.CommandContext(tb.Context(), program, args...)
	path := filepath.Dir(os.Getenv("ZAE_HELM")) + ":" + os.Getenv("KUBEBUILDER_ASSETS")
	cmd.Env, cmd.Stderr = []string{"HOME=" + home, "KUBECONFIG=" + kubeconfig, "PATH=" + path}, &stderr
	out, err := cmd.Output()
	if err != nil {
		tb.Fatalf("%s %v: %v\n%s", program, args, err, &stderr)
	}
	return string(out)
}
