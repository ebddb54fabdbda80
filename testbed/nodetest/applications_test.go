package nodetest

import (
	"cmp"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed"
	"zaentrum.io/zae/testbed/images"
	"zaentrum.io/zae/testbed/internal/wait"
)

// feedServer serves one feed at http://feed.NAMESPACE.svc/feed.xml.
const feedServer = `apiVersion: v1
kind: ConfigMap
metadata: {name: feed}
data:
  feed.xml: |
    <?xml version="1.0"?>
    <rss version="2.0"><channel><title>Harbor news</title><link>http://feed.invalid/</link>
    <item><title>The ferry is back</title><link>http://feed.invalid/ferry</link><description>It leaves at seven.</description></item>
    </channel></rss>
---
apiVersion: v1
kind: Pod
metadata: {name: feed, labels: {app: feed}}
spec:
  volumes: [{name: feed, configMap: {name: feed}}]
  containers:
    - {name: httpd, image: REGISTRY/busybox:1, command: [httpd, -f, -p, "8080", -h, /feed], volumeMounts: [{name: feed, mountPath: /feed}]}
---
apiVersion: v1
kind: Service
metadata: {name: feed}
spec: {selector: {app: feed}, ports: [{port: 80, targetPort: 8080}]}
`

func TestMiniflux_InBrowser(t *testing.T) {
	h := newNode(t)
	services, err := h.PushCloudNativePG(h.ctx)
	h.must(err)
	apps, err := h.PushApplications(h.ctx)
	h.must(err)
	// The next release has the same program under another tag, so the upgrade replaces the pod.
	pin, err := images.ReadPin("miniflux")
	h.must(err)
	image, _, err := images.Miniflux(h.ctx, nil)
	h.must(err)
	_, err = h.PushImage(h.ctx, pin.Name()+"-next", image)
	h.must(err)
	for version, tag := range map[string]string{"9.0.0": pin.Tag, "9.0.1": pin.Tag + "-next"} {
		_, err = h.PushApplication(h.ctx, "miniflux", "version: "+pin.ChartVersion, "version: "+version, pin.Tag, tag)
		h.must(err)
	}
	h.install(slices.Concat(services, apps)...)
	h.apply(feedServer)
	h.kubectl("label", "namespace", h.Namespace, "pod-security.kubernetes.io/enforce=restricted")

	h.browse("miniflux.test.ts")

	if got := h.get("deploy/miniflux", ".spec.template.spec.containers[0].image"); !strings.HasSuffix(got, "-next") {
		t.Errorf("the image after the upgrade is %s", got)
	}
	got := h.psql("miniflux", "select username, title, status from entries join users on users.id = user_id")
	if want := "viewer|The ferry is back|read"; got != want {
		t.Errorf("the addon's database has %q, want %q", got, want)
	}
}

// caFile returns the certificates that the cluster's clients trust, or "" for the system's.
func (h *harness) caFile() string {
	if h.Node == nil {
		return os.Getenv("SSL_CERT_FILE")
	}
	return h.Node.CAFile
}

// browse runs a test file from web/e2e in the node's network.
func (h *harness) browse(file string, env ...string) {
	h.Helper()
	chromium, err := exec.LookPath(cmp.Or(os.Getenv("CHROMIUM"), "chromium-headless-shell"))
	h.must(err)
	// Chromium does not know the node's CA, and Playwright's option to ignore that does not apply to service workers.
	wrapper := filepath.Join(h.TempDir(), "chromium")
	h.must(os.WriteFile(wrapper, fmt.Appendf(nil, "#!/bin/sh\nexec %q --ignore-certificate-errors \"$@\"\n", chromium), 0o700))
	// This mirrors Testbed in web/e2e/testbed.ts. There is no control server.
	config, err := json.Marshal(map[string]string{"url": h.Page(), "chromium": wrapper, "canary": cmp.Or(h.Token, resticPassword), "screenshots": ""})
	h.must(err)
	cmd := exec.CommandContext(h.ctx, h.Enter, "node", "node_modules/vitest/vitest.mjs", "run", "--config", "e2e/vitest.config.ts",
		"--reporter=verbose", "e2e/"+file)
	cmd.Dir = filepath.Join(testbed.Root(), "web")
	cmd.Env = append(slices.Concat(os.Environ(), env), "ZAE_E2E="+string(config), "NODE_EXTRA_CA_CERTS="+h.caFile(), "NO_COLOR=1", "CI=1")
	cmd.Stdout, cmd.Stderr = h.Output(), h.Output()
	h.must(cmd.Run())
}

func TestMiniflux_FromCLI(t *testing.T) {
	needNode(t)
	h := newHarness(t)
	h.own("zaddon/miniflux", "postgresclusters.services.zaentrum.io/miniflux")
	url := h.AddonURL("miniflux")
	t.Log(h.run(0, "addon add miniflux --set admin.username=auditor --create-services --yes --wait", url))

	// Miniflux signs a user in at its root. Its cookie is not kept, so the redirects that follow would not end.
	client := *h.HTTP
	client.CheckRedirect = func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }
	installation := *h.Real
	installation.HTTP, h.Real = &client, &installation
	for _, user := range []string{"viewer", "auditor"} {
		token, err := h.Node.Identity.Token(user, "zae")
		h.must(err)
		if status, body, err := h.send(http.MethodGet, url, "", "Authorization", "Bearer "+token, "Remote-User", "forged"); status != http.StatusFound {
			t.Errorf("visit by %s: %d %s %v", user, status, body, err)
		}
	}
	if got, want := h.psql("miniflux", "select username, is_admin from users where last_login_at is not null order by 1"), "auditor|t\nviewer|f"; got != want {
		t.Errorf("the users who signed in are %q, want %q", got, want)
	}
	t.Log(h.run(1, "addon upgrade miniflux --mode shared --yes", "the plan is refused", "the chart asks for the isolated mode"))

	// Only the addon now holds the deletion of its database.
	const datastore = "clusters.postgresql.cnpg.io/miniflux"
	h.Cleanup(func() { h.kubectl("delete", "--ignore-not-found", "--wait=false", datastore) })
	h.kubectl("delete", "postgresclusters/miniflux", "--wait=false")
	const retain = "service update postgres/miniflux --deletion-policy Retain"
	t.Log(h.run(1, "addon remove miniflux --keep-data --yes", retain))
	h.run(0, retain+" --yes")
	t.Log(h.run(0, "addon remove miniflux --keep-data --yes", "kept service postgres/miniflux"))
	wait.For(h, "the service is deleted", func() error { return wait.Equal(h.get("postgresclusters/miniflux", ".metadata.uid"), "") })
	if since := h.get(datastore, ".metadata.deletionTimestamp"); since != "" {
		t.Errorf("the retained database is being deleted since %s", since)
	}
	if got := h.psql("miniflux", "select count(*) from users where username = 'viewer'"); got != "1" {
		t.Errorf("the retained database has the user %s times", got)
	}

	t.Log("a reinstall on the retained database alone has its values and its rows")
	h.psql("miniflux", "insert into categories (user_id, title) select id, 'Kept' from users where username = 'viewer'")
	h.kubectl("delete", "secret", "--ignore-not-found", "-l", "zaentrum.io/addon=miniflux")
	wait.For(h, "only the database owns the record", func() error {
		return wait.Equal(h.get("configmap/zaentrum-addon-record.miniflux", ".metadata.ownerReferences[*].kind"), "Cluster")
	})
	h.run(0, "service create postgres/miniflux --adopt miniflux --yes --wait")
	h.run(0, "addon add miniflux --bind database.url=postgres/miniflux --yes --wait")
	if got := h.get("zaddon/miniflux", ".spec.values.admin.username"); got != "auditor" {
		t.Errorf("admin.username is %q after the reinstall, want auditor", got)
	}
	h.psql("miniflux", "update users set last_login_at = null")
	h.signInToMiniflux("viewer")
	const categories = "select username, title from categories join users on users.id = user_id where last_login_at is not null order by 2"
	if got, want := h.psql("miniflux", categories), "viewer|All\nviewer|Kept"; got != want {
		t.Errorf("the user who signed in again has the categories %q, want %q", got, want)
	}
}

func TestWebDAV_KeepsFileAcrossRestart(t *testing.T) {
	needNode(t)
	h := newHarness(t)
	h.own("zaddon/webdav")
	url := h.AddonURL("webdav")
	h.run(0, "addon add webdav --yes --wait", url)
	const content = "written before the restart"
	want := func(status int, part, method, path string, headers ...string) {
		t.Helper()
		body := ""
		if method == http.MethodPut {
			body = content
		}
		if got, answer, err := h.send(method, url+path, body, headers...); got != status || !strings.Contains(answer, part) {
			t.Fatalf("%s %s: got %d %s %v, want %d with %q", method, path, got, answer, err, status, part)
		}
	}
	const auth = "Authorization"
	token := "Bearer " + h.Token
	want(http.StatusUnauthorized, "", http.MethodPut, "/anonymous.txt", "Remote-User", "admin")
	want(http.StatusCreated, "", "MKCOL", "/my%20notes", auth, token)
	want(http.StatusCreated, "", http.MethodPut, "/draft.txt", auth, token)
	want(http.StatusCreated, "", "MOVE", "/draft.txt", auth, token, "Destination", url+"/my%20notes/100%25.txt")

	visitApp(h, "webdav", "admin").checkFailedUploads()

	// What a restore unpacks must not reach the clients that synchronize the folder.
	volume := filepath.Join(h.Node.Dir, "volumes", h.get("pvc/webdav", ".spec.volumeName"))
	h.must(os.Mkdir(filepath.Join(volume, ".zae-restore-1"), 0o755))
	h.must(os.Mkdir(filepath.Join(volume, ".other"), 0o755))
	abandoned := filepath.Join(volume, ".other", ".davfs.tmp0a1b2c")
	h.must(os.Chmod(filepath.Dir(abandoned), 0o777))
	h.must(os.WriteFile(abandoned, nil, 0o644))

	before := h.list("pod", "app=webdav")
	h.run(0, "addon restart webdav --wait")
	if after := h.list("pod", "app=webdav"); len(after) != 1 || slices.Equal(before, after) {
		t.Fatalf("the pods went from %q to %q, want one new pod", before, after)
	}
	wait.For(h, "the upload of a killed server is deleted", func() error {
		_, err := os.Stat(abandoned)
		return wait.That(os.IsNotExist(err), "stat %s: %v", abandoned, err)
	})
	want(http.StatusNotFound, "", "PROPFIND", "/.zae-restore-1/", auth, token, "Depth", "1")
	want(http.StatusMultiStatus, ".other", "PROPFIND", "/.other/", auth, token, "Depth", "1")
	want(http.StatusMultiStatus, "100%25.txt", "PROPFIND", "/my%20notes/", auth, token, "Depth", "1")
	want(http.StatusOK, content, http.MethodGet, "/my%20notes/100%25.txt", auth, token)

	// As the chart's README describes for people without an account.
	password := filepath.Join(t.TempDir(), "password")
	h.must(os.WriteFile(password, []byte("sesame"), 0o600))
	h.run(0, "addon upgrade webdav --access public --set-secret-file password="+password+" --yes --wait")
	want(http.StatusUnauthorized, "", http.MethodGet, "/my%20notes/100%25.txt")
	want(http.StatusOK, content, http.MethodGet, "/my%20notes/100%25.txt", auth, "Basic "+base64.StdEncoding.EncodeToString([]byte("webdav:sesame")))
}

func TestExample_WorksInBothModes(t *testing.T) {
	needNode(t)
	h := newHarness(t)
	chart, err := h.PushExample(h.ctx)
	h.must(err)
	h.own("zaddon/example", "postgresclusters.services.zaentrum.io/notes")
	h.run(0, "service create postgres/notes --yes --wait")
	wantConsole := func(url string, notes ...string) {
		t.Helper()
		status, body, err := h.requestURL(http.MethodGet, url, "")
		for _, note := range notes {
			if !strings.Contains(body, note) {
				t.Fatalf("GET %s lacks %q: %d %s %v", url, note, status, body, err)
			}
		}
	}

	h.run(0, "addon add "+chart+" --version 1.3.0 --bind database.url=postgres/notes --yes --wait", h.AddonURL("example"))
	h.addNote("through the portal")
	if status, body, err := h.requestURL(http.MethodPost, h.AddonURL("example")+"/api/notes", `{"text":"on its own host"}`); status != http.StatusCreated {
		t.Fatalf("adding a note on the addon's host: %d %s %v", status, body, err)
	}
	wantConsole(h.AddonURL("example"), "through the portal", "on its own host")

	h.run(0, "addon upgrade example --mode shared --yes --wait")
	// An old pod expects the other issuer's tokens.
	wait.For(h, "the old pods are gone", func() error {
		return wait.NotContains(h.kubectl("get", "pod", "-l", "zaentrum.io/addon=example"), "Terminating")
	})
	h.addNote("in the shared mode")
	wantConsole(h.URL+"/portal/app/example/", "on its own host", "in the shared mode")
}
