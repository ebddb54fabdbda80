package nodetest

import (
	"cmp"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed"
	"zaentrum.io/zae/testbed/dex"
	"zaentrum.io/zae/testbed/internal/tier"
	"zaentrum.io/zae/testbed/stack"
)

// consoleTemplate is a shared addon that serves one page.
const consoleTemplate = `
apiVersion: apps/v1
kind: Deployment
metadata: {name: console}
spec:
  selector: {matchLabels: {app: console}}
  template:
    metadata: {labels: {app: console}}
    spec:
      securityContext: {runAsUser: 65532, fsGroup: 65532}
      volumes: [{name: data, emptyDir: {}}]
      containers:
        - name: web
          image: REGISTRY/busybox:1
          volumeMounts: [{name: data, mountPath: /data}]
          command: [sh, -ec]
          args:
            - |
              mkdir -p /data/.well-known
              echo '{"service": "console", "kind": "addon", "version": "1", "ui": {"console": true}}' > /data/.well-known/zaentrum-capability.json
              echo '<h1>Console</h1>' > /data/index.html
              exec httpd -f -p 8080 -h /data
---
apiVersion: v1
kind: Service
metadata: {name: console}
spec:
  selector: {app: console}
  ports: [{port: 80, targetPort: 8080}]
`

// browse runs a script in testdata with Chromium, and returns its output.
func (d *dexHarness) browse(script string, args ...string) (string, error) {
	chromium, err := exec.LookPath(cmp.Or(os.Getenv("CHROMIUM"), "chromium-headless-shell"))
	d.must(err)
	command := []string{"node", filepath.Join(testbed.Root(), "testbed/nodetest/testdata", script), filepath.Join(testbed.Root(), "web"), chromium}
	out, err := exec.CommandContext(d.ctx, d.Node.Enter, append(command, args...)...).CombinedOutput()
	return string(out), err
}

// script runs the CLI with a token, and without the stored session.
func (d *dexHarness) script(token string, exit int, args, want string) {
	d.Helper()
	r, err := d.Zae(d.ctx, stack.Call{Args: strings.Fields(args), Env: []string{"ZAE_TOKEN=" + token, "XDG_CONFIG_HOME=" + d.TempDir(), "KUBECONFIG=" + os.DevNull}})
	if err != nil || r.Exit != exit || !strings.Contains(r.Stdout+r.Stderr, want) {
		d.Errorf("want exit %d and %q: %v\n%s", exit, want, err, r)
	}
}

// TestAccounts uses the bundled provider from browsers, a script and the last CLI without sign-ins. It logs whether that
// is the real Dex.
func TestAccounts(t *testing.T) {
	tier.Slow(t)
	h, link := newNode(t), filepath.Join(t.TempDir(), "zae")
	use := func(program string) {
		h.must(os.RemoveAll(link))
		h.must(os.Symlink(program, link))
	}
	released := filepath.Join(os.Getenv("ZAE_RELEASES"), "zae-2146646c", "bin", "zae")
	use(filepath.Join(os.Getenv("ZAE_RELEASES"), "zae-ed07d9c7", "bin", "zae"))
	var err error
	h.Real, err = stack.OnNode(h.Node, stack.Options{Zae: link, Namespace: "accounts"})
	h.must(err)
	d := prepareDexNode(h, t.TempDir())
	d.installArgs += " --set apps.sessionLifetime=8h"
	provider := d.pushDex()
	admin := dex.Password(d.cli(0, d.installArgs).Stdout)
	d.awaitDex()
	d.loginAsAdmin(admin)
	guest := dex.Password(d.cli(0, "user add "+dexGuest+" --role zaentrum-admin").Stdout)
	d.cli(0, "user block guest")
	earlierToken := strings.TrimSpace(d.cli(0, "token create earlier").Stdout)

	t.Log("an upgrade keeps the sign-in, the token, the passwords and the block")
	use(zae)
	d.cli(0, d.installArgs)
	d.awaitDex()
	d.script(earlierToken, 0, "whoami", "admin (token earlier)")
	d.cli(0, "addon add webdav --yes --wait")
	files, err := d.PushFS(d.ctx, "files", os.DirFS(filepath.Join(testbed.Root(), "catalog/webdav")), "webdav", "files")
	d.must(err)
	d.cli(0, "addon add "+files+" --version "+d.get("zaddon/webdav", ".spec.chart.version")+" --oidc-callback /callback --yes --wait")
	d.must(d.PushBusybox(d.ctx))
	d.cli(0, "addon add "+d.pushChart("console", "", consoleTemplate)+" --mode shared --yes --wait")
	d.awaitAccess(d.tokenOf(dexGuest, guest), http.StatusForbidden, http.StatusForbidden)

	t.Log("the released CLI signs in, and a sign-out also ends its refresh token")
	use(released)
	d.loginAsAdmin(admin)
	d.expireLogin()
	d.cli(0, "user sign-out admin")
	d.expireLogin()
	d.cli(5, "user list")
	use(zae)
	d.loginAsAdmin(admin, "--device")
	d.cli(0, "user show admin", "zae CLI on Linux")

	out, err := d.browse("lasting-sign-in.mjs", t.TempDir(), d.URL, d.AddonURL("webdav")+"/", d.AddonURL("files")+"/", dexAdmin, admin, dexDev)
	if t.Log(out); err != nil {
		t.Error(err)
	}
	d.checkAPIToken()
	d.cli(0, "user reset-password guest --link", "/welcome#")
	d.expectWrongPassword(dexGuest, guest)
	if provider != stack.FakeDex { // its form has another path
		d.cli(0, "audit", "wrong password")
	}
	d.cli(0, "logout --all")
}

func (d *dexHarness) checkAPIToken() {
	token := strings.TrimSpace(d.cli(0, "token create ci --addon files").Stdout)
	d.script(token, 0, "whoami", "admin (token ci)")
	d.script(token, 0, "addon upgrade files --role family --yes --atomic", "")
	d.script(token, 5, "addon upgrade webdav --role family --yes", "may manage only files")
	if own, other := d.get("zaddon/files", ".status.route.roles[*]"), d.get("zaddon/webdav", ".spec.route.roles[*]"); own != "family" || other != "" {
		d.Errorf("the token's addon has the roles %q, and the other %q", own, other)
	}
	d.Log(d.cli(0, "token list", "ci admin admin files", "from-page"))
	d.cli(0, "token revoke ci")
	d.script(token, 5, "addon upgrade files --role readers --yes", "was revoked")
}
