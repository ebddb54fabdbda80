// Package e2e tries the product from outside: the real binary, on a real control plane, under its own shipped roles.
// Every test has a namespace with an operator and an API of its own, and ends by searching everything that a person or
// a program could read for the secret value it gave.
package e2e

import (
	"bytes"
	"cmp"
	"context"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"zaentrum.io/zae/testbed"
	"zaentrum.io/zae/testbed/stack"
)

var (
	bed     *testbed.Bed
	zae     string
	primary string
)

func TestMain(m *testing.M) {
	os.Exit(run(m))
}

func run(m *testing.M) int {
	ctx, cancel := context.WithTimeout(context.Background(), 25*time.Minute)
	defer cancel()
	options := testbed.Full()
	options.Progress = os.Stderr
	options.Identity.AccessTokenLifetime = time.Hour // a test signs in once, however long it takes; what is about the end has a provider of its own
	var err error
	if bed, err = testbed.Start(ctx, options); err != nil {
		fmt.Fprintln(os.Stderr, err)
		return 1
	}
	defer func() {
		if err := bed.Stop(); err != nil {
			fmt.Fprintln(os.Stderr, err)
		}
	}()
	if err := stack.InstallCRDs(ctx, bed); err != nil {
		fmt.Fprintln(os.Stderr, err)
		return 1
	}
	if zae = os.Getenv("ZAE_BIN"); zae == "" {
		if zae, err = stack.BuildZae(ctx, bed.Dir); err != nil {
			fmt.Fprintln(os.Stderr, err)
			return 1
		}
	}
	if primary, err = stack.BuildPrimary(ctx, bed.Dir); err != nil {
		fmt.Fprintln(os.Stderr, err)
		return 1
	}
	for _, chart := range []struct{ dir, name, version string }{
		{"examples/example/1.2.0", "example", "1.2.0"},
		{"examples/example/1.3.0", "example", "1.3.0"},
		{"examples/refused/violation", "violation", "1.0.0"},
		{"examples/tiny", "tiny", "1.0.0"},
	} {
		s := &stack.Stack{Bed: bed}
		if _, _, err := s.PushChart(ctx, chart.dir, chart.name, chart.version); err != nil {
			fmt.Fprintln(os.Stderr, err)
			return 1
		}
	}
	return m.Run()
}

// allTiers reports whether this is "make test-all" or "make chaos".
func allTiers() bool { return os.Getenv("ZAE_TEST_ALL") != "" || chaos() }

// slow skips a test in "make test".
func slow(t *testing.T) {
	t.Helper()
	if !allTiers() {
		t.Skip("slow: run make test-all, or set ZAE_TEST_ALL=1")
	}
}

// pick returns the size of a corpus or loop for the current tier.
func pick(fast, all int) int {
	if allTiers() {
		return all
	}
	return fast
}

// harness is one test's product.
type harness struct {
	*testing.T
	*stack.Stack
	ctx    context.Context
	canary string
	audit  auditLog
	// logOffsets is how much each log of the bed held when the house was opened, which is not searched again: the canary and the
	// namespace are the house's own.
	logOffsets map[string]int64

	mu     sync.Mutex
	output strings.Builder // all that the command line and the API said
}

var namespaceCount atomic.Int32

var nonAlphanumeric = regexp.MustCompile(`[^a-z0-9]+`)

// newHarness starts the product in a namespace named after the test. When the test ends, everything readable is searched
// for the canary, and the product is stopped.
func newHarness(t *testing.T, operatorArgs ...string) *harness {
	t.Helper()
	return newHarnessWith(t, options{operatorArgs: operatorArgs})
}

// options says how a house differs from others.
type options struct {
	operatorArgs []string // of the operator
	apiArgs      []string // arguments of the API
	// binary and manifests replace the zae binary and the deploy directory.
	binary, manifests string
	// serial has no other test run meanwhile: for those that take the control plane away.
	serial bool
	// operatorProxy is put between the operator and the API server when set.
	operatorProxy func(http.Handler) http.Handler
	// apiProxy is put between the API and the API server when set.
	apiProxy func(http.Handler) http.Handler
	// timeout is how long the test may take; 0 means a quarter of an hour.
	timeout time.Duration
}

func newHarnessWith(t *testing.T, o options) *harness {
	t.Helper()
	if !o.serial {
		t.Parallel()
	}
	if o.timeout == 0 {
		o.timeout = 15 * time.Minute
	}
	ctx, cancel := context.WithTimeout(context.Background(), o.timeout)
	t.Cleanup(cancel)
	// Numbered, so that a test can run again on the same control plane.
	name := fmt.Sprintf("%s-%d", strings.Trim(nonAlphanumeric.ReplaceAllString(strings.ToLower(t.Name()), "-"), "-"), namespaceCount.Add(1))
	offsets, err := logSizes()
	if err != nil {
		t.Fatal(err)
	}
	s, err := stack.Start(ctx, stack.Options{
		Bed: bed, Zae: cmp.Or(o.binary, zae), Manifests: o.manifests, Namespace: name, Primary: primary,
		OperatorArgs: o.operatorArgs, APIArgs: o.apiArgs, OperatorProxy: o.operatorProxy, APIProxy: o.apiProxy,
	})
	if err != nil {
		t.Fatal(err)
	}
	h := &harness{T: t, Stack: s, ctx: ctx, canary: "c4n4ry+/" + name + "?&=%s", logOffsets: offsets}
	h.audit.offset = offsets[bed.AuditLog]
	t.Cleanup(func() {
		h.checkNoLeak()
		if t.Failed() {
			h.dumpState()
		}
		if err := s.Stop(); err != nil {
			t.Error(err)
		}
	})
	return h
}

// dumpState prints what helps to understand a failure.
func (h *harness) dumpState() {
	for _, p := range []*testbed.Process{h.Operator, h.API} {
		if !p.Running() {
			h.Logf("%s does not run", p.Name())
		}
		if text, err := os.ReadFile(p.Log()); err == nil {
			if len(text) > 8000 {
				text = text[len(text)-8000:]
			}
			h.Logf("%s:\n%s", p.Name(), text)
		}
	}
	out, _ := h.Kubectl(h.ctx, "", "get", "zaddon,deploy,job,pod,secret,events")
	h.Log(out)
}

func (h *harness) ref(chart string) string { return "oci://" + bed.Registry + "/charts/" + chart }

// login signs the admin in.
func (h *harness) login() {
	h.Helper()
	r, err := h.Login(h.ctx, "admin", nil)
	if err != nil {
		h.Fatal(err)
	}
	h.record(r.Stdout, r.Stderr)
	if r.Exit != 0 {
		h.Fatal(r)
	}
}

func (h *harness) record(texts ...string) {
	h.mu.Lock()
	defer h.mu.Unlock()
	for _, t := range texts {
		h.output.WriteString(t)
		h.output.WriteByte('\n')
	}
}

// zae runs the command line with the canary in DATABASE_URL, and wants an exit status.
func (h *harness) zae(exit int, args ...string) stack.Result {
	h.Helper()
	r, err := h.Zae(h.ctx, stack.Call{Args: args, Env: []string{"DATABASE_URL=" + h.canary}})
	if err != nil {
		h.Fatal(err)
	}
	h.record(r.Stdout, r.Stderr)
	if r.Exit != exit {
		h.Fatalf("exit %d, want %d\n%s", r.Exit, exit, r)
	}
	return r
}

// api calls the API as a user's client does, and wants a status.
func (h *harness) api(status int, user, method, path string, body any) map[string]any {
	h.Helper()
	text, ok := body.(string)
	if !ok && body != nil {
		b, err := json.Marshal(body)
		if err != nil {
			h.Fatal(err)
		}
		text = string(b)
	}
	token := ""
	if user != "" {
		token = h.token(user, "zae")
	}
	r := h.request(token, method, path, text)
	if r.status != status {
		h.Fatalf("%s %s: %d, want %d: %s", method, path, r.status, status, r.text)
	}
	return r.doc
}

// kubectl runs kubectl as cluster-admin.
func (h *harness) kubectl(args ...string) string {
	h.Helper()
	out, err := h.Kubectl(h.ctx, "", args...)
	if err != nil {
		h.Fatal(err)
	}
	return out
}

func (h *harness) apply(yaml string) {
	h.Helper()
	if err := h.Apply(h.ctx, yaml); err != nil {
		h.Fatal(err)
	}
}

// waitTimeout is how long a condition is waited for: longer than a chart that took too long on a busy machine is left alone for.
const waitTimeout = 2 * time.Minute

// eventually waits until a condition holds.
func (h *harness) eventually(what string, condition func() bool) {
	h.Helper()
	deadline := time.Now().Add(waitTimeout)
	for pause := 50 * time.Millisecond; !condition(); pause = min(2*pause, time.Second) {
		if time.Now().After(deadline) {
			h.Fatalf("not within %s: %s", waitTimeout, what)
		}
		time.Sleep(pause)
	}
}

// waitPhase waits for a phase of the resource's current generation.
func (h *harness) waitPhase(name, phase string) {
	h.Helper()
	h.eventually(name+" is "+phase, func() bool {
		got := h.get("zaddon/"+name, ".metadata.generation} {.status.observedGeneration} {.status.phase")
		f := strings.Fields(got)
		return len(f) == 3 && f[0] == f[1] && f[2] == phase
	})
}

// allKinds are the kinds an addon may own.
const allKinds = "deploy,job,svc,cm,pvc,sa,secret"

// owned are the objects that carry the addon's label, but for its values Secrets.
func (h *harness) owned(name string) []string {
	h.Helper()
	var out []string
	for _, line := range strings.Fields(h.kubectl("get", allKinds, "-l", "zaentrum.io/addon="+name, "-o", "name")) {
		if !strings.HasPrefix(line, "secret/zaentrum-addon-") {
			out = append(out, line)
		}
	}
	return out
}

// encodings are the shapes in which a secret could show: as it is, as JSON, URL-encoded, and inside base64 text at each of
// the three alignments.
func encodings(secret string) [][]byte {
	quoted, _ := json.Marshal(secret)
	out := [][]byte{
		[]byte(secret), quoted[1 : len(quoted)-1],
		[]byte(url.QueryEscape(secret)), []byte(url.PathEscape(secret)),
	}
	for _, encoding := range []*base64.Encoding{base64.StdEncoding, base64.URLEncoding} {
		for pad := range 3 {
			text := encoding.EncodeToString([]byte(strings.Repeat("x", pad) + secret))
			// The ends mix with what stands around the secret.
			out = append(out, []byte(text[4:len(text)-4]))
		}
	}
	return out
}

// checkNoLeak searches all logs, events, resources and answers for the secret value that the test gave.
func (h *harness) checkNoLeak() {
	h.Helper()
	texts := map[string][]byte{"the answers of zae and the API": []byte(h.output.String())}
	sizes, err := logSizes()
	if err != nil {
		h.Error(err)
	}
	for path, size := range sizes {
		from := h.logOffsets[path]
		if size < from {
			from = 0 // another file of that name
		}
		text, err := readFrom(path, from)
		if err != nil {
			h.Error(err)
		}
		texts[path] = text
	}
	// Everything in the namespace but Secrets, which are where secrets belong.
	for _, kinds := range []string{"zaddon,zaentrum", "deploy,rs,pod,job,svc,cm,pvc,sa,lease", "events"} {
		out, err := h.Kubectl(context.Background(), "", "get", kinds, "-o", "json", "--show-managed-fields")
		if err != nil {
			h.Error(err)
		}
		texts[kinds] = []byte(out)
	}
	// Of Secrets, all but the data.
	out, err := h.Kubectl(context.Background(), "", "get", "secrets", "-o", "jsonpath={range .items[*]}{.metadata}{'\\n'}{end}")
	if err != nil {
		h.Error(err)
	}
	texts["metadata of Secrets"] = []byte(out)
	token, err := bed.Token("admin", "zae")
	if err != nil {
		h.Error(err)
	}
	for _, path := range []string{"/api/portal/addons", "/api/portal/addon-charts/example", "/api/portal/cli/discovery", "/metrics"} {
		texts[path] = httpGet(h, h.URL+path, token)
	}
	// Of one that ended, its log has what it said; one whose namespace is gone ends by itself.
	if resp, err := http.Get(h.MetricsURL); err == nil { //nolint:noctx // the operator's own address
		text, err := io.ReadAll(resp.Body)
		resp.Body.Close()
		if err != nil && h.Operator.Running() {
			h.Error(err)
		}
		texts["operator metrics"] = text
	}
	for where, text := range texts {
		for _, form := range encodings(h.canary) {
			if at := bytes.Index(text, form); at >= 0 {
				from, to := max(0, at-80), min(len(text), at+len(form)+40)
				h.Errorf("the secret value shows in %s: …%s…", where, text[from:to])
			}
		}
	}
}

// logSizes are the sizes of all logs of the bed, by their paths.
func logSizes() (map[string]int64, error) {
	sizes := map[string]int64{}
	err := filepath.WalkDir(bed.LogDir, func(path string, d os.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		info, err := d.Info()
		if err == nil {
			sizes[path] = info.Size()
		}
		return err
	})
	return sizes, err
}

// readFrom is what a file holds behind its first bytes.
func readFrom(path string, offset int64) ([]byte, error) {
	f, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	if _, err := f.Seek(offset, io.SeekStart); err != nil {
		return nil, err
	}
	return io.ReadAll(f)
}

func httpGet(h *harness, url, token string) []byte {
	req, err := http.NewRequestWithContext(context.Background(), http.MethodGet, url, nil)
	if err != nil {
		h.Error(err)
		return nil
	}
	if token != "" {
		req.Header.Set("Authorization", "Bearer "+token)
	}
	resp, err := http.DefaultClient.Do(req)
	if err != nil {
		h.Error(err)
		return nil
	}
	defer resp.Body.Close()
	text, err := io.ReadAll(resp.Body)
	if err != nil {
		h.Error(err)
	}
	return text
}
