package e2e

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"zaentrum.io/zae/testbed"
	"zaentrum.io/zae/testbed/internal/tier"
	"zaentrum.io/zae/testbed/oidc"
)

// The browser tests are in web/e2e. This file runs each test file against its own zae stack.

// chromium is the browser that the tests drive: $CHROMIUM, else the headless shell, which needs far less CPU time.
var chromium, _ = exec.LookPath(cmp.Or(os.Getenv("CHROMIUM"), "chromium-headless-shell"))

// pageHarness adds an ingress proxy and a control server.
type pageHarness struct {
	*oidcHarness
	ingress *ingress
	control *control
}

// browserConfig mirrors Testbed in web/e2e/testbed.ts.
type browserConfig struct {
	URL         string `json:"url"`
	Control     string `json:"control"`
	Issuer      string `json:"issuer"`
	Registry    string `json:"registry"`
	Canary      string `json:"canary"`
	Chromium    string `json:"chromium"`
	Screenshots string `json:"screenshots"`
}

func newPageHarness(t *testing.T, o oidc.Options, apiArgs ...string) *pageHarness {
	t.Helper()
	return newPageHarnessWith(t, o, options{apiArgs: apiArgs})
}

func newPageHarnessWith(t *testing.T, o oidc.Options, opts options) *pageHarness {
	t.Helper()
	for _, needed := range []string{chromium, filepath.Join(webDir(), "node_modules", "playwright-core", "package.json")} {
		if _, err := os.Stat(needed); err != nil {
			tier.Missing(t, fmt.Sprintf("Chromium and the page's packages (%v)", err), "e2e")
		}
	}
	// Listen first, because the API needs the ingress address at startup.
	listener, err := (&net.ListenConfig{}).Listen(t.Context(), "tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = listener.Close() }) // in case the ingress never starts
	h := &pageHarness{ingress: &ingress{}}
	opts.first, opts.timeout = true, 20*time.Minute
	opts.apiArgs = append([]string{
		"--public-origin", "http://" + listener.Addr().String(),
		"--resolve", "radio=" + serveRadio(t), "--resolve", "stalling=" + serveStalling(t),
		"--no-builtin-catalog", // unfolds the forms for a document and an address
	}, opts.apiArgs...)
	h.oidcHarness = newOIDCHarnessWith(t, o, opts)
	h.ingress.serve(h.harness, listener, h.URL)
	h.control = serveControl(h)
	resp, err := http.Get(h.ingress.url + pagePath) //nolint:noctx // in-process server
	if err != nil {
		t.Fatal(err)
	}
	if err := resp.Body.Close(); err != nil {
		t.Error(err)
	}
	if resp.StatusCode != http.StatusOK {
		t.Fatalf("GET settings page: %s; build %s with make build", resp.Status, h.Binary())
	}
	return h
}

// omitChartPrefix pushes the test's charts beside the shared ones, because the manual's screenshots show their
// references. Their names must be unique among the tests that call it.
func (h *pageHarness) omitChartPrefix() { h.chartPrefix = bed.Registry }

// serveRadio serves an addon that is added by address.
func serveRadio(t *testing.T) (addr string) {
	t.Helper()
	return serveDocs(t, map[string]string{
		"/.well-known/zaentrum-capability.json": `{"service":"radio","kind":"addon","version":"4.0.0","commands":[],"checks":[],"topics":[],
			"ui":{"app":{"title":"Radio <b>4</b>","description":"Internet radio"}},"components":[],
			"setup":{"path":"/setup","sections":[{"key":"stations","title":"Choose stations","description":"At least one.","required":true,"target":"/stations","ord":1}]}}`,
		"/setup": `{"state":"needs-setup","sections":[{"key":"stations","state":"needs-setup","summary":"none is chosen"}]}`,
	})
}

// serveStalling serves the manifest of the stalling chart, so that the addon can register.
func serveStalling(t *testing.T) (addr string) {
	t.Helper()
	return serveDocs(t, map[string]string{
		"/.well-known/zaentrum-capability.json": `{"service":"stalling","kind":"addon","version":"1.0.0","commands":[],"checks":[],"topics":[],"components":[]}`,
	})
}

// serveDocs serves JSON documents by path.
func serveDocs(t *testing.T, docs map[string]string) (addr string) {
	t.Helper()
	mux := http.NewServeMux()
	for path, doc := range docs {
		mux.HandleFunc("GET "+path, func(w http.ResponseWriter, _ *http.Request) {
			w.Header().Set("Content-Type", "application/json")
			_, _ = io.WriteString(w, doc) // the client may have disconnected
		})
	}
	server := httptest.NewServer(mux)
	t.Cleanup(server.Close)
	return server.Listener.Addr().String()
}

const pagePath = "/portal/settings/addons"

func webDir() string { return filepath.Join(testbed.Root(), "web") }

// browse runs a test file from web/e2e.
func (h *pageHarness) browse(file string) {
	h.Helper()
	config, err := json.Marshal(browserConfig{
		URL: h.ingress.url + pagePath, Control: h.control.url, Issuer: h.provider.Issuer(), Registry: "oci://" + bed.Registry + "/charts/",
		Canary: h.canary, Chromium: chromium, Screenshots: screenshots(),
	})
	h.must(err)
	results := filepath.Join(h.TempDir(), "results.json")
	cmd := exec.CommandContext(h.ctx, "node", "node_modules/vitest/vitest.mjs", "run", "--config", "e2e/vitest.config.ts",
		"--reporter=verbose", "--reporter=json", "--outputFile.json="+results, "e2e/"+file)
	cmd.Dir = webDir()
	cmd.Env = append(os.Environ(), "ZAE_E2E="+string(config), "NO_COLOR=1", "CI=1")
	setProcessGroup(cmd)
	cmd.WaitDelay = 10 * time.Second
	var out bytes.Buffer
	cmd.Stdout, cmd.Stderr = &out, &out
	runErr := cmd.Run()
	h.record(out.String())
	for line := range strings.Lines(out.String()) {
		if strings.HasPrefix(line, "measured: ") {
			h.Log(strings.TrimSpace(line))
		}
	}
	ran := h.results(results)
	if runErr != nil || ran == 0 {
		var exit *exec.ExitError
		if !errors.As(runErr, &exit) || ran == 0 {
			h.Errorf("the browser's tests did not run: %v", runErr)
		}
		h.Errorf("%s:\n%s", file, out.String())
	}
}

// screenshots returns the output directory, or "" unless SCREENSHOTS is set.
func screenshots() string {
	if os.Getenv("SCREENSHOTS") == "" {
		return ""
	}
	return filepath.Join(testbed.Root(), "docs", "screenshots")
}

// results reports each Vitest result as a subtest and returns the number that ran.
func (h *pageHarness) results(file string) int {
	h.Helper()
	text, err := os.ReadFile(file)
	if err != nil {
		h.Error(err)
		return 0
	}
	var doc struct {
		TestResults []struct {
			AssertionResults []struct {
				FullName, Title, Status string
				FailureMessages         []string
				Duration                float64
			}
		}
	}
	if err := json.Unmarshal(text, &doc); err != nil {
		h.Error(err)
		return 0
	}
	ran := 0
	for _, f := range doc.TestResults {
		for _, a := range f.AssertionResults {
			ran++
			h.Run(a.Title, func(t *testing.T) {
				t.Logf("took %.1f s", a.Duration/1000)
				if a.Status != "passed" {
					t.Errorf("%s\n%s", a.Status, strings.Join(a.FailureMessages, "\n"))
				}
			})
		}
	}
	return ran
}

// secretHolds reports whether the Secret behind an addon's input contains the canary.
func (h *pageHarness) secretHolds(name, path string) (bool, error) {
	raw, err := h.Kubectl(h.ctx, "", "get", "zaddon", name, "-o", "jsonpath={.spec.valuesFrom}")
	if err != nil || raw == "" {
		return false, err
	}
	var refs []struct{ Name, ValuesKey, TargetPath string }
	if err := json.Unmarshal([]byte(raw), &refs); err != nil {
		return false, err
	}
	for _, r := range refs {
		if r.TargetPath != path {
			continue
		}
		raw, err := h.Kubectl(h.ctx, "", "get", "secret", r.Name, "-o", "jsonpath={.data}")
		if err != nil {
			return false, err
		}
		data := map[string][]byte{}
		if err := json.Unmarshal([]byte(raw), &data); err != nil {
			return false, err
		}
		if string(data[r.ValuesKey]) == h.canary {
			return true, nil
		}
	}
	return false, nil
}

func TestPage_SignIn(t *testing.T) {
	slow(t)
	newPageHarness(t, oidc.Options{AccessTokenLifetime: 35 * time.Second}).browse("signin.test.ts")
}

func TestPage_Install(t *testing.T) { newPageHarness(t, oidc.Options{}).browse("install.test.ts") }

func TestPage_Refused(t *testing.T) {
	slow(t)
	newPageHarness(t, oidc.Options{}).browse("refused.test.ts")
}

func TestPage_Backups(t *testing.T) {
	slow(t)
	newPageHarness(t, oidc.Options{}).browse("backups.test.ts")
}

func TestPage_Live(t *testing.T) {
	slow(t)
	h := newPageHarness(t, oidc.Options{})
	h.omitChartPrefix()
	h.pushFaulty("stalling", faultyDeployment, "image-pull")
	h.browse("live.test.ts")
}

const bulletinReadme = `<p align="center"><img src="/logo.png"></p>
<script>document.title = "changed"</script>

# Bulletin board

![](/logo.svg) Posts **announcements** on the portal's home page. See the [manual](https://example.org/bulletin).

## Features

- Scheduled posts
- Read receipts

| Value | Default |
|---|---|
| retention | 30 days |
`

func TestPage_Catalog(t *testing.T) {
	slow(t)
	const manifest = `{"service":"bulletin","kind":"addon","version":"1.0.0","commands":[],"checks":[],"topics":[],"components":[]}`
	args := []string{"--resolve", "bulletin=" + serveDocs(t, map[string]string{"/.well-known/zaentrum-capability.json": manifest})}
	for _, name := range []string{"bulletin", "example", "missing"} {
		args = append(args, "--catalog-source", name+"=oci://"+bed.Registry+"/charts/"+name)
	}
	h := newPageHarness(t, oidc.Options{}, append(args, "--no-builtin-catalog=false")...)
	tiny, err := os.ReadFile(filepath.Join(testbed.Root(), "examples", "tiny", "templates", "tiny.yaml"))
	h.must(err)
	objects := strings.NewReplacer("tiny", "bulletin", "AppVersion", "Version").Replace(string(tiny))
	h.omitChartPrefix()
	for _, version := range []string{"1.0.0", "1.1.0"} {
		h.push("bulletin", version, map[string]string{"README.md": bulletinReadme, "templates/objects.yaml": objects})
	}
	h.browse("catalog.test.ts")
}

func TestPage_BuiltinCatalog(t *testing.T) {
	slow(t)
	opts := options{apps: true, apiArgs: []string{"--no-builtin-catalog=false"}}
	newPageHarnessWith(t, oidc.Options{}, opts).browse("builtin-catalog.test.ts")
}

func TestPage_ServicesAndTemplates(t *testing.T) {
	h := newPageHarnessWith(t, oidc.Options{}, options{services: true})
	h.startServices()
	h.must(h.StartFakePostgresOperator(t.Context()))
	h.startTemplates()
	h.browse("services.test.ts")
	if tier.All() {
		h.browse("screens.test.ts")
	}
}

const feedsSchema = `{"type":"object","required":["database","admin"],"properties":{
	"database":{"type":"object","title":"Database","required":["url"],"properties":{
		"url":{"type":"string","title":"Connection URL","writeOnly":true,"x-zaentrum-service":"postgres"}}},
	"admin":{"type":"object","title":"Admin","required":["password"],"properties":{
		"password":{"type":"string","title":"Password","writeOnly":true}}}}}`

const feedsSecret = `---
apiVersion: v1
kind: Secret
metadata:
  name: feeds
stringData:
  url: {{ .Values.database.url | quote }}
  password: {{ .Values.admin.password | quote }}
`

func TestPage_Application(t *testing.T) {
	slow(t)
	const manifest = "/.well-known/zaentrum-capability.json"
	feeds := serveDocs(t, map[string]string{
		manifest: `{"service":"feeds","kind":"addon","version":"1.0.0","ui":{"console":true,
			"app":{"title":"Feeds","description":"Read your subscriptions","icon":"rss"}}}`,
		"/": `"no unread entries"`,
	})
	office := serveDocs(t, map[string]string{
		manifest: `{"service":"office","kind":"addon","version":"1.0.0","ui":{"app":{"title":"Office"},"space":{"key":"office","title":"Office","ord":1},"tiles":[
			{"key":"calendar","title":"Calendar","description":"Meetings and rooms","icon":"calendar","target":"/calendar","ord":1},
			{"key":"files","title":"Files","description":"Shared documents","icon":"folder","target":"/files","ord":2},
			{"key":"wiki","title":"Wiki","description":"The team's handbook","target":"/wiki","ord":3}]}}`,
	})
	h := newPageHarnessWith(t, oidc.Options{}, options{services: true, apps: true, apiArgs: []string{"--resolve", "feeds=" + feeds, "--resolve", "office=" + office}})
	h.startServices()
	h.must(h.StartFakePostgresOperator(t.Context()))
	tiny, err := os.ReadFile(filepath.Join(testbed.Root(), "examples", "tiny", "templates", "tiny.yaml"))
	h.must(err)
	objects := strings.NewReplacer("tiny", "feeds", "AppVersion", "Version").Replace(string(tiny))
	h.omitChartPrefix()
	h.push("feeds", "1.0.0", map[string]string{
		"values.yaml": "{database: {}, admin: {}}", "values.schema.json": feedsSchema, "templates/objects.yaml": objects + feedsSecret,
	})
	h.browse("application.test.ts")
}

// setProcessGroup makes cancelling cmd also kill its children.
func setProcessGroup(cmd *exec.Cmd) {
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	cmd.Cancel = func() error { return syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL) }
}
