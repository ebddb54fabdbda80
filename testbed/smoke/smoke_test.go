// Package smoke tests the binary in ZAE_BIN without a cluster. It imports only the standard library, so that it runs on
// every system that zae is released for.
package smoke

import (
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"encoding/hex"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// released has a wrapper that a release wrote, and the next version of its chart.
const released = "../../internal/test/compat/testdata/ac1d291a/"

func TestSmoke(t *testing.T) {
	if os.Getenv("ZAE_BIN") == "" {
		t.Skip("set ZAE_BIN to the absolute path of zae, or run make test-testbed")
	}
	t.Run("new chart", func(t *testing.T) {
		w := newWorkspace(t)
		w.zae("addon init hello --image registry.invalid/hello:1 --data /data", "zae addon add")
		first := w.checkChart("hello", "registry.invalid/hello:1")
		w.write("hello/.DS_Store", "Finder")
		if second := w.pack("hello"); second != first {
			t.Error("the second archive differs: it includes the first one, or Finder's file")
		}
	})
	t.Run("new wrapper", func(t *testing.T) {
		w := newWorkspace(t)
		w.copy(released+"wrapper-next", "public")
		w.zae("addon init notes --chart ./public", "wraps notes 2.0.0")
		first := w.checkChart("notes", "registry.invalid/notes:2")
		if second := w.pack("notes"); second != first {
			t.Error("the second archive differs: it includes the first one")
		}
	})
	t.Run("released wrapper", func(t *testing.T) {
		w := newWorkspace(t)
		w.copy(released+"wrapper", "notes")
		const want = "cd80bbaf1932f3f5d23cc8391f73f61fbb9239f89c06bae802dfbc8409df67d7" // from zae 0.8.0 on Linux
		if got := w.checkChart("notes", "registry.invalid/notes:1"); got != want {
			t.Errorf("the archive has the checksum %s, want %s", got, want)
		}
		w.copy(released+"wrapper-next", "public")
		w.zae("addon init notes --chart ./public --update", "wraps notes 2.0.0")
		w.zae("addon render ./notes", "registry.invalid/notes:2")
	})
	t.Run("export", func(t *testing.T) {
		w := newWorkspace(t)
		w.zae("install --export --domain localhost --image registry.invalid/zae:1", "kind: CustomResourceDefinition", "registry.invalid/zae:1")
	})
}

// workspace is the working and home directory of zae.
type workspace struct {
	t   *testing.T
	dir string
}

// newWorkspace returns a directory with a space and an accent in its name. The flag -artifacts keeps it.
func newWorkspace(t *testing.T) workspace {
	t.Helper()
	dir := filepath.Join(t.ArtifactDir(), "café charts")
	if err := os.Mkdir(dir, 0o700); err != nil {
		t.Fatal(err)
	}
	return workspace{t: t, dir: dir}
}

// zae runs a command, which must succeed and print each string in want.
func (w workspace) zae(command string, want ...string) {
	w.t.Helper()
	cmd := exec.CommandContext(w.t.Context(), os.Getenv("ZAE_BIN"), strings.Fields(command)...)
	cmd.Dir = w.dir
	cmd.Env = append(cmd.Environ(), "ZAE_URL=", "ZAE_CONTEXT=", "KUBECONFIG=")
	for _, name := range []string{"HOME", "XDG_CONFIG_HOME", "XDG_CACHE_HOME", "USERPROFILE", "APPDATA", "LOCALAPPDATA"} {
		cmd.Env = append(cmd.Env, name+"="+w.dir)
	}
	out, err := cmd.CombinedOutput()
	if err != nil {
		w.t.Fatalf("zae %s: %v\n%s", command, err, out)
	}
	for _, text := range want {
		if !strings.Contains(string(out), text) {
			w.t.Errorf("zae %s did not print %q:\n%s", command, text, out)
		}
	}
}

// checkChart lints, plans and packages a chart, and renders the archive. It returns the result of pack.
func (w workspace) checkChart(name, image string) string {
	w.t.Helper()
	dir := filepath.FromSlash("./" + name)
	w.zae("addon lint "+dir, " 0 errors")
	w.zae("addon plan "+dir, "Deployment/"+name, " 0 refused")
	checksum := w.pack(name)
	w.zae("addon render "+archiveOf(name), "kind: Deployment", image)
	return checksum
}

func archiveOf(name string) string { return filepath.Join(name, name+"-0.1.0.tgz") }

// pack packages a chart into its own directory. It returns the checksum of the uncompressed archive, because compression
// depends on the version of Go.
func (w workspace) pack(name string) string {
	w.t.Helper()
	w.zae("addon package " + name + " --destination " + name)
	data, err := os.ReadFile(filepath.Join(w.dir, archiveOf(name)))
	if err != nil {
		w.t.Fatal(err)
	}
	archive, err := gzip.NewReader(bytes.NewReader(data))
	if err != nil {
		w.t.Fatal(err)
	}
	hash := sha256.New()
	if _, err := io.Copy(hash, archive); err != nil {
		w.t.Fatal(err)
	}
	return hex.EncodeToString(hash.Sum(nil))
}

func (w workspace) copy(from, to string) {
	w.t.Helper()
	if err := os.CopyFS(filepath.Join(w.dir, to), os.DirFS(from)); err != nil {
		w.t.Fatal(err)
	}
}

func (w workspace) write(name, text string) {
	w.t.Helper()
	if err := os.WriteFile(filepath.Join(w.dir, name), []byte(text), 0o600); err != nil {
		w.t.Fatal(err)
	}
}
