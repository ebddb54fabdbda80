package nodetest

import (
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/dex"
	"zaentrum.io/zae/testbed/node"
	"zaentrum.io/zae/testbed/oidcprovider"
)

// TestThreeCommands runs docs/start/tutorial.md with Traefik, Pebble, cert-manager's controllers, Gitea and Chromium. It logs
// whether the provider is the real Dex.
func TestThreeCommands(t *testing.T) {
	h := newNodeWith(t, node.Options{ACME: true})
	values, provider, err := h.PushTutorial(h.ctx)
	h.must(err)
	t.Log(provider)
	u := newTutorial(h, "docs/start/tutorial.md", "example.org", node.Domain, "zae install ", "zae install -f "+values+" ")
	const gitea = "gitea." + appsDomain
	openGitea := func(name, password string, admin bool) {
		t.Helper()
		text, err := oidcprovider.VisitPage(h.ctx, oidcprovider.Visit{
			ApplicationURL: "https://" + gitea, User: name + "@" + node.Domain, Password: password, Enter: h.Node.Enter,
		})
		h.must(err)
		text = strings.Join(strings.Fields(text), " ")
		if !strings.Contains(text, "Signed in as "+name) || strings.Contains(text, "Site Administration") != admin {
			t.Errorf("Gitea shows %s:\n%s", name, text)
		}
	}

	password := dex.Password(u.follow("Install zae", node.ACMEServer, "terms: data:", "become public", portalHost+" is reachable"))
	u.confirm = func(address string) error { return dex.SignIn(h.ctx, h.HTTP, address, "admin@"+node.Domain, password) }
	u.follow("Sign in", "signed in to https://"+portalHost+" as admin")
	u.follow("Add the application", gitea+" gets a certificate", "open it at https://"+gitea)
	first := h.servedCertificate(gitea) // Chromium does not verify it
	if first == nil {
		t.Fatal("Gitea has no valid certificate")
	}
	// Chromium cancels its requests when a pod's network interface is removed.
	h.eventually("the solver has stopped", func() bool { return len(h.list("pod", "acme.cert-manager.io/http01-solver")) == 0 })
	openGitea("admin", password, true)
	openGitea("dev", dex.Password(u.follow("Add a user")), false)
	u.follow("Check the installation", "certificate Issued: valid until")

	t.Log("an addon that does not call its own address is served as soon as --wait ends")
	u.shell("zae addon add webdav --yes --wait")
	if h.servedCertificate("webdav."+appsDomain) == nil {
		t.Error("WebDAV has no valid certificate")
	}

	t.Log("cert-manager renews a certificate that is due")
	h.kubectl("annotate", "ingress/zae-apps."+gitea, "cert-manager.io/renew-before=2159h59m") // of 90 days
	h.awaitCertificate(gitea, first)

	u.follow("Remove the application")
	h.eventually("Gitea's host is removed", func() bool { return h.servedCertificate(gitea) == nil })
	if block := shellBlock.FindString(u.text); block != "" {
		t.Errorf("this part of the tutorial did not run:\n%s", block)
	}
}
