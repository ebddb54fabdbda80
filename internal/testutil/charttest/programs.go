package charttest

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"testing"
	"time"
)

const helmModule = "helm.sh/helm/v3"

// Programs builds release binaries of zae, from the module at root, and of the Helm version that it depends on.
func Programs(b testing.TB, root string) (zae, helm string) {
	b.Helper()
	b.Setenv("CGO_ENABLED", "0") // as in the release builds of zae and Helm
	dir := b.TempDir()
	zae, helm = filepath.Join(dir, "zae"), filepath.Join(dir, "helm")
	build := []string{"go", "build", "-trimpath", "-ldflags", "-s -w", "-o"}
	Timed(b, root, append(slices.Clone(build), zae, "./cmd/zae")...)
	out, err := exec.CommandContext(b.Context(), "go", "list", "-m", "-f", "{{.Version}}", helmModule).Output()
	if err != nil {
		b.Fatal(err)
	}
	version := string(out[:len(out)-1])
	module := b.TempDir() // the helm command has extra dependencies
	if err := os.WriteFile(filepath.Join(module, "go.mod"), []byte("module bench\n\ngo 1.26\n\nrequire "+helmModule+" "+version+"\n"), 0o600); err != nil {
		b.Fatal(err)
	}
	Timed(b, module, "go", "get", helmModule+"/cmd/helm@"+version)
	Timed(b, module, append(slices.Clone(build), helm, helmModule+"/cmd/helm")...)
	return zae, helm
}

// Timed runs a command, discards its output and returns its duration.
func Timed(b testing.TB, dir string, args ...string) time.Duration {
	b.Helper()
	c := exec.CommandContext(b.Context(), args[0], args[1:]...)
	c.Dir = dir
	start := time.Now()
	out, err := c.CombinedOutput()
	if err != nil {
		b.Fatalf("%v: %v\n%s", args, err, out)
	}
	return time.Since(start)
}

// Median sorts d in place and returns its median.
func Median(d []time.Duration) time.Duration {
	slices.Sort(d)
	return d[len(d)/2]
}
