package nodetest

import (
	"os"
	"strings"
	"testing"
	"time"

	"zaentrum.io/zae/testbed/images"
	"zaentrum.io/zae/testbed/internal/tier"
)

func TestOpenIDConnect_RealClients(t *testing.T) {
	tier.Slow(t)
	h := newNode(t)
	h.extendTimeout(20 * time.Minute)
	gitea, err := images.GiteaProgram(h.ctx, nil)
	h.must(err)
	miniflux, _, err := images.Miniflux(h.ctx, nil)
	h.must(err)
	image, err := images.WithPrograms(h.ctx, nil, gitea, "/usr/bin/git")
	h.must(err)
	image.Layers = append(image.Layers, miniflux.Layers...)
	_, err = h.PushImage(h.ctx, "clients:1", image)
	h.must(err)
	services, err := h.PushCloudNativePG(h.ctx)
	h.must(err)
	h.install(services...)
	h.run(0, "service create postgres/feeds --yes")
	h.run(0, "service create postgres/main --yes --wait")
	ingressIP := h.get("nodes", ".items[0].status.addresses[0].address")
	h.install("--set", "apps.domain="+h.Node.AppsDomain()+",apps.ingressIP="+ingressIP,
		"--set", "api.replicas=2,postgresql.passwordSecret.name=main-app,postgresql.url=postgres://app@main-rw:5432/app")

	for _, app := range []struct{ name, callback, flags string }{
		{"gitea", "/user/oauth2/zae/callback", "--role user --pass-through"},
		{"miniflux", "/oauth2/oidc/callback", "--bind database=postgres/feeds --public-path /js"},
		{"static", "/other", "--role zaentrum-admin --oidc-callback /callback.html"},
	} {
		ref, err := h.PushFS(h.ctx, app.name, os.DirFS("testdata/oidc"), "ADDON", app.name, "CALLBACK", app.callback, "IMAGE", h.Image("clients:1"))
		h.must(err)
		h.run(0, "addon add "+ref+" --yes --wait --details "+app.flags, "OIDC callbacks")
		if got := h.get("zaddon/"+app.name, `.status.conditions[?(@.type=="IssuerReachable")].reason`); got != "Reachable" {
			t.Errorf("the issuer of %s is %q", app.name, got)
		}
	}
	if hosts := h.exec("deploy/gitea", "cat /etc/hosts"); !strings.Contains(hosts, ingressIP+"\tgitea."+h.Node.AppsDomain()) {
		t.Errorf("Gitea has no alias for its issuer:\n%s", hosts)
	}
	h.browse("openid-connect.test.ts")
}
