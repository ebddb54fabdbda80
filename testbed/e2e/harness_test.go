package e2e

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"os"
	"regexp"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"zaentrum.io/zae/testbed"
	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/stack"
)

// harness is one test's namespace, operator and API.
type harness struct {
	*testing.T
	*stack.Stack
	ctx    context.Context
	limit  *timeLimit
	canary string
	audit  auditLog
	// chartPrefix is the registry and path under which the test pushes its charts.
	chartPrefix string
	// hasServicesLock is true if the test holds servicesLock from its start.
	hasServicesLock bool
	// logOffsets are the log sizes when the test started. Earlier content cannot contain its canary.
	logOffsets map[string]int64

	mu     sync.Mutex
	output strings.Builder // of the CLI and the API
}

var namespaceCount atomic.Int32

var nonAlphanumeric = regexp.MustCompile(`[^a-z0-9]+`)

// newHarness marks the test as parallel and starts zae in a namespace named after it.
func newHarness(t *testing.T, operatorArgs ...string) *harness {
	t.Helper()
	return newHarnessWith(t, options{operatorArgs: operatorArgs})
}

// options customize a harness.
type options struct {
	operatorArgs []string
	apiArgs      []string
	// binary and manifests replace the zae binary and the deploy directory.
	binary, manifests string
	// apps sets a domain for isolated addons.
	apps bool
	// serial runs the test alone, so that it can disrupt the control plane.
	serial bool
	// first starts a long test before the other parallel tests.
	first bool
	// services queues a test that calls startServices before it occupies a slot or starts a process.
	services bool
	// operatorProxy and apiProxy intercept the servers' requests to the cluster.
	operatorProxy func(http.Handler) http.Handler
	apiProxy      func(http.Handler) http.Handler
	// timeout defaults to 15 minutes.
	timeout time.Duration
}

func newHarnessWith(t *testing.T, o options) *harness {
	t.Helper()
	if o.services {
		runWithServicesLock(t)
	} else if !o.serial {
		runParallel(t, o.first)
	}
	ctx, limit := startTimeLimit(t, cmp.Or(o.timeout, 15*time.Minute))
	// The number keeps the name unique with -count and after truncation to fit a DNS label.
	name := fmt.Sprintf("%.50s-%d", nonAlphanumeric.ReplaceAllString(strings.ToLower(t.Name()), "-"), namespaceCount.Add(1))
	offsets, err := logSizes()
	if err != nil {
		t.Fatal(err)
	}
	s, err := stack.Start(ctx, stack.Options{
		Bed: bed, Zae: cmp.Or(o.binary, zae), Manifests: o.manifests, Namespace: name, Primary: primary, Apps: o.apps,
		OperatorArgs: o.operatorArgs, APIArgs: o.apiArgs, OperatorProxy: o.operatorProxy, APIProxy: o.apiProxy,
	})
	if err != nil {
		t.Fatal(err)
	}
	h := &harness{T: t, Stack: s, ctx: ctx, limit: limit, canary: "c4n4ry+/" + name + "?&=%s", logOffsets: offsets}
	h.chartPrefix = bed.Registry + "/" + name
	h.hasServicesLock = o.services
	h.audit.offset = offsets[bed.AuditLog]
	t.Cleanup(func() {
		h.checkNoLeak()
		h.checkNoPanic()
		if t.Failed() {
			h.dumpState()
		}
		if err := s.Stop(); err != nil {
			t.Error(err)
		}
	})
	return h
}

func (h *harness) must(err error) {
	h.Helper()
	if err != nil {
		h.Fatal(err)
	}
}

// restart kills a process and starts it again.
func (h *harness) restart(p *testbed.Process) {
	h.Helper()
	h.must(p.Kill())
	h.must(p.Start(h.ctx))
}

// dumpState logs the end of the server logs and the namespace's objects.
func (h *harness) dumpState() {
	for _, p := range []*testbed.Process{h.Operator, h.API} {
		if !p.Running() {
			h.Logf("%s is not running", p.Name())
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

// login signs the admin in.
func (h *harness) login() {
	h.Helper()
	r, err := h.Login(h.ctx, "admin", nil)
	h.must(err)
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

// zae runs the CLI with the canary in DATABASE_URL and checks its exit code.
func (h *harness) zae(exit int, args ...string) stack.Result {
	h.Helper()
	r, err := h.Zae(h.ctx, stack.Call{Args: args, Env: []string{"DATABASE_URL=" + h.canary}})
	h.must(err)
	h.record(r.Stdout, r.Stderr)
	if r.Exit != exit {
		h.Fatalf("exit %d, want %d\n%s", r.Exit, exit, r)
	}
	return r
}

// kubectl runs kubectl as cluster-admin.
func (h *harness) kubectl(args ...string) string {
	h.Helper()
	out, err := h.Kubectl(h.ctx, "", args...)
	h.must(err)
	return out
}

func (h *harness) apply(yaml string) {
	h.Helper()
	h.must(h.Apply(h.ctx, yaml))
}

// waitPhase waits until the addon's current generation is in a phase.
func (h *harness) waitPhase(name, phase string) {
	h.Helper()
	wait.For(h, name+" is "+phase, func() error {
		got := h.get("zaddon/"+name, ".metadata.generation} {.status.observedGeneration} {.status.phase")
		f := strings.Fields(got)
		reached := len(f) == 3 && f[0] == f[1] && f[2] == phase
		return wait.That(reached, "generation, observed generation and phase: %q", f)
	})
}

// allKinds are the kinds an addon may own.
const allKinds = "deploy,job,svc,cm,pvc,sa,secret"

// owned returns the addon's objects, except its values Secrets and its record.
func (h *harness) owned(name string) []string {
	h.Helper()
	return slices.DeleteFunc(h.list(allKinds, "zaentrum.io/addon="+name), func(object string) bool {
		return strings.HasPrefix(object, "secret/zaentrum-addon-") || object == "cm/"+recordPrefix+name
	})
}

func (h *harness) waitObjectsDeleted(name string) {
	h.Helper()
	wait.For(h, "the objects of "+name+" are deleted", func() error { return wait.Len(h.owned(name), 0) })
}

// addArgs returns the arguments that add the example addon.
func (h *harness) addArgs(extra ...string) []string {
	return append([]string{"addon", "add", h.ref("example"), "--version", "1.2.0",
		"--set", "worker.replicas=2", "--set-secret", "database.url=env:DATABASE_URL"}, extra...)
}
