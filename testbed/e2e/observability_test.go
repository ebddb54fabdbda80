package e2e

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/prometheus/prometheus/promql/parser"
	"sigs.k8s.io/yaml"

	"zaentrum.io/zae/testbed"
	"zaentrum.io/zae/testbed/internal/wait"
)

// The trace ID that --debug prints must appear in the API's and the operator's logs.
func TestTrace_SpansCLIToOperator(t *testing.T) {
	h := newHarness(t)
	h.login()
	r := h.zae(0, h.addArgs("--yes", "--wait", "--debug")...)
	ids := map[string]bool{}
	for _, m := range regexp.MustCompile(`debug: (?:GET|POST|PATCH) /api/\S+ \d+ \S+ trace ([0-9a-f]{32})`).FindAllStringSubmatch(r.Stderr, -1) {
		ids[m[1]] = true
	}
	if len(ids) != 1 {
		t.Fatalf("got %d trace IDs, want 1:\n%s", len(ids), r.Stderr)
	}
	var id string
	for id = range ids {
	}
	if got := h.get("zaddon/example", `.metadata.annotations.zaentrum\.io/traceparent`); !strings.Contains(got, id) {
		t.Errorf("the resource has %q", got)
	}
	routes := map[string]bool{}
	for _, line := range h.logEntries(h.API, "request") {
		if line["trace"] == id {
			route, _ := line["route"].(string)
			routes[route] = true
		}
	}
	for _, route := range []string{"POST /api/portal/addon-charts", "POST /api/portal/addon-charts/{name}/install", "GET /api/portal/addon-charts/{name}"} {
		if !routes[route] {
			t.Errorf("the API logged no %s in the trace; got %v", route, routes)
		}
	}
	// Log lines can be written after the CLI has returned.
	wait.For(h, "Ready and the registration are logged", func() error {
		lines := h.logEntries(h.Operator, "phase changed")
		if len(lines) == 0 {
			return errors.New("no phase change is logged")
		}
		if len(h.logEntries(h.API, "addon registered")) == 0 {
			return errors.New("no registration is logged")
		}
		return wait.Equal(lines[len(lines)-1]["phase"], "Ready")
	})
	phases := map[string]bool{}
	for _, line := range h.logEntries(h.Operator, "phase changed") {
		if line["trace"] != id {
			t.Errorf("the operator's log has a phase in another trace: %v", line)
		}
		phase, _ := line["phase"].(string)
		phases[phase] = true
	}
	if !phases["Planned"] || !phases["Ready"] {
		t.Errorf("the operator's log has the phases %v", phases)
	}
	if lines := h.logEntries(h.API, "addon registered"); len(lines) == 0 || lines[0]["trace"] != id {
		t.Errorf("registered: %v", lines)
	}
}

// logEntries returns a process's log entries with the given message. Every line must be JSON.
func (h *harness) logEntries(p *testbed.Process, message string) []map[string]any {
	h.Helper()
	text, err := os.ReadFile(p.Log())
	h.must(err)
	var out []map[string]any
	lines := bufio.NewScanner(bytes.NewReader(text))
	lines.Buffer(nil, 1<<20)
	for lines.Scan() {
		line := map[string]any{}
		if err := json.Unmarshal(lines.Bytes(), &line); err != nil {
			h.Errorf("%s logged invalid JSON: %s", p.Name(), lines.Text())
			continue
		}
		if line["msg"] == message {
			out = append(out, line)
		}
	}
	return out
}

func TestDrift_EventNamesFieldAndManager(t *testing.T) {
	h := newHarness(t)
	h.login()
	h.zae(0, h.addArgs("--yes", "--wait")...)
	h.kubectl("scale", "deploy", "example-worker", "--replicas=5")
	wait.For(h, "an event is recorded", func() error {
		notes := h.get("events", `range .items[?(@.reason=="DriftCorrected")]}{.message}{"\n"}{end`)
		return wait.Equal(notes, "corrected drift: Deployment/example-worker spec.replicas (by kubectl)")
	})
}

// Every dashboard and alert query must parse and use exported metrics, and every zae metric must be used.
func TestMonitoring_MatchesMetrics(t *testing.T) {
	h := newHarness(t)
	h.login()
	h.zae(0, h.addArgs("--yes", "--wait")...)
	h.zae(1, "addon", "add", h.ref("violation"), "--version", "1.0.0", "--name", "violating", "--yes")
	wait.For(h, "zae_plan_violations is exported", func() error {
		return wait.Contains(string(httpGet(h, h.MetricsURL, "")), "\nzae_plan_violations{")
	})
	h.zae(0, "addon", "suspend", "example") // otherwise the server would drop the review of a version that does not exist
	h.kubectl("annotate", "zaddon/example", `zaentrum.io/auto-update={"range":"99.x"}`,
		`zaentrum.io/auto-update-status={"last":{"version":"99.0.0","outcome":"Held","reason":"DeletesData"}}`)
	wait.For(h, "zae_portal_update_needs_review is exported", func() error {
		return wait.Contains(string(httpGet(h, h.URL+"/metrics", "")), "\nzae_portal_update_needs_review{")
	})
	measured := map[string]bool{}
	for _, text := range [][]byte{httpGet(h, h.MetricsURL, ""), httpGet(h, h.URL+"/metrics", "")} {
		for line := range strings.Lines(string(text)) {
			if name := strings.FieldsFunc(line, func(r rune) bool { return r == '{' || r == ' ' })[0]; name != "#" {
				measured[name] = true
			}
		}
	}
	named := map[string]bool{}
	for where, query := range queries(t) {
		names, err := metricsOf(query)
		if err != nil {
			t.Errorf("%s: %v", where, err)
		}
		for _, name := range names {
			// The services controller does not run here; TestBackup_Lifecycle checks its metrics against the alerts.
			// There is no backup repository either; TestAddons_BackupMetrics checks those metrics.
			// zae_problem needs a problem, as in TestNotifications_TwoReplicasSendOnce.
			elsewhere := strings.HasPrefix(name, "zae_service_") || strings.HasPrefix(name, "zae_addon_backup_") || name == "zae_problem"
			if named[name] = true; !measured[name] && !elsewhere {
				t.Errorf("%s uses %s, which is not exported", where, name)
			}
		}
	}
	for name := range measured {
		base := strings.TrimSuffix(strings.TrimSuffix(strings.TrimSuffix(name, "_bucket"), "_count"), "_sum")
		if strings.HasPrefix(name, "zae_") && !named[base] && !named[base+"_bucket"] && !named[base+"_count"] {
			t.Errorf("neither the dashboard nor an alert shows %s", name)
		}
	}
}

// queries returns the PromQL queries by alert or panel.
func queries(t *testing.T) map[string]string {
	t.Helper()
	dir := filepath.Join(testbed.Root(), "deploy", "monitoring")
	text, err := os.ReadFile(filepath.Join(dir, "alerts.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	var rules struct {
		Groups []struct {
			Rules []struct {
				Alert, Expr, For    string
				Labels, Annotations map[string]string
			}
		}
	}
	if err := yaml.UnmarshalStrict(text, &struct {
		Groups any `json:"groups"`
	}{}); err != nil {
		t.Fatal(err)
	}
	if err := yaml.Unmarshal(text, &rules); err != nil {
		t.Fatal(err)
	}
	out := map[string]string{}
	runbook, err := os.ReadFile(filepath.Join(testbed.Root(), "docs", "operate", "monitoring.md"))
	if err != nil {
		t.Fatal(err)
	}
	for _, g := range rules.Groups {
		for _, r := range g.Rules {
			if r.Alert == "" || r.Annotations["summary"] == "" || r.Annotations["description"] == "" || r.Labels["severity"] == "" {
				t.Errorf("incomplete alert: %+v", r)
			}
			if !bytes.Contains(runbook, []byte("| "+r.Alert+" |")) {
				t.Errorf("docs/operate/monitoring.md does not say what to do about %s", r.Alert)
			}
			out["alert "+r.Alert] = r.Expr
		}
	}
	text, err = os.ReadFile(filepath.Join(dir, "dashboard.json"))
	if err != nil {
		t.Fatal(err)
	}
	var dashboard struct {
		Panels []struct {
			ID      int
			Title   string
			Targets []struct{ RefID, Expr string }
		}
	}
	if err := json.Unmarshal(text, &dashboard); err != nil {
		t.Fatal(err)
	}
	ids := map[int]bool{}
	for _, p := range dashboard.Panels {
		if ids[p.ID] || p.Title == "" || len(p.Targets) == 0 {
			t.Errorf("incomplete or duplicate panel: %+v", p)
		}
		ids[p.ID] = true
		for _, target := range p.Targets {
			out["panel "+p.Title+" "+target.RefID] = target.Expr
		}
	}
	if len(out) < 30 {
		t.Fatalf("only %d queries were found", len(out))
	}
	return out
}

// variables expands Grafana's template variables.
var variables = strings.NewReplacer("$__rate_interval", "5m", "$namespace", ".*")

func metricsOf(query string) ([]string, error) {
	expr, err := parser.NewParser(parser.Options{}).ParseExpr(variables.Replace(query))
	if err != nil {
		return nil, err
	}
	var names []string
	parser.Inspect(expr, func(node parser.Node, _ []parser.Node) error {
		if s, ok := node.(*parser.VectorSelector); ok {
			names = append(names, s.Name)
		}
		return nil
	})
	return names, nil
}
