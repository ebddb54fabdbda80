package worker_test

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
	"time"

	"zaentrum.io/zae/internal/chart"
	"zaentrum.io/zae/internal/render"
	"zaentrum.io/zae/internal/render/worker"
)

// helmLint unpacks a chart and lints it in the pool.
func helmLint(t *testing.T, pool *worker.Pool, dir string) ([]render.HelmFinding, error) {
	t.Helper()
	temp := t.TempDir()
	t.Setenv("TMPDIR", temp)
	a := archive(t, examples+dir)
	files, err := chart.Files(a)
	if err != nil {
		t.Fatal(err)
	}
	root, remove, err := render.UnpackForHelm("example", files)
	if err != nil {
		t.Fatal(err)
	}
	found, err := pool.HelmLint(t.Context(), a, job(t, "example"), root)
	remove()
	if left, _ := os.ReadDir(temp); len(left) > 0 {
		t.Errorf("left behind: %v", left)
	}
	return found, err
}

func TestHelmLint_RunsInWorker(t *testing.T) {
	pool := newPool(t, worker.Options{Max: 1})
	for dir, want := range map[string]string{"example/1.2.0": "", "lint/helm-says": "templates/settings.yaml"} {
		found, err := helmLint(t, pool, dir)
		if err != nil {
			t.Fatal(err)
		}
		var files []string
		for _, f := range found {
			files = append(files, f.File)
		}
		if got := strings.Join(files, " "); !strings.Contains(got, want) || (got == "") != (want == "") {
			t.Errorf("%s: found in %q", dir, got)
		}
	}
}

func TestHelmLint_EnforcesLimits(t *testing.T) {
	pool := newPool(t, worker.Options{Max: 1, Limits: worker.Limits{CPU: time.Second * time.Duration(worker.Slow())}})
	for _, dir := range []string{"hostile/memory", "hostile/time"} {
		_, err := helmLint(t, pool, dir)
		if _, ok := errors.AsType[*worker.Overrun](err); !ok {
			t.Errorf("%s: got %v", dir, err)
		}
	}
	if _, err := helmLint(t, pool, filepath.FromSlash("example/1.2.0")); err != nil {
		t.Errorf("afterwards: %v", err)
	}
}

func TestPeakMemory(t *testing.T) {
	if runtime.GOOS != "linux" {
		t.Skip("peak memory is available only on Linux")
	}
	const much = 64 << 20
	held := bytes.Repeat([]byte("x"), much)
	if peak := worker.Peak(); peak < int64(len(held)) {
		t.Errorf("%d bytes", peak)
	}
}
