package nodetest

import (
	"bufio"
	"net/http/httputil"
	"net/url"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/internal/server"
	"zaentrum.io/zae/testbed/oidcprovider"
	"zaentrum.io/zae/testbed/stack"
)

// useOIDCProvider replaces the node's own OpenID provider with oidc-provider.
func (h *harness) useOIDCProvider(o oidcprovider.Options) *oidcprovider.Provider {
	h.Helper()
	o.Issuer, o.PortalURL = h.Node.Identity.Issuer(), h.URL
	p, err := oidcprovider.Start(h.ctx, o)
	h.must(err)
	h.Cleanup(p.Stop)
	h.must(h.Node.Identity.Stop(0))
	front, err := server.Listen(h.Node.Identity.Addr(), httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "http", Host: p.Addr}))
	h.must(err)
	h.Cleanup(func() { h.must(front.Stop(0)) })
	return p
}

// withSession runs the CLI with the stored session instead of ZAE_TOKEN, and requires it to succeed.
func (h *harness) withSession(args string) string {
	h.Helper()
	r, err := h.Zae(h.ctx, stack.Call{Args: strings.Fields(args), Env: []string{"ZAE_TOKEN="}})
	h.must(err)
	if r.Exit != 0 {
		h.Fatal(r)
	}
	return r.Stdout
}

var verificationURL = regexp.MustCompile(`or open (\S+)`)

func (h *harness) loginWithDevice(user string) string {
	h.Helper()
	cmd := exec.CommandContext(h.ctx, h.Binary(), "login", "--url", h.URL)
	cmd.Env = append(h.Env(), "ZAE_TOKEN=")
	pipe, err := cmd.StderrPipe()
	h.must(err)
	h.must(cmd.Start())
	var output strings.Builder
	for lines := bufio.NewScanner(pipe); lines.Scan(); {
		output.WriteString(lines.Text() + "\n")
		if match := verificationURL.FindStringSubmatch(lines.Text()); match != nil {
			h.must(oidcprovider.SignIn(h.ctx, h.Node.Transport, match[1], user))
		}
	}
	if err := cmd.Wait(); err != nil {
		h.Fatalf("zae login: %v\n%s", err, &output)
	}
	return output.String()
}

// TestFirstDay follows deploy/README.md with Traefik and oidc-provider.
func TestFirstDay(t *testing.T) {
	h := newNode(t)
	provider := h.useOIDCProvider(oidcprovider.Options{TokenSeconds: 45})
	install := slices.Concat(h.InstallArgs(), smallInstallation, []string{
		"--set", "ingress.tlsSecret=media-tls,signIn.scopes={profile,offline_access},apps.domain=" + h.Node.AppsDomain(),
	})

	t.Log("a class and a Secret that do not exist")
	wrong := strings.Join(install, " ") + " --set ingress.className=nginx"
	h.run(1, wrong, "zae is running, but", "set ingress.className to one of: traefik", "media-tls does not exist")

	t.Log("after following the hints")
	h.kubectl("create", "secret", "tls", "media-tls", "--cert", h.Node.Dir+"/pki/apiserver.crt", "--key", h.Node.Dir+"/pki/apiserver.key")
	h.run(0, strings.Join(install, " ")+" --set ingress.className=traefik",
		"ok IngressClass traefik", "ok certificate for", "ok wildcard host", h.URL+" is reachable", h.URL+"/portal/settings/addons")
	if output := h.loginWithDevice("admin"); !strings.Contains(output, "as admin (name);") || strings.Contains(output, "warning") {
		t.Errorf("zae login:\n%s", output)
	}
	h.withSession("doctor")
	h.withSession("check")
	h.withSession("addon add " + h.pushChart("notes", "pods: {notes: {}}", workloadsTemplate) + " --version 1.0.0 --yes --wait")
	h.eventually("the session is refreshed", func() bool {
		h.withSession("addon list")
		return strings.Contains(provider.Log(), "grant=refresh_token client=zae\n")
	})
	if log := h.withSession("audit"); !strings.Contains(log, "admin (name)") {
		t.Errorf("the audit log lacks the user's name:\n%s", log)
	}

	text, err := oidcprovider.VisitPage(h.ctx, oidcprovider.Visit{PortalURL: h.URL, User: "admin", ApplicationURL: h.AddonURL("notes"), Enter: h.Node.Enter})
	h.must(err)
	if pod := h.get("pod", `.items[?(@.metadata.labels.app=="notes")].metadata.name`); pod == "" || !strings.HasSuffix(strings.TrimSpace(text), pod) {
		t.Errorf("want the addon's page from pod %q, got:\n%s", pod, text)
	}
	if !strings.Contains(text, "grant refresh_token: 200") || !strings.Contains(text, "admin (name)") {
		t.Errorf("the settings page:\n%s", text)
	}
}
