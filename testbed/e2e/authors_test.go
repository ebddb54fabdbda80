package e2e

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/internal/wait"
)

// initChart runs zae addon init, and returns the chart's directory.
func (h *harness) initChart(name string, flags ...string) string {
	h.Helper()
	dir := filepath.Join(h.TempDir(), name)
	h.zae(0, append([]string{"addon", "init", name, "--dir", dir}, flags...)...)
	return dir
}

func (h *harness) editFile(name, pattern, replacement string) {
	h.Helper()
	text, err := os.ReadFile(name)
	h.must(err)
	edited := regexp.MustCompile(pattern).ReplaceAll(text, []byte(replacement))
	if bytes.Equal(text, edited) {
		h.Fatalf("%s has no match for %s", name, pattern)
	}
	h.must(os.WriteFile(name, edited, 0o600))
}

// The harness searches all output and objects for the canary, also inside archives.
func TestAuthors_PrivateFilesStayLocal(t *testing.T) {
	h := newHarness(t)
	h.login()
	dir := h.initChart("notes")
	for name, text := range map[string]string{
		".env": "TOKEN=" + h.canary, "tls.key": h.canary, "prod.yaml": fmt.Sprintf("upstream: {token: %q}", h.canary), "defaults.env": "LEVEL=debug",
		"templates/env.yaml": `{apiVersion: v1, kind: ConfigMap, metadata: {name: env}, data: {text: {{ .Files.Get "defaults.env" | quote }} }}`,
	} {
		h.must(os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600))
	}
	add := []string{"addon", "add", dir, "--mode", "shared", "--secret-values", filepath.Join(dir, "prod.yaml")}
	h.checkOutput(h.zae(0, append(add, "--dry-run")...), `omitted from the chart: prod.yaml .*\.env .*tls.key`, "ConfigMap/env")
	wait.For(h, "the dry run has left nothing", func() error {
		return wait.NotContains(h.kubectl("get", "configmaps,secrets,zaentrumaddonpreviews", "-o", "name"), "notes")
	})
	h.zae(0, append(add, "--yes", "--wait")...)
	h.waitField("cm/env", ".data.text", "LEVEL=debug")
	exported := h.zae(0, "addon", "export", "notes")
	h.checkOutput(exported, "can read defaults.env")
	if !bytes.Contains(unpackArchives([]byte(exported.Stdout)), []byte("LEVEL=debug")) {
		t.Error("the search for the canary does not see the exported chart's files")
	}
}

func TestAuthors_SlipsLoseNoData(t *testing.T) {
	h := newHarness(t)
	h.login()
	notes := h.initChart("notes", "--image", "registry.invalid/notes:1", "--data", "/data")
	h.editFile(filepath.Join(notes, "Chart.yaml"), "annotations:", "$0\n  zaentrum.io/roles: staff")

	t.Log("without a domain, the chart's role cannot be enforced")
	h.checkOutput(h.zae(1, "addon", "add", notes, "--yes"), "chart-restriction")
	h.checkOutput(h.zae(0, "addon", "add", notes, "--mode", "shared", "--yes", "--wait"), "anyone can read its pages")
	claim := "pvc/" + h.get("zaddon/notes", ".status.volumeClaims[0]")
	uid := h.get(claim, ".metadata.uid")

	t.Log("a pipeline names another chart")
	wiki := h.initChart("wiki", "--image", "registry.invalid/wiki:1")
	h.checkOutput(h.zae(0, "addon", "upgrade", "notes", "--chart", wiki, "--yes", "--delete-data", "--wait"), "is kept, because it holds the data of another chart")
	h.checkOutput(h.zae(0, "addon", "list", "--kept"), strings.TrimPrefix(claim, "pvc/"))
	h.zae(0, "addon", "rollback", "notes", "--yes", "--wait")

	t.Log("the chart loses its PVC")
	withoutData := []string{"addon", "upgrade", "notes", "--chart", h.initChart("notes", "--image", "registry.invalid/notes:1"), "--no-delete-data"}
	for _, flag := range []string{"--dry-run", "--yes"} {
		h.checkOutput(h.zae(1, append(withoutData, flag)...), "refuses the plan: PersistentVolumeClaim/")
	}
	h.waitPhase("notes", "Ready")
	h.waitField(claim, ".metadata.uid}{.metadata.deletionTimestamp", uid)
}

func TestAuthors_AccessIsNeverWidenedUnseen(t *testing.T) {
	h := newHarnessWith(t, options{apps: true})
	h.login()
	notes := h.initChart("notes", "--image", "registry.invalid/notes:1")
	h.editFile(filepath.Join(notes, "Chart.yaml"), "annotations:", "$0\n  zaentrum.io/role: staff")
	h.checkOutput(h.zae(1, "addon", "add", notes, "--yes"), "did you mean zaentrum.io/roles")
	h.editFile(filepath.Join(notes, "Chart.yaml"), "/role:", "/roles:")
	for _, flags := range [][]string{{"--dry-run"}, {"--yes", "--wait"}} {
		h.checkOutput(h.zae(0, append([]string{"addon", "add", notes}, flags...)...), "you will not be able to open notes")
	}
	h.waitField("zaddon/notes", ".status.route.roles[*]", "staff")

	file := filepath.Join(t.TempDir(), "notes.yaml")
	h.must(os.WriteFile(file, []byte(h.zae(0, "addon", "export", "notes").Stdout), 0o600))
	h.kubectl("apply", "--server-side", "--force-conflicts", "-f", file)
	diff := []string{"addon", "diff", "--file", file, "--exit-code", "-o"}
	h.checkOutput(h.zae(0, append(diff, "markdown")...), "no changes")
	h.editFile(file, `access: Roles`, "access: Public")
	h.editFile(file, `\s+roles:\s+- staff`, "")
	for _, format := range []string{"markdown", "table", "json", "yaml"} {
		h.checkOutput(h.zae(1, append(diff, format)...), "users with the role staff → anyone, without sign-in")
	}
}
