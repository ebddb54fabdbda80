package e2e

import (
	"bytes"
	"compress/gzip"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"zaentrum.io/zae/testbed/internal/wait"
)

func TestLocalChart_NeedsNoRegistryOrCache(t *testing.T) {
	h := newHarness(t)
	h.login()
	dir := filepath.Join(t.TempDir(), "my chart")
	h.zae(0, "addon", "init", "notes", "--dir", dir)
	edit := func(object string) {
		h.must(os.WriteFile(filepath.Join(dir, "templates", "extra.yaml"), []byte("apiVersion: v1\nmetadata: {name: extra}\n"+object), 0o600))
	}
	deploys := func(text string) {
		t.Helper()
		wait.For(h, "the ConfigMap has "+text, func() error { return wait.Equal(h.get("configmap/extra", ".data.text"), text) })
	}
	prints := func(exit int, want string, args ...string) {
		t.Helper()
		if r := h.zae(exit, args...); !strings.Contains(r.Stdout+r.Stderr, want) {
			t.Errorf("missing %q in %s", want, r)
		}
	}
	upgrade := []string{"addon", "upgrade", "notes", "--chart", dir, "--yes", "--wait"}

	edit("kind: ConfigMap\ndata: {text: first}")
	t.Log(h.zae(0, "addon", "add", dir, "--mode", "shared", "--yes", "--wait"))
	edit("kind: ConfigMap\ndata: {text: second}") // under the same version
	prints(0, "- data.text: \"first\"\n+ data.text: \"second\"", "addon", "diff", "notes", "--chart", dir)
	h.zae(0, "addon", "upgrade", "notes", "--chart", dir, "--dry-run")
	deploys("first")
	t.Log(h.zae(0, upgrade...))
	deploys("second")

	// The addon loses its route, as if an earlier release had added it.
	h.kubectl("patch", "zaddon", "notes", "--type=merge", "--patch", `{"spec": {"route": null}}`)
	h.waitField("zaddon/notes", ".status.route", "")

	// An archive that was deleted by hand can be uploaded again.
	prints(0, "add spec.route, without which a fresh install is refused", "addon", "export", "notes")
	exported := h.zae(0, "addon", "export", "notes").Stdout
	_, rest, _ := strings.Cut(exported, "zaentrum-addon-notes-chart-")
	h.kubectl("delete", "configmap", "zaentrum-addon-notes-chart-"+strings.Fields(rest)[0])
	h.waitPhase("notes", "Failed")
	h.zae(0, upgrade...)

	edit("kind: Pod")
	prints(1, "refused", upgrade...)
	prints(2, "no other versions", "addon", "upgrade", "notes", "--version", "2.0.0", "--yes")
	noise := make([]byte, 513<<10)
	_, _ = rand.NewChaCha8([32]byte{}).Read(noise)
	h.must(os.WriteFile(filepath.Join(dir, "large"), noise, 0o600))
	prints(1, "zae addon push", upgrade...)

	h.must(os.RemoveAll(h.CacheDir("zae-operator-" + h.Namespace)))
	h.restart(h.Operator)
	h.kubectl("delete", "configmap/extra")
	deploys("second")
	h.zae(0, "addon", "rollback", "notes", "--yes", "--wait")
	deploys("first")

	h.zae(0, "addon", "remove", "notes", "--yes")
	h.kubectl("delete", "configmap", "-l", "zaentrum.io/stored-chart")
	h.waitObjectsDeleted("notes")
	h.apply(exported)
	h.waitPhase("notes", "Failed")
	h.kubectl("patch", "zaddon", "notes", "--type=merge", "--patch", `{"spec": {"route": {"mode": "Shared"}}}`)
	deploys("second")
}

func TestLocalChart_OtherCompressionIsNoChange(t *testing.T) {
	h := newHarness(t)
	h.login()
	dir := filepath.Join(t.TempDir(), "notes")
	h.zae(0, "addon", "init", "notes", "--dir", dir)
	packaged := t.TempDir()
	h.zae(0, "addon", "package", dir, "--destination", packaged)
	archives, err := filepath.Glob(filepath.Join(packaged, "*.tgz"))
	h.must(err)
	h.must(wait.Len(archives, 1))
	h.recompress(archives[0])

	h.zae(0, "addon", "add", archives[0], "--name", "notes", "--mode", "shared", "--yes", "--wait")
	digests := func() string { return h.get("zaddon/notes", ".status.history[*].chart.digest") }
	installed := digests()
	h.must(wait.Len(strings.Fields(installed), 1))

	h.zae(0, "addon", "diff", "notes", "--chart", dir, "--exit-code")
	h.zae(0, "addon", "upgrade", "notes", "--chart", dir, "--yes", "--wait")
	h.must(wait.Equal(digests(), installed))
	h.zae(0, "addon", "add", dir, "--yes", "--wait")
	h.must(wait.Equal(digests(), installed))

	h.must(os.WriteFile(filepath.Join(dir, "README.txt"), []byte("edited"), 0o600))
	h.zae(0, "addon", "upgrade", "notes", "--chart", dir, "--yes", "--wait")
	wait.For(h, "the edit is a revision", func() error { return wait.Len(strings.Fields(digests()), 2) })
}

// recompress changes an archive's bytes, but not its files.
func (h *harness) recompress(path string) {
	h.Helper()
	data, err := os.ReadFile(path)
	h.must(err)
	r, err := gzip.NewReader(bytes.NewReader(data))
	h.must(err)

	var out bytes.Buffer
	w, err := gzip.NewWriterLevel(&out, gzip.NoCompression)
	h.must(err)
	_, err = io.Copy(w, r)
	h.must(err)
	h.must(w.Close())
	h.must(os.WriteFile(path, out.Bytes(), 0o600))
}
