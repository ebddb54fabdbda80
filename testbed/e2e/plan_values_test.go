package e2e

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// addConfigurableWiki installs wikiChart with values for its storage, its key, its image and the fault of its pods.
func (h *harness) addConfigurableWiki() {
	h.Helper()
	edits := strings.NewReplacer(
		"persistentVolumeClaim: {claimName: wiki-data}", "{{ if .Values.temporary }}emptyDir: {}{{ else }}persistentVolumeClaim: {claimName: wiki-data}{{ end }} ",
		"{name: wiki-data}", "{name: {{ .Values.claim }} }",
		"mountPath: /data", "mountPath: {{ .Values.path }} ",
		".Values.oldKey", ".Values.fixed | default .Values.oldKey",
		"registry.invalid/wiki:1", "{{ .Values.image.repository }}:{{ .Values.image.tag }}",
		"{labels: {app: web}}", "{labels: {app: web}{{ with .Values.fault }}, annotations: {testbed.zaentrum.io/fault: {{ . }} }{{ end }} }",
		`"properties": {`, `"properties": {"image": {"type": "object", "properties": {"repository": {"type": "string"}, "tag": {"type": "string"}}}, `,
	)
	dir := filepath.Join(h.TempDir(), "wiki")
	h.must(os.MkdirAll(filepath.Join(dir, "templates"), 0o700))
	for name, text := range wikiChart {
		h.must(os.WriteFile(filepath.Join(dir, name), []byte(edits.Replace(text)), 0o600))
	}
	const defaults = `{temporary: false, claim: wiki-data, path: /data, fixed: "", fault: "", image: {repository: registry.invalid/wiki, tag: 1.0.0}}`
	h.must(os.WriteFile(filepath.Join(dir, "values.yaml"), []byte(defaults), 0o600))
	h.zae(0, "addon", "add", dir, "--yes", "--wait")
}

func TestPlan_ValuesPutDataAtRisk(t *testing.T) {
	h := newHarnessWith(t, options{apps: true})
	h.login()
	h.addConfigurableWiki()
	for value, message := range map[string]string{
		"temporary=true": "PVC wiki-data is no longer mounted at /data",
		"path=/srv":      "PVC wiki-data moves from /data to /srv",
		"fixed=other":    "oldKey: the stored generated value is no longer used",
	} {
		h.checkOutput(h.zae(0, "addon", "diff", "wiki", "--set", value, "-o", "json"), `"kind": "data",\s+"message": ".*`+message)
		h.checkOutput(h.zae(1, "addon", "upgrade", "wiki", "--set", value, "--yes", "--no-delete-data"), "Data at risk\n.*"+message)
	}
	h.zae(0, "addon", "upgrade", "wiki", "--set", "image.tag=1.1.0", "--dry-run", "--no-delete-data")

	deletion := h.zae(1, "addon", "upgrade", "wiki", "--set", "temporary=true", "--set", "claim=other", "--dry-run", "--no-delete-data")
	h.checkOutput(deletion, "Data at risk\n.*PersistentVolumeClaim/wiki-data")
	if strings.Contains(deletion.Stdout, "no longer mounted") {
		t.Errorf("a deleted PVC must be reported once:\n%s", deletion)
	}
}

func TestPlan_RollbackWarnsOnlyOfVersionsThatRan(t *testing.T) {
	h := newHarnessWith(t, options{apps: true})
	h.login()
	h.addConfigurableWiki()
	for fault, code := range map[string]string{"image-pull": "ImagePullBackOff", "crash-loop": "CrashLoopBackOff"} {
		h.zae(0, "addon", "upgrade", "wiki", "--set", "image.tag=9.0.0", "--set", "fault="+fault, "--yes")
		h.waitField("zaddon/wiki", ".status.components[0].code", code)
		r := h.zae(0, "addon", "rollback", "wiki", "--yes", "--wait")
		ran := fault == "crash-loop"
		if warns := strings.Contains(r.Stdout, "downgraded from 9.0.0"); warns != ran {
			t.Errorf("after %s, got a warning: %t, want %t:\n%s", code, warns, ran, r)
		}
	}
}

func TestPlan_UnchangedSecretRecordsNoRevision(t *testing.T) {
	h := newHarnessWith(t, options{apps: true})
	h.login()
	h.checkOutput(h.zae(1, "addon", "add", h.ref("example"), "--set", "database.url=postgres://db/plain", "--yes"), "database.url is a secret")
	h.checkNoAddons()

	h.addConfigurableWiki()
	file := filepath.Join(t.TempDir(), "key")
	// With fixed, no template renders the secret, and a new value must still be stored.
	for _, step := range [][2]string{{"first-value", "2"}, {"first-value", "2"}, {"second-value", "3"}} {
		h.must(os.WriteFile(file, []byte(step[0]), 0o600))
		r := h.zae(0, "addon", "upgrade", "wiki", "--set", "fixed=other", "--set-secret", "oldKey=@"+file, "--yes", "--atomic")
		if got := h.get("zaddon/wiki", ".status.history[0].revision"); got != step[1] {
			t.Fatalf("got revision %s, want %s:\n%s", got, step[1], r)
		}
	}
}
