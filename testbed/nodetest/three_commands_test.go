package nodetest

import (
	"context"
	"net"
	"net/http"
	"os"
	"os/exec"
	"strings"
	"testing"
	"time"

	"zaentrum.io/zae/testbed/dex"
	"zaentrum.io/zae/testbed/images"
	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/node"
	"zaentrum.io/zae/testbed/oidcprovider"
)

// TestThreeCommands runs docs/start/tutorial.md with Traefik, Pebble, cert-manager's controllers, Miniflux and Chromium. It
// logs whether the provider is the real Dex.
func TestThreeCommands(t *testing.T) {
	h, values := newTutorialNode(t)
	original := h.inventory()
	h.followTutorial(values)

	t.Log("an addon that does not call its own address is served as soon as --wait ends")
	const host = "webdav." + appsDomain
	h.run(0, "addon add webdav --yes --wait")
	first := h.servedCertificate(host)
	if first == nil {
		t.Fatal("WebDAV has no valid certificate")
	}

	t.Log("cert-manager renews a certificate that is due")
	h.kubectl("annotate", "ingress/zae-apps."+host, "cert-manager.io/renew-before=2159h59m") // of 90 days
	h.awaitCertificate(host, first)

	t.Log("the complete removal, with applications, a database and backup tasks")
	h.run(0, "addon add miniflux --create-services --yes --wait")
	h.followRemoval(original)
}

// newTutorialNode starts a node for the tutorial, and returns the values that zae needs there.
func newTutorialNode(t *testing.T) (h *harness, values string) {
	t.Helper()
	h = newNodeWith(t, node.Options{ACME: true})
	h.extendTimeout(time.Hour)
	values, provider, err := h.PushTutorial(h.ctx)
	h.must(err)
	t.Log("counterpart:", provider)
	return h, values
}

// followTutorial runs every command of the tutorial on an empty cluster. The CLI is then signed in as admin.
func (h *harness) followTutorial(values string) {
	h.must(h.UseDomain(node.Domain))
	ntfyURL := h.serveOnNode(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {}))
	u := newTutorial(h, "docs/start/tutorial.md", tutorialNames(values, h.serveS3(), ntfyURL)...)
	const host, uploadWarning = "miniflux." + appsDomain, "Traefik cuts off uploads"

	installed := u.follow("Install zae", "terms: data:", "become public", portalHost+" is reachable", uploadWarning, "backups and notifications are off")
	if !existing { // other clusters can have more warnings
		h.wantRows("the first installation", installed, 36)
	}
	u.shell("zae install --dry-run --details", "kind: HelmChartConfig")
	h.passwords = map[string]string{"admin": dex.Password(installed)}
	u.confirm = h.confirmAs("admin")
	u.follow("Sign in", "signed in to https://"+portalHost+" as admin")
	u.followSession("Add the application", "the address appears in public logs", "open it at https://"+host, "backups are off")
	if h.servedCertificate(host) == nil { // Chromium does not verify it
		h.Fatal("Miniflux has no valid certificate")
	}
	h.wantNoRestart("miniflux")
	h.openMiniflux("admin")

	u.follow("Allow long uploads")
	wait.For(h, "HTTP redirects to HTTPS", func() error {
		status, _, _ := h.send(http.MethodGet, "http://"+portalHost+"/api/portal/cli/discovery", "")
		return wait.Equal(status, http.StatusOK)
	})
	h.kubectl("-n", "kube-system", "rollout", "status", "deploy/traefik")
	h.passwords["dev"] = dex.Password(u.follow("Add a user"))
	h.openMiniflux("dev")
	if got, want := h.psql("miniflux", "select username, is_admin from users order by 1"), "admin|t\ndev|f"; got != want {
		h.Errorf("Miniflux has the users %q, want %q", got, want)
	}
	u.follow("Turn on backups", "take a first backup")
	if strings.Contains(u.shell("zae install --dry-run --details"), uploadWarning) {
		h.Error("zae install still warns about Traefik")
	}
	u.follow("Turn on notifications", "delivered: ntfy")
	if checked := u.follow("Check the installation", "certificate Issued: valid until"); strings.Contains(checked, "not-examined") {
		h.Errorf("the API server cannot examine everything:\n%s", checked)
	}

	u.follow("Remove the application")
	wait.For(h, "Miniflux's host is removed", func() error {
		return wait.That(h.servedCertificate(host) == nil, "it still serves a certificate")
	})
	if block := shellBlock.FindString(u.text); block != "" {
		h.Errorf("this part of the tutorial did not run:\n%s", block)
	}
	if command := sessionCommand.FindString(u.text); command != "" {
		h.Errorf("this command of the tutorial did not run: %s", command)
	}
}

func (h *harness) confirmAs(user string) func(string) error {
	return func(address string) error {
		return dex.SignIn(h.ctx, h.HTTP, address, user+"@"+node.Domain, h.passwords[user])
	}
}

func (h *harness) openMiniflux(user string) {
	h.Helper()
	text, err := oidcprovider.VisitPage(h.ctx, oidcprovider.Visit{
		ApplicationURL: h.AddonURL("miniflux"), User: user + "@" + node.Domain, Password: h.passwords[user], Enter: h.Enter,
	})
	h.must(err)
	if !strings.Contains(text, "There are no unread entries") {
		h.Errorf("Miniflux shows %s:\n%s", user, text)
	}
}

func (h *harness) wantNoRestart(app string) {
	h.Helper()
	if restarts := h.kubectl("get", "pod", "-l", "app="+app, "-o", "jsonpath={..restartCount}"); restarts != "0" {
		h.Errorf("%s restarted %s times:\n%s", app, restarts, h.kubectl("logs", "--previous", "deploy/"+app))
	}
}

// serveS3 runs an empty S3 server at the address of the cluster's node, which must be this machine, and returns its URL.
func (h *harness) serveS3() string {
	h.Helper()
	rclone, err := images.RcloneProgram(h.ctx, os.Stderr)
	h.must(err)
	address := net.JoinHostPort(h.get("nodes", ".items[0].status.addresses[0].address"), "9000")
	ctx, stop := context.WithCancel(h.ctx)
	cmd := exec.CommandContext(ctx, h.Enter, rclone, "serve", "s3", h.TempDir(), "--config=", "--quiet", "--etag-hash=",
		"--addr", address, "--auth-key", s3AccessKey+","+s3SecretKey)
	h.Cleanup(func() {
		stop()
		_ = cmd.Wait() // it was killed
	})
	h.must(cmd.Start())
	return "http://" + address
}
