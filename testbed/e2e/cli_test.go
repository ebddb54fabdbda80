package e2e

import (
	"encoding/json"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/internal/wait"
)

// TestCLI_Lifecycle plans, installs, reconfigures, upgrades, rolls back, exports and removes an addon.
func TestCLI_Lifecycle(t *testing.T) {
	h := newHarness(t)
	h.login()
	const name = "lively"
	schema := `{"type":"object","properties":{"mark":{"type":"string"},"key":{"type":"string","writeOnly":true},
		"made":{"type":"string","writeOnly":true,"x-zaentrum-generate":"random-hex-32"}}}`
	push := func(version string) string {
		return h.push(name, version, map[string]string{
			"values.schema.json":     schema,
			"templates/service.yaml": "apiVersion: v1\nkind: Service\nmetadata: {name: " + name + "}\nspec: {selector: {app: " + name + "}, ports: [{port: 80}]}\n",
			"templates/mark.yaml":    "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: " + name + "}\ndata: {mark: \"" + version + " {{ .Values.mark }}\"}\n",
			"templates/secret.yaml":  "apiVersion: v1\nkind: Secret\nmetadata: {name: " + name + "}\nstringData: {key: {{ .Values.key | default \"\" | quote }}}\n",
		})
	}
	one := push("1.0.0")
	two := push("1.1.0")
	secrets := filepath.Join(t.TempDir(), "secrets.yaml")
	text, err := json.Marshal(map[string]string{"key": h.canary})
	if err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(secrets, text, 0o600); err != nil {
		t.Fatal(err)
	}

	h.zae(0, "check")
	// Checking a chart reference pulls it and leaves nothing behind.
	if r := h.zae(0, "check", h.ref(name)+":1.0.0"); !strings.Contains(r.Stdout, "the operator pulled "+name+" 1.0.0") {
		t.Error(r)
	}
	if r := h.zae(0, "addon", "list"); strings.Contains(r.Stdout, "check-") {
		t.Error(r)
	}
	wait.For(h, "the check's Secrets are garbage collected", func() error {
		return wait.NotContains(h.get("secrets", ".items[*].metadata.name"), "check-")
	})

	// Planned only, then installed.
	h.zae(0, "addon", "add", h.ref(name), "--version", "1.0.0", "--set", "mark=first", "--secret-values", secrets, "--plan-only", "--yes")
	if got := h.get("zaddon/"+name, ".spec.suspend"); got != "true" {
		t.Error("it is not suspended")
	}
	if r := h.zae(0, "addon", "plan", name); !strings.Contains(r.Stdout, "Plan for "+name) {
		t.Error(r)
	}
	h.zae(0, "addon", "install", name, "--yes")
	h.waitPhase(name, "Ready")
	if got := h.mark(name); got != "1.0.0 first" {
		t.Errorf("deployed mark = %q", got)
	}

	// Change values with flags.
	h.zae(0, "addon", "values", name, "--set", "mark=second", "--yes")
	wait.For(h, "the new value is applied", func() error { return wait.Equal(h.mark(name), "1.0.0 second") })
	h.waitPhase(name, "Ready") // so that the revision is recorded
	if r := h.zae(0, "addon", "values", name, "-o", "yaml"); r.Stdout != "mark: second\n" {
		t.Error(r)
	}
	if r := h.zae(0, "addon", "values", name, "--secrets"); !strings.Contains(r.Stdout, "zaentrum-addon-"+name+"-values-") {
		t.Error(r)
	}

	// Without --version, upgrade lists the newer versions.
	if r := h.zae(2, "addon", "upgrade", name); r.Stdout != "1.1.0\n" {
		t.Error(r)
	}
	h.zae(0, "addon", "upgrade", name, "--version", "1.1.0", "--yes")
	wait.For(h, "the new version is applied", func() error { return wait.Equal(h.mark(name), "1.1.0 second") })
	h.waitPhase(name, "Ready")

	// Rollback restores the previous healthy revision's archive and leaves no digest in the spec.
	if r := h.zae(0, "addon", "rollback", name, "--list", "-o", "json"); strings.Count(r.Stdout, `"installedAt"`) != 3 ||
		!strings.Contains(r.Stdout, one) || !strings.Contains(r.Stdout, two) {
		t.Error(r)
	}
	h.zae(0, "addon", "rollback", name, "--yes")
	wait.For(h, "the former version is applied", func() error { return wait.Equal(h.mark(name), "1.0.0 second") })
	h.waitPhase(name, "Ready")
	if got := h.get("zaddon/"+name, ".status.lastAppliedChart.digest}{.spec.chart.digest"); got != one {
		t.Errorf("deployed and desired digests = %s, want only %s", got, one)
	}
	if r := h.zae(0, "addon", "events", name); !strings.Contains(r.Stdout, "Ready") {
		t.Error(r)
	}

	// The export contains no secret, and kubectl accepts it.
	exported := h.zae(0, "addon", "export", name).Stdout
	if strings.Contains(exported, h.canary) || !strings.Contains(exported, `key: ""`) {
		t.Error(exported)
	}
	file := filepath.Join(t.TempDir(), "export.yaml")
	if err := os.WriteFile(file, []byte(exported), 0o600); err != nil {
		t.Fatal(err)
	}
	before := h.storedState(h.token("admin", "zae"))
	if out := h.kubectl("apply", "--dry-run=server", "-f", file); !strings.Contains(out, "zaentrumaddon") || !strings.Contains(out, "secret/") {
		t.Error(out)
	}
	if after := h.storedState(h.token("admin", "zae")); after != before {
		t.Errorf("a dry run changed something:\n%s\n%s", before, after)
	}

	// Without a terminal, remove requires --yes.
	if r := h.zae(2, "addon", "remove", name); !strings.Contains(r.Stderr, "nothing was sent") {
		t.Error(r)
	}
	h.zae(0, "addon", "remove", name, "--yes")
	if status, _, _ := h.requestIfMatch(http.MethodGet, "/api/portal/addon-charts/"+name, ""); status != http.StatusNotFound {
		t.Errorf("%d", status)
	}
}
