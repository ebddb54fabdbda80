package nodetest

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/node"
	"zaentrum.io/zae/testbed/stack"
)

// harness is one test's view of an installation.
type harness struct {
	*testing.T
	*stack.Real
	ctx    context.Context
	dumped bool
	// passwords are those of the bundled provider's users, by name. It is nil with the node's own provider.
	passwords map[string]string
}

// newHarness marks the test as parallel and returns the shared installation. On the node, it has services with the real
// CloudNativePG, Miniflux and WebDAV, and a domain, so new addons are isolated. Call own for each addon and
// service that the test creates, and disturb no others.
func newHarness(t *testing.T) *harness {
	t.Helper()
	awaitSharedSlot(t)
	r, err := shared()
	return wrap(t, r, err)
}

// newNamespace marks the test as parallel and returns another namespace of the shared node, without zae. Call install.
// It cannot have its own services or template controller, since a cluster runs only one of each.
func newNamespace(t *testing.T, namespace string) *harness {
	t.Helper()
	needNode(t)
	h := newHarness(t) // so that two installations do not create the CRDs at once
	r, err := onNode(h.ctx, h.Node, namespace)
	return wrap(t, r, err)
}

// newNode marks the test as parallel and starts a node for it alone, without zae. Call install.
func newNode(t *testing.T) *harness {
	t.Helper()
	return newNodeWith(t, node.Options{})
}

func newNodeWith(t *testing.T, o node.Options) *harness {
	t.Helper()
	needNode(t)
	awaitNodeSlot(t)
	return startOwnNode(t, o)
}

// newOnlyNode is like newNodeWith, but no other node runs meanwhile.
func newOnlyNode(t *testing.T, o node.Options) *harness {
	t.Helper()
	needNode(t)
	awaitIdleMachine(t)
	return startOwnNode(t, o)
}

func startOwnNode(t *testing.T, o node.Options) *harness {
	t.Helper()
	n, err := startNode(t.Context(), o)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := n.Stop(); err != nil {
			t.Error(err)
		}
	})
	r, err := onNode(t.Context(), n, "zaentrum")
	return wrap(t, r, err)
}

// needNode skips a test that would disturb an existing cluster.
func needNode(t *testing.T) {
	t.Helper()
	if existing {
		t.Skip("needs the testbed's node: run make test-node")
	}
}

func wrap(t *testing.T, r *stack.Real, err error) *harness {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithTimeout(context.Background(), 20*time.Minute)
	t.Cleanup(cancel)
	h := &harness{T: t, Real: r, ctx: ctx}
	t.Cleanup(h.dumpIfFailed)
	return h
}

// extendTimeout replaces the test's time limit. Call it before own.
func (h *harness) extendTimeout(timeout time.Duration) {
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	h.Cleanup(cancel)
	h.ctx = ctx
}

func (h *harness) must(err error) {
	h.Helper()
	if err != nil {
		h.Fatal(err)
	}
}

// install runs zae install with additional arguments.
func (h *harness) install(args ...string) {
	h.Helper()
	h.must(h.Install(h.ctx, slices.Concat(smallInstallation, args)...))
}

// own reserves objects such as zaddon/NAME for the test: they must not exist yet, and are deleted when it ends.
func (h *harness) own(objects ...string) {
	h.Helper()
	for _, object := range objects {
		if h.get(object, ".metadata.uid") != "" {
			h.Fatalf("%s already exists in namespace %s", object, h.Namespace)
		}
	}
	h.Cleanup(func() {
		h.dumpIfFailed()
		h.kubectl(append([]string{"delete", "--ignore-not-found", "--wait=false"}, objects...)...)
	})
}

func (h *harness) dumpIfFailed() {
	if !h.Failed() || h.dumped {
		return
	}
	h.dumped = true
	for _, args := range []string{"get zaddon,deploy,job,pod,pvc", "get events --field-selector type=Warning", "logs --tail 30 deploy/zae-operator", "logs --tail 30 deploy/zae-api"} {
		out, err := h.Kubectl(context.Background(), "", strings.Fields(args)...)
		h.Logf("kubectl %s: %v\n%s", args, err, out[max(0, len(out)-6000):])
	}
}

// zae runs the CLI as an admin and checks its exit code.
func (h *harness) zae(exit int, args ...string) stack.Result {
	h.Helper()
	start := time.Now()
	r, err := h.Zae(h.ctx, stack.Call{Args: args})
	h.must(err)
	if r.Exit != exit {
		h.Fatalf("exit %d, want %d\n%s", r.Exit, exit, r)
	}
	if took := time.Since(start); took > 5*time.Second {
		h.Logf("%.0f s: zae %s", took.Seconds(), strings.Join(args, " "))
	}
	return r
}

// run is like zae with space-separated arguments. It checks that the output contains each of want, ignoring spacing.
func (h *harness) run(exit int, args string, want ...string) stack.Result {
	h.Helper()
	r := h.zae(exit, strings.Fields(args)...)
	output := strings.Join(strings.Fields(r.Stderr+" "+r.Stdout), " ")
	for _, part := range want {
		if !strings.Contains(output, part) {
			h.Errorf("missing %q in %s", part, r)
		}
	}
	return r
}

// kubectl runs kubectl as cluster-admin in the namespace.
func (h *harness) kubectl(args ...string) string {
	h.Helper()
	out, err := h.Kubectl(h.ctx, "", args...)
	h.must(err)
	return out
}

func (h *harness) apply(yaml string) {
	h.Helper()
	h.must(h.Apply(h.ctx, strings.ReplaceAll(yaml, "REGISTRY", h.Registry)))
}

// exec runs a shell command in a pod, such as deploy/NAME, and returns its trimmed output.
func (h *harness) exec(pod, command string) string {
	h.Helper()
	return strings.TrimSpace(h.kubectl("exec", pod, "--", "sh", "-c", command))
}

// get returns a field of KIND/NAME, or of the list of KIND, by JSONPath. A missing object or field yields "".
func (h *harness) get(object, path string) string {
	h.Helper()
	value, err := h.Reader.JSONPath(h.ctx, h.Namespace, object, path)
	h.must(err)
	return value
}

// list returns KIND/NAME for each object of the comma-separated kinds that matches the label selector.
func (h *harness) list(kinds, selector string) []string {
	h.Helper()
	names, err := h.Reader.List(h.ctx, h.Namespace, kinds, selector)
	h.must(err)
	return names
}

// waitPhase waits until the addon's current generation is in a phase.
func (h *harness) waitPhase(name, phase string) {
	h.Helper()
	wait.For(h, name+" is "+phase, func() error {
		f := strings.Fields(h.get("zaddon/"+name, ".metadata.generation} {.status.observedGeneration} {.status.phase"))
		reached := len(f) == 3 && f[0] == f[1] && f[2] == phase
		return wait.That(reached, "generation, observed generation and phase: %q", f)
	})
}

// request sends a request to a path of the installation's URL as an admin. It is safe for concurrent use.
func (h *harness) request(method, path, body string) (status int, answer string, err error) {
	return h.requestURL(method, h.URL+path, body)
}

func (h *harness) requestURL(method, url, body string) (status int, answer string, err error) {
	return h.send(method, url, body, "Authorization", "Bearer "+h.Token)
}

// send sends a request with only the given headers, which are pairs of name and value.
func (h *harness) send(method, url, body string, headers ...string) (status int, answer string, err error) {
	ctx, cancel := context.WithTimeout(h.ctx, time.Minute)
	defer cancel()
	req, err := http.NewRequestWithContext(ctx, method, url, strings.NewReader(body))
	if err != nil {
		return 0, "", err
	}
	for pair := range slices.Chunk(headers, 2) {
		req.Header.Set(pair[0], pair[1])
	}
	if json.Valid([]byte(body)) {
		req.Header.Set("Content-Type", "application/json")
	}
	resp, err := h.HTTP.Do(req)
	if err != nil {
		return 0, "", err
	}
	defer resp.Body.Close()
	data, err := io.ReadAll(resp.Body)
	return resp.StatusCode, string(data), err
}

// pushChart pushes version 1.0.0 of a chart with one template file and a primary Service of the chart's name.
func (h *harness) pushChart(name, values, template string, annotations ...string) string {
	h.Helper()
	ref, err := h.PushFS(h.ctx, name, fstest.MapFS{
		"Chart.yaml": {Data: fmt.Appendf(nil, `apiVersion: v2
name: %s
version: 1.0.0
annotations: {zaentrum.io/addon: "true", zaentrum.io/primary: %[1]s, %s}
`, name, strings.Join(annotations, ", "))},
		"values.yaml":        {Data: []byte(values)},
		"templates/all.yaml": {Data: []byte(template)},
	})
	h.must(err)
	return ref
}
