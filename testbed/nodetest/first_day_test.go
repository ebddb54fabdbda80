package nodetest

import (
	"bufio"
	"errors"
	"fmt"
	"net/http"
	"net/http/httputil"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed"
	"zaentrum.io/zae/testbed/internal/server"
	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/oidcprovider"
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

var (
	shellBlock      = regexp.MustCompile("(?s)```sh\n(.*?)```")
	verificationURL = regexp.MustCompile(`or open (\S+)`)
)

// tutorial is a user's shell in the node's network, with the files that a page of the manual assumes.
type tutorial struct {
	*harness
	page, text, dir string
	confirm         func(verificationURL string) error // signs in with a device code
}

// newTutorial reads a page, and replaces its example names: edits are pairs of old and new strings.
func newTutorial(h *harness, path string, edits ...string) *tutorial {
	h.Helper()
	page, err := os.ReadFile(filepath.Join(testbed.Root(), path))
	h.must(err)
	names := strings.NewReplacer(append(edits, "registry.example.org", h.Registry)...)
	u := &tutorial{harness: h, page: path, text: names.Replace(string(page)), dir: h.TempDir()}
	links := map[string]string{"zae": zae, "examples": filepath.Join(testbed.Root(), "examples")}
	if h.Node != nil {
		links["tls.crt"], links["tls.key"] = h.Node.Dir+"/pki/apiserver.crt", h.Node.Dir+"/pki/apiserver.key"
	}
	for name, target := range links {
		h.must(os.Symlink(target, filepath.Join(u.dir, name)))
	}
	return u
}

// follow runs the shell blocks of a section, and checks that their output contains each of want.
func (u *tutorial) follow(heading string, want ...string) string {
	u.Helper()
	var script string
	for _, block := range shellBlock.FindAllStringSubmatch(u.takeSection(heading), -1) {
		script += block[1]
	}
	if script == "" {
		u.Fatalf("the section %q has no commands", heading)
	}
	return u.shell(script, want...)
}

// takeSection removes a section from the text that is left to follow, and returns it.
func (u *tutorial) takeSection(heading string) string {
	_, section, _ := strings.Cut(u.text, "\n## "+heading+"\n")
	section, _, _ = strings.Cut(section, "\n## ")
	u.text = strings.Replace(u.text, section, "", 1)
	return section
}

func (u *tutorial) bash(script string) *exec.Cmd {
	cmd := exec.CommandContext(u.ctx, u.Enter, "bash", "-ec", fmt.Sprintf("exec 2>&1; cd %q; PATH=$PWD:$PATH\n%s", u.dir, script))
	cmd.Env = append(u.Env(), "ZAE_URL=", "KUBECONFIG="+u.Bed.Kubeconfig, "SSL_CERT_FILE="+u.caFile())
	return cmd
}

// shell runs a script that must succeed. If it prints a device code, the user admin confirms it.
func (u *tutorial) shell(script string, want ...string) string {
	u.Helper()
	cmd := u.bash(script)
	pipe, err := cmd.StdoutPipe()
	u.must(err)
	u.must(cmd.Start())
	var output string
	for lines := bufio.NewScanner(pipe); lines.Scan(); {
		output += lines.Text() + "\n"
		if match := verificationURL.FindStringSubmatch(lines.Text()); match != nil {
			u.must(u.confirm(match[1]))
		}
	}
	u.Logf("%s\n%s", script, output)
	u.must(cmd.Wait())
	u.wantOutput(output, want)
	return output
}

func (u *tutorial) wantOutput(output string, want []string) {
	u.Helper()
	for _, part := range want {
		if !strings.Contains(strings.Join(strings.Fields(output), " "), part) {
			u.Errorf("the output lacks %q", part)
		}
	}
}

// tutorialValues pushes the images that the node cannot pull from their publishers, and returns the values for its provider,
// CA and size.
func (h *harness) tutorialValues() string {
	h.Helper()
	_, err := h.PushBuiltinImage(h.ctx, "miniflux")
	h.must(err)
	services, err := h.PushCloudNativePG(h.ctx)
	h.must(err)
	catalog, err := os.ReadFile(strings.TrimPrefix(services[len(services)-1], "services.catalog="))
	h.must(err)
	ca, err := os.ReadFile(h.Node.CAFile)
	h.must(err)
	return fmt.Sprintf("{issuer: %q, signIn: {scopes: [profile, offline_access]}, privateCA: %q, operator: {replicas: 1}, services: {replicas: 1, catalog: %q}}",
		h.Node.Identity.Issuer(), ca, catalog)
}

// TestFirstDay installs zae with the admin's own provider and certificate, as in the operating guide.
// It uses Traefik, oidc-provider, CloudNativePG and Miniflux.
func TestFirstDay(t *testing.T) {
	h := newNode(t)
	provider := h.useOIDCProvider(oidcprovider.Options{TokenSeconds: 45})
	u := newTutorial(h, "docs/operate/install.md", "https://zae.example.org", h.URL, "apps.example.org", h.Node.AppsDomain())
	u.confirm = func(address string) error { return oidcprovider.SignIn(h.ctx, h.Node.Transport, address, "admin") }
	h.must(os.WriteFile(filepath.Join(u.dir, "provider.yaml"), []byte(h.tutorialValues()), 0o600))
	address := h.AddonURL("miniflux")

	u.follow("Bring your own provider and certificate", h.URL+" is reachable", h.URL+"/portal/settings/addons")
	u.shell("zae install --dry-run --details", "ok IngressClass traefik", "ok certificate for", "ok wildcard host")
	if output := u.shell("zae login --url "+h.URL+"; zae doctor; zae check", "as admin (name);"); hasWarning(output) {
		t.Error("signing in printed a warning")
	}
	u.shell("zae addon add miniflux --create-services --set admin.username=admin --yes --wait; zae addon status miniflux; zae service list", "open it at "+address)
	wait.For(h, "the session is refreshed", func() error {
		u.shell("zae audit; sleep 2", "admin (name)")
		return wait.Contains(provider.Log(), "grant=refresh_token client=zae\n")
	})
	text, err := oidcprovider.VisitPage(h.ctx, oidcprovider.Visit{PortalURL: h.URL, User: "admin", ApplicationURL: address, Enter: h.Node.Enter})
	h.must(err)
	for _, part := range []string{"grant refresh_token: 200", "admin (name)", "There are no unread entries"} {
		if !strings.Contains(text, part) {
			t.Errorf("the browser did not show %q:\n%s", part, text)
		}
	}
	if got := h.psql("miniflux", "select username from users where last_login_at is not null"); got != "admin" {
		t.Errorf("the users who signed in to Miniflux are %q, want admin", got)
	}
	u.shell("zae install --unset apps.domain --dry-run", "miniflux: "+address+" -> none")
	u.shell("zae addon remove miniflux --yes; zae service delete postgres/miniflux --yes --wait")
	wait.For(h, "the addon and its database are deleted", func() error {
		return errors.Join(wait.Len(h.list("pvc", "cnpg.io/cluster"), 0), wait.Equal(h.get("deploy/miniflux", ".metadata.uid"), ""))
	})

	t.Log("a class and a Secret that do not exist")
	h.kubectl("delete", "ingress", "--all")
	wait.For(h, "the route is deleted", func() error {
		status, _, _ := h.send(http.MethodGet, h.URL+"/api/portal/cli/discovery", "")
		return wait.Equal(status, http.StatusNotFound)
	})
	u.shell("zae install --yes --set ingress.className=nginx,ingress.tlsSecret=typo || echo exit $?",
		"zae is running, but", "set ingress.className to one of: traefik", "typo does not exist", "exit 1")
	u.shell("zae install --yes --set ingress.className=traefik,ingress.tlsSecret=zae-tls", h.URL+" is reachable")
}
