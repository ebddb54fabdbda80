package e2e

import (
	"bufio"
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"zaentrum.io/zae/testbed"
	"zaentrum.io/zae/testbed/oidc"
)

// The settings page is tried in a real browser: web/e2e has the tests, which Node runs and Chromium is driven by; here is
// what they are run against. Each file of them has a platform of its own.

// chromium is the browser that the tests drive: $CHROMIUM, else chromium in PATH.
var chromium, _ = exec.LookPath(cmp.Or(os.Getenv("CHROMIUM"), "chromium"))

// pageHarness is a provided house, with what stands between a browser and its API, and what tests in a browser may ask for.
type pageHarness struct {
	*oidcHarness
	ingress *ingress
	control *control
}

// browserConfig is what the tests in the browser are told.
type browserConfig struct {
	// URL is that of the page, Control that of the control server.
	URL     string `json:"url"`
	Control string `json:"control"`
	Issuer  string `json:"issuer"`
	// Registry is the reference of a chart up to its name.
	Registry string `json:"registry"`
	// Canary is the secret value that must show nowhere.
	Canary   string `json:"canary"`
	Chromium string `json:"chromium"`
	// Profiles is a directory for what browsers write; Screenshots is where pictures of the page go, if they are wanted.
	Profiles    string `json:"profiles"`
	Screenshots string `json:"screenshots"`
}

// newPageHarness opens a house whose page can be seen.
func newPageHarness(t *testing.T, o oidc.Options, operatorArgs ...string) *pageHarness {
	t.Helper()
	for _, needed := range []string{chromium, filepath.Join(webDir(), "node_modules", "playwright-core", "package.json")} {
		if _, err := os.Stat(needed); err != nil {
			t.Fatalf("%v: run through make test", err)
		}
	}
	// The API is told the front's address before there is anything to serve: it is held from now on.
	listener, err := (&net.ListenConfig{}).Listen(t.Context(), "tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = listener.Close() }) // where the house does not open; else the front has closed it
	h := &pageHarness{ingress: &ingress{}}
	h.oidcHarness = newOIDCHarnessWith(t, o, options{
		operatorArgs: operatorArgs, apiArgs: []string{"--public-origin", "http://" + listener.Addr().String(), "--resolve", "radio=" + serveRadio(t), "--resolve", "stalling=" + serveStalling(t)}, timeout: 20 * time.Minute,
	})
	h.ingress.serve(h.harness, listener, h.URL)
	h.control = serveControl(h)
	resp, err := http.Get(h.ingress.url + pagePath) //nolint:noctx // a server of this process
	if err != nil {
		t.Fatal(err)
	}
	if err := resp.Body.Close(); err != nil {
		t.Error(err)
	}
	if resp.StatusCode != http.StatusOK {
		t.Fatalf("the page is answered %s: is it built into %s? (make build)", resp.Status, h.Binary())
	}
	return h
}

// serveRadio serves what runs as the Service radio, which no chart brought.
func serveRadio(t *testing.T) (addr string) {
	t.Helper()
	return serveDocs(t, map[string]string{
		"/.well-known/zaentrum-capability.json": `{"service":"radio","kind":"addon","version":"4.0.0","commands":[],"checks":[],"topics":[],
			"ui":{"app":{"title":"Radio <b>4</b>","description":"Stations of the house"}},"components":[],
			"setup":{"path":"/setup","sections":[{"key":"stations","title":"Choose stations","description":"At least one.","required":true,"target":"/stations","ord":1}]}}`,
		"/setup": `{"state":"needs-setup","sections":[{"key":"stations","state":"needs-setup","summary":"none is chosen"}]}`,
	})
}

// serveStalling serves what the pod of the chart stalling would: without it the addon is Ready and never registered, which
// is a thing to attend to.
func serveStalling(t *testing.T) (addr string) {
	t.Helper()
	return serveDocs(t, map[string]string{
		"/.well-known/zaentrum-capability.json": `{"service":"stalling","kind":"addon","version":"1.0.0","commands":[],"checks":[],"topics":[],"components":[]}`,
	})
}

// serveDocs serves documents by their paths.
func serveDocs(t *testing.T, docs map[string]string) (addr string) {
	t.Helper()
	mux := http.NewServeMux()
	for path, doc := range docs {
		mux.HandleFunc("GET "+path, func(w http.ResponseWriter, _ *http.Request) {
			w.Header().Set("Content-Type", "application/json")
			_, _ = io.WriteString(w, doc) // a reader that is gone is one that this test does not wait for
		})
	}
	server := httptest.NewServer(mux)
	t.Cleanup(server.Close)
	return server.Listener.Addr().String()
}

const pagePath = "/portal/settings/addons"

func webDir() string { return filepath.Join(testbed.Root(), "web") }

// browse runs a file of web/e2e, and makes a test of each of its tests.
func (h *pageHarness) browse(file string) {
	h.Helper()
	config, err := json.Marshal(browserConfig{
		URL: h.ingress.url + pagePath, Control: h.control.url, Issuer: h.provider.Issuer(), Registry: "oci://" + bed.Registry + "/charts/",
		Canary: h.canary, Chromium: chromium, Profiles: h.TempDir(), Screenshots: screenshots(),
	})
	if err != nil {
		h.Fatal(err)
	}
	results := filepath.Join(h.TempDir(), "results.json")
	cmd := exec.CommandContext(h.ctx, "node", "node_modules/vitest/vitest.mjs", "run", "--config", "e2e/vitest.config.ts",
		"--reporter=verbose", "--reporter=json", "--outputFile.json="+results, "e2e/"+file)
	cmd.Dir = webDir()
	cmd.Env = append(os.Environ(), "ZAE_E2E="+string(config), "NO_COLOR=1", "CI=1")
	// A browser that is left over goes with the run: it is in this process group.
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

// screenshots is the directory for pictures of the page; empty when none are wanted.
func screenshots() string {
	if os.Getenv("SCREENSHOTS") == "" {
		return ""
	}
	return filepath.Join(testbed.Root(), "docs", "screenshots")
}

// results makes a test of each test in the browser, and answers how many there were.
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
			if a.Status == "skipped" || a.Status == "pending" || a.Status == "todo" {
				h.Errorf("left out: %s", a.FullName)
				continue
			}
			ran++
			h.Run(a.Title, func(t *testing.T) { //nolint:paralleltest // it has run already
				if a.Status != "passed" {
					t.Errorf("%s\n%s", a.Status, strings.Join(a.FailureMessages, "\n"))
				}
			})
		}
	}
	return ran
}

// secretHolds tells whether the values Secret that an addon reads an input from holds the canary. What is in it stays here.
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
	newPageHarness(t, oidc.Options{AccessTokenLifetime: 35 * time.Second}).browse("signin.test.ts")
}

func TestPage_Install(t *testing.T) { newPageHarness(t, oidc.Options{}).browse("install.test.ts") }

func TestPage_Refused(t *testing.T) { newPageHarness(t, oidc.Options{}).browse("refused.test.ts") }

func TestPage_Live(t *testing.T) {
	h := newPageHarness(t, oidc.Options{})
	h.pushFaulty("stalling", faultyDeployment, "image-pull")
	h.browse("live.test.ts")
}

// TestPage_Control tries what the tests in the browser rely on without one.
func TestPage_Control(t *testing.T) {
	h := newPageHarness(t, oidc.Options{})
	send := func(body string) map[string]any {
		t.Helper()
		resp, err := http.Post(h.control.url, "application/json", strings.NewReader(body)) //nolint:noctx // a server of this process
		if err != nil {
			t.Fatal(err)
		}
		defer resp.Body.Close()
		var doc map[string]any
		if err := json.NewDecoder(resp.Body).Decode(&doc); err != nil {
			t.Fatal(err)
		}
		return doc
	}
	if got := send(`{"do":"api","method":"POST","path":"/api/portal/addon-charts","body":{"chart":"` + h.ref("tiny") + `","version":"1.0.0"}}`); got["status"] != 202.0 {
		t.Errorf("%v", got)
	}
	if got := send(`{"do":"nothing"}`); got["error"] == nil {
		t.Errorf("%v", got)
	}
	if got := send(`{"do":"secret-holds","name":"tiny","path":"a.b"}`); got["holds"] != false {
		t.Errorf("%v", got)
	}
	h.waitPhase("tiny", "Planned")
	if got := send(`{"do":"operator-stop"}`); got["error"] != nil || h.Operator.Running() {
		t.Errorf("%v", got)
	}
	send(`{"do":"api","method":"POST","path":"/api/portal/addon-charts/tiny/install"}`)
	if got := send(`{"do":"operator-start"}`); got["error"] != nil {
		t.Errorf("%v", got)
	}
	h.waitPhase("tiny", "Ready")
	// A stream through the front comes in lumps, and breaks off when it is cut.
	token, err := h.provider.Token("admin", "zaentrum-web")
	if err != nil {
		t.Fatal(err)
	}
	send(`{"do":"front","mode":"buffer"}`)
	req, err := http.NewRequestWithContext(h.ctx, http.MethodGet, h.ingress.url+"/api/portal/addons/events", nil)
	if err != nil {
		t.Fatal(err)
	}
	req.Header.Set("Authorization", "Bearer "+token)
	resp, err := http.DefaultClient.Do(req)
	if err != nil {
		t.Fatal(err)
	}
	defer resp.Body.Close()
	lines := bufio.NewReader(resp.Body)
	for line := ""; line != "event: addons\n"; {
		if line, err = lines.ReadString('\n'); err != nil {
			t.Fatal(err)
		}
	}
	if got := send(`{"do":"cut"}`); got["cut"] != 1.0 {
		t.Errorf("%v", got)
	}
	// What was on its way may come, and then no more: a stream that goes on would have the test's context end here.
	if _, err := io.Copy(io.Discard, lines); err == nil || h.ctx.Err() != nil {
		t.Errorf("the stream goes on, or ends as if it were whole: %v", err)
	}
	send(`{"do":"front","mode":"away"}`)
	if _, err := http.Get(h.ingress.url + pagePath); err == nil { //nolint:noctx,bodyclose // there is no answer
		t.Error("the front answers while it is away")
	}
	send(`{"do":"front","mode":"pass"}`)
}
