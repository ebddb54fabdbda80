package charttest

import (
	"os/exec"
	"path/filepath"
	"slices"
	"testing"
	"time"
)

// Programs builds release binaries of zae, from the module at root, and of the Helm version that it depends on.
func Programs(b testing.TB, root string) (zae, helm string) {
	b.Helper()
	b.Setenv("CGO_ENABLED", "0") // as in the release builds of zae and Helm
	dir := b.TempDir()
	Timed(b, root, "go", "build", "-trimpath", "-ldflags", "-s -w", "-o", dir, "./cmd/zae", "helm.sh/helm/v3/cmd/helm")
	return filepath.Join(dir, "zae"), filepath.Join(dir, "helm")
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
