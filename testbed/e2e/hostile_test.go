package e2e

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"zaentrum.io/zae/testbed"
	"zaentrum.io/zae/testbed/internal/wait"
	"zaentrum.io/zae/testbed/registry"
)

// Peak memory limits. A worker's is the kernel limit, which is slightly above --render-memory.
const (
	operatorMemory = 256 << 20
	workerMemory   = 704 << 20
)

// renderStopped covers the memory, CPU and time limits, since any of them may be hit first on a busy machine. The tests
// of internal/render/worker distinguish them.
const renderStopped = "rendering the chart was stopped"

// renderTimedOut is accepted for any chart, because the machine may be slow.
var renderTimedOut = regexp.MustCompile("(was stopped|loading was aborted): (timed out after|CPU time limit exceeded)")

// hostile has the expected message for each chart in examples/hostile, and the phase if it is not PlanFailed.
var hostile = map[string]struct{ message, phase string }{
	"aliases":            {message: "templates/config.yaml: line 11 of its output: too many alias expansions"},
	"depth":              {message: "templates/config.yaml: line 6 of its output: nested deeper than 100 levels"},
	"fail-location":      {message: "template error at fail-location/templates/config.yaml"},
	"fail-secret":        {message: "template error at fail-secret/templates/config.yaml:1:4"},
	"functions":          {message: "finalizers"},
	"items":              {message: "the limit is 100000"},
	"memory":             {message: renderStopped},
	"memory-slowly":      {message: renderStopped},
	"objects":            {message: "the templates render 50001 objects, the limit is 500"},
	"output":             {message: "bytes, the limit is"},
	"random":             {message: "is planned", phase: "Planned"},
	"recursion-include":  {message: "template error at recursion-include/templates/config.yaml:6:11"},
	"recursion-template": {message: "template error at recursion-template/templates/_helpers.tpl"},
	"recursion-tpl":      {message: renderStopped},
	"schema-cycle":       {message: "schema"},
	"schema-pattern":     {message: "schema"},
	"schema-remote":      {message: "schema"},
	"secret-in-names":    {message: "hostNetwork"},
	"secret-in-yaml":     {message: "templates/config.yaml"},
	"time":               {message: renderStopped},
	"values-aliases":     {message: "too many alias expansions"},
}

// The operator must keep correcting another addon's drift while it plans each hostile chart. The logged times are the
// source of the figures in docs/reference/performance.md.
func TestHostileCharts_AreIsolated(t *testing.T) {
	slow(t)
	h := newHarnessWith(t, options{first: true, operatorArgs: []string{"--resync", "2s"}})
	h.login()
	h.zae(0, h.addArgs("--yes", "--wait")...)

	dirs, err := os.ReadDir(filepath.Join(testbed.Root(), "examples", "hostile"))
	if err != nil {
		t.Fatal(err)
	}
	charts := map[string]struct{ message, phase string }{}
	for _, d := range dirs {
		if !d.IsDir() {
			continue
		}
		want, ok := hostile[d.Name()]
		if !ok {
			t.Errorf("no expectation for examples/hostile/%s", d.Name())
			continue
		}
		archive, err := registry.Package(filepath.Join(testbed.Root(), "examples", "hostile", d.Name()))
		h.must(err)
		if _, _, err := h.PushArchive(h.ctx, archive, d.Name(), "1.0.0"); err != nil {
			t.Fatal(err)
		}
		charts[d.Name()] = want
	}
	for name, a := range hostileArchives(t) {
		if _, _, err := h.PushArchive(h.ctx, a.archive, name, "1.0.0"); err != nil {
			t.Fatal(err)
		}
		charts[name] = struct{ message, phase string }{message: a.message}
	}
	h.pushRemoteSchema()
	if len(charts) < len(hostile)+8 {
		t.Fatalf("%d charts", len(charts))
	}

	names := make([]string, 0, len(charts))
	for name := range charts {
		names = append(names, name)
	}
	slices.Sort(names)
	var slowest, slowestEdit time.Duration
	for _, name := range names {
		want := charts[name]
		body := map[string]any{"chart": h.ref(name), "version": "1.0.0", "name": name}
		if strings.Contains(name, "secret") || name == "fail-location" {
			body["secretValues"] = map[string]string{"token": h.canary}
		}
		start := time.Now()
		h.api(202, "admin", http.MethodPost, "/api/portal/addon-charts", body)
		// Cause drift in the other addon.
		h.kubectl("scale", "deploy/example-worker", "--replicas=3")
		edit := time.Now()
		edited := false
		for {
			if !edited && h.get("deploy/example-worker", ".spec.replicas") == "2" {
				edited = true
				slowestEdit = max(slowestEdit, time.Since(edit))
			}
			got := h.api(200, "admin", http.MethodGet, "/api/portal/addon-charts/"+name, nil)
			phase, message := fmt.Sprint(got["phase"]), fmt.Sprint(got["message"])
			if got["generation"] == got["observedGeneration"] && phase != "" && !strings.HasPrefix(message, "waiting") {
				took := time.Since(start)
				slowest = max(slowest, took)
				t.Logf("%-20s %-10s %6s  %s", name, phase, took.Round(time.Millisecond), message)
				if wanted := want.phase; phase != "PlanFailed" && phase != wanted {
					t.Errorf("%s: phase %s", name, phase)
				}
				if text := message + fmt.Sprint(got["plan"]); !strings.Contains(text, want.message) && !renderTimedOut.MatchString(text) {
					t.Errorf("%s: %q does not contain %q", name, message, want.message)
				}
				break
			}
			if time.Since(start) > wait.Timeout {
				t.Fatalf("%s: no plan: %v", name, got)
			}
			time.Sleep(50 * time.Millisecond)
		}
		wait.For(h, "drift is corrected", func() error { return wait.Equal(h.get("deploy/example-worker", ".spec.replicas"), "2") })
		if !edited {
			slowestEdit = max(slowestEdit, time.Since(edit))
		}
	}
	if !h.Operator.Running() {
		t.Error("the operator has exited")
	}
	h.waitPhase("example", "Ready")
	// The render may have timed out and be waiting for a retry.
	wait.For(h, "the plan warns about nondeterministic output", func() error {
		return wait.Contains(h.get("zaddon/random", ".status.plan.warnings"), "the template calls now")
	})
	own, workers := peakMemory(h.Operator.PID()), 0
	for _, pid := range testbed.Children(h.Operator.PID()) {
		workers = max(workers, peakMemory(pid))
	}
	t.Logf("%d charts; slowest plan %s, slowest drift correction %s; peak memory: operator %d MiB, worker %d MiB",
		len(charts), slowest.Round(time.Millisecond), slowestEdit.Round(time.Millisecond), own>>20, workers>>20)
	if own > operatorMemory || workers > workerMemory {
		t.Errorf("the operator took %d MiB, a worker %d MiB", own>>20, workers>>20)
	}
}

// peakMemory returns a process's peak memory in bytes, or 0 if it has exited.
func peakMemory(pid int) int {
	held, err := testbed.PeakMemory(pid)
	if err != nil {
		return 0
	}
	return int(held)
}

type hostileArchive struct {
	archive []byte
	message string
}

// hostileArchives returns archives that must be refused while loading.
func hostileArchives(t *testing.T) map[string]hostileArchive {
	chartYAML := func(name string) tarEntry {
		return tarEntry{name: name + "/Chart.yaml", text: "apiVersion: v2\nname: " + name + "\nversion: 1.0.0\nannotations:\n  zaentrum.io/addon: \"true\"\n  zaentrum.io/primary: " + name + "\n"}
	}
	outside := filepath.Join(t.TempDir(), "outside")
	zeros := strings.Repeat("\x00", 30<<20)
	many := []tarEntry{chartYAML("entries")}
	for i := range 60000 {
		many = append(many, tarEntry{name: fmt.Sprintf("entries/f%d", i)})
	}
	deep := strings.Repeat(`{"not":`, 20000) + "{}" + strings.Repeat("}", 20000)
	inner := tarball(t, tarEntry{name: "inner/Chart.yaml", text: "apiVersion: v2\nname: inner\nversion: 1.0.0\n"}, tarEntry{name: "inner/templates/zeros", text: zeros})
	middle := tarball(t, tarEntry{name: "middle/Chart.yaml", text: "apiVersion: v2\nname: middle\nversion: 1.0.0\n"}, tarEntry{name: "middle/charts/inner-1.0.0.tgz", text: string(inner)})
	return map[string]hostileArchive{
		"bomb":         {tarball(t, chartYAML("bomb"), tarEntry{name: "bomb/templates/zeros", text: zeros}), "20"},
		"nested-bomb":  {tarball(t, chartYAML("nested-bomb"), tarEntry{name: "nested-bomb/charts/middle-1.0.0.tgz", text: string(middle)}), "20"},
		"entries":      {tarball(t, many...), "entries"},
		"traversal":    {tarball(t, chartYAML("traversal"), tarEntry{name: "traversal/../.." + outside, text: "x"}), "path"},
		"absolute":     {tarball(t, chartYAML("absolute"), tarEntry{name: outside, text: "x"}), "path"},
		"link":         {tarball(t, chartYAML("link"), tarEntry{name: "link/templates/outside", link: outside}), "link"},
		"deep-schema":  {tarball(t, chartYAML("deep-schema"), tarEntry{name: "deep-schema/values.schema.json", text: deep}), "schema"},
		"large-schema": {tarball(t, chartYAML("large-schema"), tarEntry{name: "large-schema/values.schema.json", text: `{"title":"` + strings.Repeat("x", 300<<10) + `"}`}), "256 KiB"},
		"crds":         {tarball(t, chartYAML("crds"), tarEntry{name: "crds/crds/x.yaml", text: "x: y\n"}), "crds"},
	}
}

// pushRemoteSchema replaces the schema-remote chart with one whose references would resolve if zae followed them.
func (h *harness) pushRemoteSchema() {
	h.Helper()
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		h.Error("a remote schema was fetched")
		fmt.Fprint(w, "{}")
	}))
	h.Cleanup(server.Close)
	file := filepath.Join(h.TempDir(), "schema.json")
	h.must(os.WriteFile(file, []byte("{}"), 0o600))
	h.push("schema-remote", "1.0.0", map[string]string{
		"values.schema.json": fmt.Sprintf(`{"properties":{"a":{"$ref":%q},"b":{"$ref":%q}}}`, server.URL, "file://"+file),
	})
}
