package portal_test

import (
	"cmp"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"k8s.io/client-go/tools/clientcmd"

	"zaentrum.io/zae/internal/apitype"
	"zaentrum.io/zae/internal/dex"
	"zaentrum.io/zae/internal/portal"
	"zaentrum.io/zae/internal/test/tier"
)

// startRealDex runs Dex with the chart's configuration and pages, and returns its URL.
func (h *hostFixture) startRealDex(program string) string {
	dir := h.t.TempDir()
	kubeconfig, err := clientcmd.Load(server.env.KubeConfig)
	h.must(err)
	kubeconfig.Contexts[kubeconfig.CurrentContext].Namespace = h.namespace
	h.must(clientcmd.WriteToFile(*kubeconfig, filepath.Join(dir, "kubeconfig")))
	port := httptest.NewServer(nil)
	port.Close()
	local := strings.NewReplacer("inCluster: true", "kubeConfigFile: kubeconfig", "/etc/zae/dex", dir,
		":5556", port.Listener.Addr().String(), ":5558", "127.0.0.1:0")
	h.must(os.Mkdir(filepath.Join(dir, "templates"), 0o700))
	for name, content := range h.installDex() {
		if filepath.Ext(name) == ".html" {
			name = "templates/" + name
		}
		h.must(os.WriteFile(filepath.Join(dir, name), []byte(local.Replace(content)), 0o600))
	}
	command := exec.CommandContext(h.t.Context(), program, "serve", "config.yaml")
	command.Dir = dir
	command.Stderr = h.t.Output()
	h.must(command.Start())
	h.t.Cleanup(func() { _ = command.Wait() })
	return port.URL
}

// Chromium uses the built settings page and the real Dex, whose storage is the test's cluster.
func TestDex_RealPages(t *testing.T) {
	tier.Slow(t)
	program, err := exec.LookPath(filepath.Join(os.Getenv("ZAE_TEST_PROGRAMS"), "dex"))
	if err != nil {
		t.Skip("needs dex in ZAE_TEST_PROGRAMS")
	}
	h := newHostFixtureOn(t, newFixture)
	chromium, err := exec.LookPath(cmp.Or(os.Getenv("CHROMIUM"), "chromium-headless-shell"))
	h.must(err)
	web, err := filepath.Abs("../../web")
	h.must(err)
	address := h.startRealDex(program)
	storage := dex.Storage{Client: h.cluster, Namespace: h.namespace, Fault: func(err error) error { return err }}
	password, err := storage.AddFirstAdmin(t.Context(), "admin@example.org", "zaentrum-admin", time.Now())
	h.must(err)
	h = h.replaced(func(o *portal.Options) {
		h.withDex(o)
		o.Dex = address
		o.Now = time.Now
		o.Page = os.DirFS(filepath.Join(web, "dist"))
		o.Auth.ClaimsFrom = apitype.ClaimsFromIDToken
		o.Auth.Scopes = []string{"profile", "email", "groups", "offline_access"}
		o.Auth.ViewerRole = "zaentrum-addon-viewer"
	})
	h.eventually("Dex", func() error { return h.visit("wiki", "GET", "/keys").wantStatus(http.StatusOK) })
	backend, err := url.Parse(h.url)
	h.must(err)
	ingress := httptest.NewTLSServer(httputil.NewSingleHostReverseProxy(backend))
	defer ingress.Close()
	browser := exec.CommandContext(t.Context(), "node", "testdata/dex-pages.mjs", web, chromium, ingress.Listener.Addr().String(), dexIssuer, password)
	if output, err := browser.CombinedOutput(); err != nil {
		t.Errorf("%v\n%s", err, output)
	}
}
