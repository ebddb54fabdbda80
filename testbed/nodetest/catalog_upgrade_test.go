package nodetest

import (
	"crypto/rand"
	"encoding/base64"
	"encoding/json"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"zaentrum.io/zae/testbed/images"
	"zaentrum.io/zae/testbed/internal/tier"
	"zaentrum.io/zae/testbed/stack"
)

// TestCatalog_UpgradeFromRelease upgrades the addons of 0.5.0 as its upgrade notes say. Both of Gitea's images have the
// same program, so its own migrations do not run.
func TestCatalog_UpgradeFromRelease(t *testing.T) {
	tier.Slow(t)
	h := newNode(t)
	h.extendTimeout(time.Hour)
	link := filepath.Join(t.TempDir(), "zae")
	h.must(os.Symlink(filepath.Join(os.Getenv("ZAE_RELEASES"), "zae-2146646c", "bin", "zae"), link))
	var err error
	h.Real, err = stack.OnNode(h.Node, stack.Options{Zae: link, Namespace: "released"})
	h.must(err)
	rclone, _, err := images.Rclone(h.ctx, os.Stderr)
	h.must(err)
	gitea, _, err := images.Gitea(h.ctx, os.Stderr)
	h.must(err)
	for name, image := range map[string]images.Image{"rclone/rclone:1.73.3": rclone, "gitea/gitea:1.25.5-rootless": gitea} {
		_, err := h.PushImage(h.ctx, name, image)
		h.must(err)
	}
	h.install("--set", "apps.domain="+h.Node.AppsDomain())

	apps := slices.DeleteFunc(slices.Clone(catalogApps), func(app catalogApp) bool { return app.name != "gitea" && app.name != "webdav" })
	text, logins := rand.Text(), map[string]string{}
	for _, app := range apps {
		h.run(0, "addon add "+app.name+" --yes --wait")
		app.save(app.signIn(h), text)
		logins[app.name] = "admin:" + h.createClientPassword(app.name)
	}
	wantText := func(app catalogApp, login string) {
		t.Helper()
		basic := "Basic " + base64.StdEncoding.EncodeToString([]byte(login))
		if status, body, err := h.send(http.MethodGet, h.AddonURL(app.name)+app.read, "", "Authorization", basic); !strings.Contains(body, text) {
			t.Errorf("reading %s with a password: %d %.200s %v", app.name, status, body, err)
		}
	}
	pods := h.list("pod", "app in (gitea,webdav)")

	h.must(os.Remove(link))
	h.must(os.Symlink(zae, link))
	h.install()
	t.Log(h.run(0, "addon outdated", "gitea 1.0.0", "webdav 1.0.0"))
	if after := h.list("pod", "app in (gitea,webdav)"); !slices.Equal(pods, after) {
		t.Errorf("upgrading zae changed the pods from %q to %q", pods, after)
	}
	upgrade := func(name string) {
		t.Helper()
		pin, err := images.ReadPin(name)
		h.must(err)
		h.upgradeOutdatedChart(name, pin.ChartVersion)
		if got := h.get("deploy/"+name, "..containers[*].image"); got != "docker.io/"+pin.Name() {
			t.Errorf("%s runs %s, want %s", name, got, pin.Name())
		}
	}
	for _, app := range apps {
		_, err := h.PushBuiltinImage(h.ctx, app.name)
		h.must(err)
		upgrade(app.name)
		wantText(app, logins[app.name])
		app.signIn(h).find(app.read, text)
	}

	t.Log("Apache replaces rclone's file, and takes over the shared password of a public addon")
	webdav, password := apps[1], filepath.Join(t.TempDir(), "password")
	text = rand.Text()
	webdav.save(webdav.signIn(h), text)
	const shared = `open: "$esame" \n`
	h.must(os.WriteFile(password, []byte(shared), 0o600))
	h.run(0, "addon rollback webdav --yes --wait")
	h.run(0, "addon upgrade webdav --access public --set-secret-file password="+password+" --yes --wait")
	wantText(webdav, "webdav:"+shared)
	upgrade("webdav")
	wantText(webdav, "webdav:"+shared)
}

func (h *harness) createClientPassword(addon string) string {
	h.Helper()
	status, answer, err := h.request(http.MethodPost, "/api/portal/passwords", `{"addon": "`+addon+`", "name": "laptop"}`)
	var created struct{ Password string }
	if json.Unmarshal([]byte(answer), &created) != nil || created.Password == "" {
		h.Fatalf("creating a password: %d %s %v", status, answer, err)
	}
	return created.Password
}
