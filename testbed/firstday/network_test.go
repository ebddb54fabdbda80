package firstday

import (
	"encoding/base64"
	"fmt"
	"net"
	"net/http/httputil"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"zaentrum.io/zae/testbed"
	"zaentrum.io/zae/testbed/internal/server"
	"zaentrum.io/zae/testbed/internal/tier"
	"zaentrum.io/zae/testbed/oidcprovider"
	"zaentrum.io/zae/testbed/registry"
)

// startNginx serves the directives with nginx's default limits, and returns its address. With TLS, it uses HTTP/2 and a
// certificate for loopback and outside.test that zae trusts.
func (h *harness) startNginx(useTLS bool, directives string) string {
	h.Helper()
	address, options := h.freeAddress(), ""
	if useTLS {
		pki, err := testbed.CreatePKI(filepath.Join(h.dir, "pki"), net.IPv4(127, 0, 0, 1), "outside.test")
		h.must(err)
		h.env = append(h.env, "SSL_CERT_FILE="+pki.CAFile())
		options = " ssl http2; ssl_certificate pki/apiserver.crt; ssl_certificate_key pki/apiserver.key"
	}
	config := h.write("nginx.conf", fmt.Sprintf(`daemon off; master_process off; pid nginx.pid; error_log stderr; events {}
http {
  access_log access.log;
  client_body_temp_path tmp; proxy_temp_path tmp; fastcgi_temp_path tmp; uwsgi_temp_path tmp; scgi_temp_path tmp;
  server { listen %s%s; %s }
}`, address, options, directives))
	h.start(address, h.program("nginx", "usr/sbin/nginx"), "-e", "stderr", "-p", h.dir, "-c", config)
	return address
}

// startDistribution starts a registry that requires the user author. If blobURL is set, it redirects blob downloads there.
func (h *harness) startDistribution(blobURL string) string {
	h.Helper()
	address := h.freeAddress()
	config := fmt.Sprintf(`version: 0.1
storage: {filesystem: {rootdirectory: %s/storage}}
http: {addr: %q, relativeurls: true}
auth: {htpasswd: {realm: charts, path: %s}}
`, h.dir, address, h.write("htpasswd", "author:$2a$10$2b2cU8CPhOTaGrs1HRQuAueS7JTT5ZHsHSzYiFPm1leZck7Mc8T4W\n")) // of "password"
	if blobURL != "" {
		config += fmt.Sprintf("middleware: {storage: [{name: redirect, options: {baseurl: %q}}]}\n", blobURL)
	}
	h.start(address, h.program("docker-registry", "usr/bin/docker-registry"), "serve", h.write("registry.yaml", config))
	return address
}

// helmLogin saves credentials where helm registry login does.
func (h *harness) helmLogin(hosts ...string) {
	var auths []string
	for _, host := range hosts {
		auths = append(auths, fmt.Sprintf(`%q: {"auth": %q}`, host, base64.StdEncoding.EncodeToString([]byte("author:password"))))
	}
	h.write(".config/helm/registry/config.json", `{"auths": {`+strings.Join(auths, ",")+`}}`)
}

// writeChart writes the chart tiny into the working directory.
func (h *harness) writeChart(version string) {
	h.write("tiny/Chart.yaml", "{apiVersion: v2, name: tiny, version: "+version+", annotations: {zaentrum.io/addon: 'true', zaentrum.io/primary: tiny}}")
	h.write("tiny/templates/service.yaml", "{apiVersion: v1, kind: Service, metadata: {name: tiny}, spec: {ports: [{port: 80}]}}")
}

func TestDistribution_PaginationRateLimitAndRedirect(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	h := newHarness(t)
	blobs := h.startNginx(false, `root storage; if ($http_authorization) { return 400; }`) // like a presigned URL
	origin := h.startDistribution("http://" + blobs)
	limits := &registry.Limits{Next: httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "http", Host: origin}), PageSize: 2, RetryAfter: 2 * time.Second}
	front, err := server.Listen("", limits)
	h.must(err)
	defer func() { h.must(front.Stop(0)) }()
	allow := " --allow-loopback-registry " + strings.Join([]string{origin, front.Addr(), blobs}, ",")

	h.helmLogin(origin)
	for _, version := range []string{"1.0.0", "1.1.0", "1.2.0", "1.3.0", "2.0.0"} {
		h.writeChart(version)
		h.run(0, "addon push tiny oci://"+origin+"/charts"+allow)
	}
	render := "addon render oci://" + front.Addr() + "/charts/tiny" + allow + " --version "
	h.run(1, render+"2.0.0", "helm registry login "+front.Addr())

	h.helmLogin(front.Addr())
	h.must(os.Truncate(filepath.Join(h.dir, "access.log"), 0))
	h.run(0, render+"2.0.0", "kind: Service")
	if log, _ := os.ReadFile(filepath.Join(h.dir, "access.log")); !strings.Contains(string(log), `/data HTTP/1.1" 200`) || strings.Contains(string(log), `" 400 `) {
		t.Errorf("want blob downloads without credentials, got:\n%s", log)
	}
	h.run(1, render+"3.0.0", "available: 2.0.0, 1.3.0")
	if got, want := limits.Stats(), (registry.LimitStats{Pages: 3, Throttled: 2}); got != want {
		t.Errorf("got %+v, want %+v", got, want)
	}
}

func TestNginx_GatewayErrors(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	h := newHarness(t)
	_, issuer := h.startProvider(oidcprovider.Options{})
	h.expect(h.serve("--issuer", issuer), 0)
	ingress := h.startNginx(true, fmt.Sprintf("location /api/portal { proxy_pass %[1]s; } location /portal/settings/addons { proxy_pass %[1]s; }"+
		" location /v2 { proxy_pass http://%s; } location / { return 404; }", h.url, h.startDistribution("")))
	h.url = "https://" + ingress
	h.run(0, "login")
	h.run(0, "addon list")
	h.run(0, "doctor", "skipped /portal no platform", "ok /portal/settings/addons")

	h.expect(h.runAs("many", "login"), 0, "could not be tested", "8 kB per header")
	h.run(4, "addon list", "the token is 1", "8 kB per header")

	h.run(0, "login")
	h.stopAPI()
	h.run(4, "addon list", "status 502: the API server behind the ingress is not responding")

	h.helmLogin(ingress)
	h.run(1, "install --export --issuer "+issuer+" --url "+h.url+" --push-image "+ingress+"/tools", "status 413", "client_max_body_size")
}

func TestTinyproxy_LocalPull(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	h := newHarness(t)
	h.writeChart("0.1.0")
	h.run(0, "addon package tiny")
	_, port, _ := net.SplitHostPort(h.startNginx(true, "root .;"))
	proxy := h.freeAddress()
	_, proxyPort, _ := net.SplitHostPort(proxy)
	config := h.write("tinyproxy.conf", fmt.Sprintf("Listen 127.0.0.1\nPort %s\nConnectPort %s\nBasicAuth user hunter2\nTimeout 60\n", proxyPort, port))
	// Only the proxy can resolve the chart's host.
	h.start(proxy, "bwrap", "--die-with-parent", "--dev-bind", "/", "/", "--ro-bind", h.write("hosts", "127.0.0.1 outside.test\n"), "/etc/hosts",
		h.program("tinyproxy-bin", "usr/bin/tinyproxy"), "-d", "-c", config)

	render := "addon render https://outside.test:" + port + "/tiny-0.1.0.tgz"
	h.env = append(h.env, "HTTPS_PROXY=http://"+proxy)
	h.run(1, render, "the proxy returned status 407", "password in HTTPS_PROXY")
	h.env = append(h.env, "HTTPS_PROXY=http://user:hunter2@"+proxy)
	h.run(0, render, "kind: Service")
	h.run(1, "addon render https://outside.test:1/tiny-0.1.0.tgz", "the proxy returned status 403", "NO_PROXY")
}
